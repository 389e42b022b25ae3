package safety_test

import (
	"errors"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// scheme is separate people with one role each. Ada has just moved into Hana's room.
type scheme struct {
	*markettest.World
	t                         *testing.T
	cora, lea, otto           *markettest.Device // a coordinator, Ada's lead, and a lead at another trust
	hana, vic                 *markettest.Device // a host and a volunteer
	room, ada, booking, offer core.ID
}

func newScheme(t *testing.T, hostRoles ...core.Roles) *scheme {
	t.Helper()
	s := &scheme{t: t, World: markettest.NewWorldWith(t, markettest.Options{Founding: func(f *rooms.SystemFounding) {
		f.Person, f.Org, f.Roles = "Cora Coordinator", "RTP", core.RoleCoordinator|core.RoleRegistrar
	}})}
	s.AssumeNo(markettest.Ties) // the tests of who is kept away give their own
	roles := core.RoleHost
	for _, more := range hostRoles {
		roles |= more
	}
	s.cora, s.lea, s.otto = s.Founder, s.Join("Lea Lead", "RA2", core.RoleLead), s.Join("Otto Other", "RXX", core.RoleLead)
	s.hana, s.vic = s.Join("Hana Host", "RA2", roles), s.Join("Vic Volunteer", "RA2", core.RoleVolunteer)
	s.room, s.offer, s.ada = s.hana.Room(), s.vic.Offer(), s.lea.Arrival()
	s.booking = s.lea.Booked(s.hana, s.room, s.ada, s.Stay(1, 28))
	s.AdvanceTo(s.Today() + 2)
	s.do(s.lea, bookings.MarkArrived{Booking: s.booking})
	s.duties()
	return s
}

// do runs a command as a store would, and returns the id of its first entry.
func (s *scheme) do(d *markettest.Device, c command.Command) (id core.ID) {
	s.t.Helper()
	s.Later()
	if r := d.Do(safety.Guards{}.Guard(c)); len(r.Began) > 0 {
		id = r.Began[0]
	}
	d.DoSafetyDuties()
	return id
}

// leadingCoordinator adds a coordinator who can read RA2's records. A world only gives that key to the trust's leads.
func (s *scheme) leadingCoordinator() *markettest.Device {
	return s.Join("Cal Coordinator", "RA2", core.RoleCoordinator|core.RoleLead)
}

func (s *scheme) duties() {
	for _, d := range s.Devices {
		d.DoSafetyDuties()
	}
}

// refused returns the sentence of a refusal.
func (s *scheme) refused(d *markettest.Device, c command.Command, code core.Code) string {
	s.t.Helper()
	_, err := d.Try(safety.Guards{}.Guard(c))
	if err == nil || core.CodeOf(err) != code {
		s.t.Fatalf("%T: got %v (%s), want a refusal with %s", c, err, core.CodeOf(err), code)
	}
	return err.Error()
}

func all[A any](s *scheme, d *markettest.Device, query func(command.View) (A, error)) A {
	s.t.Helper()
	answer, err := safety.ReadAll(s.t.Context(), d, query)
	expect.NoError(s.t, err)
	return answer
}

func read[Q, A any](s *scheme, d *markettest.Device, query func(command.View, Q) (A, error), q Q) A {
	s.t.Helper()
	answer, err := safety.Read(s.t.Context(), d, query, q)
	expect.NoError(s.t, err)
	return answer
}

func (s *scheme) clearance(d *markettest.Device, room core.ID) command.Clearance {
	s.t.Helper()
	r, err := d.View().Room(room)
	expect.NoError(s.t, err)
	c, err := command.RoomClearance(d.View(), r)
	expect.NoError(s.t, err)
	return c
}

func (s *scheme) attention(d *markettest.Device) safety.Attention {
	s.t.Helper()
	v := d.View()
	return read(s, d, safety.AttentionOf, v.System().StandsFor(v.Actor(), s.Today()).Orgs)
}

func (s *scheme) report(kind safety.Kind) core.ID {
	s.t.Helper()
	return s.do(s.lea, safety.Report{Booking: s.booking, Kind: kind, Text: "He came into her room at night."})
}

// decryptsNotes reports whether a computer's keys open any stop, incident or answer that someone else wrote.
func (s *scheme) decryptsNotes(d *markettest.Device) bool {
	for _, w := range s.Written() {
		if _, ok := w.Entry.Fact.(*core.LeadsNoted); ok && w.Entry.Ref.Device != d.ID {
			if opened, _ := d.View().Opened(w.Entry.Ref); len(opened) > 0 {
				return true
			}
		}
	}
	return false
}

func inHome(home core.ID) func(*rooms.ListRoom) {
	return func(c *rooms.ListRoom) { c.Facts.Home = home }
}

func at(address string) func(*rooms.AddHome) {
	return func(c *rooms.AddHome) { c.Address = address }
}

// locked is a computer that lacks its keys or, with an error, cannot read its disk.
type locked struct {
	command.View
	err error
}

func (v locked) Unwrap() command.View { return v.View }

func (v locked) Opened(core.Ref) (map[core.Field]string, error) { return nil, v.err }

func TestChecksThatCannotBeReadAreNotCalledMissing(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, checks(safety.CheckIdentity, s.hana))
	a, err := safety.ApprovalOf(locked{View: s.lea.View()}, s.hana.Person)
	expect.NoError(t, err)
	expect.Equal(t, a.Progress(), "Waiting for checks")
}

func TestAFailureToReadIsNeverAnEmptyList(t *testing.T) {
	s, broken := newScheme(t), errors.New("the disk has failed")
	s.report(safety.KindSafety)
	_, err := safety.Stops(locked{s.otto.View(), broken})
	expect.Equal(t, errors.Is(err, broken), true)
	expect.Len(t, all(s, s.otto, safety.Stops), 1, "once the disk works again")
}

func TestAFormerLeadNoLongerReadsWhatTheyRecorded(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, s.answers(core.SideGuest, core.WishNo))
	s.do(s.cora, members.ChangeRoles{Person: s.lea.Person, Org: "RA2", Roles: core.RoleHost})
	expect.Len(t, read(s, s.lea, safety.FeedbackOn, s.booking).Given, 0)
	expect.Len(t, all(s, s.lea, safety.Incidents), 0)
	expect.Len(t, all(s, s.lea, safety.Stops), 0)
}
