package safety

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
)

// matter is what an incident is about.
type matter struct {
	cover                  // of the host or volunteer, if it is about them. Its hidden always applies
	org                    string
	about                  core.Side
	party                  core.ID // the host or volunteer of the booking or pairing
	room, booking, pairing core.ID
	guests                 []core.ID
	atRisk                 bool // see [Report]
}

// isOnGuestsRecord reports whether it names a guest, and no booking or match.
func (m *matter) isOnGuestsRecord() bool {
	return m.about == core.SideGuest && m.booking.IsZero() && m.pairing.IsZero()
}

// isFromGuestsSide reports whether it is filed on a guest, but may really be about someone who hosts or helps her.
func (m *matter) isFromGuestsSide() bool {
	return m.about == core.SideGuest && m.booking.IsZero() && len(m.guests) > 0
}

// place returns the host or volunteer who is involved or, failing that, the room.
func (m *matter) place() core.ID {
	if m.about == core.SideHost {
		return cmp.Or(m.person, m.room)
	}
	return cmp.Or(m.party, m.room)
}

func (m *matter) content(kind Kind, text string) fields {
	if m.room.IsZero() && m.person.IsZero() {
		m.room = m.subject()
	}
	content := fields{
		fieldAct: actReport, fieldKind: string(kind), fieldText: text, fieldAbout: digits(m.about),
		fieldPerson: idLines(m.person), fieldParty: idLines(m.party), fieldHidden: idLines(m.hidden...), fieldRooms: idLines(m.room),
		fieldBooking: idLines(m.booking), fieldPairing: idLines(m.pairing), fieldGuests: idLines(m.guests...),
	}
	if m.atRisk {
		content[fieldAtRisk] = "1"
	}
	return content
}

func matterIn(org string, f fields) matter {
	return matter{
		cover: cover{person: f.id(fieldPerson), name: f[core.FieldName], hidden: with(f.ids(fieldHidden), f.id(fieldPerson))},
		org:   org, about: core.Side(f.number(fieldAbout)), party: f.id(fieldParty),
		room: f.id(fieldRooms), booking: f.id(fieldBooking), pairing: f.id(fieldPairing), guests: f.ids(fieldGuests),
		atRisk: f.number(fieldAtRisk) == 1,
	}
}

// guestRecords adds the records that guests have been merged with, because each of those keeps its own bookings.
func (d *desk) guestRecords(people []core.ID) []core.ID {
	all := slices.Clone(people)
	for _, guest := range people {
		if records, err := guests.RecordsOf(d, guest); d.found(err) {
			for _, a := range records {
				all = with(all, a.ID)
			}
		}
	}
	return all
}

// guestOrg follows a guest who has moved to another trust, if the actor is one of its leads.
func (d *desk) guestOrg(agreedBy string, guest core.ID) string {
	if a, err := d.Arrival(guest); d.found(err) && !d.sys.IsLeadAt(d.me, agreedBy, d.today) {
		return a.Facts.Org
	}
	return agreedBy
}

// matterOfBooking hides it from the host's household even if it is about the guest, because notes give both sides.
func (d *desk) matterOfBooking(r *core.Room, b *core.Booking, about core.Side) matter {
	m := matter{
		cover: d.coverOfRoom(r), org: d.guestOrg(b.Facts.GuestOrg, b.Facts.People[0]), about: about,
		party: r.HostPerson(), room: r.ID, booking: b.ID, guests: b.Facts.People,
	}
	if m.party == d.me.Person || about == core.SideGuest {
		m.about, m.cover = core.SideGuest, cover{hidden: m.hidden}
	}
	return m
}

// matterOfPairing also hides what a volunteer reports from the guest's hosts, because it may be about them.
func (d *desk) matterOfPairing(o *core.Offer, p *core.Pairing, about core.Side) matter {
	m := matter{
		cover: d.coverOfPerson(o.Facts.Volunteer), org: d.guestOrg(p.Facts.GuestOrg, p.Facts.Arrival), about: about,
		party: o.Facts.Volunteer, pairing: p.ID, guests: ids(p.Facts.Arrival),
	}
	if m.party == d.me.Person || about == core.SideGuest {
		m.about, m.cover = core.SideGuest, cover{hidden: with(m.hidden, d.around(p.Facts.Arrival, d.me.Person)...)}
	}
	return m
}

