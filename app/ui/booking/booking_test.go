package booking_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/booking"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestThePageSaysWhereTheBookingStandsAndWhatHappensNext(t *testing.T) {
	host, guest := marketplace.SideHost, marketplace.SideGuest
	lapsed := requested(guest)
	lapsed.detail.Fold.Facts.Deadline = at(20, 18, 0)
	lapsed.actions()
	held := accepted(host)
	held.detail.Fold.ConfirmBy = at(20, 18, 0)
	held.actions()
	consented := requested(guest)
	consented.detail.Fold.Consent, consented.detail.KeeperName = marketplace.Ref{Seq: 3}, "Amara Obi"
	consented.actions()
	inTurn := func(f *fake, ends marketplace.Instant) *fake {
		f.detail.TurnEnds = ends
		return f
	}
	ended := func(state marketplace.BookingState, by marketplace.Side, why marketplace.Reason) *fake {
		f := staying(guest)
		b := &f.detail.Fold
		b.State, b.By, b.Reason, b.EndedAt, b.LeftOn = state, by, why, at(21, 8, 59), date(2026, 11, 20)
		f.detail.LeftOn = b.LeftOn
		f.actions()
		return f
	}
	for _, c := range []struct {
		name string
		f    *fake
		want []string
	}{
		{"a draft", draft(), []string{"This request has not been sent", "the nights are not being held."}},
		{"the lead waits", requested(guest), []string{"Waiting for the host’s answer", "Amara Obi has until Tuesday 24 November, 04:12 (2 days left) to answer."}},
		{"the host is asked", requested(host), []string{"Answer by Tuesday 24 November, 04:12 (2 days left), or the request will expire.", "Waiting for your answer", "£384 for 28 nights"}},
		{"asked in turn", inTurn(requested(host), at(23, 10, 0)), []string{"The host’s answer is due by Monday 23 November, 10:00"}},
		{"the turn is over", inTurn(requested(host), at(20, 10, 0)), []string{"This host can accept until Tuesday 24 November, 04:12", "as long as the guest still needs a bed"}},
		{"declined in turn", inTurn(ended(marketplace.StateDeclined, marketplace.SideHost, 0), at(23, 10, 0)), []string{"If there are any reserve rooms left, Settle will automatically request the next one"}},
		{"the host said yes elsewhere", consented, []string{"The host has accepted. The nights will be held automatically once their answer reaches Amara Obi’s computer, which manages the room’s calendar."}},
		{"accepted, for the lead", accepted(guest), []string{"Confirm by Tuesday 24 November, 08:30 (2 days left)", "Waiting for you to confirm", "Amara Obi accepted by phone"}},
		{"accepted, for the host", accepted(host), []string{"The nights are being held. Next, Jane Mercer needs to confirm the booking by Tuesday 24 November, 08:30"}},
		{"booked", confirmed(guest, december.From), []string{"Confirmed, guest arrives in 16 days", "Arrives 7 December"}},
		{"nobody said that they came", confirmed(guest, date(2026, 11, 19)), []string{"Did they arrive?", "Record whether the guest arrived."}},
		{"staying", staying(host), []string{"Staying for 18 more nights", "Arrived 11 November", "Leaves 9 December"}},
		{"nobody answered", lapsed, []string{"This request expired because there was no answer by 20 November 2026, 18:00."}},
		{"not confirmed in time", held, []string{"Jane Mercer did not confirm it by 20 November 2026, 18:00. The nights are still being held", "Release nights"}},
		{"left early", ended(marketplace.StateEndedEarly, 0, marketplace.ReasonFoundOwnHome), []string{"(found a home of their own)", "Left 20 November planned for 9 December"}},
		{"completed", ended(marketplace.StateCompleted, 0, 0), []string{"for 9 nights", "This stay is included in Settle’s figures."}},
		{"declined", ended(marketplace.StateDeclined, host, marketplace.ReasonHomeRepairs), []string{"The host declined (repairs in the home).", "Find another room"}},
		{"withdrawn", ended(marketplace.StateWithdrawn, guest, 0), []string{"The request was withdrawn."}},
		{"cancelled", ended(marketplace.StateCancelled, host, marketplace.ReasonHostUnwell), []string{"The host cancelled the booking (the host is unwell)."}},
		{"no show", ended(marketplace.StateNoShow, 0, 0), []string{"The guest did not arrive, so no nights have been counted"}},
		{"moved", ended(marketplace.StateMoved, 0, 0), []string{"The guest moved to another room."}},
		{"of a newer Settle", ended(marketplace.BookingState(200), 0, 0), []string{"You need a newer version of Settle"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, page := open(t, c.f)
			uitest.Wants(t, page, c.want...)
		})
	}
}

