package today_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/coming"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

// desk is a member of a world, with made-up records. A lookup that these tests do not expect panics.
type desk struct {
	stubs
	view m.View
}

func (d desk) View() m.View                            { return d.view }
func (desk) PersonName(m.ID) string                    { return "Sam" }
func (desk) OrgName(code string) string                { return code }
func (desk) RoomTitle(m.ID) string                     { return "Attic" }
func (desk) GuestName(_, _ m.ID) string                { return "Adaeze" }
func (desk) ArrivalRow(m.ID) m.ArrivalRow              { return m.ArrivalRow{Name: "Adaeze"} }
func (desk) BookingRow(m.ID) m.BookingRow              { return m.BookingRow{Guest: "Adaeze", RoomTitle: "Attic"} }
func (desk) Booking(m.ID) (*m.Room, *m.Booking)        { return &m.Room{}, &m.Booking{} }
func (desk) CheckedBooking(m.ID) (*m.Room, *m.Booking) { return nil, nil }
func (desk) Keeper(*m.Room) m.KeeperRow                { return m.KeeperRow{} }
func (desk) AddressKnown(m.ID) bool                    { return false }
func (desk) Entered(m.ID) m.Instant                    { return 0 }
func (desk) OpenCalls() map[m.ID][]m.CallStatus        { return nil }

// colleagues are the people around a room at RA2 whose guest works for RXX.
type colleagues struct {
	*markettest.World
	host, guestsLead m.ID
	all              map[string]*markettest.Device
}

func newColleagues(t *testing.T) colleagues {
	w := markettest.NewWorld(t)
	all := map[string]*markettest.Device{
		"host": w.Join("Sam Reed", "RA2", m.RoleHost|m.RoleVolunteer), "host's lead": w.Join("Tom Price", "RA2", m.RoleLead),
		"guest's lead": w.Join("Ruth Vale", "RXX", m.RoleLead), "another lead": w.Join("Nia Marsh", "RTP", m.RoleLead),
		"another host": w.Join("Hana Holt", "RA2", m.RoleHost), "registrar": w.Join("Vic Stone", "RA2", m.RoleRegistrar),
	}
	return colleagues{w, all["host"].Person, all["guest's lead"].Person, all}
}

func (c colleagues) tasksOf(who string, rows taskrows.Rows) []m.Task {
	return today.AgendaOf(desk{view: c.all[who].View()}, &rows, today.Query{Every: true, Limit: 50}).Tasks
}

// whose lists everyone's tasks, as "who: kind".
func (c colleagues) whose(rows taskrows.Rows) (all []string) {
	for who := range c.all {
		for _, task := range c.tasksOf(who, rows) {
			all = append(all, fmt.Sprint(who, ": ", task.Kind))
		}
	}
	slices.Sort(all)
	return all
}

func tasksFor(kind m.TaskKind, people ...string) (all []string) {
	for _, who := range people {
		all = append(all, fmt.Sprint(who, ": ", kind))
	}
	return all
}

