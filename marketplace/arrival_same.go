package marketplace

import (
	"cmp"
	"slices"
)

// SamePerson says that two arrivals are one person. The one that has the bed stays, or the one for whom something was asked;
// else the one with the lower id, so that two leads who are apart agree. It takes over what the other knew; where both knew
// something the later word counts. The other is closed.
type SamePerson struct {
	Arrival, Other ID
}

// Decide implements [Command].
func (c SamePerson) Decide(v View) ([]Draft, error) {
	if c.Arrival == c.Other {
		return nil, Errorf(Invalid, "This is one arrival already. Choose two.").On("other")
	}
	kept, err := twinOf(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	gone, err := twinOf(v, c.Other)
	if err != nil {
		return nil, err
	}
	if gone.before(kept) {
		kept, gone = gone, kept
	}
	if gone.bed {
		return nil, Errorf(Refused, "Both have a bed. Cancel the booking that is not needed first, then join them.")
	}
	last, first := kept, gone
	if first.written > last.written {
		last, first = first, last
	}
	facts := last.whole.over(first.whole)
	facts.Org = kept.Facts.Org
	personal := last.personal.over(first.personal)
	personal.Reference = cmp.Or(kept.personal.Reference, gone.personal.Reference)
	if a, b := first.personal.Note, last.personal.Note; a != "" && b != "" && a != b {
		personal.Note = a + "\n" + b
	}
	drafts, err := ChangeArrival{Arrival: kept.ID, Facts: facts, Alias: last.alias, Personal: &personal}.Decide(v)
	if err != nil || gone.Closed {
		return drafts, err
	}
	closed, err := CloseArrival{Arrival: gone.ID, Reason: ReasonReplaced}.Decide(v)
	return append(drafts, closed...), err
}

// twin is one of two arrivals that are one person.
type twin struct {
	*Arrival
	whole    ArrivalFacts // with the sealed ones
	personal Personal
	alias    string
	written  Clock // when what it says was written
	bed      bool  // a booking holds now
	asked    bool  // a room or a volunteer was asked
}

func twinOf(v View, id ID) (twin, error) {
	a, err := speaksForArrival(v, id)
	if err != nil {
		return twin{}, err
	}
	if a.Closed && a.Reason == ReasonReplaced {
		return twin{}, Errorf(Refused, "One of the two was joined with another arrival already. Choose that one.")
	}
	opened, err := a.Opened(v.Opened)
	if err != nil {
		return twin{}, err
	}
	if _, open := opened[FieldGivenName]; !open {
		return twin{}, Errorf(Refused, "The name of one of the two cannot be read on this computer, so it would be lost. Ask a lead of %s to join them.", a.Facts.Org)
	}
	text, err := v.Text(a.AliasIn())
	if err != nil {
		return twin{}, err
	}
	t := twin{Arrival: a, whole: a.Facts.Unsealed(opened), personal: PersonalOf(opened), alias: text[FieldAlias]}
	if t.alias == a.Facts.Alias() {
		t.alias = "" // made of the facts, so made anew
	}
	past, err := pastOf(v)
	if err != nil {
		return t, err
	}
	entries, err := past.History(id)
	if err != nil {
		return t, err
	}
	for _, e := range entries {
		if e.Ref == a.Last {
			t.written = e.Clock
		}
	}
	asked, err := past.AskedFor(id)
	if err != nil {
		return t, err
	}
	bed, err := v.BookedElsewhere(id, Range{MinDate, MaxDate}, ID{})
	t.asked, t.bed = asked > 0, !bed.IsZero()
	return t, err
}

// before tells which of the two stays.
func (t twin) before(o twin) bool {
	switch {
	case t.bed != o.bed:
		return t.bed
	case t.Closed != o.Closed:
		return o.Closed
	case t.asked != o.asked:
		return t.asked
	}
	return slices.Compare(t.ID[:], o.ID[:]) < 0
}