func TestTheWayInIsShownOnceItIsConfirmed(t *testing.T) {
	_, page := open(t, accepted(marketplace.SideGuest))
	uitest.Wants(t, page, "will appear once the booking is confirmed")
	d, page := open(t, confirmed(marketplace.SideGuest, december.From))
	uitest.Wants(t, page, "14 Elm Road, Guildford GU2 7XX", "The blue door; ring twice.")
	uitest.Press(t, d, "Copy address and phone")
	if got := fyne.CurrentApp().Clipboard().Content(); !strings.Contains(got, "How to get in: The blue door; ring twice.") {
		t.Errorf("copied %q", got)
	}
	none := confirmed(marketplace.SideGuest, december.From)
	none.detail.Address, none.detail.Phone, none.detail.DoorNotes = "", "", ""
	_, page = open(t, none)
	uitest.Wants(t, page, "This computer has not received the address yet")
	_, page = open(t, requested(marketplace.SideHost))
	uitest.Wants(t, page, "Accepting shares these details", "can already see the phone number")
}

func TestWhatALodgersStayAsks(t *testing.T) {
	_, page := open(t, accepted(marketplace.SideGuest))
	uitest.Wants(t, uitest.Unfold(page), "Excluded occupier", "reasonable notice", "£480.00 at most")
	residence := accepted(marketplace.SideGuest)
	residence.room.Facts.Supply = marketplace.SupplyUniversity
	_, page = open(t, residence)
	uitest.Lacks(t, uitest.Unfold(page), "Excluded occupier")
	uitest.Wants(t, page, "student accommodation is exempt")
}

func TestAConflictIsExplainedAndOtherRoomsAreListed(t *testing.T) {
	f := conflict()
	d, page := open(t, f)
	uitest.Wants(t, page, "Double booked", "Nobody is at fault", "The room is reserved for Farah Khan", "Other rooms for the same nights",
		"Garden room with its own bathroom", "Closest match", "£115.00 a week, £460.00 in total. This room costs £19.00 a week more.")
	uitest.Press(t, d, "Request room")
	want := marketplace.RequestBooking{Room: id(51), Arrivals: []marketplace.ID{id(101)}, Dates: december, Instead: empty.Booking}
	expect.Equal[any](t, last(t, d), want)
	uitest.Press(t, d, "Search for more rooms")
	if r := d.Routes[len(d.Routes)-1]; r.Page != ui.PageFind || r.Get("arrive") != "2026-12-07" || r.Get("near") != "RA201" || r.GetID("instead") != empty.Booking {
		t.Errorf("went to %v", r)
	}
}

func TestMovingTakesABookingThatIsAgreed(t *testing.T) {
	f := staying(marketplace.SideGuest)
	d, _ := open(t, f)
	uitest.Press(t, d, "Move to another room")
	if len(d.Sheets) != 1 {
		t.Fatal("without another booking, no rooms to ask for are shown")
	}
	uitest.Wants(t, d.Sheets[0].Content, "this host could trace the new room")
	expect.Equal(t, in[*xwidget.Banner](t, d.Sheets[0].Content).Kind, xwidget.BannerWarning)
	expect.Len(t, uitest.All[*xwidget.Scroll](d.Sheets[0].Content), 0) // the sheet scrolls, clear of its buttons

	f.rows = []marketplace.BookingRow{{Booking: empty.Booking}, {Booking: id(10), RoomTitle: "Loft room with a desk", State: marketplace.StateConfirmed, Dates: december}}
	f.rows[1].Dates.From = f.detail.Dates.From - 1
	d, _ = open(t, f)
	uitest.Lacks(t, d.Page(), "Record move") // that is the room they came from

	f.rows[1].Dates.From = f.detail.Dates.From + 1
	d, _ = open(t, f)
	uitest.Press(t, d, "Record move")
	expect.Equal(t, d.Routes, []ui.Route{moveRoute(empty.Booking, id(10))})
}

