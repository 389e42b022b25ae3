package probable

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// Uncounted is nights that a guest may have slept, but that are in no report or list of rent.
type Uncounted struct {
	Booking core.ID
	Nights  core.Range
	Rent    core.Pence

	isShared bool
}

func uncounted(b *core.Booking, dates core.Range) Uncounted {
	stay := nights.Stay{Week: b.Week, Earlier: b.Earlier, Paid: dates}
	return Uncounted{Booking: b.ID, Nights: dates, Rent: stay.Rent(), isShared: len(b.Guests()) > 1}
}

// Stake says what depends on whether the guest moved in.
func (u Uncounted) Stake() string {
	return "If they did, " + plural.Of(u.Nights.Nights(), "night") + " and " + u.Rent.String() + " of rent have not been counted."
}

// UncountedCandidate is a booking that may have been ended, postponed or replaced after its first night.
type UncountedCandidate struct {
	Booking  core.ID
	NextRoom core.Date // the first night of the guest's next room; may be zero
	Denied   core.Date // the last day on which a lead said that they had not moved in; may be zero
}

// UncountedDoubt is uncounted nights that a lead has to decide about.
type UncountedDoubt struct {
	Uncounted
	Guest   core.ID
	Why     string
	Yes, No command.Command
}

// DoubtAbout returns nil if a candidate has no nights to ask about.
func DoubtAbout(v command.View, c UncountedCandidate) (*UncountedDoubt, error) {
	_, b, err := bookingOf(v, c.Booking)
	if err != nil {
		return nil, err
	}
	today := core.DateOf(v.Now())
	earliest := max(earliestNight(v, b), c.Denied)
	dropped := postponed(b, earliest)
	nights := core.Range{From: cmp.Or(dropped.From, max(b.Dates.From, earliest)), To: min(b.Dates.To, today)}
	isReplaced := !c.NextRoom.IsZero() && c.NextRoom < b.Dates.To
	if c.NextRoom > nights.From {
		nights.To = min(nights.To, c.NextRoom)
	}
	d := &UncountedDoubt{Guest: b.Guests()[0], Yes: bookings.MarkArrived{Booking: b.ID, On: nights.From}, No: Never{Booking: b.ID}}
	switch {
	case b.State.In(core.StateCancelled, core.StateMoved) && b.ArrivedOn.IsZero():
		nights.To = min(nights.To, b.EndedAt.Date())
		d.Why, d.Yes = "The booking ended on "+b.EndedAt.Date().Long()+".", Stayed{Booking: b.ID, Nights: nights}
	case dropped.Nights() > 0:
		nights = core.Range{From: dropped.From, To: min(b.Dates.From, today)} // an earlier arrival counts them all
		d.Why = "The first night was changed to " + b.Dates.From.Long() + " after it had passed."
	case b.ArrivalOverdue(today) && isReplaced:
		d.Why = "They have another room from " + c.NextRoom.Long() + "."
		d.No = Never{Booking: b.ID, Cancel: true}
	default:
		return nil, nil
	}
	if nights.Nights() <= 0 {
		return nil, nil
	}
	d.Uncounted = uncounted(b, nights)
	return d, nil
}

// postponed returns the first nights, from earliest on, that had already passed when a change took them off the
// booking. It is zero if there are none, or if the recorded arrival shows that someone has decided about them.
func postponed(b *core.Booking, earliest core.Date) core.Range {
	first := b.Facts.Dates.From
	for _, change := range b.Changes {
		i := slices.IndexFunc(b.Trail, func(s core.Step) bool { return core.SubjectOf(s.Ref) == change.ID })
		if i < 0 || change.State != core.ChangeInEffect || !change.RentFrom.IsZero() {
			continue
		}
		dropped := core.Range{From: max(first, earliest), To: min(change.Facts.Dates.From, b.Trail[i].At.Date())}
		first = change.Facts.Dates.From
		if dropped.Nights() > 0 && (b.ArrivedOn.IsZero() || b.ArrivedOn >= first) {
			return dropped
		}
	}
	return core.Range{}
}

// Denials returns when a lead last said that a guest did not move in.
func Denials(v command.View) (map[core.NotMovedIn]core.Date, error) {
	statements, err := v.Statements(core.NotMovedIn{}.Kind())
	denials := map[core.NotMovedIn]core.Date{}
	for _, s := range statements {
		if denial, ok := s.Fact.(*core.NotMovedIn); ok {
			denials[*denial] = s.Clock.Instant().Date()
		}
	}
	return denials, err
}
