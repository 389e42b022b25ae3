package people_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/people"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/smallscheme"
	"settle.example/settle/marketplace"
)

func TestSomebodyIsInvitedWithOneFile(t *testing.T) {
	f := market()
	d, _ := open(t, f, ui.To(ui.PagePeople))
	uitest.Press(t, d, "Add a person")
	uitest.Lacks(t, d.Dialogs[0].Content, "Network")
	find[*xwidget.Details](t, d.Dialogs[0].Content).SetOpen(true)
	uitest.Wants(t, d.Dialogs[0].Content, "How will they take part?", "Expiry date")
	if got := at[*xwidget.TextField](t, d, "Network addresses to connect to").Text(); got != "node.invented.example:7946\n10.0.0.7:7946" {
		t.Errorf("the addresses are %q", got)
	}
	say(d)
	uitest.Wants(t, d.Dialogs[0].Content, "Enter their name.")
	at[*xwidget.TextField](t, d, "Name").SetText(" Grace Okoro ")
	at[*xwidget.CheckGroup](t, d, "Roles").SetValues("lead")
	f.refuses = marketplace.Errorf(marketplace.Invalid, "“10.0.0.7” is not an address.").On("addresses")
	say(d)
	uitest.Wants(t, d.Dialogs[0].Content, "“10.0.0.7” is not an address.")
	f.refuses = nil
	say(d)
	until := marketplace.InstantOf(time.Date(2026, 12, 5, 23, 59, 0, 0, marketplace.London))
	expect.Len(t, f.asked, 1)
	expect.Equal(t, f.asked[0], marketplace.InvitePerson{Name: " Grace Okoro ", Org: "RA2", Roles: marketplace.RoleLead, Until: until})
	expect.Len(t, f.at, 2)
	if !d.Dialogs[0].Closed || len(d.Dialogs) != 2 || d.Dialogs[1].Title != "Invitation for Grace Okoro" {
		t.Fatalf("closed %t, %d dialogs", d.Dialogs[0].Closed, len(d.Dialogs))
	}
	shown := d.Dialogs[1].Content
	uitest.Lacks(t, shown, "code", "transfer file")
	find[*xwidget.Details](t, shown).SetOpen(true)
	uitest.Wants(t, shown, "The invitation can only be used once, and is valid until 5 December 2026.", "SETT LE1A BCDE")
	press(t, shown, "Copy the code")
	if got := fyne.CurrentApp().Clipboard().Content(); !strings.HasPrefix(got, "SETT LE1A") {
		t.Errorf("copied %q", got)
	}
	d.Pick = "/invented/stick/Grace.txt"
	press(t, shown, "Save the invitation")
	uitest.Wants(t, shown, "Saved to /invented/stick/Grace.txt")
	f.unwritten = marketplace.Errorf(marketplace.Refused, "You do not have permission to save in that folder. Choose another folder.")
	press(t, shown, "Save the invitation")
	uitest.Wants(t, shown, "You do not have permission to save in that folder.")
	press(t, shown, "Save a transfer file")
	uitest.Wants(t, shown, "You do not have permission to save in that folder.")
	f.unwritten, d.Pick = nil, "/invented/stick/Grace.bundle"
	press(t, shown, "Save a transfer file")
	uitest.Wants(t, shown, "Saved 7 changes in Grace.bundle.")
	if len(f.wrote) != 4 || !strings.Contains(d.Offered[0], "Grace Okoro") {
		t.Errorf("wrote %q, offered %q", f.wrote, d.Offered)
	}
}

func TestAnotherComputerOfSomebodyIsInvited(t *testing.T) {
	f := withComputers()
	d := uitest.New(t)
	press(t, sheetOf(t, d, f, 5), "Add another computer")
	if d.Dialogs[0].Title != "Add another computer for yourself" {
		t.Errorf("it asks %q", d.Dialogs[0].Title)
	}
	find[*xwidget.Details](t, d.Dialogs[0].Content).SetOpen(true)
	at[*xwidget.DateField](t, d, "Expiry date").SetText("")
	at[*xwidget.TextField](t, d, "Network addresses to connect to").SetText("")
	say(d)
	expect.Len(t, f.asked, 1)
	expect.Equal(t, f.asked[0], marketplace.InvitePerson{Person: id(1)})
	expect.Len(t, f.at, 0)
	uitest.Wants(t, d.Dialogs[1].Content, "The invitation can only be used once.")
}

