package marketplace

import (
	"cmp"
	"errors"
	"math/bits"
	"slices"
	"strings"

	"settle.example/settle/internal/fit"
)

// BookingKept is how long after the last night the names in a booking are kept, in days: a right to rent check is kept
// for at least a year after the letting.
const BookingKept = 366

// DraftBooking prepares a request without sending it. It reserves nothing.
type DraftBooking struct {
	Room     ID
	Arrivals []ID // the first leads the party
	Dates    Range
	Note     string // for the host
}

// Decide implements [Command].
func (c DraftBooking) Decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	p, err := newParty(v, c.Arrivals)
	if err != nil {
		return nil, err
	}
	if err := checkDates(c.Dates); err != nil {
		return nil, err
	}
	if r.Week == 0 {
		return nil, Errorf(Refused, "You cannot request this room because it has no rent yet. Ask the host to set the rent.")
	}
	d, err := p.draft(v, r, c.Dates, c.Note)
	if err != nil {
		return nil, err
	}
	d.Fact = &BookingDrafted{Facts: p.facts}
	return []Draft{d}, nil
}

// RequestBooking asks the host for a room, for the given arrivals and dates or for those of a draft. Past nights cannot
// be requested, so they are noted as slept. They only become a stay of their own if they had another rent.
type RequestBooking struct {
	Room     ID
	Arrivals []ID
	Dates    Range
	Note     string
	Booking  ID // a draft to send; the fields above may then be empty
	Instead  ID // the booking that this one replaces; they may overlap

	PastWeek Pence // the rent of past nights, as in [NoteStay]

	ShortNotice bool // the host has agreed to less notice than the listing asks for

	Told RecordNotices // the call in which the host has just heard that the last guest left early
}

// Decide implements [Command].
func (c RequestBooking) Decide(v View) ([]Draft, error) {
	if err := c.askIfBegun(v); err != nil {
		return nil, err
	}
	drafts, err := c.decide(v, fit.TooSoon.If(c.ShortNotice))
	if err != nil {
		return nil, err
	}
	told, err := c.Told.Decide(v)
	if err != nil {
		return nil, err
	}
	return withTerms(v, append(drafts, told...), c.Instead)
}

// decide leaves it to the caller to add the guests' terms.
func (c RequestBooking) decide(v View, waived fit.Findings) ([]Draft, error) {
	r, err := c.fill(v)
	if err != nil {
		return nil, err
	}
	over, ahead := c.split(DateOf(v.Now()))
	if over.Nights() > 0 && ahead.Nights() <= 0 {
		return NoteStay{Room: r.ID, Arrivals: c.Arrivals, Nights: over, Note: c.Note, Week: c.PastWeek}.decide(v)
	}
	p, err := newParty(v, c.Arrivals)
	if err != nil {
		return nil, err
	}
	if err := checkDates(c.Dates); err != nil {
		return nil, err
	}
	c.Dates, p.waived = ahead, waived|(fit.Waivable|fit.Untold).If(over.Nights() > 0)
	drafts, err := p.request(v, r, c) // it goes first, because callers use the first id
	if err != nil || over.Nights() == 0 {
		return drafts, err
	}
	past, err := p.note(v, r, over, c.PastWeek, c.Note)
	if err != nil {
		return nil, err
	}
	if asked := &drafts[0].Fact.(*BookingRequested).Facts; asked.Week == p.facts.Week {
		past, asked.Deadline = movedIn(r.ID, SubjectOf(v.Next(0)), over.From), answerBy(InstantOf(v.Now()), ahead.To)
	}
	return append(drafts, past), nil
}

// request drafts a request for nights that are still to come.
func (p *party) request(v View, r *Room, c RequestBooking) (drafts []Draft, _ error) {
	if err := p.checkRequest(v, r, c); err != nil {
		return nil, err
	}
	d, err := p.draft(v, r, c.Dates, c.Note)
	if err != nil {
		return nil, err
	}
	sealed := d.Private.Seal[0].Fields
	if p.Needs != 0 { // not in a draft or a note: only a host who is asked needs to know
		sealed[FieldNeeds] = p.Needs.field()
	}
	if old := p.takesOver(r, c, DateOf(v.Now())); old != nil {
		p.facts.Week, sealed[FieldNote] = r.rentToContinue(old), strings.TrimSpace(TakeOverWords+" "+sealed[FieldNote])
	}
	if old := p.joins(r, c); old != nil {
		sealed[FieldNote] = strings.TrimSpace(JoinWords + " " + sealed[FieldNote])
		p.facts.Week = r.rentToContinue(old)
		if drafts, err = old.makeWay(v, r, &p.facts); err != nil {
			return nil, err
		}
	}
	d.Fact = &BookingRequested{Booking: c.Booking, Facts: p.facts}
	drafts = slices.Concat([]Draft{d}, drafts, p.withdrawals(r, InstantOf(v.Now()), c.Dates))
	if !c.Instead.IsZero() {
		booking := cmp.Or(c.Booking, SubjectOf(v.Next(0)))
		drafts = append(drafts, Draft{Fact: &MovePlanned{Org: p.facts.GuestOrg, Booking: booking, Instead: c.Instead}})
	}
	return drafts, nil
}

