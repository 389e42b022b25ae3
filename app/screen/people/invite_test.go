package people_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/identity"
)

// invite invites a new lead at another trust. A zero until never expires.
func invite(s *smallscheme.Scheme, name string, until core.Instant) identity.Invitation {
	s.T.Helper()
	s.Now = s.Now.Add(s.Tick)
	invitation, err := s.Founder.Invite(s.T.Context(), members.InvitePerson{Name: name, Org: "RTP", Roles: core.RoleLead, Until: until})
	expect.NoError(s.T, err)
	return invitation
}

// invitations reads the founder's invitations, the latest first.
func invitations(s *smallscheme.Scheme) []query.InvitationRow {
	s.T.Helper()
	all, err := s.Founder.Invitations(s.T.Context())
	expect.NoError(s.T, err)
	return all
}

// use returns a computer that has used an invitation an hour from now, and has not connected yet.
func use(s *smallscheme.Scheme, invitation identity.Invitation) *storetest.Computer {
	s.T.Helper()
	s.Now = s.Now.Add(time.Hour)
	store, err := sqlite.Join(s.T.Context(), s.T.TempDir(), invitation, s.Options())
	expect.NoError(s.T, err)
	s.T.Cleanup(func() { expect.NoError(s.T, store.Close()) })
	return &storetest.Computer{Store: store}
}

// useTwice lets the founder hear of 2 computers that have used one invitation.
func useTwice(s *smallscheme.Scheme, invitation identity.Invitation) {
	s.T.Helper()
	s.Send(use(s, invitation), s.Founder)
	s.Send(use(s, invitation), s.Founder)
}

// tryAgain lets another computer call the founder's with an invitation that has been used.
func tryAgain(s *smallscheme.Scheme, invitation identity.Invitation, from string) {
	s.T.Helper()
	proof, err := use(s, invitation).Proof(s.T.Context(), 1)
	expect.NoError(s.T, err)
	_, _, err = s.Founder.Admit(s.T.Context(), proof)
	again, refused := errors.AsType[*sqlite.UsedAgain](err)
	expect.Equal(s.T, refused, true, err)
	expect.NoError(s.T, s.Founder.KeepTry(s.T.Context(), again, from))
}

func TestSomebodyIsInvitedWithOneFile(t *testing.T) {
	s := smallscheme.New(t)
	data := sourceOf(s.Founder)
	d := openWith(s, s.Founder, data, tabNamed("people"))
	uitest.Press(t, d, "Add a person")
	form := d.LastDialog().Content
	uitest.Lacks(t, form, "Network")
	uitest.Wants(t, uitest.Unfold(form), "How will they take part?", "Expiry date")
	addresses := at[*xwidget.TextField](t, d, "Network addresses to connect to")
	expect.Equal(t, addresses.Text(), "node.invented.example:7946\n10.0.0.7:7946")
	submit(d)
	uitest.Wants(t, form, "Enter their name.")
	at[*xwidget.TextField](t, d, "Name").SetText(" Grace Okoro ")
	at[*xwidget.CheckGroup](t, d, "Roles").SetValues("lead")
	addresses.SetText("10.0.0.7")
	submit(d)
	uitest.Wants(t, form, "“10.0.0.7” is not a valid address.")
	addresses.SetText("node.invented.example:7946\n10.0.0.7:7946")
	submit(d)

	all, until := invitations(s), core.InstantOf(time.Date(2027, 1, 19, 23, 59, 0, 0, core.London))
	expect.Len(t, all, 1)
	expect.Equal(t, []any{all[0].Name, all[0].Org, all[0].Roles, all[0].Until}, []any{"Grace Okoro", "RA2", core.RoleLead, until})
	expect.Len(t, data.invitation.Addresses, 2)
	expect.Equal(t, d.Dialogs[0].Closed, true)
	expect.Equal(t, d.LastDialog().Title, "Invitation for Grace Okoro")
	shown := d.LastDialog().Content
	uitest.Lacks(t, shown, "code", "transfer file")
	uitest.Wants(t, shown, "The invitation can only be used once, and is valid until 19 January 2027.")

	d.Pick = filepath.Join(t.TempDir(), "Grace.txt")
	press(t, shown, "Save the invitation")
	uitest.Wants(t, shown, "Saved to "+d.Pick)
	expect.Equal(t, d.Offered, []string{"Invitation for Grace Okoro.settle"})
	text, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	saved, err := identity.ParseInvitation(text)
	expect.NoError(t, err)
	expect.Equal(t, s.Add(sqlite.Join(t.Context(), t.TempDir(), saved, s.Options())).Person, all[0].Person)
}

