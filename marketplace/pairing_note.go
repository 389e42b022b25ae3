package marketplace

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/written"
)

// What a newcomer can ask Settle to take into account when it suggests volunteers.
const (
	MatchByLanguage = "language"
	MatchByOrigin   = "abroad"
)

func (o *Offer) note(p *Pairing, event uint8) Draft {
	return Draft{Fact: &PairingNoted{Offer: o.ID, Pairing: p.ID, Arrival: p.Facts.Arrival, Event: event}}
}

func (o *Offer) sealedNote(v View, p *Pairing, field Field, text string) Draft {
	d := o.note(p, noteDetails)
	d.Private = o.sealed(p.Facts.GuestOrg, map[Field]string{field: fmt.Sprintf("%-*s", noteWidth, text)})
	if a, err := v.Arrival(p.Facts.Arrival); err == nil && a.Facts.Org != p.Facts.GuestOrg && field == fieldVolunteerPhone {
		d.Private.Seal[0].To = append(d.Private.Seal[0].To, Audience{Ring: RingLeads, Org: a.Facts.Org}) // they make her pack now
	}
	d.DeleteAfter = DateOf(v.Now()) + PairingKept
	return d
}

// movedNumbersDue passes a driver's number to the trust that the guest has moved to since it was given.
func (o *Offer) movedNumbersDue(v View) (due []Draft, _ error) {
	for _, p := range o.Pairings {
		if o.Facts.Kind != OfferPickup || p.State != PairingAccepted || p.NotedAt.IsZero() || !leads(v, p.Facts.GuestOrg) {
			continue
		}
		a, err := v.Arrival(p.Facts.Arrival)
		if unlessMissing(err) != nil {
			return nil, err
		}
		if err != nil || a.orgSince <= p.NotedAt || a.orgSince > InstantOf(v.Now()) {
			continue
		}
		told, err := ReadPairingDetails(v.Opened, p.DetailsIn())
		if err != nil {
			return nil, err
		}
		if told.VolunteerPhone != "" {
			due = append(due, o.sealedNote(v, p, fieldVolunteerPhone, told.VolunteerPhone))
		}
	}
	return due, nil
}

// PairingDetails is what the two sides of a pairing have told each other, as far as it can be read here.
type PairingDetails struct {
	Party          int    // the guest and their family. Children count as one, since their number is not recorded
	ContactBy      string // how the guest likes to be contacted
	VolunteerPhone string // for the pack
	WantsToMove    Date   // when the guest said so, until a lead has followed it up

	flight string
}

// DetailsIn returns the entries to give to [ReadPairingDetails].
func (p *Pairing) DetailsIn() []Ref {
	return append(slices.Compact([]Ref{p.Asked, p.NamesIn()}), p.notes...)
}

// ReadPairingDetails merges entries, so that a briefing from an older version loses nothing.
func ReadPairingDetails(open func(Ref) (map[Field]string, error), refs []Ref) (d PairingDetails, err error) {
	all := map[Field]string{}
	for _, ref := range refs {
		fields, err := open(ref)
		if err != nil {
			return d, err
		}
		maps.Copy(all, fields)
	}
	text := func(f Field) string { return strings.TrimSpace(all[f]) }
	d = PairingDetails{Party: 1, ContactBy: text(FieldContactBy), flight: all[FieldFlight]}
	d.VolunteerPhone = written.WithoutMistyped(text(fieldVolunteerPhone))
	if n, err := strconv.Atoi(text(fieldParty)); err == nil && n > 1 && n <= maxCapacity {
		d.Party = n
	}
	if n, err := strconv.ParseInt(text(fieldWantsMove), 10, 32); err == nil && Date(n).Valid() {
		d.WantsToMove = Date(n)
	}
	return d, nil
}

// addVolunteerDetails adds the party and the way of contact to what a volunteer reads. shared is what they had before.
func (a *Arrival) addVolunteerDetails(v View, kind OfferKind, fields, shared map[Field]string) error {
	opened, err := a.Opened(v.Opened)
	if err != nil {
		return err
	}
	if party := a.Facts.Unsealed(opened).Needs.Heads(1); kind == OfferPickup && (party > 1 || shared[fieldParty] != "") {
		fields[fieldParty] = strconv.Itoa(party)
	}
	answers, err := a.journey.readAnswers(v.Opened)
	if how := answers.Texts[FieldContactBy]; how != "" {
		fields[FieldContactBy] = how
	}
	return err
}

