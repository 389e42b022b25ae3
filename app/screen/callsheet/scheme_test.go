package callsheet_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/screen/callsheet"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

var page = ui.To(ui.PageCallSheet)

// office is a lead's window at 10:00 on Tuesday 5 January 2027.
type office struct {
	*smallscheme.Scheme
	lead    *storetest.Computer
	desk    *uitest.Desk
	screen  ui.Screen
	timers  map[*func()]bool
	members map[string]core.ID
	guests  int
}

// newOffice is the founder's.
func newOffice(t *testing.T) *office {
	t.Helper()
	s := smallscheme.New(t)
	s.Now = s.Now.Add(6 * time.Hour)
	return &office{Scheme: s, lead: s.Founder, timers: map[*func()]bool{}, members: map[string]core.ID{}}
}

// tomsOffice is that of a lead who is not a coordinator, and who also hosts.
func tomsOffice(t *testing.T) *office {
	t.Helper()
	o := newOffice(t)
	o.lead = o.Join("Tom Price", "RA2", core.RoleLead|core.RoleHost)
	o.Scheme = o.As(o.lead)
	return o
}

// member adds a host and volunteer who does not use Settle, the first time that they are named.
func (o *office) member(name string) core.ID {
	o.T.Helper()
	if _, ok := o.members[name]; !ok {
		o.members[name] = o.Member(name)
	}
	return o.members[name]
}

// elsewhere adds a member at another trust, whose number Tom cannot read and for whom he cannot answer.
func (o *office) elsewhere(name string) {
	o.T.Helper()
	added := o.Do(o.Founder, imports.ImportPerson{Name: name, Org: "RXX", Roles: members.ImportedRoles, Phone: "07700 900222"})
	o.members[name] = core.PersonOf(added.Refs[0])
}

// emails gives a member an address, and their trust a computer that sends emails.
func (o *office) emails(name string) {
	o.T.Helper()
	o.Do(o.Founder, members.NameNode{Device: o.Founder.Store.Device()})
	o.Do(o.Founder, amend.SetContact{Person: o.member(name), Email: new("member@example.org")})
}

// guest records "Guest 1 Example", and so on.
func (o *office) guest(inDays int) core.ID {
	o.T.Helper()
	o.guests++
	return o.Guest(fmt.Sprint("Guest ", o.guests), inDays)
}

// request asks a host for a new room for a new guest. Each request is due a minute after the one before.
func (o *office) request(host string, edit ...func(*rooms.ListRoom)) core.ID {
	o.T.Helper()
	o.Now = o.Now.Add(time.Minute)
	return o.Request(o.Room(o.member(host), edit...), o.guest(30), 30)
}

// accepted is a request that its host has accepted by phone.
func (o *office) accepted(host string, edit ...func(*rooms.ListRoom)) core.ID {
	o.T.Helper()
	booking := o.request(host, edit...)
	o.Do(o.Founder, accept(booking))
	return booking
}

func accept(booking core.ID) command.Command {
	return bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone}
}

// tellEveryone records that the lead has made the calls that are due.
func (o *office) tellEveryone() {
	o.T.Helper()
	notices, err := o.lead.Notices(o.T.Context(), core.ID{})
	expect.NoError(o.T, err)
	for _, call := range notice.CallSheet(notices) {
		o.Do(o.lead, call.Told(core.InstantOf(o.Now)))
	}
}

func (o *office) states(bookings ...core.ID) string {
	o.T.Helper()
	var all []string
	for _, id := range bookings {
		all = append(all, o.Booking(id).State.String())
	}
	return strings.Join(all, " ")
}

// show opens the page in a new window.
func (o *office) show(r ui.Route) {
	o.T.Helper()
	o.desk = o.Desk(o.lead)
	o.desk.SayYes = true
	o.screen = callsheet.Open(o.desk, o.lead.Store, r, func(_ time.Duration, f func()) func() {
		o.timers[&f] = true
		return func() { delete(o.timers, &f) }
	})
	o.desk.Put(o.screen)
}

// wait lets the time to undo an answer pass.
func (o *office) wait() {
	for f := range o.timers {
		(*f)()
	}
}

func (o *office) reload()             { o.screen.(ui.Reloader).Reload(core.Change{}) }
func (o *office) grid() *xwidget.Grid { return uitest.All[*xwidget.Grid](o.desk.Page())[0] }
func (o *office) keys(text string)    { test.Type(o.desk.Window().Canvas().Focused(), text) }

func (o *office) press(text string) {
	o.T.Helper()
	o.wants(text)
	uitest.Press(o.T, o.desk, text)
}

func (o *office) wants(texts ...string) {
	o.T.Helper()
	uitest.Wants(o.T, o.desk.Page(), texts...)
}

func (o *office) lacks(texts ...string) {
	o.T.Helper()
	uitest.Lacks(o.T, o.desk.Page(), texts...)
}

func (o *office) rows() (all []string) {
	for i := range o.grid().Len() {
		cells := o.grid().Cells(i)
		all = append(all, cells[0].Text+": "+cells[2].Tag+cells[2].Text)
	}
	return all
}

// pairings returns the help that has been requested for a guest.
func (o *office) pairings(guest core.ID) []volunteers.PairingRow {
	o.T.Helper()
	return o.Arrival(guest).Pairings
}
