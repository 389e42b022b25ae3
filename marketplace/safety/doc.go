// Package safety keeps guests safe. Leads approve hosts and volunteers, record incidents, stop placements with a
// person, and ask guests and hosts how a stay is going. It also decides who must be kept from a guest, and what a copy
// of the records gives away. DESIGN.md gives the reasons.
//
// Every query reads one [command.View], and returns only what its actor may know. Start with desk.go, then [Guards],
// through which the store applies these rules. kept_away.go begins with who is kept from a guest.
package safety