// contactNotesDue tells volunteers when a guest has said, since the request, how they like to be contacted.
func (o *Offer) contactNotesDue(v View) (due []Draft, err error) {
	for _, p := range o.Pairings {
		if p.State != PairingAccepted || o.Facts.Kind.OneOff() || !v.System().actsFor(v.Actor(), p.Facts.GuestOrg, DateOf(v.Now())) {
			continue
		}
		a, err := v.Arrival(p.Facts.Arrival)
		if unlessMissing(err) != nil {
			return nil, err
		}
		if err != nil || len(a.journey.answers) <= p.answersSeen {
			continue
		}
		answers, err := a.journey.readAnswers(v.Opened)
		if err != nil {
			return nil, err
		}
		told, err := ReadPairingDetails(v.Opened, p.DetailsIn())
		if err != nil {
			return nil, err
		}
		if how, given := answers.Texts[FieldContactBy]; given && how != told.ContactBy && leads(v, p.Facts.GuestOrg) {
			d := o.sealedNote(v, p, FieldContactBy, how)
			d.Fact.(*PairingNoted).Answers = len(a.journey.answers)
			due = append(due, d)
		}
	}
	return due, nil
}

// AcceptPairing accepts a request on any computer of the volunteer or their leads. If another computer keeps the offer,
// the answer waits for that one, which alone knows whether a place is left.
type AcceptPairing struct {
	Pairing ID
	Phone   string // see [GivePhone]. For a pickup, the default is the number in the driver's contact details
	NoPhone bool   // do not use that default

	Lands   Instant // with Airport, the [NewLanding] that the driver was shown, if any
	Airport string
}

// Decide implements [Command].
func (c AcceptPairing) Decide(v View) ([]Draft, error) {
	drafts, err := AnswerPairing{Pairing: c.Pairing, Accept: true}.decide(v, true)
	if err == nil && !c.Lands.IsZero() {
		drafts, err = c.withNewLanding(v, drafts)
	}
	if err == nil && strings.TrimSpace(c.Phone) == "" && !c.NoPhone {
		c.Phone, err = usualPhone(v, c.Pairing)
	}
	if err != nil || strings.TrimSpace(c.Phone) == "" {
		return drafts, err
	}
	phone, err := GivePhone{Pairing: c.Pairing, Phone: c.Phone}.Decide(v)
	return append(drafts, phone...), err
}

// usualPhone returns a driver's own number, unless the pickup has a number already or theirs does not fit in a pack.
func usualPhone(v View, pairing ID) (string, error) {
	o, p, err := partyTo(v, pairing)
	if err != nil || o.Facts.Kind != OfferPickup {
		return "", err
	}
	if given, err := ReadPairingDetails(v.Opened, p.DetailsIn()); err != nil || given.VolunteerPhone != "" {
		return "", err
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return "", err
	}
	contact, err := ContactOf(v, merges.Kept(o.Facts.Volunteer))
	if !fitsPack(contact.Phone) {
		return "", err
	}
	return contact.Phone, err
}

func fitsPack(phone string) bool {
	digits := strings.NewReplacer(" ", "", "-", "", "(", "", ")", "", ".", "").Replace(strings.TrimPrefix(phone, "+"))
	return len(phone) <= noteWidth && len(digits) >= 10 && len(digits) <= 15 && strings.Trim(digits, "0123456789") == "" &&
		written.WithoutMistyped(phone) == phone
}

// GivePhone records the volunteer's number for the guest's pack. Only the volunteer and the guest's leads can read it.
type GivePhone struct {
	Pairing ID
	Phone   string // empty removes it
}

// Decide implements [Command].
func (c GivePhone) Decide(v View) ([]Draft, error) {
	o, p, err := partyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	phone := strings.Join(strings.Fields(c.Phone), " ")
	if phone != "" && !fitsPack(phone) {
		return nil, Errorf(Invalid, "Enter a whole phone number, like 07700 900123.").On("phone")
	}
	if was, err := ReadPairingDetails(v.Opened, p.DetailsIn()); err != nil || was.VolunteerPhone == phone {
		return nil, err
	}
	return []Draft{o.sealedNote(v, p, fieldVolunteerPhone, phone)}, nil
}

// StopHelping ends a volunteer's part without a reason, and starts the search for a replacement.
type StopHelping struct{ Pairing ID }

