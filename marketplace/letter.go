package marketplace

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/internal/mailto"
	"settle.example/settle/marketplace/written"
)

// MaxLetter is the length of a message in characters.
const MaxLetter = 4000

// LetterKept is how long a message is kept, in days.
const LetterKept = 366

// WriteLetter sends a message about a booking or pairing to its other side. The letter has no plain content. For a
// booking, a [MessageSent] follows it.
type WriteLetter struct {
	About ID // a booking or a pairing
	Text  string
}

// Decide implements [Command].
func (c WriteLetter) Decide(v View) ([]Draft, error) {
	text, err := needed("message", c.Text, MaxLetter)
	if err != nil {
		return nil, err
	}
	to, err := readersOf(v, c.About)
	if err != nil {
		return nil, err
	}
	announced, err := announce(v, c.About)
	if err != nil {
		return nil, err
	}
	return append([]Draft{{
		Fact: &LetterWritten{},
		Private: Private{Seal: []Seal{{Class: ClassB, To: to, Fields: map[Field]string{
			FieldLetterKind: LetterMessage, FieldLetterAbout: c.About.String(), FieldLetterText: text,
		}}}},
		DeleteAfter: LetterKeptUntil(DateOf(v.Now())),
	}}, announced...), nil
}

// EraseLetter erases one of the user's own messages on every computer.
type EraseLetter struct{ Letter Ref }

// Decide implements [Command].
func (c EraseLetter) Decide(v View) ([]Draft, error) {
	fields, err := v.Opened(c.Letter)
	if err != nil {
		return nil, err
	}
	if fields[FieldLetterKind] != LetterMessage || !v.System().authoredOrNames(v.Actor().Person, c.Letter) {
		return nil, Errorf(NotAllowed, "You can only erase your own messages. If this one is still shown, ask its writer to erase it.")
	}
	return []Draft{{Fact: &PartsErased{Refs: []Ref{c.Letter}}}}, nil
}

// LetterMessage is the kind, within the seal, of a message between the two sides.
const LetterMessage = "message"

// readersOf returns the two sides of a booking or a pairing, of which the actor is one.
func readersOf(v View, about ID) ([]Audience, error) {
	r, b, err := onSide(v, about, SideNone)
	if err == nil {
		return bothSides(r, b.Facts.GuestOrg), nil
	}
	if CodeOf(err) != NotFound {
		return nil, err
	}
	o, p, err := partyTo(v, about)
	if err != nil {
		return nil, err
	}
	return []Audience{
		{Ring: RingPerson, Person: o.Facts.Volunteer}, {Ring: RingLeads, Org: p.Facts.GuestOrg}, {Ring: RingRecovery, Org: p.Facts.GuestOrg},
	}, nil
}

// MailRequest is what a message to a host who rarely opens Settle says of a request. It holds nothing personal of the
// guest: mail is not sealed.
type MailRequest struct {
	To       string // the host's address; empty leaves it to the sender's mail program
	Host     string // the host's name; may be empty
	Room     string // its title
	Group    string // the display name of the guest's staff group: "a registered nurse"
	People   int
	Dates    Range
	Week     Pence
	Deadline Instant
	Lead     string // who asks
	LeadOrg  string
	HostOnly bool   // the host answers in person, so the lead cannot offer to record the answer
	Pays     string // who pays, in sentences; may be empty

	OthersRecord bool // the lead cannot record the answer, but those at the host's trust can
}

// MailToHost returns the message that asks the host to answer this request. While a cohort's host has their turn, it asks
// for an answer by the end of that turn.
func (d *BookingDetail) MailToHost(from Me, ref *assets.Reference, now Instant) MailRequest {
	m := MailRequest{
		To: d.HostEmail, Host: d.HostName, Room: d.RoomTitle, People: d.People, Dates: d.Dates, Week: d.Week,
		Deadline: cmp.Or(d.AnswerBy(now), d.Fold.Facts.Deadline), Lead: from.Name, LeadOrg: from.OrgName,
		HostOnly: d.Turn.HostOnly,
	}
	m.OthersRecord = !slices.Contains(d.Actions, ActAccept) && !from.Speaks(d.HostOrg)
	if g, ok := ref.StaffGroup(d.Group); ok && GroupInMail(g.Code) {
		m.Group = withArticle(g.Label)
	}
	return m
}

// withArticle turns "Registered nurse" into "a registered nurse". It leaves an abbreviation in capitals.
func withArticle(label string) string {
	if len(label) > 1 && unicode.IsLower(rune(label[1])) {
		label = strings.ToLower(label[:1]) + label[1:]
	}
	if strings.IndexAny(label, "aeiouAEIOU") == 0 {
		return "an " + label
	}
	return "a " + label
}

