// Package computer judges this computer's own state: how it shares, how far its changes have got, when a backup is due,
// and how far to believe its clock.
//
// Start with [Standing] for sharing, [Plan] for backups and [Dates] for the clock.
package computer
