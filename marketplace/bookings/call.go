package bookings

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Tasks about calls, both a lead's.
const (
	TaskSeeCall      core.TaskKind = "see_call"      // a room went to somebody else, or no reserve is left
	TaskConfirmCalls core.TaskKind = "confirm_calls" // many hosts have said yes
)

// CallState is the state of a call.
type CallState string

// The states of a call.
const (
	CallAsking   CallState = "asking"
	CallAccepted CallState = "accepted" // a host's yes waits for the lead
	CallBooked   CallState = "booked"
	CallRanOut   CallState = "ran_out" // every host said no or nothing; a late yes still counts
	CallStopped  CallState = "stopped"
)

// StepFreeCaution is what a lead reads before confirming for somebody who cannot take steps.
const StepFreeCaution = "This guest needs a step-free home. Do not confirm the booking until the host has told you that " +
	"their home is step-free."

// CallRow is a call in a list.
type CallRow struct {
	Arrival   core.ID
	With      []core.ID // who share the room
	Name      string
	Nights    core.Range
	State     CallState
	Booking   core.ID // the most relevant request
	Room      core.ID
	RoomTitle string
	Words     string            // what happened, and what happens next
	Check     string            // why a yes is not confirmed together with others
	Warnings  []string          // everything to read before confirming it
	Lacks     core.RoomLacks    // of the room that was accepted
	Clearance command.Clearance // likewise
	Tenancy   bool              // likewise: see [core.Room.ProbablyTenancy]
	Question  string            // likewise: see [guests.NeedsQuestion]
	NextBest  command.Command   // asks for the best room that is left, once the call has run out
}