func TestMessagesAreReadWrittenAndNotLost(t *testing.T) {
	f := confirmed(marketplace.SideGuest, december.From)
	d := uitest.New(t)
	s := booking.New(d, withSteps{f}, ui.ToID(ui.PageBooking, empty.Booking))
	d.Put(s)
	page := d.Window().Content()
	uitest.Wants(t, page, "Does she need a parking space?", "You, 21 November 2026, 08:52")
	box := uitest.Find(page, func(f *xwidget.TextField) bool { return f.Placeholder != "" })
	box.SetText("Welcome from all of us")
	uitest.Unfold(page)
	if s.(ui.Leaver).Leave() == "" {
		t.Error("a message may be lost without a question")
	}
	f.detail.Steps = append(f.detail.Steps, marketplace.StepRow{At: at(21, 9, 0), Who: host, What: "saw the right to rent check on 21 November 2026"})
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, page, "Amara Obi recorded a right to rent check on 21 November 2026")
	if got := uitest.Find(page, func(f *xwidget.TextField) bool { return f.Placeholder != "" }); got != box || box.Text() != "Welcome from all of us" {
		t.Error("what was typed is gone")
	}
	uitest.Press(t, d, "Send")
	expect.Equal[any](t, last(t, d), marketplace.WriteLetter{About: empty.Booking, Text: "Welcome from all of us"})
	if box.Text() != "" || s.(ui.Leaver).Leave() != "" {
		t.Error("the message is still in its box")
	}
	uitest.Press(t, d, "Send")
	if len(d.Done) != 1 {
		t.Error("an empty message was sent")
	}
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.Unavailable, "The disk is full.")
	}
	box.SetText("once more")
	uitest.Press(t, d, "Send")
	if len(d.Failed) != 1 || box.Text() != "once more" {
		t.Errorf("failed %v, the box holds %q", d.Failed, box.Text())
	}
}

func TestTheTextForTheHostNamesNobody(t *testing.T) {
	d, _ := open(t, requested(marketplace.SideGuest))
	uitest.Press(t, d, "Email the host")
	shown := dialog(t, d, "Email the host")
	uitest.Wants(t, shown.Content, "Hello Amara Obi,", "Can a nurse stay in your room", "GBP 96.00 a week")
	uitest.Lacks(t, shown.Content, guest)
	say(t, d, "Copy text")
	if !strings.Contains(fyne.CurrentApp().Clipboard().Content(), "Please answer by") {
		t.Error("nothing is copied")
	}
	say(t, d, "Open in your email program")
	if len(d.Failed) != 0 {
		t.Errorf("failed: %v", d.Failed)
	}
}

func TestALeadAtAThirdTrustCannotEmailTheHost(t *testing.T) {
	f := requested(marketplace.SideNone)
	f.detail.GuestOrg, f.detail.HostOrg, f.detail.Actions = "RXX", "RXX", nil
	d := uitest.New(t)
	d.Person.Roles = marketplace.RoleLead
	d.Put(booking.New(d, f, ui.ToID(ui.PageBooking, empty.Booking)))
	uitest.Wants(t, d.Page(), "Quiet double room")
	uitest.Lacks(t, d.Page(), "Email the host")
}

func TestAConfirmedBookingLeadsToThePackAndTheAgreement(t *testing.T) {
	f := confirmed(marketplace.SideGuest, december.From)
	d, _ := open(t, f)
	uitest.Press(t, d, "Create pack")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PagePack, f.detail.Arrival)})

	d.Pick = filepath.Join(t.TempDir(), "page.html")
	uitest.Unfold(d.Page())
	uitest.Press(t, d, "Save agreement to sign")
	in[*xwidget.RadioGroup](t, dialog(t, d, "Save an agreement to sign").Content).SetValue("html")
	say(t, d, "Choose where to save")
	got, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	expect.Contains(t, string(got), "14 Elm Road")
}

