package marketplace

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"settle.example/settle/marketplace/written"
)

// ErasePerson erases a member's name, contact details, addresses, messages, photos and the texts of their rooms and
// offers, with the copies in bookings and pairings. It retires the rooms, closes the offers and declines open requests.
// Guests' details, concerns, incidents and stops stay. The person or a coordinator may do it, once no guest relies on
// the person and finance has been sent their rent. What the user may not erase is left to the computers of those who may.
type ErasePerson struct {
	Person ID // zero is oneself
}

// Decide implements [Command].
func (c ErasePerson) Decide(v View) ([]Draft, error) {
	actor := v.Actor()
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, err
	}
	m, err := RecordsOfMember(v, merges.Kept(cmp.Or(c.Person, actor.Person)))
	if err != nil {
		return nil, err
	}
	if m.Person.ID != actor.Person && !actor.Roles.Has(RoleCoordinator) {
		return nil, Errorf(NotAllowed, "These details can only be erased by the person themselves or a coordinator. "+
			"Ask one of them to do it.")
	}
	if err := m.refuseWhileReliedOn(InstantOf(v.Now())); err != nil {
		return nil, err
	}
	if err := m.refuseWhileOwed(v); err != nil {
		return nil, err
	}
	b := newBatchView(v)
	if p := m.Person; p.Roles&ImportedRoles != 0 && actor.Roles.Has(RoleCoordinator) { // so that no list offers a nameless host
		if err := b.decide(ChangeRoles{Person: p.ID, Org: p.Org, Roles: p.Roles &^ ImportedRoles}); err != nil {
			return nil, err
		}
	}
	drafts, err := m.ErasuresDue(v)
	if err == nil && m.Erased == 0 {
		var mark Draft
		mark, err = m.erasureMark(v)
		drafts = append(drafts, mark)
	}
	return append(b.drafts, drafts...), err
}

// isReliedOn reports whether a guest is staying, or expects to.
func (b *Booking) isReliedOn(now Instant) bool {
	state := b.StateAt(now)
	agreed := state.In(StateAccepted, StateConfirmed, StateConflict) || state == StateRequested && b.answered()
	return state == StateArrived || agreed && max(b.Dates.To, b.Facts.Dates.To) >= now.Date()
}

func (p *Pairing) isReliedOn() bool {
	return p.State == PairingAccepted || p.State == PairingAsked && (!p.ConsentAt.IsZero() || !p.Claim.IsZero())
}

func (m *MemberRecords) refuseWhileReliedOn(now Instant) error {
	for _, r := range m.Rooms {
		for _, b := range r.Bookings {
			if b.isReliedOn(now) {
				return Errorf(Refused, "You cannot erase these details yet, because a guest with a booking from %s needs the address. "+
					"Cancel the booking, or record that the guest has left. Then try again.", b.WholeStay())
			}
		}
	}
	for _, o := range m.Offers {
		if slices.ContainsFunc(o.Pairings, (*Pairing).isReliedOn) {
			return Errorf(Refused, "You cannot erase these details yet, because a colleague is expecting help (%s). "+
				"Withdraw the match, or record that it has ended. Then try again.", o.Facts.Kind.Label())
		}
	}
	return nil
}

// refuseWhileOwed gives no amount, which could tell a host of an early departure. It lets an erasure that has begun finish.
func (m *MemberRecords) refuseWhileOwed(v View) error {
	if m.Erased != 0 {
		return nil
	}
	month, err := v.Index().UnsentRent(m.Person.ID)
	if err != nil || month.IsZero() {
		return err
	}
	return Errorf(Refused, "You cannot erase these details yet, because finance needs them to pay the rent for %s. "+
		"The guest’s lead must export that month, or record that it was paid outside Settle. Then try again.", month.Time().Format("January 2006"))
}

