package amend

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// ErasePerson erases a member's name, contact details, addresses, messages, photos and the texts of their rooms and
// offers, with the copies in bookings and pairings. It retires the rooms, closes the offers and declines open requests.
// Guests' details, concerns, incidents and stops stay. The person or a coordinator may do it, once no guest relies on
// the person and finance has been sent their rent. What the user may not erase is left to the computers of those who may.
type ErasePerson struct {
	Person core.ID // zero is oneself
}

// Decide implements [command.Command].
func (c ErasePerson) Decide(v command.View) ([]core.Draft, error) {
	actor := v.Actor()
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, err
	}
	m, err := RecordsOfMember(v, merges.Kept(cmp.Or(c.Person, actor.Person)))
	if err != nil {
		return nil, err
	}
	if m.Person.ID != actor.Person && !actor.Roles.Has(core.RoleCoordinator) {
		return nil, core.Errorf(core.NotAllowed, "These details can only be erased by the person themselves or a coordinator. "+
			"Ask one of them to do it.")
	}
	if err := m.refuseWhileReliedOn(core.InstantOf(v.Now())); err != nil {
		return nil, err
	}
	if err := m.refuseWhileOwed(v); err != nil {
		return nil, err
	}
	b := command.NewBatchView(v)
	if p := m.Person; p.Roles&members.ImportedRoles != 0 && actor.Roles.Has(core.RoleCoordinator) { // so that no list offers a nameless host
		if err := b.Decide(members.ChangeRoles{Person: p.ID, Org: p.Org, Roles: p.Roles &^ (members.ImportedRoles | core.RoleAlwaysOn)}); err != nil {
			return nil, err
		}
	}
	drafts, err := m.ErasuresDue(v)
	if err == nil && m.Erased == 0 {
		var mark core.Draft
		mark, err = m.erasureMark(v)
		drafts = append(drafts, mark)
	}
	return append(b.Drafts, drafts...), err
}

// isBookingReliedOn reports whether a guest is staying, or expects to.
func isBookingReliedOn(b *core.Booking, now core.Instant) bool {
	state := b.StateAt(now)
	agreed := state.In(core.StateAccepted, core.StateConfirmed, core.StateConflict) || state == core.StateRequested && b.Answered()
	return state == core.StateArrived || agreed && max(b.Dates.To, b.Facts.Dates.To) >= now.Date()
}

func isPairingReliedOn(p *core.Pairing) bool {
	return p.State == core.PairingAccepted || p.State == core.PairingAsked && (!p.ConsentAt.IsZero() || !p.Claim.IsZero())
}

func (m *MemberRecords) refuseWhileReliedOn(now core.Instant) error {
	for _, r := range m.Rooms {
		for _, b := range r.Bookings {
			if isBookingReliedOn(b, now) {
				return core.Errorf(core.Refused, "You cannot erase these details yet, because a guest with a booking from %s needs the address. "+
					"Cancel the booking, or record that the guest has left. Then try again.", b.WholeStay())
			}
		}
	}
	for _, o := range m.Offers {
		if slices.ContainsFunc(o.Pairings, isPairingReliedOn) {
			return core.Errorf(core.Refused, "You cannot erase these details yet, because a colleague is expecting help (%s). "+
				"Withdraw the match, or record that it has ended. Then try again.", o.Facts.Kind.Label())
		}
	}
	return nil
}

// refuseWhileOwed gives no amount, which could tell a host of an early departure. It lets an erasure that has begun finish.
func (m *MemberRecords) refuseWhileOwed(v command.View) error {
	if m.Erased != 0 {
		return nil
	}
	month, err := v.Index().UnsentRent(m.Person.ID)
	if err != nil || month.IsZero() {
		return err
	}
	return core.Errorf(core.Refused, "You cannot erase these details yet, because finance needs them to pay the rent for %s. "+
		"The guest’s lead must export that month, or record that it was paid outside Settle. Then try again.", month.Time().Format("January 2006"))
}

// ErasuresDue returns what the actor may still do to erase the member. A booking that was accepted on a computer that
// was offline keeps its copy of the address until it ends.
func (m *MemberRecords) ErasuresDue(v command.View) (due []core.Draft, _ error) {
	sys, actor, now := v.System(), v.Actor(), core.InstantOf(v.Now())
	for _, r := range m.Rooms {
		due = slices.Concat(due, roomWithdrawal(r, sys, actor, now), photoErasure(r, sys, actor, now.Date()))
	}
	for _, o := range m.Offers {
		due = append(due, offerWithdrawal(o, sys, actor, now)...)
	}
	var entries []*core.Entry
	for _, e := range m.Entries {
		if needed, err := m.isNeededByOthers(v, e); err != nil {
			return nil, err
		} else if !needed {
			entries = append(entries, e)
		}
	}
	erasures, _ := EraseEntries(v, entries) // it only refuses if there is nothing that the actor may erase
	return append(due, erasures...), nil
}

// isNeededByOthers reports whether an entry holds the address for a guest, or for another host's room.
func (m *MemberRecords) isNeededByOthers(v command.View, e *core.Entry) (bool, error) {
	var booking core.ID
	switch f := e.Fact.(type) {
	case *core.BookingConsented:
		booking = f.Booking
	case *core.KeeperAccepted:
		booking = f.Booking
	case *core.BookingWayIn:
		booking = f.Booking
	case *core.HomeAdded, *core.HomeChanged:
		if slices.ContainsFunc(m.Homes, func(h *core.Home) bool { return h.ID == e.Subject && !h.Facts.Host.IsZero() }) {
			return false, nil
		}
		hosts, err := v.Index().HostsIn(e.Subject)
		return slices.ContainsFunc(hosts, func(host core.ID) bool { return host != m.Person.ID }), err
	}
	return slices.ContainsFunc(m.Rooms, func(r *core.Room) bool {
		return slices.ContainsFunc(r.Bookings, func(b *core.Booking) bool { return b.ID == booking && isBookingReliedOn(b, core.InstantOf(v.Now())) })
	}), nil
}

