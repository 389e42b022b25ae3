package today_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/today"
)

// desk is a member of a world, with made-up records. A lookup that these tests do not expect panics.
type desk struct {
	stubs
	view command.View
}

func (d desk) View() command.View                 { return d.view }
func (desk) PersonName(core.ID) string            { return "Sam" }
func (desk) OrgName(code string) string           { return code }
func (desk) RoomTitle(core.ID) string             { return "Attic" }
func (desk) GuestName(_, _ core.ID) string        { return "Adaeze" }
func (desk) ArrivalRow(core.ID) guests.ArrivalRow { return guests.ArrivalRow{Name: "Adaeze"} }
func (desk) BookingRow(core.ID) bookings.BookingRow {
	return bookings.BookingRow{Guest: "Adaeze", RoomTitle: "Attic"}
}
func (desk) Booking(core.ID) (*core.Room, *core.Booking)        { return &core.Room{}, &core.Booking{} }
func (desk) CheckedBooking(core.ID) (*core.Room, *core.Booking) { return nil, nil }
func (desk) Keeper(*core.Room) command.KeeperRow                { return command.KeeperRow{} }
func (desk) AddressKnown(core.ID) bool                          { return false }
func (desk) Entered(core.ID) core.Instant                       { return 0 }
func (desk) OpenCalls() map[core.ID][]bookings.CallStatus       { return nil }

// colleagues are the people around a room at RA2 whose guest works for RXX.
type colleagues struct {
	*markettest.World
	host, guestsLead core.ID
	all              map[string]*markettest.Device
}

func newColleagues(t *testing.T) colleagues {
	w := markettest.NewWorld(t)
	all := map[string]*markettest.Device{
		"host": w.Join("Sam Reed", "RA2", core.RoleHost|core.RoleVolunteer), "host's lead": w.Join("Tom Price", "RA2", core.RoleLead),
		"guest's lead": w.Join("Ruth Vale", "RXX", core.RoleLead), "another lead": w.Join("Nia Marsh", "RTP", core.RoleLead),
		"another host": w.Join("Hana Holt", "RA2", core.RoleHost), "registrar": w.Join("Vic Stone", "RA2", core.RoleRegistrar),
	}
	return colleagues{w, all["host"].Person, all["guest's lead"].Person, all}
}

func (c colleagues) tasksOf(who string, rows today.Rows) []command.Task {
	return today.AgendaOf(desk{view: c.all[who].View()}, &rows, today.Query{Every: true, Limit: 50}).Tasks
}

// whose lists everyone's tasks, as "who: kind".
func (c colleagues) whose(rows today.Rows) (all []string) {
	for who := range c.all {
		for _, task := range c.tasksOf(who, rows) {
			all = append(all, fmt.Sprint(who, ": ", task.Kind))
		}
	}
	slices.Sort(all)
	return all
}

func tasksFor(kind core.TaskKind, people ...string) (all []string) {
	for _, who := range people {
		all = append(all, fmt.Sprint(who, ": ", kind))
	}
	return all
}

func TestWhoGetsABookingsTasks(t *testing.T) {
	c := newColleagues(t)
	now, bothSides := c.Instant(), []string{"guest's lead", "host"}
	type row = today.Booking
	change := func(by core.Side) []today.Change { return []today.Change{{By: by, Deadline: now + 1}} }
	for name, x := range map[string]struct {
		state  core.BookingState
		inDays int
		edit   func(*row)
		want   []string
	}{
		"a request":                   {core.StateRequested, 40, func(*row) {}, tasksFor(command.TaskAnswerRequest, "host")},
		"for a room without a host":   {core.StateRequested, 40, func(b *row) { b.Host = core.ID{} }, tasksFor(command.TaskAnswerRequest, "host's lead")},
		"a request that has expired":  {core.StateRequested, 40, func(b *row) { b.Deadline = now - 1 }, nil},
		"accepted":                    {core.StateAccepted, 40, func(*row) {}, tasksFor(command.TaskConfirmBooking, "guest's lead")},
		"accepted, then suspended":    {core.StateAccepted, 40, func(b *row) { b.Suspended = true }, nil},
		"accepted by a host who left": {core.StateAccepted, 40, func(b *row) { b.HostLeft = true }, nil},
		"not confirmed in time":       {core.StateAccepted, 40, func(b *row) { b.Deadline, b.Held = now-1, true }, tasksFor(command.TaskReleaseNights, "host")},
		"double-booked":               {core.StateConflict, 40, func(*row) {}, tasksFor(command.TaskConflict, bothSides...)},
		"the lead proposes a change":  {core.StateConfirmed, 40, func(b *row) { b.Changes = change(core.SideGuest) }, tasksFor(command.TaskAnswerChange, "host")},
		"the host proposes a change":  {core.StateConfirmed, 40, func(b *row) { b.Changes = change(core.SideHost) }, tasksFor(command.TaskAnswerChange, "guest's lead")},
		"right to rent, 28 days":      {core.StateConfirmed, 28, func(b *row) { b.NeedsCheck = true }, tasksFor(command.TaskRightToRent, "host")},
		"too early for that check":    {core.StateConfirmed, 29, func(b *row) { b.NeedsCheck = true }, nil},
		"no address yet":              {core.StateConfirmed, 2, func(b *row) { b.HasHome = true }, tasksFor(command.TaskAwaitAddress, "guest's lead")},
		"due today":                   {core.StateConfirmed, 0, func(*row) {}, nil},
		"due yesterday":               {core.StateConfirmed, -1, func(*row) {}, tasksFor(command.TaskMarkArrived, bothSides...)},
		"due to leave tomorrow":       {core.StateArrived, -27, func(b *row) { b.ArrivedOn = b.Dates.From }, nil},
		"due to leave today":          {core.StateArrived, -28, func(b *row) { b.ArrivedOn = b.Dates.From }, tasksFor(command.TaskMarkLeft, bothSides...)},
	} {
		t.Run(name, func(t *testing.T) {
			b := row{ID: core.ID{1}, Host: c.host, HostOrg: "RA2", GuestOrg: "RXX", State: x.state, Dates: c.Stay(x.inDays, 28), Deadline: now + 1}
			x.edit(&b)
			expect.Equal(t, c.whose(today.Rows{Bookings: []row{b}}), x.want)
		})
	}
}