// MailtoRequest returns a mailto link (RFC 6068) with a ready message that asks the host to answer a request.
func MailtoRequest(m MailRequest) string {
	subject := fmt.Sprintf("Can you host a guest from %s?", m.Dates.From.Long())
	return mailto.Link(m.To, subject, m.Text())
}

// Text returns the body of the message, for copying.
func (m MailRequest) Text() string {
	return written.InOrder(mailto.Plain(strings.Join(m.lines(), "\n")))
}

func (m MailRequest) lines() []string {
	greeting := "Hello,"
	if m.Host != "" {
		greeting = "Hello " + m.Host + ","
	}
	guest := m.Group
	if guest == "" {
		guest = "a colleague"
	}
	if m.People > 1 {
		guest += " and " + count(m.People-1, "other guest")
	}
	how := "Open Settle and select Accept or Decline."
	switch {
	case m.HostOnly:
	case m.OthersRecord:
		how += " You can also ask a recruitment lead at your trust to record your answer."
	default:
		how += " You can also reply to this message or phone me, and I will record your answer."
	}
	return []string{
		greeting, "",
		strings.TrimSpace(fmt.Sprintf("Can %s stay in your room “%s” from %s (%s)? The rent would be %s. %s",
			guest, m.Room, m.Dates, count(m.Dates.Nights(), "night"), m.Week.Week(), m.Pays)), "",
		fmt.Sprintf("Please answer by %s. %s", m.Deadline, how), "",
		"The guest will only get your address after you accept and we confirm the booking.", "",
		"Thank you", m.Lead, m.LeadOrg,
	}
}

// GroupInMail reports whether mail may name a staff group. It may name neither a sealed group nor its placeholder.
func GroupInMail(group string) bool { return PlainGroup(group) != groupOther }

func (b *briefing) owedTo(device DeviceID) bool {
	return !device.IsZero() && !slices.Contains(b.devices, device)
}

// NamesIn returns the entry that holds the guests' details for the host.
func (b *Booking) NamesIn() Ref { return cmp.Or(b.brief.entry, b.Began) }

// NamesIn returns the entry that holds the guest's details for the volunteer.
func (p *Pairing) NamesIn() Ref { return cmp.Or(p.brief.entry, p.Asked) }

// Replacement returns the active device of a person who also has a revoked one; of several, the lowest id. Successors
// do not count, because they inherit keys. It returns zero if there is no such device.
func (s *System) Replacement(person ID) (device DeviceID) {
	lost := false
	for id, d := range s.Devices {
		switch {
		case d.Person != person:
		case d.Revoked:
			lost = true
		case d.Of.IsZero() && (device.IsZero() || compareDevices(id, device) < 0):
			device = id
		}
	}
	if !lost {
		return DeviceID{}
	}
	return device
}

// inherits reports whether this device replaces a revoked keeper of the same person and has its whole log.
func inherits(v View, keeper DeviceID) bool {
	d := v.System().Devices[keeper]
	return d != nil && d.Revoked && d.Person == v.Actor().Person && v.System().Replacement(d.Person) == v.Actor().Device &&
		v.Complete(Ref{Device: keeper, Seq: d.LastGood})
}

// leads reports whether the actor is responsible for an organisation's newcomers.
func leads(v View, org string) bool {
	return v.System().actsFor(v.Actor(), org, DateOf(v.Now())) && slices.Contains(AffairsOf(v).Orgs, org)
}

// briefsDue drafts the guests' details for a host whose devices lack them.
func (r *Room) briefsDue(v View) (due []Draft, err error) {
	if len(r.Bookings) == 0 {
		return nil, nil
	}
	replacement := v.System().Replacement(r.Facts.Host)
	if replacement.IsZero() && r.listedByHost(v.System()) { // so every request was sealed for the host
		return nil, nil
	}
	for _, b := range r.Bookings {
		if !b.promised() && b.State != StateRequested || b.Dates.To < DateOf(v.Now()) || !leads(v, b.Facts.GuestOrg) {
			continue
		}
		device, err := b.brief.owedDevice(v, r.Facts.Host, b.NamesIn(), replacement)
		if err != nil {
			return nil, err
		}
		if device.IsZero() {
			continue
		}
		fields, err := v.Opened(b.Began)
		if err == nil && b.brief.changes > 0 { // the needs have been updated
			fields, err = v.Opened(b.NamesIn())
		}
		if err != nil {
			return nil, err
		}
		if len(fields) > 0 {
			due = append(due, Draft{
				Fact:        &PartyBriefed{Of: r.ID, About: b.ID, People: b.Facts.People, For: device},
				Private:     Private{Seal: []Seal{{Class: ClassB, To: bothSides(r, b.Facts.GuestOrg), Fields: fields}}},
				DeleteAfter: min(b.Dates.To+BookingKept, MaxDate),
			})
		}
	}
	return due, nil
}

