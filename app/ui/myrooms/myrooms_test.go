package myrooms_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/myrooms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

var (
	all    = ui.To(ui.PageMyRooms)
	single = ui.ToID(ui.PageMyRooms, marketplace.ID{7})
	taxes  = ui.To(ui.PageMyRooms).Set("view", "tax")
)

func start(t *testing.T, f *fake, r ui.Route) *uitest.Desk {
	t.Helper()
	d := uitest.New(t)
	d.SayYes = true
	d.Put(myrooms.New(d, f, r))
	return d
}

func TestAHostSeesRoomsAndWhatTheyLack(t *testing.T) {
	d := start(t, busy(), all)
	uitest.Wants(t, d.Page(), "£110.00 a week", "GU1, Guildford", "The next booking starts on 7 December 2026.", "Over the cap",
		"The rent cap is now £117.71 a week.", "until it is confirmed as available", "Rent not set")
	uitest.Press(t, d, "Change rent")
	if want := ui.ToID(ui.PageListRoom, marketplace.ID{8}).Set("step", "price"); d.Routes[0] != want {
		t.Errorf("went to %v", d.Routes)
	}
	uitest.Press(t, d, "Confirm it is available")
	expect.Equal[any](t, d.Done[0], marketplace.ReconfirmRoom{Room: marketplace.ID{9}})
	uitest.Press(t, d, "View room and calendar")
	if d.Routes[1] != single {
		t.Errorf("went to %v", d.Routes)
	}
}

// A route without a step opens every step that lacks an answer. An emailed offer also lacks its address.
func TestCompletingAListingIsNotLimitedToSafetyChecks(t *testing.T) {
	room := marketplace.RoomRow{Room: marketplace.ID{100}, Title: "Room", Outcode: "GU1", State: marketplace.RoomLive, Pending: true}
	d := start(t, &fake{rooms: []marketplace.RoomRow{room}}, all)
	uitest.Press(t, d, "Complete listing")
	expect.Equal(t, d.Routes[0], ui.ToID(ui.PageListRoom, room.Room))
}

func TestARequestOpensTheDialogsOfItsBooking(t *testing.T) {
	for name, r := range map[string]ui.Route{"among all rooms": all, "in its room": single} {
		t.Run(name, func(t *testing.T) {
			d := start(t, busy(), r)
			uitest.Wants(t, d.Page(), "Amara Osei would like to stay", "Dates\n7 December to 4 January", "Total\n£440\nfor 28 nights", "Who pays", "Ashford and St Peter’s", "Answer by")
			uitest.Press(t, d, "Accept")
			uitest.Press(t, d, "Decline")
			page := ui.ToID(ui.PageBooking, marketplace.ID{50})
			expect.Equal(t, d.Routes, []ui.Route{page.Set("do", "accept"), page.Set("do", "decline")})
		})
	}
}

func TestRequestsOfTheOtherSideAreNotAnsweredHere(t *testing.T) {
	f := busy()
	f.bookings[0].Side = marketplace.SideGuest
	uitest.Lacks(t, start(t, f, all).Page(), "would like to stay")
}

func TestARoomOfTheOrganisationIsClaimed(t *testing.T) {
	d := start(t, busy(), all)
	uitest.Wants(t, uitest.Unfold(d.Page()), "Is a room missing?", "Double room, Stoughton")
	uitest.Lacks(t, d.Page(), "Somebody else’s")
	search := uitest.Find(d.Window().Content(), func(f *xwidget.TextField) bool { return strings.HasPrefix(f.Placeholder, "Title or postcode") })
	search.OnChanged("GU7")
	uitest.Lacks(t, d.Page(), "Double room, Stoughton")
	uitest.Press(t, d, "Claim this room")
	expect.Len(t, d.Done, 1)
	expect.Equal[any](t, d.Done[0], marketplace.ClaimRoom{Room: marketplace.ID{21}})
	expect.Equal(t, d.Routes[0], ui.ToID(ui.PageListRoom, marketplace.ID{21}))
}

func TestManyRoomsAreOneSearchableTableWithTrueCounts(t *testing.T) {
	f := busy()
	for n := range byte(30) {
		f.rooms = append(f.rooms, marketplace.RoomRow{
			Room: marketplace.ID{100 + n}, Title: "Room", Outcode: "GU1", Ref: fmt.Sprintf("R%04d", n), Pending: true,
			Lacks: marketplace.RoomLacks{Address: n < 12, SafetyDates: true},
		})
	}
	d := start(t, f, all)
	uitest.Wants(t, d.Page(), "You manage 34 rooms", "Incomplete 30", "No address 12", "Over the cap 1")
	grid := uitest.Find(d.Window().Content(), func(*xwidget.Grid) bool { return true })
	expect.Equal(t, grid.Len(), 34)
	search := uitest.Find(d.Window().Content(), func(f *xwidget.TextField) bool { return strings.HasPrefix(f.Placeholder, "Reference") })
	search.SetText("R0007")
	search.OnChanged("R0007")
	expect.Equal(t, grid.Len(), 1)
	expect.Equal(t, grid.Cells(0)[4].Text, "Address, safety dates")
	grid.OnActivated(0)
	expect.Equal(t, d.Routes[0], ui.ToID(ui.PageMyRooms, marketplace.ID{107}))
}

