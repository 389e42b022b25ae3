package myrooms_test

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/myrooms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

// hour is one of 21 November 2026, when the fake desk's clock stands at nine.
func hour(h int) marketplace.Instant {
	return marketplace.InstantOf(time.Date(2026, 11, 21, h, 0, 0, 0, time.UTC))
}

// kept is busy with computers that could keep the calendar, which this one does.
func kept() *fake {
	f := busy()
	f.detail.Keeper = marketplace.DeviceID{1}
	person := func(n byte, org string) marketplace.MemberRow {
		return marketplace.MemberRow{Person: marketplace.Person{ID: marketplace.ID{n}, Org: org}}
	}
	f.members = []marketplace.MemberRow{person(1, "RA2"), person(2, "RA2"), person(3, "RTK")}
	f.computers = []marketplace.ComputerRow{
		{Device: marketplace.DeviceID{1}, Person: marketplace.ID{1}, Here: true, Joined: hour(1)},
		{Device: marketplace.DeviceID{2}, Person: marketplace.ID{1}, Joined: hour(2), Seen: hour(7)},
		{Device: marketplace.DeviceID{3}, Person: marketplace.ID{2}, Joined: hour(2), Seen: hour(9), AlwaysOn: true},
		{Device: marketplace.DeviceID{4}, Person: marketplace.ID{2}, Joined: hour(2)},
		{Device: marketplace.DeviceID{5}, Person: marketplace.ID{3}, Joined: hour(2), AlwaysOn: true},
		{Device: marketplace.DeviceID{6}, Person: marketplace.ID{1}, Joined: hour(2), Revoked: true},
	}
	return f
}

// verb does a verb of the dialog put up last.
func verb(d *uitest.Desk, i int) { d.Dialogs[len(d.Dialogs)-1].Verbs[i].Do() }

func inDialog[W fyne.CanvasObject](d *uitest.Desk, ok func(W) bool) W {
	return uitest.Find(d.Dialogs[len(d.Dialogs)-1].Content, ok)
}

func TestTheCalendarIsHandedOn(t *testing.T) {
	d := start(t, kept(), single)
	uitest.Wants(t, d.Page(), "This room’s calendar is managed by this computer.")
	uitest.Press(t, d, "Transfer calendar")
	choose := inDialog(d, func(*xwidget.RadioGroup) bool { return true })
	var labels []string
	for _, o := range choose.Options {
		labels = append(labels, o.Label+", "+o.Note)
	}
	if got, want := strings.Join(labels, "; "), "Your other computer, Last connected 2 hours ago · Joined on 21 November 2026; Royal Surrey’s always-on computer, Last connected a moment ago · Joined on 21 November 2026"; got != want {
		t.Fatalf("it can go to %q, want %q", got, want)
	}
	verb(d, 1)
	expect.Equal(t, inDialog(d, func(*xwidget.Field) bool { return true }).Error, "Select a computer.")
	expect.Len(t, d.Done, 0)
	choose.SetValue(choose.Options[1].Value)
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.NotFound, "That computer does not take part (any more).")
	}
	verb(d, 1)
	uitest.Wants(t, d.Dialogs[len(d.Dialogs)-1].Content, "That computer does not take part")
	d.Do = nil
	verb(d, 1)
	expect.Equal[any](t, d.Done[1], marketplace.HandKeeper{Room: marketplace.ID{7}, To: marketplace.DeviceID{3}})
	expect.Equal(t, d.Dialogs[0].Closed, true)
}

func TestACalendarElsewhereSaysWhereAndWhatToDo(t *testing.T) {
	f := kept()
	f.detail.Keeper = marketplace.DeviceID{3}
	f.detail.KeptBy = marketplace.KeeperRow{Device: marketplace.DeviceID{3}, AlwaysOn: true, OrgName: "Royal Surrey", Seen: hour(7)}
	d := start(t, f, single)
	uitest.Wants(t, d.Page(), "This room’s calendar is managed by Royal Surrey’s always-on computer. Last connected 2 hours ago.")
	uitest.Lacks(t, d.Page(), "Transfer calendar", "Take over calendar")

	f.detail.KeptBy.Revoked = true
	f.detail.KeptBy.TakeOver = marketplace.Way{Label: "Take over calendar", Do: marketplace.TakeKeeper{Room: marketplace.ID{7}}}
	d = start(t, f, single)
	uitest.Press(t, d, "Take over calendar")
	expect.Len(t, d.Done, 1)
	expect.Equal[any](t, d.Done[0], marketplace.TakeKeeper{Room: marketplace.ID{7}})
	expect.Contains(t, d.Asked[0].Body, "the host and the lead will see a double booking")
	f.detail.KeptBy.TakeOver = marketplace.Way{}
	host := uitest.New(t)
	host.Person.Roles = marketplace.RoleHost
	host.Put(myrooms.New(host, f, single))
	uitest.Wants(t, host.Page(), "Ask your Settle registrar (who manages access) to transfer the calendar to another computer.")
	uitest.Lacks(t, host.Page(), "Take over calendar")
}

