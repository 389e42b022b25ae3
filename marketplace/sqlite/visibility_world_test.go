package sqlite_test

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/oplog"
)

// A private thing is something in a scheme that not every member may see.
type privateThing string

const (
	theStay       privateThing = "the stay"
	theTheArrival privateThing = "the arrival"
	theMatch      privateThing = "the match"
	theDraft      privateThing = "the draft"
	thePause      privateThing = "the paused listing"
	theBlock      privateThing = "the blocked nights"
	theHoliday    privateThing = "the days away"
	theInvitee    privateThing = "the invitation"
	theListing    privateThing = "the published listing"
	removedLead                = "a removed lead"
)

// scheme is a small system with one computer for each kind of member.
type scheme struct {
	computers map[string]*sqlite.Store
	traces    map[privateThing][]any // values that give each thing away

	room, draft, paused, booking, arrival, offer, volunteer, host core.ID
	today                                                         core.Date
}

func newScheme(t *testing.T) *scheme {
	t.Helper()
	founder, c := found(t)
	w := &scheme{computers: map[string]*sqlite.Store{"a coordinator": founder}, today: core.DateOf(c.now)}
	var others []*sqlite.Store
	join := func(name, org string, roles core.Roles) *sqlite.Store {
		s := invite(t, founder, c, t.TempDir(), name, org, roles)
		w.computers[name], others = s, append(others, s)
		return s
	}
	lead, host := join("the lead", "RA2", core.RoleLead), join("the host", "RA2", core.RoleHost)
	volunteer, pastoral := join("the volunteer", "RA2", core.RoleVolunteer), join("the pastoral contact", "RA2", core.RoleVolunteer)
	removed := join(removedLead, "RA2", core.RoleLead)
	join("another trust's lead", "RTP", core.RoleLead)
	join("another host", "RA2", core.RoleHost)
	join("another volunteer", "RTP", core.RoleVolunteer)
	join("a registrar", "RA2", core.RoleRegistrar)
	join("a guardian", "RA2", core.RoleGuardian)
	evenAll(t, founder, others...)

	w.host, w.volunteer = personAt(t, host), personAt(t, volunteer)
	w.room, w.paused = live(t, host, c, 0), live(t, host, c, 1)
	do(t, host, bookings.MoveRoom{Room: w.paused, To: core.RoomPaused})
	facts := must[rooms.RoomDetail](t)(host.RoomDetail(t.Context(), w.room)).Facts
	w.draft = do(t, host, rooms.ListRoom{Facts: facts, Words: rooms.RoomWords{Title: "Attic once he moves out"}}).Began[0]
	blocked, away := core.Range{From: w.today + 101, To: w.today + 109}, core.Range{From: w.today + 201, To: w.today + 209}
	do(t, host, rooms.BlockDates{Room: w.room, Ranges: []core.Range{blocked}})
	do(t, volunteer, volunteers.DescribeVolunteer{Profile: volunteers.VolunteerProfile{Away: []core.Range{away}}})
	w.offer = do(t, volunteer, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 2}}).Began[0]
	evenAll(t, founder, lead, host, volunteer)

	w.arrival = theArrival(t, lead, c, "RA2")
	nights := core.Range{From: w.today + 37, To: w.today + 59}
	w.booking = do(t, lead, bookings.RequestBooking{Room: w.room, Arrivals: []core.ID{w.arrival}, Dates: nights}).Began[0]
	pairing := do(t, lead, volunteers.AskVolunteer{Offer: w.offer, Arrival: w.arrival}).Began[0]
	do(t, lead, arrivals.NameTeam{Arrival: w.arrival, Role: core.TeamPastoral, Person: personAt(t, pastoral)})
	evenAll(t, founder, lead, host, volunteer)
	do(t, host, bookings.AcceptBooking{Booking: w.booking})
	do(t, volunteer, volunteers.AnswerPairing{Pairing: pairing, Accept: true})
	evenAll(t, founder, host, volunteer, lead)
	do(t, lead, bookings.ConfirmBooking{Booking: w.booking})
	do(t, lead, payment.Set{Booking: w.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	expiry := core.InstantOf(c.now.Add(77 * time.Hour))
	_, err := founder.Invite(t.Context(), members.InvitePerson{Name: "Ivy Invited", Org: "RA2", Roles: core.RoleHost, Until: expiry})
	expect.NoError(t, err)
	evenAll(t, founder, others...)
	expect.NoError(t, removed.NoteRemoved(t.Context(), oplog.DeviceID(founder.Device()), true))

	w.traces = map[privateThing][]any{
		theStay: {w.booking, nights.From}, theTheArrival: {w.arrival}, theMatch: {pairing}, theDraft: {"Attic once he moves out"},
		thePause: {w.paused}, theBlock: {blocked.From}, theHoliday: {away.From}, theListing: {w.room, w.offer},
		theInvitee: {expiry},
	}
	return w
}

// thingsIn returns the private things that an answer gives away, in any field at any depth.
func (w *scheme) thingsIn(answer any) (things []privateThing) {
	for thing, traces := range w.traces {
		holds := func(trace any) bool { return holdsValue(reflect.ValueOf(answer), reflect.ValueOf(trace)) }
		if slices.ContainsFunc(traces, holds) {
			things = append(things, thing)
		}
	}
	slices.Sort(things)
	return things
}

func holdsValue(v, trace reflect.Value) bool {
	switch {
	case !v.IsValid(), v.Type() == reflect.TypeFor[*core.System](): // members and roles, which everyone sees
		return false
	case v.Type() == trace.Type():
		return v.Equal(trace)
	}
	var parts []reflect.Value
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		parts = append(parts, v.Elem())
	case reflect.Struct:
		for _, field := range v.Fields() {
			parts = append(parts, field)
		}
	case reflect.Slice, reflect.Map:
		for key, element := range v.Seq2() {
			parts = append(parts, key, element)
		}
	default:
	}
	return slices.ContainsFunc(parts, func(part reflect.Value) bool { return holdsValue(part, trace) })
}