// listedByHost reports whether the room began on its host's computer, as their own.
func (r *Room) listedByHost(sys *System) bool {
	if len(r.Sealed) == 0 || !r.ClaimedOn.IsZero() {
		return false
	}
	lister := sys.Devices[r.Sealed[0].Device]
	return lister != nil && lister.Person == r.Facts.Host
}

// briefsDue drafts the guests' details for a volunteer, after they changed or for a device that lacks them.
func (o *Offer) briefsDue(v View) (due []Draft, err error) {
	now, replacement := InstantOf(v.Now()), v.System().Replacement(o.Facts.Volunteer)
	for _, p := range o.Pairings {
		if state := p.StateAt(now); state != PairingAsked && state != PairingAccepted || !p.briefedBy(v) {
			continue
		}
		owed, err := p.brief.owedDevice(v, o.Facts.Volunteer, p.NamesIn(), replacement)
		if err != nil {
			return nil, err
		}
		a, err := v.Arrival(p.Facts.Arrival)
		unchanged := err == nil && a.changes <= p.brief.changes && owed.IsZero()
		if CodeOf(err) == NotFound || unchanged && p.Facts.Lead == a.By {
			continue
		}
		if err != nil {
			return nil, err
		}
		shared, err := v.Opened(p.NamesIn())
		if err != nil {
			return nil, err
		}
		if unchanged && shared[FieldGivenName]+shared[FieldFamilyName] != "" { // a new lead can ask before she can read the name
			continue
		}
		fields, readable, err := a.forVolunteer(v, shared[FieldNote])
		if err == nil {
			err = a.addVolunteerDetails(v, o.Facts.Kind, fields, shared)
		}
		if err != nil {
			return nil, err
		}
		replaceable, err := p.mayReplaceDetails(v, a, shared)
		if err != nil {
			return nil, err
		}
		if readable && replaceable && (!owed.IsZero() || o.isNews(v, shared, fields)) {
			due = append(due, Draft{
				Fact:    &PartyBriefed{Of: o.ID, About: p.ID, People: []ID{a.ID}, For: cmp.Or(owed, replacement), Changes: a.changes},
				Private: o.sealed(p.Facts.GuestOrg, fields), DeleteAfter: p.AskedAt.Date() + PairingKept,
			})
		}
	}
	return due, nil
}

// mayReplaceDetails reports whether a new copy would lose nothing, such as the lead's note. Either this computer can read
// the last one, or that was erased and the guest's details have been entered again.
func (p *Pairing) mayReplaceDetails(v View, a *Arrival, shared map[Field]string) (bool, error) {
	if len(shared) > 0 || a.Erased || a.changes <= p.brief.changes {
		return len(shared) > 0, nil
	}
	return v.Index().WasErased(p.NamesIn())
}

// forVolunteer returns what a volunteer reads of the arrival, with the lead's note to them.
func (a *Arrival) forVolunteer(v View, note string) (fields map[Field]string, readable bool, err error) {
	opened, err := a.Opened(v.Opened)
	_, readable = opened[FieldGivenName]
	fields = map[Field]string{FieldGivenName: opened[FieldGivenName]}
	for _, f := range []Field{FieldFamilyName, FieldEmail, FieldPhone, FieldFlight, FieldTerminal} {
		if opened[f] != "" {
			fields[f] = opened[f]
		}
	}
	if note != "" {
		fields[FieldNote] = note
	}
	return fields, readable, err
}

// sealed seals fields to the volunteer and the guest's leads.
func (o *Offer) sealed(guestOrg string, fields map[Field]string) Private {
	return Private{Seal: []Seal{{Class: ClassB, To: []Audience{{Ring: RingPerson, Person: o.Facts.Volunteer}, {Ring: RingLeads, Org: guestOrg}}, Fields: fields}}}
}

// briefedBy reports whether the actor's computer sends the volunteer new details. Once the guest has moved to another
// trust, only a coordinator can both read them and write to the pairing.
func (p *Pairing) briefedBy(v View) bool {
	if own := leads(v, p.Facts.GuestOrg); own || !v.Actor().Roles.Has(RoleCoordinator) {
		return own
	}
	a, err := v.Arrival(p.Facts.Arrival)
	return err == nil && a.Facts.Org != p.Facts.GuestOrg
}

// isNews reports whether a volunteer's copy of a guest's details is out of date. A driver without Settle is phoned about
// each new copy, and is only given the email address of a guest with no phone number.
func (o *Offer) isNews(v View, shared, fields map[Field]string) bool {
	if o.Facts.Kind == OfferPickup && !v.System().Reachable(o.Facts.Volunteer) && fields[FieldPhone] != "" {
		shared, fields = maps.Clone(shared), maps.Clone(fields)
		for _, f := range []Field{FieldEmail, FieldContactBy} {
			delete(shared, f)
			delete(fields, f)
		}
	}
	return !maps.Equal(shared, fields)
}
