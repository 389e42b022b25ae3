package people_test

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

// computer reads a computer's row on the founder's.
func computer(s *smallscheme.Scheme, id core.DeviceID) query.ComputerRow {
	s.T.Helper()
	all, err := s.Founder.Computers(s.T.Context())
	expect.NoError(s.T, err)
	all = slices.DeleteFunc(all, func(c query.ComputerRow) bool { return c.Device != id })
	expect.Len(s.T, all, 1)
	return all[0]
}

// removable counts the buttons that remove a computer.
func removable(o fyne.CanvasObject) int {
	return len(slices.DeleteFunc(uitest.All[*xwidget.Button](o), func(b *xwidget.Button) bool { return b.Text != "Remove" }))
}

func TestAPersonsComputersSayWhenTheyWereSeen(t *testing.T) {
	s := smallscheme.New(t)
	s.Now = s.Now.AddDate(0, 0, 1)
	second := s.Invite(s.Founder, members.InvitePerson{Person: s.Founder.Person})
	connected := sqlite.Address{Device: oplog.DeviceID(second.Store.Device()), AlwaysOn: true, At: s.Now}
	expect.NoError(t, s.Founder.SaveAddresses(t.Context(), []sqlite.Address{connected}))
	s.Now = s.Now.Add(150 * time.Minute)
	mine := sheetOf(s, s.Founder, s.Founder.Person)
	uitest.Wants(t, mine, "This computer", "Joined on 5 January 2027", "Last connected 2 hours ago", "Joined on 6 January 2027. Always-on computer")
	expect.Equal(t, removable(mine), 1)

	s.Do(s.Founder, members.RevokeDevice{Device: second.Store.Device()})
	mine = sheetOf(s, s.Founder, s.Founder.Person)
	uitest.Wants(t, mine, "Removed", "Joined on 6 January 2027")
	expect.Equal(t, removable(mine), 0)
}

func TestALeadOnlyRemovesHerOwnComputers(t *testing.T) {
	s := smallscheme.New(t)
	lead := s.Join("Lena Lead", "RA2", core.RoleLead)
	s.Invite(s.Founder, members.InvitePerson{Person: lead.Person})
	own := sheetOf(s, lead, lead.Person)
	expect.Equal(t, removable(own), 1)
	uitest.Wants(t, own, "To change your roles or add another computer, ask", "Erase personal details")
	uitest.Lacks(t, sheetOf(s, lead, s.Founder.Person), "Remove", "Erase personal details", "Change roles")
}

func TestAComputerIsRemovedWithWhatThatMeans(t *testing.T) {
	s := smallscheme.New(t)
	amara := s.Join("Amara Obi", "RA2", core.RoleHost)
	d, sheet := openSheet(s, s.Founder, amara.Person)
	press(t, sheet, "Remove")
	expect.Equal(t, d.Sheets[0].Closed, true)
	expect.Equal(t, d.LastDialog().Title, "Remove Amara Obi’s computer?")
	uitest.Wants(t, d.LastDialog().Content, "Bookings that have already been accepted will not be affected.")
	uitest.Lacks(t, d.LastDialog().Content, "The computer you are removing manages", "When was it lost or stolen?")
	submit(d)
	removed := computer(s, amara.Store.Device())
	expect.Equal(t, []bool{removed.Revoked, removed.Lost}, []bool{true, false})
	expect.Equal(t, d.LastDialog().Closed, true)
}

// lostOn is the day on which [stolen] loses a computer.
var lostOn = time.Date(2027, 1, 7, 0, 0, 0, 0, time.UTC)

// stolen returns a computer on which its owner added a home before [lostOn], and a thief added one afterwards.
func stolen(s *smallscheme.Scheme) *storetest.Computer {
	amara := s.Join("Amara Obi", "RA2", core.RoleHost)
	s.Do(amara, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford GU2 7XX"})
	s.Now = lostOn.AddDate(0, 0, 1)
	s.Do(amara, rooms.AddHome{LodgerLimit: 2, Address: "2 Mill Lane, Guildford GU2 7XX"})
	s.Now = lostOn.AddDate(0, 0, 2)
	return amara
}

// wantOnlyTheThiefsHomeRejected checks the outcome of removing the computer from [stolen].
func wantOnlyTheThiefsHomeRejected(s *smallscheme.Scheme) {
	s.T.Helper()
	rows, err := s.Founder.Audit(s.T.Context())
	expect.NoError(s.T, err)
	var homes []core.Date
	for _, r := range rows {
		if r.Outcome == core.Void && r.Kind == (core.HomeAdded{}).Kind() {
			homes = append(homes, r.At.Date())
		}
	}
	expect.Equal(s.T, homes, []core.Date{core.DateOf(lostOn) + 1}, rows)
}

func TestWhatAStolenComputerWroteDoesNotCount(t *testing.T) {
	s := smallscheme.New(t)
	amara := stolen(s)
	d, sheet := openSheet(s, s.Founder, amara.Person)
	press(t, sheet, "Remove")
	uitest.Choose(t, d, "It was lost or stolen")
	day := at[*xwidget.DateField](t, d, "When was it lost or stolen?")
	day.SetText("31 2 2026")
	submit(d)
	uitest.Wants(t, d.LastDialog().Content, "Enter a real date.")
	expect.Len(t, d.Done, 0)
	day.SetValue(lostOn)
	submit(d)
	expect.Equal(t, computer(s, amara.Store.Device()).Lost, true)
	wantOnlyTheThiefsHomeRejected(s)
}

func TestARemovalIsDatedLater(t *testing.T) {
	s := smallscheme.New(t)
	amara := stolen(s)
	s.Do(s.Founder, members.RevokeDevice{Device: amara.Store.Device()})
	d, sheet := openSheet(s, s.Founder, amara.Person)
	press(t, sheet, "Enter the date it was lost")
	at[*xwidget.DateField](t, d, "When was the computer lost?").SetValue(lostOn)
	submit(d)
	wantOnlyTheThiefsHomeRejected(s)
}

func TestTheCalendarsOfALostComputerAreTakenOver(t *testing.T) {
	s := smallscheme.New(t)
	amara := s.Join("Amara Obi", "RA2", core.RoleHost)
	rooms := []core.ID{s.Room(amara.Person), s.Room(amara.Person)}
	d, sheet := openSheet(s, s.Founder, amara.Person)
	press(t, sheet, "Remove")
	uitest.Wants(t, d.LastDialog().Content, "The computer you are removing manages the calendar for 2 rooms.",
		"show the host and lead a double booking and suggest other rooms")
	submit(d)
	expect.Equal(t, computer(s, amara.Store.Device()).Revoked, true)
	for _, room := range rooms {
		expect.Equal(t, s.Listing(room).KeptBy.Here, true)
	}
}

func TestACoordinatorLeavesTheCalendarsToARegistrar(t *testing.T) {
	s := smallscheme.New(t)
	amara := s.Join("Amara Obi", "RA2", core.RoleHost)
	room := s.Room(amara.Person)
	d, sheet := openSheet(s, s.Join("Cleo Coordinator", "RA2", core.RoleCoordinator), amara.Person)
	press(t, sheet, "Remove")
	uitest.Wants(t, d.LastDialog().Content, "until another computer takes over. Ask your Settle registrar")
	submit(d)
	keeper := s.Listing(room).KeptBy
	expect.Equal(t, keeper.Device, amara.Store.Device())
	expect.Equal(t, keeper.Revoked, true)
}