// ErasuresDue returns what the actor may still do to erase the member. A booking that was accepted on a computer that
// was offline keeps its copy of the address until it ends.
func (m *MemberRecords) ErasuresDue(v View) (due []Draft, _ error) {
	sys, actor, now := v.System(), v.Actor(), InstantOf(v.Now())
	for _, r := range m.Rooms {
		due = slices.Concat(due, r.withdrawal(sys, actor, now), r.photoErasure(sys, actor, now.Date()))
	}
	for _, o := range m.Offers {
		due = append(due, o.withdrawal(sys, actor, now)...)
	}
	var entries []*Entry
	for _, e := range m.Entries {
		if needed, err := m.isNeededByOthers(v, e); err != nil {
			return nil, err
		} else if !needed {
			entries = append(entries, e)
		}
	}
	erasures, _ := eraseEntries(v, entries) // it only refuses if there is nothing that the actor may erase
	return append(due, erasures...), nil
}

// isNeededByOthers reports whether an entry holds the address for a guest, or for another host's room.
func (m *MemberRecords) isNeededByOthers(v View, e *Entry) (bool, error) {
	var booking ID
	switch f := e.Fact.(type) {
	case *BookingConsented:
		booking = f.Booking
	case *KeeperAccepted:
		booking = f.Booking
	case *BookingWayIn:
		booking = f.Booking
	case *HomeAdded, *HomeChanged:
		if slices.ContainsFunc(m.Homes, func(h *Home) bool { return h.ID == e.Subject && !h.Facts.Host.IsZero() }) {
			return false, nil
		}
		hosts, err := v.Index().HostsIn(e.Subject)
		return slices.ContainsFunc(hosts, func(host ID) bool { return host != m.Person.ID }), err
	}
	return slices.ContainsFunc(m.Rooms, func(r *Room) bool {
		return slices.ContainsFunc(r.Bookings, func(b *Booking) bool { return b.ID == booking && b.isReliedOn(InstantOf(v.Now())) })
	}), nil
}

// withdrawal declines the room's open requests and retires it. A suspended room stays suspended.
func (r *Room) withdrawal(sys *System, actor Actor, now Instant) (due []Draft) {
	for _, b := range r.Bookings {
		if b.StateAt(now) == StateRequested && !b.answered() && r.mayAnswer(sys, actor, now.Date()) {
			due = append(due, Draft{Subject: r.ID, Fact: &BookingDeclined{Booking: b.ID}})
		}
	}
	retire := Draft{Subject: r.ID, Fact: &RoomMoved{To: RoomRetired}}
	switch {
	case r.State == RoomRetired || r.State == RoomSuspended:
	case r.MayChange(sys, actor, now.Date()):
		due = append(due, retire)
	case actor.Roles.Has(RoleCoordinator): // may move a host's room only into and out of suspension
		due = append(due, Draft{Subject: r.ID, Fact: &RoomMoved{To: RoomSuspended}}, retire)
	}
	return due
}

func (r *Room) photoErasure(sys *System, actor Actor, on Date) []Draft {
	fact := &RoomPhotosErased{Room: r.ID}
	for _, p := range slices.Concat(r.Photos, r.Removed) {
		fact.Photos = append(fact.Photos, p.Blob)
	}
	if fact.Photos == nil || !r.mayErasePhotos(sys, actor, on) {
		return nil
	}
	return []Draft{{Fact: fact}}
}

// withdrawal declines the offer's open requests and closes it.
func (o *Offer) withdrawal(sys *System, actor Actor, now Instant) (due []Draft) {
	if !o.MayChange(sys, actor, now.Date()) {
		return nil
	}
	for _, p := range o.Pairings {
		if p.StateAt(now) == PairingAsked && !p.isReliedOn() {
			due = append(due, Draft{Subject: o.ID, Fact: &PairingAnswered{Pairing: p.ID}})
		}
	}
	if o.State != OfferClosed {
		due = append(due, Draft{Subject: o.ID, Fact: &OfferMoved{To: OfferClosed}})
	}
	return due
}

