// Package standing shows where things stand, in the same colours and words on every screen: a state, a booking's next
// step and deadline, a conflict and a warning. It also shows the emails that pass news on, and the tabs that several
// pages share. Start at [Tag] in status.go.
package standing