func TestWhatCannotBeRead(t *testing.T) {
	f := requested(marketplace.SideGuest)
	f.err = marketplace.Errorf(marketplace.Damaged, "The database is damaged.")
	d, page := open(t, f)
	uitest.Wants(t, page, "The database is damaged.")
	f.err = nil
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, page, guest)

	f.err = marketplace.Errorf(marketplace.NotFound, "Settle cannot find this booking. This computer may not be up to date. Check the list of bookings.")
	d, page = open(t, f)
	uitest.Wants(t, page, "Booking not found")
	uitest.Press(t, d, "View bookings")
	if got := fmt.Sprint(d.Routes); got != fmt.Sprint([]ui.Route{ui.To(ui.PageBookings)}) {
		t.Errorf("went to %s", got)
	}
}

func TestSomebodyOfNeitherSideReadsNoMessages(t *testing.T) {
	f := confirmed(marketplace.SideNone, december.From)
	f.detail.Actions, f.detail.GuestOrg, f.detail.HostOrg = nil, "RTP", "RTP"
	d := uitest.New(t)
	d.Person.Roles = marketplace.RoleVolunteer
	d.Put(booking.New(d, f, ui.ToID(ui.PageBooking, empty.Booking)))
	uitest.Wants(t, d.Page(), "Only the people who manage this booking can read and send messages.")
}

func TestHelpIsThere(t *testing.T) {
	d := uitest.New(t)
	if got := len(booking.New(d, requested(marketplace.SideGuest), ui.ToID(ui.PageBooking, empty.Booking)).(ui.Helper).Help()); got < 3 {
		t.Fatalf("%d sections of help", got)
	}
}

func TestAConflictIsShownToTheHostTooAndWhereNothingIsFree(t *testing.T) {
	f := conflict()
	f.detail.Side, f.detail.GuestOrg = marketplace.SideHost, "RTP"
	d := uitest.New(t)
	d.Person.Roles = marketplace.RoleHost
	d.Put(booking.New(d, f, ui.ToID(ui.PageBooking, empty.Booking)))
	uitest.Wants(t, d.Page(), "The guest’s lead needs to request another room", "Garden room with its own bathroom")
	uitest.Lacks(t, d.Page(), "Request room", "Search for more rooms")

	f = conflict()
	f.others = nil
	_, page := open(t, f)
	uitest.Wants(t, page, "No other suitable room is available from 7 December 2026", "Search for more rooms")
	f.broken = marketplace.Errorf(marketplace.Damaged, "The database is damaged.")
	d, page = open(t, f)
	uitest.Wants(t, page, "The database is damaged.")
	f.broken, f.others = nil, conflict().others
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, page, "Loft room with a desk")
}