func TestWhoGetsABookingsTasks(t *testing.T) {
	c := newColleagues(t)
	now, bothSides := c.Instant(), []string{"guest's lead", "host"}
	type row = taskrows.Booking
	change := func(by m.Side) []taskrows.Change { return []taskrows.Change{{By: by, Deadline: now + 1}} }
	for name, x := range map[string]struct {
		state  m.BookingState
		inDays int
		edit   func(*row)
		want   []string
	}{
		"a request":                   {m.StateRequested, 40, func(*row) {}, tasksFor(m.TaskAnswerRequest, "host")},
		"for a room without a host":   {m.StateRequested, 40, func(b *row) { b.Host = m.ID{} }, tasksFor(m.TaskAnswerRequest, "host's lead")},
		"a request that has expired":  {m.StateRequested, 40, func(b *row) { b.Deadline = now - 1 }, nil},
		"accepted":                    {m.StateAccepted, 40, func(*row) {}, tasksFor(m.TaskConfirmBooking, "guest's lead")},
		"accepted, then suspended":    {m.StateAccepted, 40, func(b *row) { b.Suspended = true }, nil},
		"accepted by a host who left": {m.StateAccepted, 40, func(b *row) { b.HostLeft = true }, nil},
		"not confirmed in time":       {m.StateAccepted, 40, func(b *row) { b.Deadline, b.Held = now-1, true }, tasksFor(m.TaskReleaseNights, "host")},
		"double-booked":               {m.StateConflict, 40, func(*row) {}, tasksFor(m.TaskConflict, bothSides...)},
		"the lead proposes a change":  {m.StateConfirmed, 40, func(b *row) { b.Changes = change(m.SideGuest) }, tasksFor(m.TaskAnswerChange, "host")},
		"the host proposes a change":  {m.StateConfirmed, 40, func(b *row) { b.Changes = change(m.SideHost) }, tasksFor(m.TaskAnswerChange, "guest's lead")},
		"right to rent, 28 days":      {m.StateConfirmed, 28, func(b *row) { b.NeedsCheck = true }, tasksFor(m.TaskRightToRent, "host")},
		"too early for that check":    {m.StateConfirmed, 29, func(b *row) { b.NeedsCheck = true }, nil},
		"no address yet":              {m.StateConfirmed, 2, func(b *row) { b.HasHome = true }, tasksFor(m.TaskAwaitAddress, "guest's lead")},
		"due today":                   {m.StateConfirmed, 0, func(*row) {}, nil},
		"due yesterday":               {m.StateConfirmed, -1, func(*row) {}, tasksFor(m.TaskMarkArrived, bothSides...)},
		"due to leave tomorrow":       {m.StateArrived, -27, func(b *row) { b.ArrivedOn = b.Dates.From }, nil},
		"due to leave today":          {m.StateArrived, -28, func(b *row) { b.ArrivedOn = b.Dates.From }, tasksFor(m.TaskMarkLeft, bothSides...)},
	} {
		t.Run(name, func(t *testing.T) {
			b := row{ID: m.ID{1}, Host: c.host, HostOrg: "RA2", GuestOrg: "RXX", State: x.state, Dates: c.Stay(x.inDays, 28), Deadline: now + 1}
			x.edit(&b)
			expect.Equal(t, c.whose(taskrows.Rows{Bookings: []row{b}}), x.want)
		})
	}
}

func TestNobodyIsAskedWhetherADelayedGuestHasArrived(t *testing.T) {
	c := newColleagues(t)
	b := taskrows.Booking{ID: m.ID{1}, Host: c.host, HostOrg: "RA2", GuestOrg: "RXX", State: m.StateConfirmed, Dates: c.Stay(-1, 28)}
	delayed := coming.Plan{
		ID: b.ID, Person: c.host, Room: m.ID{2}, State: coming.Confirmed, Dates: b.Dates, Guests: []coming.Guest{{Lands: m.LandingOn(c.Today() + 3)}},
	}
	rows := taskrows.Rows{Bookings: []taskrows.Booking{b}, Plans: []coming.Plan{delayed}}
	expect.Equal(t, today.AgendaOf(desk{view: c.all["host"].View()}, &rows, today.Query{Kind: m.TaskMarkArrived}).TotalTasks, 0)
}

func TestARegistrarHearsOfAStuckBookingButNotWhoseItIs(t *testing.T) {
	c := newColleagues(t)
	rows := taskrows.Rows{Bookings: []taskrows.Booking{{
		ID: m.ID{1}, Host: c.host, HostOrg: "RA2", GuestOrg: "RXX", State: m.StateRequested, Dates: c.Stay(40, 28), PendingAt: c.Instant(),
	}}}
	expect.Len(t, c.whose(rows), 0)
	c.AdvanceTo(c.Today() + 2)
	expect.Equal(t, c.whose(rows), tasksFor(m.TaskAwaitKeeper, "host", "registrar"))
	task := c.tasksOf("registrar", rows)[0]
	expect.Equal(t, task.About, m.ID{})
	expect.Lacks(t, task.Title+task.Detail, "Adaeze")
	expect.Lacks(t, task.Title+task.Detail, "Attic")
}