// The first letters of the two kinds of trace.
const (
	nameTrace  = "n"
	emailTrace = "e"
)

// memberTrace returns a 32-bit hash: enough to tell the people of a list apart, but not to read a name or address from.
func memberTrace(person ID, kind, value string) string {
	sum := sha256.Sum256([]byte(person.String() + kind + value))
	return kind + hex.EncodeToString(sum[:4])
}

func traceOfName(person ID, name string) string {
	words := strings.Fields(written.Fold(name))
	slices.Sort(words)
	return memberTrace(person, nameTrace, strings.Join(words, " "))
}

func traceOfEmail(person ID, email string) string {
	return memberTrace(person, emailTrace, strings.ToLower(email))
}

// erasureMark drafts the statement, with traces of every name and email address that the member had.
func (m *MemberRecords) erasureMark(v View) (Draft, error) {
	p, mark := m.Person, Draft{Fact: &MemberErased{Person: m.Person.ID}}
	var traces []string
	for _, ref := range m.names() {
		text, err := v.Text(ref)
		if err != nil {
			return mark, err
		}
		if name := text[FieldName]; name != "" {
			traces = append(traces, traceOfName(p.ID, name))
		}
	}
	for _, e := range m.Entries {
		switch e.Fact.(type) {
		case *MemberContact, *RoomListed, *RoomChanged:
			fields, err := v.Opened(e.Ref)
			if err != nil {
				return mark, err
			}
			if email := fields[FieldEmail]; email != "" {
				traces = append(traces, traceOfEmail(p.ID, email))
			}
		}
	}
	if slices.Sort(traces); traces != nil {
		fields := map[Field]string{fieldNameTraces: strings.Join(slices.Compact(traces), " ")}
		mark.Private.Seal = []Seal{{Class: ClassB, To: []Audience{{Ring: RingLeads, Org: p.Org}}, Fields: fields}}
		mark.DeleteAfter = DateOf(v.Now()) + Date(v.System().Retention(p.Org))
	}
	return mark, nil
}

// ErasedMember is what an import may know of a member who was erased.
type ErasedMember struct {
	Person  ID
	Org     string
	At      Clock
	Imports [][16]byte // the import keys of their rooms
	traces  []string
}

// ErasedMembers returns the erased members, with the traces that this computer can read.
func ErasedMembers(v View) (all []ErasedMember, _ error) {
	marks, err := v.Index().Erasures(ID{})
	for _, e := range marks {
		f, ok := e.Fact.(*MemberErased)
		if !ok || v.System().Persons[f.Person] == nil {
			continue
		}
		m := MemberRecords{Person: v.System().Persons[f.Person]}
		fields, err := v.Opened(e.Ref)
		if err == nil {
			err = m.readRooms(v)
		}
		if err != nil {
			return nil, err
		}
		erased := ErasedMember{Person: f.Person, Org: m.Person.Org, At: e.Clock, traces: strings.Fields(fields[fieldNameTraces])}
		for _, r := range m.Rooms {
			if r.Facts.Import != [16]byte{} {
				erased.Imports = append(erased.Imports, r.Facts.Import)
			}
		}
		all = append(all, erased)
	}
	return all, err
}

// HadEmail reports whether the member ever had an email address.
func (m *ErasedMember) HadEmail(email string) bool {
	return email != "" && slices.Contains(m.traces, traceOfEmail(m.Person, email))
}

// HadName reports whether the member had a name, in any order of its words.
func (m *ErasedMember) HadName(name string) bool {
	return slices.Contains(m.traces, traceOfName(m.Person, name))
}

// HadAnyEmail reports whether an email address can tell the member from a namesake.
func (m *ErasedMember) HadAnyEmail() bool {
	return slices.ContainsFunc(m.traces, func(t string) bool { return strings.HasPrefix(t, emailTrace) })
}