func TestInvitationsSayWhatToDo(t *testing.T) {
	to := ui.To(ui.PagePeople).Set("view", "invitations")
	f := invited()
	d, _ := open(t, f, to)
	page := d.Window().Content()
	uitest.Wants(t, page, "1 invitation was used on 2 computers. Select which computer can join.", "Nadia Iqbal", "Used twice", "Expired", "Use by 24 November 2026", "Does not expire")
	uitest.Lacks(t, page, "Jane Mercer")
	grid := find[*xwidget.Grid](t, page)
	grid.OnActivated(0)
	uitest.Wants(t, d.Sheets[0].Content, "neither has joined", "Joined on 20 November 2026, 10:00", "Last connected 1 hour ago")
	press(t, d.Sheets[0].Content, "Select")
	expect.Equal[any](t, d.Done[0], marketplace.ChooseInvitee{Device: marketplace.DeviceID{40}})
	expect.Equal(t, d.Sheets[0].Closed, true)
	grid.OnActivated(1)
	uitest.Wants(t, d.Sheets[1].Content, "Settle does not keep a copy of the invitation code.")
	grid.OnActivated(3)
	uitest.Wants(t, d.Sheets[2].Content, "This invitation expired on 12 November 2026")
	press(t, d.Sheets[2].Content, "Invite again")
	say(d)
	expect.Len(t, f.asked, 1)
	expect.Equal(t, f.asked[0].Person, id(7))

	none, _ := open(t, market(), to)
	uitest.Wants(t, none.Window().Content(), "No unused invitations")
	lead := uitest.New(t)
	lead.Person.Roles = marketplace.RoleLead
	lead.Put(people.New(lead, invited(), to))
	uitest.Lacks(t, lead.Window().Content(), "Invitations", "Used twice")
}

func TestAnInvitationIsWithdrawn(t *testing.T) {
	to := ui.To(ui.PagePeople).Set("view", "invitations")
	ref := func(n uint64) marketplace.Ref { return marketplace.Ref{Device: marketplace.DeviceID{9}, Seq: n} }
	for name, test := range map[string]struct {
		row     int
		title   string
		want    marketplace.Ref
		refused string
	}{
		"open":                  {row: 1, title: "Withdraw the invitation for Farah Khan?", want: ref(5)},
		"used twice":            {row: 0, title: "Withdraw the invitation for Nadia Iqbal?", want: ref(4)},
		"used in the meantime":  {row: 1, title: "Withdraw the invitation for Farah Khan?", want: ref(5), refused: "This invitation has already been used. Remove the computer that used it instead."},
		"for nobody known here": {row: 2, title: "Withdraw this invitation?", want: ref(30)},
	} {
		t.Run(name, func(t *testing.T) {
			d, _ := open(t, invited(), to)
			find[*xwidget.Grid](t, d.Window().Content()).OnActivated(test.row)
			press(t, d.Sheets[0].Content, "Withdraw invitation")
			asks := &d.Dialogs[0]
			expect.Equal(t, asks.Title, test.title)
			expect.Len(t, d.Done, 0)
			uitest.Wants(t, asks.Content, "You cannot undo this, but you can send a new invitation.")
			if test.refused != "" {
				d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
					return marketplace.Receipt{}, marketplace.Errorf(marketplace.Refused, "%s", test.refused)
				}
			}
			say(d)
			expect.Equal[any](t, d.Done[0], marketplace.WithdrawInvitation{Invitation: test.want})
			if asks.Closed == (test.refused != "") {
				t.Errorf("closed: %v", asks.Closed)
			}
			if test.refused != "" {
				uitest.Wants(t, asks.Content, test.refused)
			}
		})
	}
}

func TestAWithdrawnInvitationThatSomebodyUsedIsListed(t *testing.T) {
	f := invited()
	withdrawn := f.invited[1]
	withdrawn.State, withdrawn.Withdrawn, withdrawn.Name = marketplace.InvitationWithdrawn, true, "Grace Okoro"
	unused := withdrawn
	unused.Name = "Zoe Cole"
	withdrawn.Uses = []marketplace.DeviceID{{40}}
	f.invited = []marketplace.InvitationRow{withdrawn, unused}
	d, _ := open(t, f, ui.To(ui.PagePeople).Set("view", "invitations"))
	uitest.Wants(t, d.Page(), "1 invitation was used after being withdrawn", "Grace Okoro", "Withdrawn")
	uitest.Lacks(t, d.Page(), "Zoe Cole")
	find[*xwidget.Grid](t, d.Window().Content()).OnActivated(0)
	uitest.Wants(t, d.Sheets[0].Content, "used this invitation after it was withdrawn", "Joined on 20 November 2026, 10:00")
	press(t, d.Sheets[0].Content, "Allow to join")
	expect.Equal[any](t, d.Done[0], marketplace.ChooseInvitee{Device: marketplace.DeviceID{40}})
}