func TestNobodyIsAskedWhetherADelayedGuestHasArrived(t *testing.T) {
	c := newColleagues(t)
	b := today.Booking{ID: core.ID{1}, Host: c.host, HostOrg: "RA2", GuestOrg: "RXX", State: core.StateConfirmed, Dates: c.Stay(-1, 28)}
	delayed := coming.Plan{
		ID: b.ID, Person: c.host, Room: core.ID{2}, State: coming.Confirmed, Dates: b.Dates, Guests: []coming.Guest{{Lands: core.LandingOn(c.Today() + 3)}},
	}
	rows := today.Rows{Bookings: []today.Booking{b}, Plans: []coming.Plan{delayed}}
	expect.Equal(t, today.AgendaOf(desk{view: c.all["host"].View()}, &rows, today.Query{Kind: command.TaskMarkArrived}).TotalTasks, 0)
}

func TestARegistrarHearsOfAStuckBookingButNotWhoseItIs(t *testing.T) {
	c := newColleagues(t)
	rows := today.Rows{Bookings: []today.Booking{{
		ID: core.ID{1}, Host: c.host, HostOrg: "RA2", GuestOrg: "RXX", State: core.StateRequested, Dates: c.Stay(40, 28), PendingAt: c.Instant(),
	}}}
	expect.Len(t, c.whose(rows), 0)
	c.AdvanceTo(c.Today() + 2)
	expect.Equal(t, c.whose(rows), tasksFor(command.TaskAwaitKeeper, "host", "registrar"))
	task := c.tasksOf("registrar", rows)[0]
	expect.Equal(t, task.About, core.ID{})
	expect.Lacks(t, task.Title+task.Detail, "Adaeze")
	expect.Lacks(t, task.Title+task.Detail, "Attic")
}

func TestWhoIsToldOfAMessage(t *testing.T) {
	c := newColleagues(t)
	for name, x := range map[string]struct {
		message command.UnreadMessage
		want    []string
	}{
		"from the lead":      {command.UnreadMessage{Author: c.guestsLead, Host: c.host}, tasksFor("read_message", "host")},
		"from the host":      {command.UnreadMessage{Author: c.host, Host: c.host, Org: "RXX"}, tasksFor("read_message", "guest's lead")},
		"which she has read": {command.UnreadMessage{Author: c.host, Host: c.host, Org: "RXX", ReadBy: []core.ID{c.guestsLead}}, nil},
	} {
		expect.Equal(t, c.whose(today.Rows{Messages: []command.UnreadMessage{x.message, x.message}}), x.want, name)
	}
}

func TestADriversTasks(t *testing.T) {
	c := newColleagues(t)
	const day = 24 * 3600
	now := c.Instant()
	type row = today.Pairing
	for name, x := range map[string]struct {
		pickup row
		away   []core.Range
		want   core.TaskKind
	}{
		"asked":                   {pickup: row{State: core.PairingAsked, At: now + 9*day, Deadline: now + 1}, want: command.TaskAnswerPairing},
		"the request has expired": {pickup: row{State: core.PairingAsked, At: now + 9*day, Deadline: now - 1}},
		"answered, and waiting":   {pickup: row{State: core.PairingAsked, At: now + 9*day, Deadline: now + 1, Consented: true}},
		"accepted":                {pickup: row{State: core.PairingAccepted, At: now + 2*day, Noted: true}},
		"without a phone number":  {pickup: row{State: core.PairingAccepted, At: now + 2*day}, want: "give_phone"},
		"away on the day":         {row{State: core.PairingAccepted, At: now + 2*day, Noted: true}, []core.Range{c.Stay(2, 1)}, "away_for_help"},
		"it was yesterday":        {pickup: row{State: core.PairingAccepted, At: now - day}, want: command.TaskFinishPairing},
	} {
		t.Run(name, func(t *testing.T) {
			x.pickup.ID, x.pickup.Volunteer, x.pickup.Kind = core.ID{1}, c.host, core.OfferPickup
			rows := today.Rows{Pairings: []row{x.pickup}}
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
	unreachable := notice.Agreement{ID: core.ID{1}, Person: c.host, Stage: notice.Asked, Since: c.Instant(), AnswerBy: c.Instant() + 3600}
	unreachable.Org = "RA2"
	emailed := unreachable
	emailed.ID, emailed.Node.Active, emailed.Contact.EmailIn.Seq = core.ID{2}, true, 1
	c.all["host"].Do(amend.SetContact{Phone: new("07700 900321")})
	rows := today.Rows{CallSheet: notice.CallSheet(notice.Of([]notice.Agreement{unreachable, emailed}, c.Instant()))}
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
	c.Founder.Do(members.NameNode{Device: node.ID})
	expect.Len(t, c.whose(today.Rows{}), 0)
	c.Founder.Do(members.RevokeDevice{Device: node.ID, Reason: core.ReasonLost})
	expect.Equal(t, c.whose(today.Rows{}), tasksFor("name_node", "registrar"))
}