func TestWhereARequestStandsBetweenTheComputers(t *testing.T) {
	waits := requested(marketplace.SideGuest)
	waits.detail.Turn = marketplace.Turn{For: marketplace.WaitsForHost, HostName: host, HostSeen: at(21, 7, 0)}
	kept := requested(marketplace.SideGuest)
	kept.detail.Fold.Consent = marketplace.Ref{Seq: 3}
	kept.detail.Turn = marketplace.Turn{For: marketplace.WaitsForKeeper, Keeper: marketplace.KeeperRow{AlwaysOn: true, OrgName: "Royal Surrey", Seen: at(21, 9, 0)}}
	kept.actions()
	rules := requested(marketplace.SideGuest)
	rules.detail.Turn = marketplace.Turn{For: marketplace.WaitsForKeeper, Keeper: marketplace.KeeperRow{Hosts: true, Seen: at(21, 7, 0)}}
	claimed := requested(marketplace.SideGuest)
	claimed.detail.Fold.Claim = marketplace.Ref{Seq: 4}
	claimed.detail.Turn = rules.detail.Turn
	claimed.actions()
	instant := accepted(marketplace.SideGuest)
	instant.detail.Fold.Via = marketplace.ViaRules
	phone := accepted(marketplace.SideGuest)
	phone.detail.Fold.Via, phone.detail.RecordedBy = marketplace.ViaPhone, "Sam Reed"
	here := requested(marketplace.SideGuest)
	here.detail.Turn = waits.detail.Turn
	here.detail.Turn.HostLinked = true
	for _, c := range []struct {
		name string
		f    *fake
		want []string
	}{
		{"the host's computer is connected", here, []string{"Waiting for Amara Obi to answer. Their computer is connected now."}},
		{"accepted by phone", phone, []string{"Sam Reed recorded that Amara Obi accepted by phone or email."}},
		{"the host has to answer", waits, []string{"Waiting for the host’s answer", "Waiting for Amara Obi to answer. Their computer was last connected 2 hours ago."}},
		{"the calendar has to", kept, []string{"Waiting for the room’s calendar to update", "Waiting for Royal Surrey’s always-on computer, last connected a moment ago."}},
		{"the host's rules do", rules, []string{"will be accepted automatically", "Waiting for the host’s computer, last connected 2 hours ago."}},
		{"an earlier calendar said yes", claimed, []string{"Wait for that computer to connect and check that the nights are still available"}},
		{"accepted by itself", instant, []string{"This request was accepted automatically because it met the host’s rules for this room."}},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, page := open(t, c.f)
			uitest.Wants(t, page, c.want...)
		})
	}
	app := accepted(marketplace.SideGuest)
	app.detail.Fold.Via, app.detail.RecordedBy = marketplace.ViaApp, "Amara Obi"
	_, page := open(t, app)
	uitest.Wants(t, page, "Amara Obi accepted in Settle.")
	uitest.Lacks(t, page, "accepted automatically", "recorded that Amara Obi accepted by phone")

	d := uitest.New(t)
	s := booking.New(d, waits, ui.ToID(ui.PageBooking, empty.Booking))
	d.Put(s)
	waits.detail.Turn.HostLinked = true
	s.(ui.Sharer).Shared(ui.Sharing{})
	uitest.Wants(t, d.Page(), "Their computer is connected now.")
}

func TestThePackIsTheMainButtonBeforeTheStay(t *testing.T) {
	d, _ := open(t, confirmed(marketplace.SideGuest, december.From))
	expect.Equal(t, uitest.Find(d.Page(), func(b *xwidget.Button) bool { return b.Kind == xwidget.Primary }).Text, "Create pack")
}

func TestTheStatusAndNewMessagesAreSpoken(t *testing.T) {
	f, d := confirmed(marketplace.SideGuest, december.From), uitest.New(t)
	s := booking.New(d, f, ui.ToID(ui.PageBooking, empty.Booking))
	d.Put(s)
	f.letters = append(f.letters, marketplace.Letter{From: host, Text: "There are 3 steps."})
	s.(ui.Reloader).Reload(marketplace.Change{})
	var news string
	for n := range xwidget.Describe(d.Window().Canvas()).All() {
		news += n.News
	}
	expect.Contains(t, news, "Confirmed")
	expect.Contains(t, news, "New message from Amara Obi: There are 3 steps.")
	expect.Lacks(t, news, "parking")
}

type packSent struct{ *fake }

func (packSent) Journey(context.Context, marketplace.ID) (marketplace.Journey, error) {
	sent := marketplace.PlannedStep{JourneyStep: marketplace.JourneyStep{Key: marketplace.StepPack}, Status: marketplace.StatusDone}
	return marketplace.Journey{Steps: []marketplace.PlannedStep{sent}}, nil
}

func TestASentPackIsNotAskedForAgain(t *testing.T) {
	d := uitest.New(t)
	d.Put(booking.New(d, packSent{confirmed(marketplace.SideGuest, december.From)}, ui.ToID(ui.PageBooking, empty.Booking)))
	expect.Equal(t, uitest.Button(d.Page(), "Create pack").Kind == xwidget.Primary, false)
}

func TestAHostReadsTheFirstStepOfTheRightToRentCheck(t *testing.T) {
	const step = "arrival pack asks them to give you their share code and date of birth"
	_, page := open(t, confirmed(marketplace.SideHost, date(2026, 12, 7)))
	uitest.Wants(t, uitest.Unfold(page), step)
	_, page = open(t, confirmed(marketplace.SideGuest, date(2026, 12, 7)))
	uitest.Lacks(t, uitest.Unfold(page), step)
}

func moveRoute(from, to marketplace.ID) ui.Route {
	return ui.ToID(ui.PageBooking, to).Set("do", "move").SetID("from", from)
}
