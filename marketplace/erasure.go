package marketplace

import (
	"cmp"
	"slices"
)

// EraseSubject erases what is kept of a home, a room or an offer. It is for those who wrote it, and for coordinators.
// For an arrival it erases all the person's records, and their details and messages in bookings and pairings. What the
// user may not erase is left to the computers of those who may. A retired room also loses its photos.
type EraseSubject struct {
	Subject ID
}

// Decide implements [Command].
func (c EraseSubject) Decide(v View) ([]Draft, error) {
	if c.Subject == v.System().ID {
		return nil, Errorf(Refused, "You cannot erase details for the whole system at once. Choose a person, a room or an arrival.")
	}
	switch records, err := RecordsOf(v, c.Subject); {
	case err == nil:
		return eraseRecords(v, records)
	case CodeOf(err) != NotFound:
		return nil, err
	}
	drafts, err := erase(v, c.Subject, func(e *Entry) bool { return e.Subject == c.Subject })
	if r, missing := v.Room(c.Subject); missing == nil && r.State == RoomRetired && (err == nil || isRefusal(err)) {
		if photos := r.photoErasure(v.System(), v.Actor(), DateOf(v.Now())); photos != nil {
			return append(drafts, photos...), nil
		}
	}
	return drafts, err
}

// erase drafts erasures of the private parts about a subject that want selects and the actor may erase.
func erase(v View, about ID, want func(*Entry) bool) ([]Draft, error) {
	entries, err := v.Parts(about)
	if err != nil {
		return nil, err
	}
	return eraseEntries(v, slices.DeleteFunc(entries, func(e *Entry) bool { return e.Fact == nil || !want(e) }))
}

func eraseEntries(v View, entries []*Entry) ([]Draft, error) {
	sys, actor := v.System(), v.Actor()
	var refs []Ref
	others := false
	for _, e := range entries {
		if outcome, _ := sys.mayErase(actor, e.Ref); outcome != Applied {
			others = others || e.Ref != sys.Founded
			continue
		}
		refs = append(refs, e.Ref)
	}
	parts := slices.Collect(slices.Chunk(refs, maxErased))
	switch {
	case len(parts) == 0 && others:
		return nil, Errorf(NotAllowed, "Someone else entered these details. Ask a coordinator to erase them.")
	case len(parts) == 0:
		return nil, Errorf(NotFound, "There are no details to erase.")
	}
	var drafts []Draft
	for _, part := range parts {
		drafts = append(drafts, Draft{Fact: &PartsErased{Refs: slices.Clone(part)}})
	}
	return drafts, nil
}

// Retention returns how many days after the nights wanted an organisation keeps an arrival's details.
func (s *System) Retention(org string) int { return cmp.Or(s.retention[org], ArrivalKept) }

// SetRetention sets how long an organisation keeps its arrivals' details. Existing entries keep their deletion date.
type SetRetention struct {
	Org  string
	Days int
}

// Decide implements [Command].
func (c SetRetention) Decide(v View) ([]Draft, error) {
	sys := v.System()
	switch err := sys.knownOrg(c.Org); {
	case err != nil:
		return nil, err
	case !v.Actor().Speaks(c.Org):
		return nil, Errorf(NotAllowed, "Only a lead at %s or a coordinator can change how long details are kept. Ask one of them.", OrgLabel(c.Org))
	case c.Days < MinRetention || c.Days > MaxRetention:
		return nil, Errorf(Invalid, "Enter the number of days to keep personal details. It must be between %d and %s.", MinRetention, thousands(MaxRetention)).On("days")
	case c.Days == sys.Retention(c.Org):
		return nil, nil
	}
	return []Draft{{Fact: &RetentionSet{System: sys.ID, Org: c.Org, Days: c.Days}}}, nil
}