func TestWhatTheRoomAcceptsByItselfIsSet(t *testing.T) {
	d := start(t, kept(), single)
	uitest.Wants(t, d.Page(), "The host accepts or declines each request.")
	uitest.Press(t, d, "Set acceptance rules")
	inDialog(d, func(*xwidget.CheckBox) bool { return true }).Tapped(nil)
	number := func(label string) *xwidget.NumberField {
		return inDialog(d, func(f *xwidget.Field) bool { return f.Label == label }).Control.(*xwidget.NumberField)
	}
	number("Shortest stay in nights (optional)").SetText("28")
	number("Longest stay in nights (optional)").SetText("7")
	verb(d, 1)
	expect.Len(t, d.Done, 0)
	number("Shortest stay in nights (optional)").SetText("7")
	number("Longest stay in nights (optional)").SetText("28")
	number("Notice needed in days (optional)").SetText("14")
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.Invalid, "Notice is from 0 to 366 days.").On("notice")
	}
	verb(d, 1)
	if f := inDialog(d, func(f *xwidget.Field) bool { return f.Label == "Notice needed in days (optional)" }); f.Error != "Notice is from 0 to 366 days." {
		t.Errorf("the field says %q", f.Error)
	}
	d.Do = nil
	verb(d, 1)
	want := marketplace.SetInstantRules{Room: marketplace.ID{7}, RoomRules: marketplace.RoomRules{On: true, MinNights: 7, MaxNights: 28, NoticeDays: 14}}
	expect.Equal[any](t, d.Done[1], want)
	expect.Equal(t, d.Dialogs[0].Closed, true)

	f := kept()
	f.detail.Instant.RoomRules = want.RoomRules
	d = start(t, f, single)
	uitest.Wants(t, d.Page(), "Requests are accepted automatically for guests from the host’s organisation, for stays of 7 to 28 nights, if requested at least 14 days in advance.")
	uitest.Press(t, d, "Change rules")
	inDialog(d, func(*xwidget.CheckBox) bool { return true }).Tapped(nil)
	verb(d, 1)
	expect.Equal[any](t, d.Done[0], marketplace.SetInstantRules{Room: marketplace.ID{7}})
	expect.Equal(t, d.Toasts[0], "Automatic acceptance is off. You will need to answer each request.")
}

func TestARequestThatTheHostAnsweredWaitsForTheCalendar(t *testing.T) {
	f := kept()
	f.turns = map[marketplace.ID]marketplace.Turn{{50}: {For: marketplace.WaitsForKeeper, Keeper: marketplace.KeeperRow{AlwaysOn: true, OrgName: "Royal Surrey", Seen: hour(7)}}}
	d := start(t, f, all)
	uitest.Wants(t, d.Page(), "Waiting for Royal Surrey’s always-on computer, last connected 2 hours ago. You do not need to do anything else.")
	uitest.Lacks(t, d.Page(), "Answer by", "Decline")
	uitest.Press(t, d, "View booking")
	if d.Routes[0].ID != (marketplace.ID{50}) {
		t.Errorf("went to %v", d.Routes)
	}
	f.turns[marketplace.ID{50}] = marketplace.Turn{For: marketplace.WaitsForKeeper, Keeper: marketplace.KeeperRow{Here: true}}
	uitest.Wants(t, start(t, f, single).Page(), "Settle will hold the nights for this guest shortly.")
}

func TestPicturesOfTheCalendarAndTheRules(t *testing.T) {
	d := start(t, kept(), single)
	uitest.Picture(t, d, "my-room-kept")
	uitest.Press(t, d, "Set acceptance rules")
	inDialog(d, func(*xwidget.CheckBox) bool { return true }).Tapped(nil)
	d.Window().SetContent(xwidget.NewScroll(xwidget.CentreColumn(512, d.Dialogs[0].Content)))
	uitest.Picture(t, d, "my-room-instant")
}