func (d *desk) matterOfGuest(a *core.Arrival) matter {
	return matter{cover: cover{hidden: d.around(a.ID, d.me.Person)}, org: a.Facts.Org, about: core.SideGuest, guests: ids(a.ID)}
}

func (d *desk) pairing(id core.ID) (*core.Offer, *core.Pairing, error) {
	o, err := d.OfferOfPairing(id)
	if err != nil {
		return nil, nil, err
	}
	i := slices.IndexFunc(o.Pairings, func(p *core.Pairing) bool { return p.ID == id })
	if i < 0 {
		return nil, nil, notHere("match")
	}
	return o, o.Pairings[i], nil
}

func (d *desk) whoItIsAbout(m *matter) string {
	if m.about == core.SideGuest {
		return cmp.Or(d.namesSentFor(m), "a guest")
	}
	return d.keptName(m.place(), m.name)
}

// describeMatter names whom an incident is about, and says who else is involved.
func (d *desk) describeMatter(m *matter) (about, involves string) {
	var others []string
	switch {
	case m.about != core.SideGuest:
		if guests := d.namesSentFor(m); guests != "" {
			others = append(others, "Guest: "+guests+".")
		}
	case !m.party.IsZero() && m.pairing.IsZero():
		others = append(others, "Host: "+d.keptName(m.party, m.name)+".")
	case !m.party.IsZero():
		others = append(others, "Volunteer: "+d.keptName(m.party, m.name)+".")
	}
	if !m.room.IsZero() && (m.room != m.place() || m.about == core.SideGuest) {
		others = append(others, "Room: "+d.roomTitle(m.room)+".")
	}
	return d.whoItIsAbout(m), strings.Join(others, " ")
}

// namesSentFor returns the guests' names. A host or volunteer has them from the request.
func (d *desk) namesSentFor(m *matter) string {
	var sent fields
	var names []string
	if m.party == d.me.Person {
		if _, b, err := d.booking(m.booking); d.found(err) {
			names, err = d.View.Index().GuestNames(b)
			d.found(err)
		} else if _, p, err := d.pairing(m.pairing); d.found(err) {
			sent = d.open(p.NamesIn())
		}
	}
	name := strings.TrimSpace(sent[core.FieldGivenName] + " " + sent[core.FieldFamilyName])
	return cmp.Or(plural.And(names), name, d.guestNames(m.guests))
}

// Report records an incident. Its id is the first in the receipt's Began. A safety incident about a host or volunteer
// also stops placements with them.
type Report struct {
	Booking, Pairing core.ID
	Person           core.ID // instead of those: a member, an arrival or a room
	// AboutGuest is for a lead who records what a host or volunteer told them. Their own reports always are.
	AboutGuest bool
	Kind       Kind
	Text       string
	// AtRisk says that the guest in Person is the one at risk, so the report gives no warning about placing them.
	AtRisk bool
}

// Decide implements [command.Command].
func (c Report) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		m, err := c.matter(d)
		if err != nil {
			return err
		}
		if !slices.Contains(Kinds(), c.Kind) {
			return core.Errorf(core.Invalid, "Select the type of problem.").On("kind")
		}
		return d.report(m, c.Kind, c.Text)
	})
}

func (c Report) matter(d *desk) (matter, error) {
	m, err := c.subject(d)
	if err != nil {
		return m, err
	}
	if c.AtRisk && !m.isOnGuestsRecord() {
		return m, core.Errorf(core.Invalid, "Only a guest can be marked as the person at risk. "+
			"Choose the guest’s own record. If they are afraid of a host or volunteer, report that person instead.")
	}
	m.atRisk = c.AtRisk
	return m, nil
}

