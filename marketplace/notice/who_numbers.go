package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// Most edits of a record are about something else, so a new number or name is found by comparing its entries.

// guestNews is when a guest's number and name last changed. Each is zero unless that is news.
type guestNews struct{ number, name core.Instant }

// newGuestDetails returns the stays whose host cannot look up a guest's recent new number or name. only is a booking, or
// zero for all of them.
func (d *Desk) newGuestDetails(only core.ID) map[core.ID]guestNews {
	changed := map[core.ID]guestNews{}
	for _, edited := range d.store.EditedGuests(only, d.since) {
		if d.Sys.Reachable(edited.Host) {
			continue
		}
		own := d.changesIn(d.entriesWhere(edited.Guest, isGuestsDetails), max(edited.AskedAt, d.since))
		others := changed[edited.Booking]
		all := guestNews{number: max(own.number, others.number), name: max(own.name, others.name)}
		if all != others && !d.HasNewsEnded(edited.Booking, edited.Guest) {
			changed[edited.Booking] = all
		}
	}
	return changed
}

func isGuestsDetails(e *core.Entry) bool {
	switch e.Fact.(type) {
	case *core.ArrivalRecorded, *core.ArrivalChanged:
		return true
	}
	return false
}

// addBriefedDetails finds a guest's new number or name in her volunteer's briefings.
func (d *Desk) addBriefedDetails(g *Agreement, briefed core.Instant) {
	if briefed <= g.AskedAt {
		return
	}
	offer, p := d.ongoingHelp(g.ID)
	if p == nil {
		return
	}

	briefings := d.entriesWhere(offer.ID, func(e *core.Entry) bool {
		briefing, ok := e.Fact.(*core.PartyBriefed)
		return ok && briefing.About == p.ID || e.Ref == p.Asked
	})
	news := d.changesIn(briefings, g.AskedAt)
	if !d.HasNewsEnded(g.ID, g.Arrival) {
		g.NumberAt, g.NameAt = news.number, news.name
	}
}

// ongoingHelp returns nil twice if the help is over.
func (d *Desk) ongoingHelp(pairing core.ID) (*core.Offer, *core.Pairing) {
	offer, p := d.pairing(pairing)
	if p == nil || volunteers.IsOver(d.View, offer, p) {
		return nil, nil
	}
	return offer, p
}

// entriesWhere returns some of a record's entries that count, in the order in which they were written.
func (d *Desk) entriesWhere(record core.ID, isWanted func(*core.Entry) bool) []*core.Entry {
	entries := slices.DeleteFunc(d.store.AppliedSince(record, 0), func(e *core.Entry) bool { return !isWanted(e) })
	slices.SortStableFunc(entries, func(x, y *core.Entry) int { return cmp.Compare(x.Clock, y.Clock) })
	return entries
}

// changesIn returns the changes that some entries made to a guest's details after a time.
func (d *Desk) changesIn(entries []*core.Entry, after core.Instant) (news guestNews) {
	if _, since := latestNumber(entries, d.phoneIn); since > after {
		news.number = since
	}

	var name string
	for _, e := range entries {
		next := cmp.Or(guests.NameIn(d.opened(e.Ref)), name)
		if name != "" && next != name && e.Clock.Instant() > after {
			news.name = e.Clock.Instant()
		}
		name = next
	}
	return news
}

func (d *Desk) phoneIn(e *core.Entry) string { return d.opened(e.Ref)[core.FieldPhone] }

// latestNumber returns the last phone number in some entries, and when it replaced a different one or none.
func latestNumber(entries []*core.Entry, phoneIn func(*core.Entry) string) (latest string, since core.Instant) {
	for _, e := range entries {
		if phone := phoneIn(e); phone != "" && phone != latest {
			latest, since = phone, e.Clock.Instant()
		}
	}
	return latest, since
}

// NewsEnds returns when a host or volunteer stops hearing of a guest, because she has left their home.
func (d *Desk) NewsEnds(agreement, guest core.ID) core.Instant {
	tie, found := d.store.TieOf(agreement)
	if !found {
		return command.EndOfTime
	}
	ends, err := guests.NewsEnds(d.View, guest, tie)
	d.store.Keep(err)
	return ends
}

// HasNewsEnded reports whether that time has come.
func (d *Desk) HasNewsEnded(agreement, guest core.ID) bool {
	return d.NewsEnds(agreement, guest) <= d.Now
}

// NewNumber is a host's or volunteer's phone number that their guest has yet to be given.
type NewNumber struct {
	About, Arrival, Person core.ID
	IsStay                 bool
	Phone                  string // empty if it has been removed
	Since                  core.Instant
}

// NewNumbers returns those for the user's guests who have landed. Others get a new pack.
func (d *Desk) NewNumbers() (all []NewNumber) {
	for _, edited := range d.store.EditedHelpers() {
		n := edited.NewNumber
		if n.IsStay {
			n.Phone, n.Since = d.hostsNumber(n.About)
		} else {
			n.Phone, n.Since = d.volunteersNumber(n.About)
		}
		if n.Since > edited.Known && !d.wasNumberGiven(&n) {
			all = append(all, n)
		}
	}
	return all
}

func (d *Desk) wasNumberGiven(n *NewNumber) bool {
	return slices.ContainsFunc(d.store.NoticeLog(n.About), func(call LoggedNotice) bool {
		return call.Key.Kind == TaskGiveNumber && call.Key.Cause == int64(n.Since) && call.Outcome == core.NoticePhoned
	})
}

func (d *Desk) hostsNumber(booking core.ID) (phone string, since core.Instant) {
	room, b := d.store.Booking(booking)
	if b == nil {
		return "", 0
	}
	sent := d.entriesWhere(room.ID, func(e *core.Entry) bool {
		wayIn, ok := e.Fact.(*core.BookingWayIn)
		isNewWayIn := ok && wayIn.Booking == b.ID
		return isNewWayIn || e.Ref == b.Consent || e.Ref == b.Accepted
	})
	phone, since = latestNumber(sent, d.phoneIn)
	if phone == "" {
		return "", since
	}

	if last, isGiven := d.opened(b.WayIn)[core.FieldPhone]; isGiven && last == "" { // it has been removed
		return "", b.WayInAt
	}
	return phone, since
}

// volunteersNumber only uses a number that they have given for this guest, and have not removed.
func (d *Desk) volunteersNumber(pairing core.ID) (phone string, since core.Instant) {
	offer, p := d.ongoingHelp(pairing)
	if p == nil {
		return "", 0
	}
	refs := p.DetailsIn()
	phoneAfter := func(count int) string {
		details, err := volunteers.ReadPairingDetails(d.View.Opened, refs[:count])
		d.store.Keep(err)
		return details.VolunteerPhone
	}
	if phoneAfter(len(refs)) == "" {
		return "", 0
	}

	notes := d.entriesWhere(offer.ID, func(e *core.Entry) bool { return slices.Contains(refs, e.Ref) })
	return latestNumber(notes, func(e *core.Entry) string { return phoneAfter(slices.Index(refs, e.Ref) + 1) })
}
