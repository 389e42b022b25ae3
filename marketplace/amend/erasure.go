package amend

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// EraseSubject erases what is kept of a home, a room or an offer. It is for those who wrote it, and for coordinators.
// For an arrival it erases all the person's records, and their details and messages in bookings and pairings. What the
// user may not erase is left to the computers of those who may. A retired room also loses its photos.
type EraseSubject struct {
	Subject core.ID
}

// Decide implements [command.Command].
func (c EraseSubject) Decide(v command.View) ([]core.Draft, error) {
	if c.Subject == v.System().ID {
		return nil, core.Errorf(core.Refused, "You cannot erase details for the whole system at once. Choose a person, a room or an arrival.")
	}
	switch records, err := guests.RecordsOf(v, c.Subject); {
	case err == nil:
		return eraseRecords(v, records)
	case core.CodeOf(err) != core.NotFound:
		return nil, err
	}
	drafts, err := command.Erase(v, c.Subject, func(e *core.Entry) bool { return e.Subject == c.Subject })
	if r, missing := v.Room(c.Subject); missing == nil && r.State == core.RoomRetired && (err == nil || command.IsRefusal(err)) {
		if photos := photoErasure(r, v.System(), v.Actor(), core.DateOf(v.Now())); photos != nil {
			return append(drafts, photos...), nil
		}
	}
	return drafts, err
}

// SetRetention sets how long an organisation keeps its arrivals' details. Existing entries keep their deletion date.
type SetRetention struct {
	Org  string
	Days int
}

// Decide implements [command.Command].
func (c SetRetention) Decide(v command.View) ([]core.Draft, error) {
	sys := v.System()
	switch err := command.KnownOrg(sys, c.Org); {
	case err != nil:
		return nil, err
	case !v.Actor().Speaks(c.Org):
		return nil, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can change how long details are kept. Ask one of them.", command.OrgLabel(c.Org))
	case c.Days < core.MinRetention || c.Days > core.MaxRetention:
		return nil, core.Errorf(core.Invalid, "Enter the number of days to keep personal details. It must be between %d and %s.", core.MinRetention, core.Thousands(core.MaxRetention)).On("days")
	case c.Days == sys.Retention(c.Org):
		return nil, nil
	}
	return []core.Draft{{Fact: &core.RetentionSet{System: sys.ID, Org: c.Org, Days: c.Days}}}, nil
}

// ErasuresDue erases what an erasure could not reach, because a colleague wrote it or it was on its way: everything
// about an erased person, and copies of erased entries. Each computer erases what its person may.
func ErasuresDue(v command.View, a *core.Arrival, erased []core.Ref) (due []core.Draft, err error) {
	switch {
	case a.Erased:
		due, err = EraseSubject{Subject: a.ID}.Decide(v)
	case len(erased) > 0:
		whole := slices.Contains(erased, a.Last) // by an older version
		due, err = command.Erase(v, a.ID, func(e *core.Entry) bool {
			c, copied := e.Fact.(*core.JourneyCopied)
			return whole && core.OfJourney(e) || copied && slices.Contains(erased, c.Of)
		})
	}
	if code := core.CodeOf(err); code == core.NotFound || code == core.NotAllowed {
		return nil, nil
	}
	return due, err
}