func TestAStoppedRoomIsNotCalledAvailable(t *testing.T) {
	room := marketplace.RoomRow{
		Room: marketplace.ID{100}, Title: "Room", State: marketplace.RoomLive, Pending: true, Clearance: marketplace.Clearance{Stopped: true},
	}
	d := start(t, &fake{rooms: []marketplace.RoomRow{room}}, all)
	uitest.Wants(t, d.Page(), marketplace.NotAvailable)
	uitest.Lacks(t, d.Page(), "can request")
}

func TestNothingYetSaysWhatToDoFirst(t *testing.T) {
	d := start(t, &fake{}, all)
	uitest.Wants(t, d.Page(), "You do not manage any rooms yet")

	d.Person.Roles = marketplace.RoleHost
	d.Put(myrooms.New(d, &fake{}, all))
	uitest.Wants(t, d.Page(), "You have not offered a room yet")
	uitest.Press(t, d, "Offer a room")
	if d.Routes[0] != ui.To(ui.PageListRoom) {
		t.Errorf("went to %v", d.Routes)
	}
	uitest.Wants(t, start(t, &fake{}, taxes).Page(), "No income yet")
}

func TestAFailureHasAWayOn(t *testing.T) {
	for _, r := range []ui.Route{all, single, taxes} {
		f := busy()
		f.err = marketplace.Errorf(marketplace.Damaged, "The database is damaged.")
		d := start(t, f, r)
		uitest.Wants(t, d.Page(), "The database is damaged.")
		f.err = nil
		uitest.Press(t, d, "Try again")
		uitest.Lacks(t, d.Page(), "The database is damaged.")
	}
}

func calendarOf(d *uitest.Desk) *xwidget.OccupancyCalendar {
	return uitest.Find(d.Window().Content(), func(*xwidget.OccupancyCalendar) bool { return true })
}

func TestNightsAreBlockedAndOpened(t *testing.T) {
	for _, tc := range []struct {
		name     string
		from, to marketplace.Date
		press    string
		want     marketplace.Range
		open     bool
		not      string
	}{
		{"free nights", on(11, 27), on(11, 30), "Block these nights", marketplace.Range{From: on(11, 27), To: on(11, 30)}, false, "Unblock these nights"},
		{"blocked nights", on(12, 1), on(12, 4), "Unblock these nights", marketplace.Range{From: on(12, 1), To: on(12, 4)}, true, "Block these nights"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			d := start(t, busy(), single)
			uitest.Lacks(t, d.Page(), "Block these nights", "Unblock these nights")
			c := calendarOf(d)
			c.SetRange(tc.from.Time(), tc.to.Time())
			c.OnRange(tc.from.Time(), tc.to.Time())
			uitest.Lacks(t, d.Page(), tc.not)
			uitest.Press(t, d, tc.press)
			var got []marketplace.Range
			if tc.open {
				got = d.Done[0].(marketplace.OpenDates).Ranges
			} else {
				got = d.Done[0].(marketplace.BlockDates).Ranges
			}
			expect.Len(t, got, 1)
			expect.Equal(t, got[0], tc.want)
			expect.Len(t, d.Toasts, 1)
			expect.Equal(t, c.From.IsZero(), true)
		})
	}
}

func TestNightsOfAGuestOfferNothing(t *testing.T) {
	d := start(t, busy(), single)
	calendarOf(d).OnRange(on(11, 20).Time(), on(11, 24).Time())
	uitest.Wants(t, d.Page(), "All of these nights are already booked or requested.")
	uitest.Lacks(t, d.Page(), "Block these nights")
}

func TestAChoiceOutlivesAReload(t *testing.T) {
	f := busy()
	d := uitest.New(t)
	s := myrooms.New(d, f, single)
	d.Put(s)
	calendarOf(d).OnRange(on(11, 27).Time(), on(11, 30).Time())
	week := uitest.Find(d.Window().Content(), func(*xwidget.MoneyField) bool { return true })
	week.SetText("115")
	f.detail.Phone = "01632 960001"
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, d.Page(), "Block these nights")
	if week.Text() != "115" || s.(ui.Leaver).Leave() == "" {
		t.Errorf("the price reads %q", week.Text())
	}
}

