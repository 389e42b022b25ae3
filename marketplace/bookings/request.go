package bookings

import (
	"cmp"
	"errors"
	"math/bits"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// DraftBooking prepares a request without sending it. It reserves nothing.
type DraftBooking struct {
	Room     core.ID
	Arrivals []core.ID // the first leads the party
	Dates    core.Range
	Note     string // for the host
}

// Decide implements [command.Command].
func (c DraftBooking) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	p, err := newParty(v, c.Arrivals)
	if err != nil {
		return nil, err
	}
	if err := rooms.CheckDates(c.Dates); err != nil {
		return nil, err
	}
	if r.Week == 0 {
		return nil, core.Errorf(core.Refused, "You cannot request this room because it has no rent yet. Ask the host to set the rent.")
	}
	d, err := p.draft(v, r, c.Dates, c.Note)
	if err != nil {
		return nil, err
	}
	d.Fact = &core.BookingDrafted{Facts: p.facts}
	return []core.Draft{d}, nil
}

// RequestBooking asks the host for a room, for the given arrivals and dates or for those of a draft. Past nights cannot
// be requested, so they are noted as slept. They only become a stay of their own if they had another rent.
type RequestBooking struct {
	Room     core.ID
	Arrivals []core.ID
	Dates    core.Range
	Note     string
	Booking  core.ID // a draft to send; the fields above may then be empty
	Instead  core.ID // the booking that this one replaces; they may overlap

	PastWeek core.Pence // the rent of past nights, as in [NoteStay]

	ShortNotice bool // the host has agreed to less notice than the listing asks for

	Told RecordNotices // the call in which the host has just heard that the last guest left early
}

// Decide implements [command.Command].
func (c RequestBooking) Decide(v command.View) ([]core.Draft, error) {
	if err := c.askIfBegun(v); err != nil {
		return nil, err
	}
	drafts, err := c.decide(v, rooms.TooSoon.If(c.ShortNotice))
	if err != nil {
		return nil, err
	}
	told, err := c.Told.Decide(v)
	if err != nil {
		return nil, err
	}
	return WithTerms(v, append(drafts, told...), c.Instead)
}

// decide leaves it to the caller to add the guests' terms.
func (c RequestBooking) decide(v command.View, waived rooms.Findings) ([]core.Draft, error) {
	r, err := c.fill(v)
	if err != nil {
		return nil, err
	}
	over, ahead := c.split(core.DateOf(v.Now()))
	if over.Nights() > 0 && ahead.Nights() <= 0 {
		return NoteStay{Room: r.ID, Arrivals: c.Arrivals, Nights: over, Note: c.Note, Week: c.PastWeek}.DecideInner(v)
	}
	p, err := newParty(v, c.Arrivals)
	if err != nil {
		return nil, err
	}
	if err := rooms.CheckDates(c.Dates); err != nil {
		return nil, err
	}
	c.Dates, p.waived = ahead, waived|(rooms.Waivable|rooms.Untold).If(over.Nights() > 0)
	drafts, err := p.request(v, r, c) // it goes first, because callers use the first id
	if err != nil || over.Nights() == 0 {
		return drafts, err
	}
	past, err := p.note(v, r, over, c.PastWeek, c.Note)
	if err != nil {
		return nil, err
	}
	if asked := &drafts[0].Fact.(*core.BookingRequested).Facts; asked.Week == p.facts.Week {
		past, asked.Deadline = movedIn(r.ID, core.SubjectOf(v.Next(0)), over.From), command.AnswerBy(core.InstantOf(v.Now()), ahead.To)
	}
	return append(drafts, past), nil
}

// request drafts a request for nights that are still to come.
func (p *party) request(v command.View, r *core.Room, c RequestBooking) (drafts []core.Draft, _ error) {
	if err := p.checkRequest(v, r, c); err != nil {
		return nil, err
	}
	d, err := p.draft(v, r, c.Dates, c.Note)
	if err != nil {
		return nil, err
	}
	sealed := d.Private.Seal[0].Fields
	if p.Needs != 0 { // not in a draft or a note: only a host who is asked needs to know
		sealed[core.FieldNeeds] = guests.Field(p.Needs)
	}
	if old := p.takesOver(r, c, core.DateOf(v.Now())); old != nil {
		p.facts.Week, sealed[core.FieldNote] = r.RentToContinue(old), strings.TrimSpace(TakeOverWords+" "+sealed[core.FieldNote])
	}
	if old := p.joins(r, c); old != nil {
		sealed[core.FieldNote] = strings.TrimSpace(JoinWords + " " + sealed[core.FieldNote])
		p.facts.Week = r.RentToContinue(old)
		if drafts, err = makeWay(v, old, r, &p.facts); err != nil {
			return nil, err
		}
	}
	d.Fact = &core.BookingRequested{Booking: c.Booking, Facts: p.facts}
	drafts = slices.Concat([]core.Draft{d}, drafts, p.withdrawals(r, core.InstantOf(v.Now()), c.Dates))
	if !c.Instead.IsZero() {
		booking := cmp.Or(c.Booking, core.SubjectOf(v.Next(0)))
		drafts = append(drafts, core.Draft{Fact: &core.MovePlanned{Org: p.facts.GuestOrg, Booking: booking, Instead: c.Instead}})
	}
	return drafts, nil
}