func TestAnInvitationCanBeACodeWithATransferFile(t *testing.T) {
	s := smallscheme.New(t)
	data := sourceOf(s.Founder)
	d := openWith(s, s.Founder, data, tabNamed("people").SetID("person", s.Member("Grace Okoro")))
	press(t, d.Sheets[0].Content, "Invite to Settle")
	submit(d)
	shown := uitest.Unfold(d.LastDialog().Content)
	code, err := data.invitation.Code()
	expect.NoError(t, err)
	uitest.Wants(t, shown, identity.GroupCode(code))
	press(t, shown, "Copy the code")
	expect.Equal(t, fyne.CurrentApp().Clipboard().Content(), identity.GroupCode(code))

	const refusal = "You do not have permission to save in that folder."
	d.Pick = filepath.Join(t.TempDir(), "Grace.settle")
	for _, button := range []string{"Save the invitation", "Save a transfer file"} {
		data.saveError = core.Errorf(core.Refused, refusal)
		press(t, shown, button)
		uitest.Wants(t, shown, refusal)
		data.saveError = nil
		press(t, shown, button)
		uitest.Lacks(t, shown, refusal)
	}
	uitest.Wants(t, shown, "Saved 7 changes in Grace.settle.")
}

func TestAnotherComputerOfSomebodyIsInvited(t *testing.T) {
	s := smallscheme.New(t)
	data := sourceOf(s.Founder)
	d := openWith(s, s.Founder, data, tabNamed("people"))
	press(t, sheetNamed(t, d, "Maya Okafor (you)"), "Add another computer")
	expect.Equal(t, d.LastDialog().Title, "Add another computer for yourself")
	uitest.Unfold(d.LastDialog().Content)
	at[*xwidget.DateField](t, d, "Expiry date").SetText("")
	at[*xwidget.TextField](t, d, "Network addresses to connect to").SetText("")
	submit(d)
	all := invitations(s)
	expect.Len(t, all, 1)
	expect.Equal(t, all[0].Person, s.Founder.Person)
	expect.Equal(t, all[0].Until, 0)
	expect.Len(t, data.invitation.Addresses, 0)
	uitest.Wants(t, d.LastDialog().Content, "The invitation can only be used once.", "Use a shared folder")
}

func TestInvitationsSayWhatToDo(t *testing.T) {
	s := smallscheme.New(t)
	uitest.Wants(t, open(s, s.Founder, tabNamed("invitations")).Page(), "No unused invitations")
	lead := s.Join("Jane Mercer", "RTP", core.RoleLead)
	invite(s, "Amara Obi", core.InstantOf(s.Now.AddDate(0, 0, 1)))
	invite(s, "Farah Khan", core.InstantOf(s.Now.AddDate(0, 0, 5)))
	invite(s, "Zoe Cole", 0)
	s.Now = time.Date(2027, 1, 7, 9, 0, 0, 0, time.UTC)
	useTwice(s, invite(s, "Nadia Iqbal", 0))
	uitest.Lacks(t, open(s, lead, tabNamed("invitations")).Page(), "Invitations", "Used twice")

	d := open(s, s.Founder, tabNamed("invitations"))
	uitest.Wants(t, d.Page(), "1 invitation was used on 2 computers. Select which computer can join.", "Used twice", "Expired",
		"Use by 10 January 2027", "Does not expire")
	expect.Equal(t, names(t, d), []string{"Nadia Iqbal", "Zoe Cole", "Farah Khan", "Amara Obi"})
	twice, first := sheetNamed(t, d, "Nadia Iqbal"), invitations(s)[0].Uses[0]
	uitest.Wants(t, twice, "neither has joined", "Joined on 7 January 2027, 10:00", "Last connected 1 hour ago")
	press(t, twice, "Select")
	expect.Equal(t, computer(s, first).Person, member(s, "Nadia Iqbal").Person.ID)
	expect.Equal(t, d.Sheets[0].Closed, true)

	uitest.Wants(t, sheetNamed(t, d, "Farah Khan"), "Settle does not keep a copy of the invitation code.")
	expired := sheetNamed(t, d, "Amara Obi")
	uitest.Wants(t, expired, "This invitation expired on 6 January 2027")
	press(t, expired, "Invite again")
	submit(d)
	latest := invitations(s)[0]
	expect.Equal(t, latest.Person, member(s, "Amara Obi").Person.ID)
	expect.Equal(t, latest.State, core.InvitationOpen)
}