func TestAUsedInvitationThatSomebodyTriedAgainIsListed(t *testing.T) {
	one := []marketplace.InvitationTry{{Device: marketplace.DeviceID{50}, From: "192.0.2.7", At: moment(20, 10)}}
	for _, test := range []struct {
		name  string
		tries []marketplace.InvitationTry
		says  string
	}{
		{"by one", one, "On 20 November 2026, 10:00, another computer tried to use it from 192.0.2.7."},
		{"by several", append(one, marketplace.InvitationTry{Device: marketplace.DeviceID{51}, At: moment(19, 10)}), "2 other computers have since tried to use it. The last attempt was on 20 November 2026, 10:00 from 192.0.2.7."},
		{"from nowhere that is known", []marketplace.InvitationTry{{At: moment(20, 10)}}, "tried to use it. That computer"},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := invited()
			f.invited = f.invited[:1]
			f.invited[0].Again = test.tries
			d, _ := open(t, f, ui.To(ui.PagePeople).Set("view", "invitations"))
			uitest.Wants(t, d.Page(), "1 invitation was tried again after being used", "Jane Mercer", "Check who tried to reuse it")
			find[*xwidget.Grid](t, d.Window().Content()).OnActivated(0)
			uitest.Wants(t, d.Sheets[0].Content, test.says, "Ask Jane Mercer whether they tried to join again", "Invite again")
		})
	}
}

// uncalled is a computer that does not listen, in a system with these nodes.
type uncalled struct {
	people.Data
	nodes []string
}

func (u uncalled) Reachable(context.Context) ([]string, error) { return u.nodes, nil }
func (uncalled) Listens() bool                                 { return false }

func TestInvitingSaysWhenNobodyCanCall(t *testing.T) {
	const warning = "choose a shared folder at the next step"
	for _, nodes := range [][]string{nil, {"node.invented.example:7946"}} {
		d := uitest.New(t)
		d.Put(people.New(d, uncalled{market(), nodes}, ui.To(ui.PagePeople)))
		uitest.Press(t, d, "Add a person")
		expect.Equal(t, strings.Contains(uitest.Said(d.Dialogs[0].Content), warning), nodes == nil)
	}
}

func TestAHostOnlyGetsACopyByChoice(t *testing.T) {
	for way, invitations := range map[string]int{"computer": 1, "none": 0} {
		f := market()
		d, _ := open(t, f, ui.To(ui.PagePeople))
		uitest.Press(t, d, "Add a person")
		how := at[*xwidget.RadioGroup](t, d, "How will they take part?")
		roles := at[*xwidget.CheckGroup](t, d, "Roles")
		at[*xwidget.TextField](t, d, "Name").SetText("Hana Host")
		for _, c := range []struct{ role, preselected string }{{"lead", "computer"}, {"host", ""}} {
			roles.SetValues(c.role)
			roles.OnChanged(nil)
			expect.Equal(t, how.Value(), c.preselected)
		}
		say(d)
		uitest.Wants(t, d.Dialogs[0].Content, "Select how they will take part.", "Give Hana Host a copy of the records?",
			"You cannot take a copy back.")
		expect.Equal(t, len(f.asked)+len(d.Done), 0)
		how.OnChanged(xwidget.Option{Value: way})
		say(d)
		expect.Len(t, f.asked, invitations)
		expect.Len(t, d.Done, 1-invitations)
	}
}

func TestPeopleListsWhoHoldsACopy(t *testing.T) {
	f, route := market(), ui.To(ui.PagePeople).Set("role", "copy")
	d, _ := open(t, f, route)
	uitest.Lacks(t, d.Page(), "Farah Khan")
	f.invited = []marketplace.InvitationRow{
		{Invitation: marketplace.Invitation{Person: f.members[1].Person.ID}, State: marketplace.InvitationWithdrawn},
	}
	d, _ = open(t, f, route)
	uitest.Wants(t, d.Page(), "Farah Khan", "1 unused invitation")
}

func TestSomeoneWithoutAComputerIsAddedWithTheirNumber(t *testing.T) {
	d, _ := open(t, market(), ui.To(ui.PagePeople))
	s := smallscheme.New(t)
	d.Do = s.Desk(s.Founder).Do
	uitest.Press(t, d, "Add a person")
	roles := at[*xwidget.CheckGroup](t, d, "Roles")
	expect.Len(t, roles.Values(), 0)
	roles.SetValues("volunteer")
	at[*xwidget.TextField](t, d, "Name").SetText("Liza Cruz")
	at[*xwidget.RadioGroup](t, d, "How will they take part?").OnChanged(xwidget.Option{Value: "none"})
	at[*xwidget.TextField](t, d, "Phone (optional)").SetText("07700 900818")
	say(d)
	contacts, err := s.Founder.Contacts(t.Context())
	expect.NoError(t, err)
	var numbers string
	for _, c := range contacts {
		numbers += c.Phone
	}
	expect.Equal(t, numbers, "07700 900818")
}