func (c Report) subject(d *desk) (matter, error) {
	about := core.SideHost
	if c.AboutGuest {
		about = core.SideGuest
	}
	switch {
	case len(ids(c.Booking, c.Pairing, c.Person)) != 1:
		return matter{}, core.Errorf(core.Invalid, "Choose the one booking, match or person that the problem is about.")
	case !c.Booking.IsZero():
		r, b, err := d.booking(c.Booking)
		if err != nil {
			return matter{}, err
		}
		wasAskedToHost := r.HostPerson() == d.me.Person && b.State != core.StateDraft
		if wasAskedToHost || isStaff(d.me) || d.supports(b.Facts.People...) {
			return d.matterOfBooking(r, b, about), nil
		}
	case !c.Pairing.IsZero():
		o, p, err := d.pairing(c.Pairing)
		if err != nil {
			return matter{}, err
		}
		if o.Facts.Volunteer == d.me.Person || isStaff(d.me) || d.supports(p.Facts.Arrival) {
			return d.matterOfPairing(o, p, about), nil
		}
	case isStaff(d.me), d.supports(c.Person):
		return d.matterOfPerson(c.Person)
	}
	return matter{}, core.Errorf(core.NotAllowed, "You can only report a problem with your own booking or match, "+
		"or about someone you give pastoral support to. For anything else, speak to a recruitment lead or a coordinator.")
}

// supports reports whether the actor is the pastoral contact of one of some guests.
func (d *desk) supports(guests ...core.ID) bool {
	return d.me.Roles != 0 && slices.ContainsFunc(guests, func(id core.ID) bool {
		a, err := d.Arrival(id)
		return d.found(err) && a.Pastoral() == d.me.Person
	})
}

func (d *desk) matterOfPerson(id core.ID) (matter, error) {
	if a, err := d.Arrival(id); d.found(err) {
		return d.matterOfGuest(a), nil
	}
	target, err := d.coverFor(id)
	if err == nil && target.person == d.me.Person {
		err = core.Errorf(core.Refused, "You cannot record an incident about yourself. Ask another lead or a coordinator.")
	}
	return matter{cover: target, org: d.me.Org, about: core.SideHost}, err
}

// report drafts an incident that someone has typed.
func (d *desk) report(m matter, kind Kind, typed string) error {
	text, err := checkText("description of what happened", typed)
	if err != nil {
		return err
	}
	d.openIncident(core.ID{}, m, m.content(kind, text))
	return nil
}

// openIncident drafts a report, and the stop that it causes. id is zero unless several computers may draft the same one.
func (d *desk) openIncident(id core.ID, m matter, content fields) {
	d.writeReport(id, &m, d.keepName(content, m.place()))
	if Kind(content[fieldKind]) == KindSafety && d.mayStop(&m) {
		d.stop(id, m.cover)
	}
}

func (d *desk) mayStop(m *matter) bool { return m.about == core.SideHost && isStaff(d.me) }

// raise opens a safety incident on someone's behalf, or adds to the one that is open about the same stay or match.
func (d *desk) raise(m matter, origin, text string) {
	i := slices.IndexFunc(d.incidents(), func(x *incident) bool {
		same := x.booking == m.booking && x.pairing == m.pairing && x.about == m.about && x.place() == m.place() && x.atRisk == m.atRisk
		return same && x.kind == KindSafety && !x.ended && !x.reporterOnly && slices.Equal(x.guests, m.guests)
	})
	if i < 0 {
		content := m.content(KindSafety, text)
		content[fieldOrigin] = origin
		d.openIncident(core.ID{}, m, content)
		return
	}
	d.addEvent(d.incidents()[i], fields{fieldAct: actNote, fieldText: text, fieldOrigin: origin})
	if d.mayStop(&m) && len(d.stops().about(m.subject())) == 0 {
		d.stop(core.ID{}, m.cover)
	}
}

// Briefing is what someone should know before they report a problem.
type Briefing struct {
	Emergency string // 999, and the trust's own safeguarding contact
	About     string // the name of the person or room
	Readers   string // who can read the report
	Warning   string // if no coordinator, or nobody at all, can read it
	Stops     string // what a safety incident does, if it would stop placements
	Unread    bool   // nobody can read it yet

	AsksAtRisk bool    // it is on a guest's own record, so it can have [Report.AtRisk]
	Guest      core.ID // if it involves only one
}