func TestAnInvitationIsWithdrawn(t *testing.T) {
	s := smallscheme.New(t)
	ask := func(name string) *uitest.Desk {
		d := open(s, s.Founder, tabNamed("invitations"))
		press(t, sheetNamed(t, d, name), "Withdraw invitation")
		expect.Len(t, d.Done, 0)
		uitest.Wants(t, d.LastDialog().Content, "You cannot undo this, but you can send a new invitation.")
		return d
	}
	withdraw := func(name, title string) {
		d := ask(name)
		expect.Equal(t, d.LastDialog().Title, title)
		submit(d)
		expect.Equal(t, d.LastDialog().Closed, true, name)
		expect.Equal(t, invitations(s)[0].Withdrawn, true, name)
	}
	invite(s, "Farah Khan", 0)
	withdraw("Farah Khan", "Withdraw the invitation for Farah Khan?")
	useTwice(s, invite(s, "Nadia Iqbal", 0))
	withdraw("Nadia Iqbal", "Withdraw the invitation for Nadia Iqbal?")
	invite(s, "Zoe Cole", 0)
	s.Do(s.Founder, amend.ErasePerson{Person: member(s, "Zoe Cole").Person.ID})
	withdraw("Someone", "Withdraw this invitation?")

	usedMeanwhile := invite(s, "Jane Mercer", 0)
	d := ask("Jane Mercer")
	s.Send(use(s, usedMeanwhile), s.Founder)
	submit(d)
	expect.Equal(t, d.LastDialog().Closed, false)
	uitest.Wants(t, d.LastDialog().Content, "This invitation has already been used. Remove the computer that used it instead.")
}

func TestAWithdrawnInvitationThatSomebodyUsedIsListed(t *testing.T) {
	s := smallscheme.New(t)
	invitation := invite(s, "Grace Okoro", 0)
	invite(s, "Zoe Cole", 0)
	for _, i := range invitations(s) {
		s.Do(s.Founder, members.WithdrawInvitation{Invitation: i.Ref})
	}
	late := use(s, invitation)
	s.Send(late, s.Founder)
	d := open(s, s.Founder, tabNamed("invitations"))
	uitest.Wants(t, d.Page(), "1 invitation was used after being withdrawn", "Withdrawn")
	expect.Equal(t, names(t, d), []string{"Grace Okoro"})
	sheet := sheetNamed(t, d, "Grace Okoro")
	uitest.Wants(t, sheet, "used this invitation after it was withdrawn", "Joined on 5 January 2027, 05:00")
	press(t, sheet, "Allow to join")
	expect.Equal(t, computer(s, late.Store.Device()).Person, member(s, "Grace Okoro").Person.ID)
}

func TestAUsedInvitationThatSomebodyTriedAgainIsListed(t *testing.T) {
	s := smallscheme.New(t)
	wantListed := func(name, summary, says string) {
		d := open(s, s.Founder, tabNamed("invitations"))
		uitest.Wants(t, d.Page(), summary+" tried again after being used", "Check who tried to reuse it")
		uitest.Wants(t, sheetNamed(t, d, name), says, "Ask "+name+" whether they tried to join again", "Invite again")
	}
	janes, farahs := invite(s, "Jane Mercer", 0), invite(s, "Farah Khan", 0)
	s.Send(use(s, janes), s.Founder)
	tryAgain(s, janes, "192.0.2.7")
	wantListed("Jane Mercer", "1 invitation was", "On 5 January 2027, 06:00, another computer tried to use it from 192.0.2.7.")
	tryAgain(s, janes, "192.0.2.8")
	wantListed("Jane Mercer", "1 invitation was",
		"2 other computers have since tried to use it. The last attempt was on 5 January 2027, 07:00 from 192.0.2.8.")
	s.Send(use(s, farahs), s.Founder)
	tryAgain(s, farahs, "")
	wantListed("Farah Khan", "2 invitations were", "tried to use it. That computer")
}