// roomWithdrawal declines the room's open requests and retires it. A suspended room stays suspended.
func roomWithdrawal(r *core.Room, sys *core.System, actor core.Actor, now core.Instant) (due []core.Draft) {
	for _, b := range r.Bookings {
		if b.StateAt(now) == core.StateRequested && !b.Answered() && r.MayAnswer(sys, actor, now.Date()) {
			due = append(due, core.Draft{Subject: r.ID, Fact: &core.BookingDeclined{Booking: b.ID}})
		}
	}
	retire := core.Draft{Subject: r.ID, Fact: &core.RoomMoved{To: core.RoomRetired}}
	switch {
	case r.State == core.RoomRetired || r.State == core.RoomSuspended:
	case r.MayChange(sys, actor, now.Date()):
		due = append(due, retire)
	case actor.Roles.Has(core.RoleCoordinator): // may move a host's room only into and out of suspension
		due = append(due, core.Draft{Subject: r.ID, Fact: &core.RoomMoved{To: core.RoomSuspended}}, retire)
	}
	return due
}

func photoErasure(r *core.Room, sys *core.System, actor core.Actor, on core.Date) []core.Draft {
	fact := &core.RoomPhotosErased{Room: r.ID}
	for _, p := range slices.Concat(r.Photos, r.Removed) {
		fact.Photos = append(fact.Photos, p.Blob)
	}
	if fact.Photos == nil || !r.MayErasePhotos(sys, actor, on) {
		return nil
	}
	return []core.Draft{{Fact: fact}}
}

// offerWithdrawal declines the offer's open requests and closes it.
func offerWithdrawal(o *core.Offer, sys *core.System, actor core.Actor, now core.Instant) (due []core.Draft) {
	if !o.MayChange(sys, actor, now.Date()) {
		return nil
	}
	for _, p := range o.Pairings {
		if p.StateAt(now) == core.PairingAsked && !isPairingReliedOn(p) {
			due = append(due, core.Draft{Subject: o.ID, Fact: &core.PairingAnswered{Pairing: p.ID}})
		}
	}
	if o.State != core.OfferClosed {
		due = append(due, core.Draft{Subject: o.ID, Fact: &core.OfferMoved{To: core.OfferClosed}})
	}
	return due
}

// The first letters of the two kinds of trace.
const (
	nameTrace  = "n"
	emailTrace = "e"
)

// memberTrace returns a 32-bit hash: enough to tell the people of a list apart, but not to read a name or address from.
func memberTrace(person core.ID, kind, value string) string {
	sum := sha256.Sum256([]byte(person.String() + kind + value))
	return kind + hex.EncodeToString(sum[:4])
}

func traceOfName(person core.ID, name string) string {
	words := strings.Fields(written.Fold(name))
	slices.Sort(words)
	return memberTrace(person, nameTrace, strings.Join(words, " "))
}

func traceOfEmail(person core.ID, email string) string {
	return memberTrace(person, emailTrace, strings.ToLower(email))
}

// erasureMark drafts the statement, with traces of every name and email address that the member had.
func (m *MemberRecords) erasureMark(v command.View) (core.Draft, error) {
	p, mark := m.Person, core.Draft{Fact: &core.MemberErased{Person: m.Person.ID}}
	var traces []string
	for _, ref := range m.names() {
		text, err := v.Text(ref)
		if err != nil {
			return mark, err
		}
		if name := text[core.FieldName]; name != "" {
			traces = append(traces, traceOfName(p.ID, name))
		}
	}
	for _, e := range m.Entries {
		switch e.Fact.(type) {
		case *core.MemberContact, *core.RoomListed, *core.RoomChanged:
			fields, err := v.Opened(e.Ref)
			if err != nil {
				return mark, err
			}
			if email := fields[core.FieldEmail]; email != "" {
				traces = append(traces, traceOfEmail(p.ID, email))
			}
		}
	}
	if slices.Sort(traces); traces != nil {
		fields := map[core.Field]string{core.FieldNameTraces: strings.Join(slices.Compact(traces), " ")}
		mark.Private.Seal = []core.Seal{{Class: core.ClassB, To: []core.Audience{{Ring: core.RingLeads, Org: p.Org}}, Fields: fields}}
		mark.DeleteAfter = core.DateOf(v.Now()) + core.Date(v.System().Retention(p.Org))
	}
	return mark, nil
}

// ErasedMember is what an import may know of a member who was erased.
type ErasedMember struct {
	Person  core.ID
	Org     string
	At      core.Clock
	Imports [][16]byte // the import keys of their rooms
	traces  []string
}

// ErasedMembers returns the erased members, with the traces that this computer can read.
func ErasedMembers(v command.View) (all []ErasedMember, _ error) {
	marks, err := v.Index().Erasures(core.ID{})
	for _, e := range marks {
		f, ok := e.Fact.(*core.MemberErased)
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
		erased := ErasedMember{Person: f.Person, Org: m.Person.Org, At: e.Clock, traces: strings.Fields(fields[core.FieldNameTraces])}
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