// BriefingFor describes a report before its type and text are known.
func BriefingFor(v command.View, c Report) (Briefing, error) {
	return withDesk(v, func(d *desk) (Briefing, error) {
		m, err := c.matter(d)
		if err != nil {
			return Briefing{}, err
		}
		b := Briefing{Emergency: d.emergency(m.org), AsksAtRisk: m.isOnGuestsRecord()}
		if len(m.guests) == 1 {
			b.Guest = m.guests[0]
		}
		m.content(c.Kind, "") // names the room
		b.About, _ = d.describeMatter(&m)
		readers := "the coordinators and the recruitment leads"
		switch b.Unread = len(d.firstReaders(&m)) == 0; {
		case b.Unread:
			b.Warning = d.nobodyCanRead(&m)
		case !slices.ContainsFunc(d.readersFor(m.org, m.hidden), isCoordinator):
			readers = "the recruitment leads"
			b.Warning = "No coordinator can read this report. " + d.guardianAdvice(&m)
			fallthrough
		default:
			b.Readers = fmt.Sprintf("Only %s at %s can read this report. "+
				"It is hidden from the host or volunteer involved, even if they are a lead.", readers, command.OrgLabel(m.org))
			if m.party == d.me.Person {
				b.Readers = fmt.Sprintf("Only %s at %s can read this report.", readers, command.OrgLabel(m.org))
				if !m.pairing.IsZero() {
					b.Readers += " It is hidden from your colleague’s host."
				}
			}
		}
		if d.mayStop(&m) {
			b.Stops = fmt.Sprintf("A safety incident stops all placements with %s straight away. Settle will not tell them.", b.About)
			if m.person.IsZero() {
				b.Stops = fmt.Sprintf("A safety incident stops all placements in %s straight away.", b.About)
			}
		}
		return b, nil
	})
}

// topicSafeguarding is the key of the pack text in which a trust names its safeguarding contact.
const topicSafeguarding = "safeguarding"

// safeguardingContact is empty if the trust has not named one.
func (d *desk) safeguardingContact(org string) (contact string) {
	all, err := d.Statements(core.WordsSet{}.Kind())
	d.found(err)
	for _, p := range command.WordsOf(d.sys, all, org, d.today).For(org, topicSafeguarding, command.English) {
		contact = "Safeguarding contact: " + strings.TrimRight(p.Text, ". \n") + "."
	}
	return contact
}

func (d *desk) emergency(org string) string {
	contact := cmp.Or(d.safeguardingContact(org), "Then contact your trust’s safeguarding team. Your switchboard has their number.")
	return "If anyone is in immediate danger, call 999. " + contact +
		" Settle keeps a record, but does not replace your trust’s safeguarding procedure."
}

// nobodyCanRead does not say that anyone is involved, because that could tell a volunteer who the guest's host is.
func (d *desk) nobodyCanRead(m *matter) string {
	return "Nobody in Settle can read this report yet, because every lead and coordinator who would get it may be involved. " +
		"Settle will keep it, and send it when someone can. " + d.whoToPhone(m)
}

func (d *desk) whoToPhone(m *matter) string {
	return d.guardianAdvice(m) + " " + cmp.Or(d.safeguardingContact(m.org), "Your switchboard has their number.")
}

func (d *desk) guardianAdvice(m *matter) string {
	statements, err := d.Statements(core.GuardianNamed{}.Kind())
	d.found(err)
	var guardians []string
	for _, g := range members.GuardiansOf(d.sys, statements, d.today) {
		local := g.Org == d.sys.OrgOn(m.org, d.today) || g.Org == d.sys.OrgOn(d.me.Org, d.today)
		if name := d.personName(g.Person); g.Serving && local && !slices.Contains(m.hidden, g.Person) {
			guardians = append(guardians, strings.TrimSuffix(name+" ("+g.Phone+")", " ()"))
		}
	}
	if slices.Sort(guardians); len(guardians) == 0 {
		return "Speak to your trust’s Freedom to Speak Up guardian or safeguarding team."
	}
	return "Speak to your Freedom to Speak Up guardian, " + strings.Join(guardians, " or ") + ", or your trust’s safeguarding team."
}
