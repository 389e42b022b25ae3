package marketplace

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
)

// liftErasure lets a person's records hold their details again.
func liftErasure(v View, id ID) (drafts []Draft, _ error) {
	records, err := RecordsOf(v, id)
	for _, a := range records {
		if a.Erased {
			drafts = append(drafts, Draft{Fact: &ArrivalErased{Arrival: a.ID, Lifts: a.erasedIn}})
		}
	}
	return drafts, err
}

// nameTraces returns short hashes of a name, with and without its middle words. Each has 24 bits: enough to tell the
// people of a list apart, while many possible names share it.
func (p Personal) nameTraces(record ID) (traces []string) {
	words := p.nameWords()
	if len(words) == 0 {
		return nil
	}
	for _, form := range [][]string{{words[0], words[len(words)-1]}, words} {
		slices.Sort(form)
		sum := sha256.Sum256([]byte(record.String() + strings.Join(slices.Compact(form), " ")))
		traces = append(traces, hex.EncodeToString(sum[:3]))
	}
	return traces
}

// ReadErasure sets what an import needs to know about a record whose name has been erased.
func (k *KnownArrival) ReadErasure(a *Arrival, open func(Ref) (map[Field]string, error)) error {
	k.Erased = a.Erased || !a.Closed || a.Reason != ReasonAddedByMistake
	for _, ref := range a.erasedIn {
		fields, err := open(ref)
		if err != nil {
			return err
		}
		k.traces = strings.TrimSpace(k.traces + " " + fields[fieldNameTraces])
	}
	return nil
}

// HadName reports whether an erased arrival had a name. known is false if this computer cannot tell.
func (k *KnownArrival) HadName(p Personal) (had, known bool) {
	traces := p.nameTraces(k.Arrival)
	return slices.ContainsFunc(traces, func(t string) bool { return strings.Contains(k.traces, t) }), k.traces != "" && traces != nil
}

// EntriesAbout returns the entries whose private parts describe a person, oldest first. records is from [RecordsOf].
func EntriesAbout(v View, records []*Arrival) (all []*Entry, _ error) {
	theirs := func(id ID) bool {
		return slices.ContainsFunc(records, func(a *Arrival) bool { return a.ID == id })
	}
	for _, a := range records {
		parts, err := v.Parts(a.ID)
		if err != nil {
			return nil, err
		}
		for _, e := range parts {
			if slices.ContainsFunc(guestsIn(v, e), theirs) {
				all = append(all, e)
			}
		}
		messages, err := v.Messages(a.ID)
		if err != nil {
			return nil, err
		}
		all = append(all, messages...)
	}
	slices.SortFunc(all, func(x, y *Entry) int { return cmp.Or(cmp.Compare(x.Clock, y.Clock), x.Ref.Compare(y.Ref)) })
	return slices.CompactFunc(all, func(x, y *Entry) bool { return x.Ref == y.Ref }), nil
}

// guestsIn returns the arrivals whose details an entry's private part can hold.
func guestsIn(v View, e *Entry) []ID {
	// A pairing may have moved to another record since the entry was written.
	current := func(pairing ID) ID {
		if o, err := v.Offer(e.Subject); err == nil && o.pairing(pairing) != nil {
			return o.pairing(pairing).Facts.Arrival
		}
		return ID{}
	}
	party := func(booking ID) []ID {
		if _, b, err := bookingOf(v, booking); err == nil {
			return b.Facts.People
		}
		return nil
	}
	switch fact := e.Fact.(type) {
	case nil, *ArrivalErased:
		return nil
	case *BookingDeclined: // this and the next 4 can hold a private reason
		return party(fact.Booking)
	case *BookingCancelled:
		return party(fact.Booking)
	case *BookingLeftOn:
		return party(fact.Booking)
	case *PairingAnswered:
		return []ID{current(fact.Pairing)}
	case *PairingTakenBack:
		return []ID{current(fact.Pairing)}
	case *BookingDrafted:
		return fact.Facts.People
	case *BookingRequested:
		return fact.Facts.People
	case *StayNoted:
		return fact.Facts.People
	case *LeadsNoted: // answers about a booking
		return answeredBy(v, e, party(fact.Thread))
	case *RightToRentChecked:
		return []ID{fact.Arrival}
	case *PartyBriefed:
		return append([]ID{current(fact.About)}, fact.People...)
	case *ContactShared:
		return []ID{fact.Of}
	case *PairingNoted:
		return []ID{fact.Arrival, current(fact.Pairing)}
	case *PairingAskedFor:
		return []ID{fact.Arrival, current(SubjectOf(e.Ref))}
	}
	return []ID{e.Subject}
}

// fieldGuests is where package safety names the guest whose answers a note holds.
const fieldGuests Field = 153

// answeredBy tells one sharer's answers from another's. A computer that cannot read them leaves them to one that can.
func answeredBy(v View, note *Entry, party []ID) []ID {
	if len(party) < 2 {
		return party
	}
	fields, err := v.Opened(note.Ref)
	if err != nil || len(fields) == 0 {
		return nil
	}
	if guest, err := ParseID(fields[fieldGuests]); err == nil {
		return []ID{guest}
	}
	return party
}

// eraseRecords erases what the actor may of a person, and marks their records so that other computers erase the rest.
func eraseRecords(v View, records []*Arrival) ([]Draft, error) {
	entries, err := EntriesAbout(v, records)
	if err != nil {
		return nil, err
	}
	responsible := func(a *Arrival) bool { return v.System().actsFor(v.Actor(), a.Facts.Org, DateOf(v.Now())) }
	if !responsible(records[0]) && !records[0].Erased { // a host or volunteer cannot decide to erase a conversation
		entries = slices.DeleteFunc(entries, func(e *Entry) bool { return e.Kind == LetterWritten{}.Kind() })
	}
	drafts, refusal := eraseEntries(v, entries)
	for _, a := range records {
		if a.Erased || !responsible(a) {
			continue
		}
		mark, err := a.erasureMark(v, entries)
		if err != nil {
			return nil, err
		}
		drafts, refusal = append(drafts, mark), nil
	}
	return drafts, refusal
}

func (a *Arrival) erasureMark(v View, entries []*Entry) (Draft, error) {
	var traces []string
	for _, e := range entries {
		if e.Subject != a.ID || ofJourney(e) {
			continue
		}
		fields, err := v.Opened(e.Ref)
		if err != nil {
			return Draft{}, err
		}
		traces = append(traces, PersonalOf(fields).nameTraces(a.ID)...)
	}
	mark := Draft{Fact: &ArrivalErased{Arrival: a.ID}}
	if until := a.Facts.keptUntil(v.System()); traces != nil && until >= DateOf(v.Now()) {
		slices.Sort(traces)
		fields := map[Field]string{fieldNameTraces: strings.Join(slices.Compact(traces), " ")}
		mark.Private.Seal = []Seal{{Class: ClassB, To: []Audience{{Ring: RingLeads, Org: a.Facts.Org}}, Fields: fields}}
		mark.DeleteAfter = until
	}
	return mark, nil
}