func TestThePriceIsSetUnderTheCap(t *testing.T) {
	d := start(t, busy(), single)
	uitest.Press(t, d, "Set rent to the cap (£117.71)")
	uitest.Press(t, d, "Save rent")
	expect.Len(t, d.Done, 1)
	expect.Equal[any](t, d.Done[0], marketplace.PriceRoom{Room: marketplace.ID{7}, Week: 117_71})
	d = start(t, busy(), single)
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.OverCap, "£120.00 a week is over the cap for Guildford.").On("rent")
	}
	uitest.Find(d.Window().Content(), func(*xwidget.MoneyField) bool { return true }).SetText("120")
	uitest.Press(t, d, "Set rent to the cap (£117.71)")
	uitest.Find(d.Window().Content(), func(*xwidget.MoneyField) bool { return true }).SetText("120")
	uitest.Press(t, d, "Save rent")
	if f := uitest.Find(d.Window().Content(), func(f *xwidget.Field) bool { return f.Label == "Weekly rent" }); !strings.Contains(f.Error, "over the cap") {
		t.Errorf("the field says %q", f.Error)
	}
}

func TestAListingIsMoved(t *testing.T) {
	for _, tc := range []struct {
		state marketplace.RoomState
		press string
		want  marketplace.Command
	}{
		{marketplace.RoomLive, "Pause listing", marketplace.MoveRoom{Room: marketplace.ID{7}, To: marketplace.RoomPaused}},
		{marketplace.RoomPaused, "Publish listing", marketplace.MoveRoom{Room: marketplace.ID{7}, To: marketplace.RoomLive}},
		{marketplace.RoomLapsed, "Confirm it is available", marketplace.ReconfirmRoom{Room: marketplace.ID{7}}},
		{marketplace.RoomLive, "Stop offering room", marketplace.MoveRoom{Room: marketplace.ID{7}, To: marketplace.RoomRetired}},
		{marketplace.RoomRetired, "Offer room again", marketplace.MoveRoom{Room: marketplace.ID{7}, To: marketplace.RoomLive}},
	} {
		t.Run(tc.press, func(t *testing.T) {
			f := busy()
			f.detail.StateNow, f.detail.Busy = tc.state, nil
			d := start(t, f, single)
			uitest.Press(t, d, tc.press)
			expect.Len(t, d.Done, 1)
			expect.Equal(t, d.Done[0], tc.want)
		})
	}
}

func TestSomebodyElsesRoomIsNotChangedHere(t *testing.T) {
	f := busy()
	f.detail.Mine = false
	uitest.Wants(t, start(t, f, single).Page(), "This is someone else’s room")
}

func TestTheTaxYearSaysWhenTheLimitIsPassed(t *testing.T) {
	d := start(t, busy(), taxes)
	uitest.Wants(t, d.Page(), "Earned so far £2,640.00", "Expected for the year £4,180.00", "Over the limit £430.00", "Based on current bookings, you will go over your limit of £3,750.00 on 12 February 2027.",
		"HS223", "This is not tax advice.", "somebody else also has income", "You pay tax on your whole profit", "tell HMRC by 31 January 2029", "council tax", "Capital Gains Tax")
	grid := uitest.Find(d.Window().Content(), func(*xwidget.Grid) bool { return true })
	grid.OnActivated(1)
	if d.Routes[0] != ui.ToID(ui.PageBooking, marketplace.ID{52}) {
		t.Errorf("went to %v", d.Routes)
	}
	year := uitest.Find(d.Window().Content(), func(*xwidget.Select) bool { return true })
	year.SetValue("2025-26")
	year.OnChanged(xwidget.Option{Value: "2025-26"})
	uitest.Wants(t, d.Page(), "Earned so far £210.00", "Tax-free amount left £7,290.00", "you will stay within your limit")
	if d.Noted[0].Get("year") != "2025-26" {
		t.Errorf("noted %v", d.Noted)
	}
}

func TestAPassedLimitIsSaidSo(t *testing.T) {
	f := busy()
	d := uitest.New(t)
	d.Time = time.Date(2027, 3, 1, 9, 0, 0, 0, time.UTC)
	d.Put(myrooms.New(d, f, taxes))
	uitest.Wants(t, d.Page(), "You went over your limit of £3,750.00 on 12 February 2027.")
}

// beside is a screen as it stands in the window, right of the navigation.
type beside struct{ ui.Screen }

func (b beside) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Inset(0, 0, 0, look.NavWidth, b.Screen.Content()))
}

func TestPictures(t *testing.T) {
	for name, r := range map[string]ui.Route{"myrooms": all, "myroom": single, "mytax": taxes} {
		d := uitest.New(t)
		uitest.Shot(t, d, name, beside{myrooms.New(d, busy(), r)})
	}
	d := uitest.New(t)
	uitest.Shot(t, d, "myrooms-none", beside{myrooms.New(d, &fake{}, all)})
}