// fill fills empty fields from the draft and returns the room.
func (c *RequestBooking) fill(v command.View) (*core.Room, error) {
	if c.Booking.IsZero() {
		return v.Room(c.Room)
	}
	r, b, err := BookingOf(v, c.Booking)
	if err != nil {
		return nil, err
	}
	if b.State != core.StateDraft {
		return nil, core.Errorf(core.Refused, "This request has already been sent. Its status is “%s”.", core.LowerFirst(b.StateAt(core.InstantOf(v.Now())).Label()))
	}
	if len(c.Arrivals) == 0 {
		c.Arrivals = b.Facts.People
	}
	if c.Dates == (core.Range{}) {
		c.Dates = b.Facts.Dates
	}
	if c.Note == "" {
		opened, err := v.Opened(b.Began)
		if err != nil {
			return nil, err
		}
		c.Note = opened[core.FieldNote]
	}
	return r, nil
}

// party is the people of a request.
type party struct {
	Party
	facts core.BookingFacts
	names []string

	waived rooms.Findings // because the stay was arranged outside Settle
}

// newParty loads the arrivals of a request. They must be distinct, open, and of one organisation that the actor acts for.
func newParty(v command.View, ids []core.ID) (*party, error) {
	return gatherParty(v, ids, func(id core.ID) (*core.Arrival, error) {
		a, err := guests.ArrivalToChange(v, id)
		if err == nil && a.Closed {
			return nil, guests.RefuseClosed(v, a).On("arrivals")
		}
		if err == nil && a.Resident {
			return nil, core.Errorf(core.Invalid, "Add this colleague as an arrival before you book a room for them.").On("arrivals")
		}
		return a, err
	})
}

