// Package computer judges this computer's own state: how it shares, how far its changes have got, when a backup is due,
// and how far to believe its clock.
//
// Start with [Standing] for sharing, [BackupPlan] for backups and [ClockDates] for the clock.
package computer
