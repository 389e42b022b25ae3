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
	drafts, err := EraseParts(v, c.Subject, func(e *core.Entry) bool { return e.Subject == c.Subject })
	if r, missing := v.Room(c.Subject); missing == nil && r.State == core.RoomRetired && (err == nil || command.IsRefusal(err)) {
		if photos := photoErasure(r, v.System(), v.Actor(), core.DateOf(v.Now())); photos != nil {
			return append(drafts, photos...), nil
		}
	}
	return drafts, err
}

// EraseParts drafts erasures of the private parts about a subject that want selects and the actor may erase.
func EraseParts(v command.View, about core.ID, want func(*core.Entry) bool) ([]core.Draft, error) {
	entries, err := v.Parts(about)
	if err != nil {
		return nil, err
	}
	return EraseEntries(v, slices.DeleteFunc(entries, func(e *core.Entry) bool { return e.Fact == nil || !want(e) }))
}

// EraseEntries drafts erasures of those of some entries that the actor may erase. It refuses if there are none.
func EraseEntries(v command.View, entries []*core.Entry) ([]core.Draft, error) {
	sys, actor := v.System(), v.Actor()
	var refs []core.Ref
	others := false
	for _, e := range entries {
		if outcome, _ := sys.MayErase(actor, e.Ref); outcome != core.Applied {
			others = others || e.Ref != sys.Founded
			continue
		}
		refs = append(refs, e.Ref)
	}
	parts := slices.Collect(slices.Chunk(refs, core.MaxErased))
	switch {
	case len(parts) == 0 && others:
		return nil, core.Errorf(core.NotAllowed, "Someone else entered these details. Ask a coordinator to erase them.")
	case len(parts) == 0:
		return nil, core.Errorf(core.NotFound, "There are no details to erase.")
	}
	var drafts []core.Draft
	for _, part := range parts {
		drafts = append(drafts, core.Draft{Fact: &core.PartsErased{Refs: slices.Clone(part)}})
	}
	return drafts, nil
}