func TestInvitingSaysWhenNobodyCanCall(t *testing.T) {
	const warning = "choose a shared folder at the next step"
	s := smallscheme.New(t)
	for _, nodes := range [][]string{nil, {"node.invented.example:7946"}} {
		d := openWith(s, s.Founder, &source{Store: s.Founder.Store, addresses: nodes}, tabNamed("people"))
		uitest.Press(t, d, "Add a person")
		expect.Equal(t, strings.Contains(uitest.Said(d.LastDialog().Content), warning), nodes == nil)
	}
}

func TestAHostOnlyGetsACopyByChoice(t *testing.T) {
	for way, invited := range map[string]int{"In Settle, on their own computer": 1, "By email or phone": 0} {
		s := smallscheme.New(t)
		d := open(s, s.Founder, tabNamed("people"))
		uitest.Press(t, d, "Add a person")
		how := at[*xwidget.RadioGroup](t, d, "How will they take part?")
		roles := at[*xwidget.CheckGroup](t, d, "Roles")
		at[*xwidget.TextField](t, d, "Name").SetText("Hana Host")
		roles.SetValues("host")
		expect.Equal(t, how.Value(), "computer")
		uitest.Choose(t, d, way)
		submit(d)
		expect.Equal(t, member(s, "Hana Host").Person.Roles, core.RoleHost)
		expect.Len(t, invitations(s), invited)
	}
}

func TestPeopleListsWhoHoldsACopy(t *testing.T) {
	s, route := smallscheme.New(t), tabNamed("people").Set("role", "copy")
	farah := s.Member("Farah Khan")
	expect.Equal(t, names(t, open(s, s.Founder, route)), []string{"Maya Okafor (you)"})
	_, err := s.Founder.Invite(t.Context(), members.InvitePerson{Person: farah})
	expect.NoError(t, err)
	s.Do(s.Founder, members.WithdrawInvitation{Invitation: invitations(s)[0].Ref})
	uitest.Wants(t, open(s, s.Founder, route).Page(), "Farah Khan", "1 unused invitation")
}

func TestSomeoneWithoutAComputerIsAddedWithTheirNumber(t *testing.T) {
	s := smallscheme.New(t)
	d := open(s, s.Founder, tabNamed("people"))
	uitest.Press(t, d, "Add a person")
	roles := at[*xwidget.CheckGroup](t, d, "Roles")
	expect.Len(t, roles.Values(), 0)
	roles.SetValues("volunteer")
	at[*xwidget.TextField](t, d, "Name").SetText("Liza Cruz")
	uitest.Choose(t, d, "By email or phone")
	at[*xwidget.TextField](t, d, "Phone (optional)").SetText("07700 900818")
	submit(d)
	contact, err := s.Founder.Contact(t.Context(), member(s, "Liza Cruz").Person.ID)
	expect.NoError(t, err)
	expect.Equal(t, contact.Phone, "07700 900818")
}

func TestOnlyItsHolderIsOfferedTheRoleOfAnAlwaysOnComputer(t *testing.T) {
	s := smallscheme.New(t)
	s.Join("Lee Moss", "RA2", core.RoleLead)
	both := s.Join("Jo Marsh", "RA2", core.RoleGuardian|core.RoleAlwaysOn)
	d := open(s, s.Founder, tabNamed("people"))
	press(t, sheetNamed(t, d, "Lee Moss"), "Change roles")
	uitest.Lacks(t, d.LastDialog().Content, "Always-on")

	d = open(s, s.Founder, tabNamed("people"))
	press(t, sheetNamed(t, d, "Jo Marsh"), "Change roles")
	uitest.Wants(t, d.LastDialog().Content, "Always-on computer")
	submit(d)
	expect.Equal(t, d.Done, []command.Command{members.ChangeRoles{Person: both.Person, Org: "RA2", Roles: core.RoleGuardian | core.RoleAlwaysOn}})
}