// fill fills empty fields from the draft and returns the room.
func (c *RequestBooking) fill(v View) (*Room, error) {
	if c.Booking.IsZero() {
		return v.Room(c.Room)
	}
	r, b, err := bookingOf(v, c.Booking)
	if err != nil {
		return nil, err
	}
	if b.State != StateDraft {
		return nil, Errorf(Refused, "This request has already been sent. Its status is “%s”.", lowerFirst(b.StateAt(InstantOf(v.Now())).Label()))
	}
	if len(c.Arrivals) == 0 {
		c.Arrivals = b.Facts.People
	}
	if c.Dates == (Range{}) {
		c.Dates = b.Facts.Dates
	}
	if c.Note == "" {
		opened, err := v.Opened(b.Began)
		if err != nil {
			return nil, err
		}
		c.Note = opened[FieldNote]
	}
	return r, nil
}

// party is the people of a request.
type party struct {
	Party
	facts BookingFacts
	names []string

	waived fit.Findings // because the stay was arranged outside Settle
}

// newParty loads the arrivals of a request. They must be distinct, open, and of one organisation that the actor acts for.
func newParty(v View, ids []ID) (*party, error) {
	return gatherParty(v, ids, func(id ID) (*Arrival, error) {
		a, err := arrivalToChange(v, id)
		if err == nil && a.Closed {
			return nil, a.refuseClosed(v).On("arrivals")
		}
		if err == nil && a.Resident {
			return nil, Errorf(Invalid, "Add this colleague as an arrival before you book a room for them.").On("arrivals")
		}
		return a, err
	})
}

func (a *Arrival) refuseClosed(v View) *Error {
	return Errorf(Refused, "This arrival’s record is closed (%s). Reopen it first.", lowerFirst(a.Reason.Label())).
		Offering(v, Way{Label: "Reopen arrival", Do: ReopenArrival{Arrival: a.ID}})
}

// gatherParty is like newParty, but find loads and checks each arrival.
func gatherParty(v View, ids []ID, find func(ID) (*Arrival, error)) (*party, error) {
	if len(ids) == 0 || len(ids) > maxPeople {
		return nil, Errorf(Invalid, "Choose who will stay. A booking can be for 1 to %d people.", maxPeople).On("arrivals")
	}
	p := &party{facts: BookingFacts{Lead: v.Actor().Person}}
	for _, id := range ids {
		a, err := find(id)
		if err != nil {
			return nil, err
		}
		switch {
		case slices.Contains(p.facts.People, id):
			return nil, Errorf(Invalid, "You have included the same person twice. Include each person only once.").On("arrivals")
		case p.facts.GuestOrg != "" && p.facts.GuestOrg != a.Facts.Org:
			return nil, Errorf(Refused, "People from different organisations cannot share a booking. "+
				"Request a separate room for each organisation.").On("arrivals")
		case p.facts.GuestOrg == "":
			p.facts.GuestOrg, p.facts.Site = a.Facts.Org, a.Facts.Site
		}
		p.facts.People, p.facts.Groups = append(p.facts.People, id), append(p.facts.Groups, a.Facts.Group)
		name, err := nameOf(v, a)
		if err != nil {
			return nil, err
		}
		opened, err := a.Opened(v.Opened)
		if err != nil {
			return nil, err
		}
		p.names = append(p.names, name)
		p.add(id, a.Facts.Unsealed(opened).Needs, opened[fieldWomensRoom])
	}
	return p, nil
}

// nameOf returns the arrival's name where it may be opened here, else the alias.
func nameOf(v View, a *Arrival) (string, error) {
	opened, err := a.Opened(v.Opened)
	if err != nil {
		return "", err
	}
	if name := strings.TrimSpace(opened[FieldGivenName] + " " + opened[FieldFamilyName]); name != "" {
		return name, nil
	}
	text, err := v.Text(a.AliasIn())
	return text[FieldAlias], err
}

