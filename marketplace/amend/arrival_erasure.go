package amend

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// nameTraces returns short hashes of a name, with and without its middle words. Each has 24 bits: enough to tell the
// people of a list apart, while many possible names share it.
func nameTraces(p core.Personal, record core.ID) (traces []string) {
	words := nameWords(p)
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
func (k *KnownArrival) ReadErasure(a *core.Arrival, open func(core.Ref) (map[core.Field]string, error)) error {
	k.Erased = a.Erased || !a.Closed || a.Reason != core.ReasonAddedByMistake
	for _, ref := range a.ErasedIn {
		fields, err := open(ref)
		if err != nil {
			return err
		}
		k.traces = strings.TrimSpace(k.traces + " " + fields[core.FieldNameTraces])
	}
	return nil
}

// HadName reports whether an erased arrival had a name. known is false if this computer cannot tell.
func (k *KnownArrival) HadName(p core.Personal) (had, known bool) {
	traces := nameTraces(p, k.Arrival)
	return slices.ContainsFunc(traces, func(t string) bool { return strings.Contains(k.traces, t) }), k.traces != "" && traces != nil
}

// EntriesAbout returns the entries whose private parts describe a person, oldest first. records is from [guests.RecordsOf].
func EntriesAbout(v command.View, records []*core.Arrival) (all []*core.Entry, _ error) {
	theirs := func(id core.ID) bool {
		return slices.ContainsFunc(records, func(a *core.Arrival) bool { return a.ID == id })
	}
	for _, a := range records {
		parts, err := v.Parts(a.ID)
		if err != nil {
			return nil, err
		}
		for _, e := range parts {
			if slices.ContainsFunc(GuestsIn(v, e), theirs) {
				all = append(all, e)
			}
		}
		messages, err := v.Messages(a.ID)
		if err != nil {
			return nil, err
		}
		all = append(all, messages...)
	}
	slices.SortFunc(all, func(x, y *core.Entry) int { return cmp.Or(cmp.Compare(x.Clock, y.Clock), x.Ref.Compare(y.Ref)) })
	return slices.CompactFunc(all, func(x, y *core.Entry) bool { return x.Ref == y.Ref }), nil
}

// GuestsIn returns the arrivals whose details an entry's private part can hold.
func GuestsIn(v command.View, e *core.Entry) []core.ID {
	// A pairing may have moved to another record since the entry was written.
	current := func(pairing core.ID) core.ID {
		if o, err := v.Offer(e.Subject); err == nil && o.Pairing(pairing) != nil {
			return o.Pairing(pairing).Facts.Arrival
		}
		return core.ID{}
	}
	party := func(booking core.ID) []core.ID {
		if _, b, err := bookings.BookingOf(v, booking); err == nil {
			return b.Facts.People
		}
		return nil
	}
	switch fact := e.Fact.(type) {
	case nil, *core.ArrivalErased:
		return nil
	case *core.BookingDeclined: // this and the next 4 can hold a private reason
		return party(fact.Booking)
	case *core.BookingCancelled:
		return party(fact.Booking)
	case *core.BookingLeftOn:
		return party(fact.Booking)
	case *core.PairingAnswered:
		return []core.ID{current(fact.Pairing)}
	case *core.PairingTakenBack:
		return []core.ID{current(fact.Pairing)}
	case *core.BookingDrafted:
		return fact.Facts.People
	case *core.BookingRequested:
		return fact.Facts.People
	case *core.StayNoted:
		return fact.Facts.People
	case *core.LeadsNoted: // answers about a booking
		return answeredBy(v, e, party(fact.Thread))
	case *core.RightToRentChecked:
		return []core.ID{fact.Arrival}
	case *core.PartyBriefed:
		return append([]core.ID{current(fact.About)}, fact.People...)
	case *core.ContactShared:
		return []core.ID{fact.Of}
	case *core.PairingNoted:
		return []core.ID{fact.Arrival, current(fact.Pairing)}
	case *core.PairingAskedFor:
		return []core.ID{fact.Arrival, current(core.SubjectOf(e.Ref))}
	}
	return []core.ID{e.Subject}
}

// fieldGuests is where package safety names the guest whose answers a note holds.
const fieldGuests core.Field = 153

// answeredBy tells one sharer's answers from another's. A computer that cannot read them leaves them to one that can.
func answeredBy(v command.View, note *core.Entry, party []core.ID) []core.ID {
	if len(party) < 2 {
		return party
	}
	fields, err := v.Opened(note.Ref)
	if err != nil || len(fields) == 0 {
		return nil
	}
	if guest, err := core.ParseID(fields[fieldGuests]); err == nil {
		return []core.ID{guest}
	}
	return party
}

// eraseRecords erases what the actor may of a person, and marks their records so that other computers erase the rest.
func eraseRecords(v command.View, records []*core.Arrival) ([]core.Draft, error) {
	entries, err := EntriesAbout(v, records)
	if err != nil {
		return nil, err
	}
	responsible := func(a *core.Arrival) bool { return v.System().ActsFor(v.Actor(), a.Facts.Org, core.DateOf(v.Now())) }
	if !responsible(records[0]) && !records[0].Erased { // a host or volunteer cannot decide to erase a conversation
		entries = slices.DeleteFunc(entries, func(e *core.Entry) bool { return e.Kind == core.LetterWritten{}.Kind() })
	}
	drafts, refusal := EraseEntries(v, entries)
	for _, a := range records {
		if a.Erased || !responsible(a) {
			continue
		}
		mark, err := erasureMark(v, a, entries)
		if err != nil {
			return nil, err
		}
		drafts, refusal = append(drafts, mark), nil
	}
	return drafts, refusal
}

func erasureMark(v command.View, a *core.Arrival, entries []*core.Entry) (core.Draft, error) {
	var traces []string
	for _, e := range entries {
		if e.Subject != a.ID || core.IsJourneyEntry(e) {
			continue
		}
		fields, err := v.Opened(e.Ref)
		if err != nil {
			return core.Draft{}, err
		}
		traces = append(traces, nameTraces(guests.PersonalOf(fields), a.ID)...)
	}
	mark := core.Draft{Fact: &core.ArrivalErased{Arrival: a.ID}}
	if until := a.Facts.KeptUntil(v.System()); traces != nil && until >= core.DateOf(v.Now()) {
		slices.Sort(traces)
		fields := map[core.Field]string{core.FieldNameTraces: strings.Join(slices.Compact(traces), " ")}
		mark.Private.Seal = []core.Seal{{Class: core.ClassB, To: []core.Audience{{Ring: core.RingLeads, Org: a.Facts.Org}}, Fields: fields}}
		mark.DeleteAfter = until
	}
	return mark, nil
}

// KnownArrival holds the readable values by which an import recognises an existing arrival.
type KnownArrival struct {
	Arrival  core.ID
	Org      string
	At       core.Instant
	Import   [16]byte // the key of the list that it came from; zero for none
	Closed   bool
	Reason   core.Reason // why it is closed
	Personal core.Personal
	Sealed   bool    // names and contacts are here and sealed for others
	JoinedTo core.ID // see [core.Arrival]
	Erased   bool    // on request, and not by undoing an import

	traces string // see [KnownArrival.HadName]
}

// ArrivalErasuresDue erases what an erasure could not reach, because a colleague wrote it or it was on its way: everything
// about an erased person, and copies of erased entries. Each computer erases what its person may.
func ArrivalErasuresDue(v command.View, a *core.Arrival, erased []core.Ref) (due []core.Draft, err error) {
	switch {
	case a.Erased:
		due, err = EraseSubject{Subject: a.ID}.Decide(v)
	case len(erased) > 0:
		whole := slices.Contains(erased, a.Last) // by an older version
		due, err = EraseParts(v, a.ID, func(e *core.Entry) bool {
			c, copied := e.Fact.(*core.JourneyCopied)
			return whole && core.IsJourneyEntry(e) || copied && slices.Contains(erased, c.Of)
		})
	}
	if code := core.CodeOf(err); code == core.NotFound || code == core.NotAllowed {
		return nil, nil
	}
	return due, err
}