func TestWhoIsToldOfAMessage(t *testing.T) {
	c := newColleagues(t)
	for name, x := range map[string]struct {
		message m.UnreadMessage
		want    []string
	}{
		"from the lead":      {m.UnreadMessage{Author: c.guestsLead, Host: c.host}, tasksFor("read_message", "host")},
		"from the host":      {m.UnreadMessage{Author: c.host, Host: c.host, Org: "RXX"}, tasksFor("read_message", "guest's lead")},
		"which she has read": {m.UnreadMessage{Author: c.host, Host: c.host, Org: "RXX", ReadBy: []m.ID{c.guestsLead}}, nil},
	} {
		expect.Equal(t, c.whose(taskrows.Rows{Messages: []m.UnreadMessage{x.message, x.message}}), x.want, name)
	}
}

func TestADriversTasks(t *testing.T) {
	c := newColleagues(t)
	const day = 24 * 3600
	now := c.Instant()
	type row = taskrows.Pairing
	for name, x := range map[string]struct {
		pickup row
		away   []m.Range
		want   m.TaskKind
	}{
		"asked":                   {pickup: row{State: m.PairingAsked, At: now + 9*day, Deadline: now + 1}, want: m.TaskAnswerPairing},
		"the request has expired": {pickup: row{State: m.PairingAsked, At: now + 9*day, Deadline: now - 1}},
		"answered, and waiting":   {pickup: row{State: m.PairingAsked, At: now + 9*day, Deadline: now + 1, Consented: true}},
		"accepted":                {pickup: row{State: m.PairingAccepted, At: now + 2*day, Noted: true}},
		"without a phone number":  {pickup: row{State: m.PairingAccepted, At: now + 2*day}, want: "give_phone"},
		"away on the day":         {row{State: m.PairingAccepted, At: now + 2*day, Noted: true}, []m.Range{c.Stay(2, 1)}, "away_for_help"},
		"it was yesterday":        {pickup: row{State: m.PairingAccepted, At: now - day}, want: m.TaskFinishPairing},
	} {
		t.Run(name, func(t *testing.T) {
			x.pickup.ID, x.pickup.Volunteer, x.pickup.Kind = m.ID{1}, c.host, m.OfferPickup
			rows := taskrows.Rows{Pairings: []row{x.pickup}}
			rows.Workload.Away = x.away
			var kinds []string
			for _, task := range c.tasksOf("host", rows) {
				kinds = append(kinds, string(task.Kind))
				expect.Contains(t, task.Title, "Adaeze")
			}
			expect.Equal(t, strings.Join(kinds, " "), string(x.want))
		})
	}
}

func TestOnlyACallThatIsNeededIsATask(t *testing.T) {
	c := newColleagues(t)
	unreachable := notice.Agreement{ID: m.ID{1}, Person: c.host, Stage: notice.Asked, Since: c.Instant(), AnswerBy: c.Instant() + 3600}
	unreachable.Org = "RA2"
	emailed := unreachable
	emailed.ID, emailed.Node.Active, emailed.Contact.EmailIn.Seq = m.ID{2}, true, 1
	c.all["host"].Do(m.SetContact{Phone: new("07700 900321")})
	rows := taskrows.Rows{CallSheet: notice.CallSheet(notice.Of([]notice.Agreement{unreachable, emailed}, c.Instant()))}
	for who, seesNumber := range map[string]bool{"host's lead": true, "guest's lead": false} {
		tasks := c.tasksOf(who, rows)
		expect.Len(t, tasks, 1)
		expect.Equal(t, tasks[0].About, unreachable.ID)
		expect.Equal(t, strings.Contains(tasks[0].Title+tasks[0].Detail, "900321"), seesNumber, who)
	}
}

func TestRegistrarsAreToldWhenEmailsStop(t *testing.T) {
	c := newColleagues(t)
	node := c.all["host's lead"].Second()
	c.Founder.Do(m.NameNode{Device: node.ID})
	expect.Len(t, c.whose(taskrows.Rows{}), 0)
	c.Founder.Do(m.RevokeDevice{Device: node.ID, Reason: m.ReasonLost})
	expect.Equal(t, c.whose(taskrows.Rows{}), tasksFor("name_node", "registrar"))
}