// draft seals the names, one a line, and the note to both sides.
func (p *party) draft(v View, r *Room, dates Range, note string) (Draft, error) {
	note, err := tidy("note", note, MaxProse)
	if err != nil {
		return Draft{}, err
	}
	p.facts.Dates, p.facts.Week = dates, r.Week
	p.facts.Deadline = answerBy(InstantOf(v.Now()), dates.From)
	fields := map[Field]string{FieldName: strings.Join(p.names, "\n")}
	if note != "" {
		fields[FieldNote] = note
	}
	return Draft{
		Subject:     r.ID,
		Private:     Private{Seal: []Seal{{Class: ClassB, To: bothSides(r, p.facts.GuestOrg), Fields: fields}}},
		DeleteAfter: min(dates.To+BookingKept, MaxDate),
	}, nil
}

// bothSides returns the readers of a booking's sealed fields: the guest's leads, and the host or, for a room without
// one, the leads of its organisation.
func bothSides(r *Room, guestOrg string) []Audience {
	return []Audience{r.Facts.readers()[0], {Ring: RingLeads, Org: guestOrg}, {Ring: RingRecovery, Org: guestOrg}}
}

// checkRequest checks that a request can be sent. The fold does not repeat these checks, because their results may
// change before the host answers.
func (p *party) checkRequest(v View, r *Room, c RequestBooking) error {
	now := InstantOf(v.Now())
	if err := checkDates(c.Dates); err != nil {
		return err
	}
	placement := Placement{Room: p.withoutLapsed(r, now), Party: p.Party, Nights: c.Dates, booking: c.Booking}
	for _, b := range p.lapsed(r, now) {
		placement.booking = b.ID
	}
	late, err := v.Index().Safeguards().BooksLate(v, c.Arrivals, c.Dates)
	if err != nil {
		return err
	}
	asked := fit.Refuse &^ (p.waived | fit.Waivable.If(late))
	if old := p.takesOver(r, c, DateOf(v.Now())); old != nil { // the host has already agreed to the terms
		placement.booking, asked = old.ID, fit.TakingOver
	}
	if old := p.joins(r, c); old != nil {
		placement.booking, asked = old.ID, fit.Joining
	}
	if err := placement.refuse(v, asked&^fit.Untold); err != nil {
		if refusal, ok := errors.AsType[*Error](err); ok && refusal.Code == NotFree {
			return p.offerFreeBed(v, r, c.Dates, refusal)
		}
		return err
	}
	if asked.Has(fit.Untold) {
		if err := r.refuseUntold(v, c.Dates, c.Told); err != nil {
			return err
		}
	}
	return p.checkPeople(v, r, c, now)
}

// spaced returns a copy of the room without one booking, and with all others extended by the gap days.
func (r *Room) spaced(except ID) *Room {
	wide, gap := *r, Date(r.Facts.GapDays)
	wide.Bookings = nil
	for _, b := range r.Bookings {
		for _, n := range append(b.Unheld(), b.Held) {
			if b.ID != except && n.Nights() > 0 {
				wide.Bookings = append(wide.Bookings, &Booking{Held: Range{n.From - gap, n.To + gap}})
			}
		}
	}
	return &wide
}

// checkPeople refuses people who have a room on those nights, or have asked for this one.
func (p *party) checkPeople(v View, r *Room, c RequestBooking, now Instant) error {
	for i, id := range p.facts.People {
		for _, b := range r.Bookings {
			if b.ID != c.Booking && b.StateAt(now) == StateRequested && b.Facts.Dates.Overlaps(c.Dates) && b.Guests()[0] == id {
				return Errorf(Refused, "You have already requested this room for %s from %s. "+
					"Wait for the answer or withdraw the request.", p.names[i], b.Facts.Dates).
					Offering(v, Way{Label: "Withdraw request", Do: WithdrawBooking{Booking: b.ID}})
			}
		}
		other, _, err := bedElsewhere(v, id, c.Dates, c.Instead)
		if err != nil {
			return err
		}
		if other != nil && other.ID != c.Booking {
			return Errorf(Refused, "%s already has a room on some of these nights. Cancel or shorten that booking first.", p.names[i]).On("arrivals")
		}
	}
	return nil
}

