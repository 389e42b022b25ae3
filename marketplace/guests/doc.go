// Package guests reads a guest as other rules need to: their details, their needs, and the gaps in their beds and pickup.
// The commands that change a guest are in package arrivals.
//
// Start with [Plan] for gaps, and with [PersonalOf] for details.
package guests
