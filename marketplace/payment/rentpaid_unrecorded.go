package payment

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Estimate is the rent of past months that finance has not been sent, if every overdue guest arrived as booked. It has
// no months unless such a stay would add to the rent.
type Estimate struct {
	Months  Months // with only First and NotSent
	Hosts   int
	Stays   int       // whose arrival is overdue
	Next    core.Date // the month to export first
	NoPayer bool      // an overdue stay is left out, because nobody has recorded who pays
}

// Lodging names a stay.
type Lodging struct {
	Booking     core.ID
	Guest, Host string
}

// Who returns "Ada Alder, with Iris Okafor".
func (l Lodging) Who() string { return l.Guest + ", with " + l.Host }

// Addition is what a stay would add to a month's list if its arrival were recorded on its probable first night.
type Addition struct {
	Lodging
	Dates      core.Range // as booked
	FirstNight core.Date
	Owed       core.Pence
	Earlier    core.Pence // the part of Owed that adjusts earlier months
}

// Ongoing is a stay that an export may have to ask about.
type Ongoing struct {
	Lodging
	Nights core.Range // that the list pays for
	Owed   core.Pence

	ToDecide []core.Range // those that are not paid yet, and that no lead has chosen to pay as booked
	HasLeft  bool
	InHome   bool // its host is a person
}

// Added returns what some stays would add together.
func Added(all []Addition) (sum core.Pence) {
	for _, a := range all {
		sum += a.Owed
	}
	return sum
}

// CheckAndExport is a task's way to a month's list. The user has to choose the stays and a file, so it cannot be run.
type CheckAndExport struct {
	Org   string
	Month core.Date
}

// Decide implements [command.Command].
func (CheckAndExport) Decide(command.View) ([]core.Draft, error) {
	return nil, core.Errorf(core.Invalid, "Choose where to save the list of rent owed.")
}

// ViewBooking is a way to a booking's page. It cannot be run either.
type ViewBooking struct{ Booking core.ID }

// Decide implements [command.Command].
func (ViewBooking) Decide(command.View) ([]core.Draft, error) {
	return nil, core.Errorf(core.Invalid, "Open the booking to see what you can change.")
}