// bedElsewhere returns a booking, other than except, that gives the person a bed on some of the nights. It skips
// bookings in unavailable rooms and returns those in void.
func bedElsewhere(v View, person ID, dates Range, except ID) (bed *Booking, void []*Booking, err error) {
	for rest := []Range{dates}; len(rest) > 0; {
		id, err := v.BookedElsewhere(person, rest[0], except)
		if err != nil {
			return nil, nil, err
		}
		if id.IsZero() {
			rest = rest[1:]
			continue
		}
		r, b, err := bookingOf(v, id)
		if err != nil {
			return nil, nil, err
		}
		if usable, err := r.isUsable(v, b); err != nil || usable {
			return b, void, err
		}
		void = append(void, b)
		if except.IsZero() {
			except = id
		} else {
			rest = subtractRanges(rest, []Range{b.Dates})
		}
	}
	return nil, void, nil
}

// lapsed returns the party's bookings of the room that still occupy nights although they are over: acceptances not
// confirmed in time, and ended bookings whose guests came anyway.
func (p *party) lapsed(r *Room, now Instant) []*Booking {
	return slices.DeleteFunc(slices.Clone(r.Bookings), func(b *Booking) bool {
		held := b.State == StateAccepted && b.StateAt(now) == StateExpired && b.Held.Nights() > 0
		return !held && !b.overstays(now) || !slices.Equal(b.Guests(), p.facts.People)
	})
}

// withoutLapsed returns the room without the party's lapsed bookings, which a new request ends.
func (p *party) withoutLapsed(r *Room, now Instant) *Room {
	gone := p.lapsed(r, now)
	if len(gone) == 0 {
		return r
	}
	without := *r
	without.Bookings = slices.DeleteFunc(slices.Clone(r.Bookings), func(b *Booking) bool { return slices.Contains(gone, b) })
	return &without
}

// withdrawals drafts the entries that end the party's lapsed bookings.
func (p *party) withdrawals(r *Room, now Instant, asked Range) []Draft {
	var drafts []Draft
	for _, b := range p.lapsed(r, now) {
		if b.overstays(now) && asked.Overlaps(b.Dates) { // from today on the nights count for the new booking
			drafts = append(drafts, Draft{Fact: &StayNoted{Room: r.ID, Booking: b.ID, Left: now.Date()}})
		}
		if b.State == StateAccepted {
			drafts = append(drafts, Draft{Subject: r.ID, Fact: &BookingWithdrawn{Booking: b.ID}})
		}
	}
	return drafts
}

// MaxAlternatives is how many other rooms are named for a booking in conflict.
const MaxAlternatives = 5

// Penalties for ranking alternatives, in metres of distance: per extra £1 a week, per missing feature, and for losing a
// private bathroom. A lower rent earns no bonus.
const (
	metresAPound   = 200
	metresAFeature = 2000
	metresABath    = 3000
	metresADoubt   = 10000 // as in a proposal
)

// AlternativeSearch asks for rooms that are free for what is left of the booking's nights, near its room; ok is false
// where nothing is left.
func (r *Room) AlternativeSearch(b *Booking, today Date) (s RoomSearch, ok bool) {
	dates := Range{max(b.Dates.From, today), b.Dates.To}
	if dates.Nights() <= 0 {
		return RoomSearch{}, false
	}
	return RoomSearch{
		Dates: dates, Near: true, Lat: float64(r.Facts.Cell.Lat) / 100, Lon: float64(r.Facts.Cell.Lon) / 100,
		Guests: len(b.Guests()), For: b.Guests(), Suggest: true, Limit: 100,
	}, true
}

// RankAlternatives returns the best few results of an AlternativeSearch, lowest penalty first. It omits the booking's
// room.
func (r *Room) RankAlternatives(b *Booking, found []RoomHit) []RoomHit {
	loss := func(h *RoomHit) int {
		metres := int(max(h.DistanceKM, 0)*1000) + h.Findings.Doubt()*metresADoubt
		metres += int(max(h.Week-b.Week, 0)) * metresAPound / 100
		metres += bits.OnesCount32(uint32(r.Facts.Features&^h.Features)) * metresAFeature
		if r.Facts.Bathroom == BathroomPrivate && h.Bathroom != BathroomPrivate {
			metres += metresABath
		}
		return metres
	}
	ranked := slices.DeleteFunc(slices.Clone(found), func(h RoomHit) bool { return h.Room == r.ID })
	slices.SortFunc(ranked, func(x, y RoomHit) int {
		return cmp.Or(cmp.Compare(loss(&x), loss(&y)), cmp.Compare(x.Week, y.Week), slices.Compare(x.Room[:], y.Room[:]))
	})
	return ranked[:min(len(ranked), MaxAlternatives)]
}