// Decide implements [Command].
func (c StopHelping) Decide(v View) ([]Draft, error) {
	o, p, err := partyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	if p.State == PairingAsked && p.ConsentAt.IsZero() {
		return AnswerPairing{Pairing: p.ID}.Decide(v)
	}
	commitment, err := o.commitmentOf(v, p)
	if err != nil {
		return nil, err
	}
	var end Command = TakeBackPairing{Pairing: p.ID}
	if commitment.Accepted && !o.Facts.Kind.OneOff() && commitment.Span.From <= InstantOf(v.Now()) {
		end = FinishPairing{Pairing: p.ID, To: PairingEnded} // so the help already given still counts
	}
	drafts, err := end.Decide(v)
	return append(drafts, o.note(p, noteStopped)), err
}

// NoteWishToMove tells a guest's leads that the guest wants another room. It is never sealed to the guest's host, even
// one who is also a lead.
type NoteWishToMove struct {
	Pairing ID
	Settled bool // it has been followed up, or was a mistake
}

// Decide implements [Command].
func (c NoteWishToMove) Decide(v View) ([]Draft, error) {
	o, p, err := partyTo(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	said := DateOf(v.Now())
	if c.Settled {
		said = 0
	} else if p.accepted == 0 || o.Facts.Kind == OfferPickup {
		return nil, Errorf(Refused, "You can only record this for someone you are supporting. "+
			"Contact your colleague’s recruitment lead instead.")
	}
	hosts, err := HostsOf(v, p.Facts.Arrival)
	if err != nil {
		return nil, err
	}
	to := v.System().leadsExcept(hosts, p.Facts.GuestOrg, DateOf(v.Now()))
	if len(to) == 0 {
		return nil, Errorf(Refused, "This has not been saved. The only lead who could read it is also your colleague’s "+
			"host. Speak to your colleague’s manager or HR team instead.")
	}
	if !slices.Contains(hosts, o.Facts.Volunteer) && v.System().Reachable(o.Facts.Volunteer) {
		to = append(to, Audience{Ring: RingPerson, Person: o.Facts.Volunteer})
	}
	d := o.sealedNote(v, p, fieldWantsMove, strconv.Itoa(int(said)))
	d.Private.Seal[0].To = to
	return []Draft{d}, nil
}

// Undo implements [Undoable].
func (c NoteWishToMove) Undo(Receipt) (Command, bool) {
	return NoteWishToMove{Pairing: c.Pairing, Settled: !c.Settled}, true
}

// leadsExcept returns an organisation's leads without some people, or else the coordinators without them.
func (s *System) leadsExcept(people []ID, org string, on Date) []Audience {
	var leads, coordinators []Audience
	for _, id := range slices.SortedFunc(maps.Keys(s.Persons), func(a, b ID) int { return slices.Compare(a[:], b[:]) }) {
		switch to := (Audience{Ring: RingPerson, Person: id}); {
		case slices.Contains(people, id) || !s.Reachable(id) || !s.canLead(id, org, on):
		case s.statesFor(s.Persons[id].Org, org, on):
			leads = append(leads, to)
		default:
			coordinators = append(coordinators, to)
		}
	}
	switch {
	case len(leads) == 0:
		return coordinators
	case slices.ContainsFunc(people, func(id ID) bool { return s.canLead(id, org, on) }):
		return leads
	}
	return []Audience{{Ring: RingLeads, Org: org}}
}

// RoomOf returns the room where an arrival sleeps on a night or, failing that, in the year after it. It may be nil.
func RoomOf(v View, arrival ID, night Date) (*Room, error) {
	for _, nights := range []Date{1, 2, JourneyLasts} {
		booking, err := v.BookedElsewhere(arrival, Range{night, night + nights}, ID{})
		if err != nil {
			return nil, err
		}
		if !booking.IsZero() {
			return v.RoomOfBooking(booking)
		}
	}
	return nil, nil
}

// HostsOf returns the members with whom an arrival may be staying, or is going to stay. A guest can stay on after their
// dates, and has two bookings for a while when they move.
func HostsOf(v View, arrival ID) (hosts []ID, _ error) {
	today := DateOf(v.Now())
	for _, nights := range []Range{{today - UsualNights, today}, {today - 1, today}, {today, today + 1}, {today, today + JourneyLasts}} {
		var booking ID
		for range 2 {
			var err error
			if booking, err = v.BookedElsewhere(arrival, nights, booking); err != nil {
				return nil, err
			}
			if booking.IsZero() {
				break
			}
			room, err := v.RoomOfBooking(booking)
			if err != nil {
				return nil, err
			}
			hosts = append(hosts, room.HostPerson())
		}
	}
	return hosts, nil
}
