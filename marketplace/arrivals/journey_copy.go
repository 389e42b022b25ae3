package arrivals

import (
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// PassOnJourney seals answers and private steps for the leads of the trust to which a newcomer has moved. It is no duty,
// because the newcomer has to agree.
type PassOnJourney struct{ Arrival core.ID }

// Decide implements [command.Command].
func (c PassOnJourney) Decide(v command.View) ([]core.Draft, error) {
	a, err := v.Arrival(c.Arrival)
	if err == nil && !a.WasLedBy(v.System(), v.Actor(), core.DateOf(v.Now())) {
		a, err = lookedAfter(v, c.Arrival)
	}
	if err != nil {
		return nil, err
	}
	return passOn(a, v.System(), core.DateOf(v.Now()), v.Opened)
}

func passOn(a *core.Arrival, sys *core.System, on core.Date, open core.Opener) ([]core.Draft, error) {
	leads := core.CopyReader{Org: a.Facts.Org}
	return copiesFor(a, sys, open, leads, a.Journey.Uncopied(leads, 0), func(core.Ref) ([]core.ID, error) {
		if readers := CopyReaders(a, sys, on, nil); len(readers) > 0 {
			return readers, nil
		}
		return confidants(a, sys, on), nil // the trust has nobody else who could share them later
	})
}

func copiesFor(a *core.Arrival, sys *core.System, open core.Opener, to core.CopyReader, of []core.Origin, readers readerChoice) (drafts []core.Draft, err error) {
	for _, o := range of {
		fields, err := a.Journey.Read(open, o.Ref)
		if err != nil {
			return nil, err
		}
		// Reopening a record must not pass on why they left.
		if len(fields) == 0 || !to.Person.IsZero() && fields[core.FieldLeavingReason] != "" {
			continue
		}
		people, err := readers(o.Ref)
		if err != nil {
			return nil, err
		}
		copied := &core.JourneyCopied{Arrival: a.ID, Of: o.Ref, For: to}
		drafts = append(drafts, JourneyDraftFor(a, sys, copied, fields, func() []core.ID { return people }))
	}
	return drafts, nil
}

// renewAfter is by how many days a stay is put off before its journey is sealed again, with a later deletion date.
const renewAfter = core.MinRetention / 2

// CopiesDue seals a journey again when the stay was put off. It also seals name, contacts, answers and private steps for a
// pastoral person who is not among the arrival's leads, and confidences for a new lead.
func CopiesDue(v command.View, a *core.Arrival) ([]core.Draft, error) {
	if a.Erased {
		return nil, nil
	}
	if due, err := confidencesDue(v, a); err != nil || len(due) > 0 {
		return due, err
	}
	sys, today := v.System(), core.DateOf(v.Now())
	if a.Closed || today > min(a.Facts.At.Date()+guests.JourneyLasts, a.Facts.KeptUntil(sys)) || !sys.ActsFor(v.Actor(), a.Facts.Org, today) {
		return nil, nil
	}
	to, ends := core.CopyReader{Org: a.Facts.Org}, a.Facts.Wanted().To-renewAfter
	withheld := a.Journey.Uncopied(to, 0) // see PassOnJourney
	owed := func() []core.Origin {
		return slices.DeleteFunc(a.Journey.Uncopied(to, ends), func(o core.Origin) bool { return slices.Contains(withheld, o) })
	}
	due, err := copiesFor(a, sys, v.Opened, to, owed(), laterReaders(v, a))
	p := sys.Persons[a.Pastoral()]
	if err != nil || len(due) > 0 || !sys.Reachable(a.Pastoral()) || (core.Actor{Org: p.Org, Roles: p.Roles}).Speaks(a.Facts.Org) {
		return due, err
	}
	if isOldHost, err := guests.HasNewsEnded(v, a.ID, guests.Tie{Person: p.ID}); isOldHost || err != nil {
		return nil, err
	}
	to = readerOf(sys, p.ID)
	if withheld, err = withheldFrom(v, a, p.ID); err != nil {
		return nil, err
	}
	due, err = copiesFor(a, sys, v.Opened, to, owed(), laterReaders(v, a))
	if err != nil || a.Journey.Copied(core.Ref{}, to, a.Changes, 0) {
		return due, err
	}
	fields, err := a.Opened(v.Opened)
	if _, named := fields[core.FieldGivenName]; named {
		fields = maps.Clone(fields)
		delete(fields, core.FieldNote)
		delete(fields, core.FieldReference)
		delete(fields, core.FieldVolunteerWish)
		delete(fields, core.FieldWomensRoom)
		due = append(due, journeyDraft(a, sys, today, &core.JourneyCopied{Arrival: a.ID, For: to, Changes: a.Changes}, fields))
	}
	return due, err
}

// readerOf returns a person as the reader of copies. They need new ones when it changes.
func readerOf(s *core.System, person core.ID) core.CopyReader {
	r := core.CopyReader{Person: person, Device: s.Replacement(person)}
	for _, d := range s.Devices {
		if d.Person == person {
			r.Keys++
		}
	}
	return r
}