// gatherParty is like newParty, but find loads and checks each arrival.
func gatherParty(v command.View, ids []core.ID, find func(core.ID) (*core.Arrival, error)) (*party, error) {
	if len(ids) == 0 || len(ids) > core.MaxPeople {
		return nil, core.Errorf(core.Invalid, "Choose who will stay. A booking can be for 1 to %d people.", core.MaxPeople).On("arrivals")
	}
	p := &party{facts: core.BookingFacts{Lead: v.Actor().Person}}
	for _, id := range ids {
		a, err := find(id)
		if err != nil {
			return nil, err
		}
		switch {
		case slices.Contains(p.facts.People, id):
			return nil, core.Errorf(core.Invalid, "You have included the same person twice. Include each person only once.").On("arrivals")
		case p.facts.GuestOrg != "" && p.facts.GuestOrg != a.Facts.Org:
			return nil, core.Errorf(core.Refused, "People from different organisations cannot share a booking. "+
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
		p.add(id, a.Facts.Unsealed(opened).Needs, opened[core.FieldWomensRoom])
	}
	return p, nil
}

// nameOf returns the arrival's name where it may be opened here, else the alias.
func nameOf(v command.View, a *core.Arrival) (string, error) {
	opened, err := a.Opened(v.Opened)
	if err != nil {
		return "", err
	}
	if name := strings.TrimSpace(opened[core.FieldGivenName] + " " + opened[core.FieldFamilyName]); name != "" {
		return name, nil
	}
	text, err := v.Text(a.AliasIn())
	return text[core.FieldAlias], err
}

// draft seals the names, one a line, and the note to both sides.
func (p *party) draft(v command.View, r *core.Room, dates core.Range, note string) (core.Draft, error) {
	note, err := command.Tidy("note", note, core.MaxProse)
	if err != nil {
		return core.Draft{}, err
	}
	p.facts.Dates, p.facts.Week = dates, r.Week
	p.facts.Deadline = command.AnswerBy(core.InstantOf(v.Now()), dates.From)
	fields := map[core.Field]string{core.FieldName: strings.Join(p.names, "\n")}
	if note != "" {
		fields[core.FieldNote] = note
	}
	return core.Draft{
		Subject:     r.ID,
		Private:     core.Private{Seal: []core.Seal{{Class: core.ClassB, To: rooms.BothSides(r, p.facts.GuestOrg), Fields: fields}}},
		DeleteAfter: min(dates.To+command.BookingKept, core.MaxDate),
	}, nil
}

// checkRequest checks that a request can be sent. The fold does not repeat these checks, because their results may
// change before the host answers.
func (p *party) checkRequest(v command.View, r *core.Room, c RequestBooking) error {
	now := core.InstantOf(v.Now())
	if err := rooms.CheckDates(c.Dates); err != nil {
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
	asked := rooms.Refuse &^ (p.waived | rooms.Waivable.If(late))
	if old := p.takesOver(r, c, core.DateOf(v.Now())); old != nil { // the host has already agreed to the terms
		placement.booking, asked = old.ID, rooms.TakingOver
	}
	if old := p.joins(r, c); old != nil {
		placement.booking, asked = old.ID, rooms.Joining
	}
	if err := placement.refuse(v, asked&^rooms.Untold); err != nil {
		if refusal, ok := errors.AsType[*core.Error](err); ok && refusal.Code == core.NotFree {
			return p.offerFreeBed(v, r, c.Dates, refusal)
		}
		return err
	}
	if asked.Has(rooms.Untold) {
		if err := refuseUntold(v, r, c.Dates, c.Told); err != nil {
			return err
		}
	}
	return p.checkPeople(v, r, c, now)
}

// spaced returns a copy of the room without one booking, and with all others extended by the gap days.
func spaced(r *core.Room, except core.ID) *core.Room {
	wide, gap := *r, core.Date(r.Facts.GapDays)
	wide.Bookings = nil
	for _, b := range r.Bookings {
		for _, n := range append(b.Unheld(), b.Held) {
			if b.ID != except && n.Nights() > 0 {
				wide.Bookings = append(wide.Bookings, &core.Booking{Held: core.Range{n.From - gap, n.To + gap}})
			}
		}
	}
	return &wide
}

// checkPeople refuses people who have a room on those nights, or have asked for this one.
func (p *party) checkPeople(v command.View, r *core.Room, c RequestBooking, now core.Instant) error {
	for i, id := range p.facts.People {
		for _, b := range r.Bookings {
			if b.ID != c.Booking && b.StateAt(now) == core.StateRequested && b.Facts.Dates.Overlaps(c.Dates) && b.Guests()[0] == id {
				return command.Offering(v, core.Errorf(core.Refused, "You have already requested this room for %s from %s. "+
					"Wait for the answer or withdraw the request.", p.names[i], b.Facts.Dates), command.Way{Label: "Withdraw request", Do: WithdrawBooking{Booking: b.ID}})
			}
		}
		other, _, err := bedElsewhere(v, id, c.Dates, c.Instead)
		if err != nil {
			return err
		}
		if other != nil && other.ID != c.Booking {
			return core.Errorf(core.Refused, "%s already has a room on some of these nights. Cancel or shorten that booking first.", p.names[i]).On("arrivals")
		}
	}
	return nil
}

// bedElsewhere returns a booking, other than except, that gives the person a bed on some of the nights. It skips
// bookings in unavailable rooms and returns those in void.
func bedElsewhere(v command.View, person core.ID, dates core.Range, except core.ID) (bed *core.Booking, void []*core.Booking, err error) {
	for rest := []core.Range{dates}; len(rest) > 0; {
		id, err := v.BookedElsewhere(person, rest[0], except)
		if err != nil {
			return nil, nil, err
		}
		if id.IsZero() {
			rest = rest[1:]
			continue
		}
		r, b, err := BookingOf(v, id)
		if err != nil {
			return nil, nil, err
		}
		if usable, err := isUsable(v, r, b); err != nil || usable {
			return b, void, err
		}
		void = append(void, b)
		if except.IsZero() {
			except = id
		} else {
			rest = core.SubtractRanges(rest, []core.Range{b.Dates})
		}
	}
	return nil, void, nil
}

// lapsed returns the party's bookings of the room that still occupy nights although they are over: acceptances not
// confirmed in time, and ended bookings whose guests came anyway.
func (p *party) lapsed(r *core.Room, now core.Instant) []*core.Booking {
	return slices.DeleteFunc(slices.Clone(r.Bookings), func(b *core.Booking) bool {
		held := b.State == core.StateAccepted && b.StateAt(now) == core.StateExpired && b.Held.Nights() > 0
		return !held && !overstays(b, now) || !slices.Equal(b.Guests(), p.facts.People)
	})
}

// withoutLapsed returns the room without the party's lapsed bookings, which a new request ends.
func (p *party) withoutLapsed(r *core.Room, now core.Instant) *core.Room {
	gone := p.lapsed(r, now)
	if len(gone) == 0 {
		return r
	}
	without := *r
	without.Bookings = slices.DeleteFunc(slices.Clone(r.Bookings), func(b *core.Booking) bool { return slices.Contains(gone, b) })
	return &without
}

// withdrawals drafts the entries that end the party's lapsed bookings.
func (p *party) withdrawals(r *core.Room, now core.Instant, asked core.Range) []core.Draft {
	var drafts []core.Draft
	for _, b := range p.lapsed(r, now) {
		if overstays(b, now) && asked.Overlaps(b.Dates) { // from today on the nights count for the new booking
			drafts = append(drafts, core.Draft{Fact: &core.StayNoted{Room: r.ID, Booking: b.ID, Left: now.Date()}})
		}
		if b.State == core.StateAccepted {
			drafts = append(drafts, core.Draft{Subject: r.ID, Fact: &core.BookingWithdrawn{Booking: b.ID}})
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

// RankAlternatives returns the best few results of an AlternativeSearch, lowest penalty first. It omits the booking's
// room.
func RankAlternatives(r *core.Room, b *core.Booking, found []RoomHit) []RoomHit {
	loss := func(h *RoomHit) int {
		metres := int(max(h.DistanceKM, 0)*1000) + h.Findings.Doubt()*metresADoubt
		metres += int(max(h.Week-b.Week, 0)) * metresAPound / 100
		metres += bits.OnesCount32(uint32(r.Facts.Features&^h.Features)) * metresAFeature
		if r.Facts.Bathroom == core.BathroomPrivate && h.Bathroom != core.BathroomPrivate {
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

// RecordNotices records emails that this node has sent, or phone calls by a lead of either side.
type RecordNotices []core.NoticeGiven

// Decide implements [command.Command].
func (c RecordNotices) Decide(v command.View) (drafts []core.Draft, err error) {
	for _, given := range c {
		if !given.Allows(nil, v.Actor(), 0) {
			return nil, core.Errorf(core.NotAllowed, "Only a lead or coordinator can record a phone call. Ask one of them.")
		}
		if given.Outcome == core.NoticePhoned {
			err = mayPhoneAbout(v, given.Key.About)
		}
		if err != nil {
			return nil, err
		}
		draft := core.Draft{Fact: &given}
		if given.Terms != "" {
			draft.Private.Text, draft.DeleteAfter = map[core.Field]string{members.FieldTerms: given.Terms}, min(core.DateOf(v.Now())+command.BookingKept, core.MaxDate)
		}
		given.Terms, drafts = "", append(drafts, draft)
	}
	return drafts, nil
}

// mayPhoneAbout allows either side of a booking or pairing. It also allows the leads of a guest who has since changed
// trust, because they pass on news to her. A call to a guest can also be recorded against the guest.
func mayPhoneAbout(v command.View, agreement core.ID) error {
	leads := func(guest core.ID) bool { _, err := guests.ArrivalToChange(v, guest); return err == nil }
	if _, err := guests.ArrivalToChange(v, agreement); core.CodeOf(err) != core.NotFound {
		return err
	}
	if _, b, err := BookingOf(v, agreement); core.CodeOf(err) != core.NotFound {
		if err == nil && !slices.ContainsFunc(b.Guests(), leads) {
			_, _, err = OnSide(v, agreement, core.SideNone)
		}
		return err
	}
	_, p, err := volunteers.PairingOf(v, agreement)
	if err == nil && !leads(p.Facts.Arrival) {
		_, _, err = volunteers.PartyTo(v, agreement)
	}
	return err
}

// ImportedStayID includes the organisation, so that one cannot replace another's stays.
type ImportedStayID struct {
	Org  string
	Stay core.ID
}

// ImportedStays returns the statements of kind stay.imported that apply. It takes and returns them oldest first.
func ImportedStays(all []command.Statement) (current []command.Statement) {
	seen := make(map[ImportedStayID]bool, len(all))
	for _, s := range slices.Backward(all) {
		if f, ok := s.Fact.(*core.StayImported); ok && !seen[ImportedStayID{f.Org, f.Stay}] {
			if seen[ImportedStayID{f.Org, f.Stay}] = true; f.Nights.Nights() > 0 {
				current = append(current, s)
			}
		}
	}
	slices.Reverse(current)
	return current
}

// refuseImported stops nights that came from a list from being recorded a second time.
func (p *party) refuseImported(v command.View, nights core.Range) error {
	all, err := v.Statements(core.StayImported{}.Kind())
	for _, s := range ImportedStays(all) {
		if f := s.Fact.(*core.StayImported); f.Nights.Overlaps(nights) && p.includesAny(f.People) {
			return core.Errorf(core.Invalid, "This guest’s stay from %s has already been imported. "+
				"To change it, correct your list of stays and import it again.", f.Nights).On("dates")
		}
	}
	return err
}
