package bookcall_test

import (
	"os"
	"testing"
	"time"

	"settle.example/settle/app/screen/callsheet"
	"settle.example/settle/app/screen/matching"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestOneCallBooksTheRoomAndTellsTheHost(t *testing.T) {
	o := newOffice(t)
	o.open()
	o.wants("Phone Margaret Okafor on 07700 900111", "Could a nurse stay", "£90 a week")
	uitest.Lacks(t, o.dialog().Content, "900063")
	o.hasNoBookings()
	o.press(bookcall.SaidYes)
	expect.Equal(t, o.state(o.booking), core.StateConfirmed)
	o.wants("Tell Margaret who is coming", "Booked", "It is confirmed.", "Ancy Cherian, 07700 900063", "right to rent")
	o.press(bookcall.Told)
	expect.Equal(t, o.callAbout(o.booking) == nil, true)
	expect.Equal(t, o.dialog().Closed, true)
}

func TestACallsFormLeavesItsScriptInView(t *testing.T) {
	o := newOffice(t)
	o.open()
	uitest.Find(o.dialog().Content, func(l *xwidget.Link) bool { return l.Text == "Change" }).Tapped(nil)
	o.wants("Note to the host", "£90 a week")
	dialog := xwidget.NewDialog("", o.dialog().Content)
	expect.AtLeast(t, dialog.MaxWidth, 800, "room for the form and the script side by side")
	o.press(bookcall.SaidYes)
	expect.Equal(t, o.state(o.booking), core.StateConfirmed)
}

func TestACallWarnsOfAnotherGuestsRequest(t *testing.T) {
	o := newOffice(t)
	rival := o.request()
	rival.Arrivals = o.Do(o.helen, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.LandingOn(o.stay.Dates.From), Nights: 28},
		Personal: core.Personal{Given: "Fay", Family: "Example"},
	}).Began
	o.Do(o.helen, *rival)
	o.open()
	o.wants("requested for another guest")
}

func TestTheOtherAnswers(t *testing.T) {
	for label, want := range map[string]core.BookingState{
		"Yes, but ask Ancy first": core.StateAccepted, bookcall.SaidNo: core.StateDeclined,
		bookcall.NoAnswer: core.StateRequested, bookcall.EmailInstead: core.StateRequested,
	} {
		o := newOffice(t)
		o.open()
		o.press(label)
		expect.Equal(t, o.state(o.booking), want, label)
		expect.Equal(t, o.callAbout(o.booking) != nil, want == core.StateRequested, label)
		uitest.Lacks(t, o.dialog().Content, "Booked", "900063")
	}
}

func TestEveryWarningComesBeforeThePressAndANoteIsNotOne(t *testing.T) {
	o := newOffice(t)
	o.Do(o.helen, diary.Add{About: o.stay.Arrival, Text: "Rang her"})
	o.Do(o.helen, safety.Report{Person: o.room, Kind: safety.KindBehaviour, Text: "Shouts"})
	o.Do(o.helen, safety.Report{Person: o.stay.Arrival, Kind: safety.KindSafety, Text: "Threats"})
	o.open()
	o.wants("Rang her", "Behaviour incident", "not been approved")
	for _, banner := range uitest.All[*xwidget.Banner](o.dialog().Content) {
		expect.Lacks(t, uitest.Said(banner), "Rang her")
	}
	o.wants(caution.Load(t.Context(), o.helen, *o.request()).Sentences(caution.Read)...)
	held := o.Do(o.helen, bookings.BookByPhone{Request: o.request(), Answer: bookings.PhoneHold}).Began[0]
	o.wants(caution.Load(t.Context(), o.helen, bookings.ConfirmBooking{Booking: held}).Sentences(caution.Read)...)
}

func TestAYesStopsAtAcceptedIfTheFirstHostWouldSeeIt(t *testing.T) {
	for _, why := range []string{"This is a move", "has another booking"} {
		o := newOffice(t)
		room, first := o.bookElsewhere()
		request := o.request()
		if why == "This is a move" {
			o.stay.Instead, request.Instead = first, first
		} else {
			o.Do(o.helen, safety.StopPlacements{Subject: room})
		}
		o.open()
		o.wants(why, bookcall.SaidYesHold)
		second := o.Do(o.helen, bookings.BookByPhone{Request: request}).Began[0]
		expect.Equal(t, o.state(second), core.StateAccepted)
		expect.Equal(t, o.state(first), core.StateConfirmed)
	}
}

func TestAStopDuringTheCallSavesNothing(t *testing.T) {
	o := newOffice(t)
	o.open()
	o.Do(o.helen, safety.StopPlacements{Subject: o.room})
	o.press(bookcall.SaidYes)
	o.wants("Nothing from this call has been saved")
	o.hasNoBookings()
}

func TestAFullDiskSaysWhatWasSaved(t *testing.T) {
	o := newOffice(t)
	o.open()
	for _, step := range [][2]string{{bookcall.SaidYes, "Nothing from this call"}, {bookcall.Told, "has been saved, and it is confirmed"}} {
		o.diskFull = true
		o.press(step[0])
		o.wants(step[1], "The disk is full.")
		o.diskFull = false
		o.press(step[0])
	}
	expect.Equal(t, o.callAbout(o.booking) == nil, true)
}

func TestOnlyTheHostsYesWaivesTheNotice(t *testing.T) {
	o := newOffice(t)
	o.stay.Dates.From = core.DateOf(o.Now)
	o.open()
	o.wants("2 days’ notice")
	o.press(bookcall.NoAnswer)
	o.hasNoBookings()
	past := o.request()
	past.Dates.From--
	_, err := o.helen.Do(t.Context(), bookings.BookByPhone{Request: past, Answer: bookings.PhoneDecline})
	expect.Equal(t, core.CodeOf(err), core.Invalid)
	o.open()
	o.press(bookcall.SaidYes)
	expect.Equal(t, o.state(o.booking), core.StateConfirmed)
}

func TestAnotherTrustsCalendarIsWaitedFor(t *testing.T) {
	o := newOffice(t)
	otto := o.Invite(o.helen, members.InvitePerson{Name: "Otto Other", Org: "RTP", Roles: core.RoleLead})
	o.room = o.addRoom(otto, o.addMember("Rita Royal", "RTP"))
	o.open()
	o.press(bookcall.SaidYes) // nothing is shared, as if Otto's computer were off
	o.wants("Waiting", "not booked yet")
	uitest.Lacks(t, o.dialog().Content, "Booked", "900063", bookcall.Told)
	expect.Equal(t, o.state(o.booking), core.StateRequested)
	o.Share()
	expect.Equal(t, o.state(o.booking), core.StateConfirmed)
	expect.Equal(t, o.callAbout(o.booking).NeedsCall(), true)
}

func TestALeadOnlyActsForTheirOwnSide(t *testing.T) {
	o := newOffice(t)
	otto := o.Invite(o.helen, members.InvitePerson{Name: "Otto Other", Org: "RTP", Roles: core.RoleLead})
	o.room = o.addRoom(otto, o.addMember("Rita Royal", "RTP"))
	o.helen = o.Invite(o.helen, members.InvitePerson{Name: "Lea Lead", Org: "RA2", Roles: core.RoleLead})
	o.desk.Person.Actor = o.helen.Actor
	o.open()
	o.wants("Request “Double room”")
	_, err := o.helen.Do(t.Context(), bookings.BookByPhone{Request: o.request()})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	o.dialog().Verbs[1].Do()
	o.Share()
	o.Do(otto, bookings.BookByPhone{Booking: o.booking})
	expect.Equal(t, o.state(o.booking), core.StateAccepted)
}

func TestAHostWhoUsesSettleGetsARequest(t *testing.T) {
	o := newOffice(t)
	o.room = o.addRoom(o.Invite(o.helen, members.InvitePerson{Name: "Hana Host", Org: "RA2", Roles: core.RoleHost}), core.ID{})
	o.open()
	o.wants("Request “Double room”")
}

func TestTheTermsReadOutAreThoseThatAreSaved(t *testing.T) {
	terms := core.PaymentTerms{Payer: core.PayerTrust, Nights: 35}
	for _, isOwnTerms := range []bool{false, true} {
		o := newOffice(t)
		_, first := o.bookElsewhere()
		if isOwnTerms {
			o.Do(o.helen, payment.Set{Booking: first, Terms: terms})
		} else {
			o.Do(o.helen, payment.SetDefault{Org: "RA2", Terms: terms})
		}
		o.stay.Dates = core.Range{From: o.stay.Dates.To, To: o.stay.Dates.To + 14}
		q, err := phonecall.Ask(t.Context(), o.helen, *o.request())
		expect.NoError(t, err)
		saved := o.callAbout(o.Do(o.helen, *o.request()).Began[0])
		expect.Equal(t, q.Notice.Stay.Rows(payment.ToHost), saved.Stay.Rows(payment.ToHost))
	}
}

func TestAHostWhoSaidYesHearsThatItWasAMistake(t *testing.T) {
	o := newOffice(t)
	_, booking := o.bookElsewhere()
	o.Do(o.helen, bookings.CancelBooking{Booking: booking, Side: core.SideGuest, Reason: core.ReasonAddedByMistake})
	expect.Equal(t, o.callAbout(booking) != nil, true)
}

func TestAnUntoldConfirmationHeadsLaterNews(t *testing.T) {
	o := newOffice(t)
	_, booking := o.bookElsewhere()
	a := *o.callAbout(booking).Agreement
	a.Moved = a.Since + 60
	call := notice.CallSheet(notice.Of([]notice.Agreement{a}, a.Moved))[0]
	expect.Equal(t, call.Why(), "Confirmation and flight change")
	expect.Contains(t, call.Script(a.Moved).Opening, "“It is confirmed. The time of arrival")
}

func TestTheEmailHasTheAgreementButNotTheGuestsNumber(t *testing.T) {
	o := newOffice(t)
	opened := uitest.Opened(t)
	o.open()
	o.press(bookcall.SaidYes)
	o.press("Email the agreement")
	files := o.desk.Drafts("*.eml")
	expect.Len(t, files, 1)
	expect.Equal(t, *opened, files)
	email, err := os.ReadFile(files[0])
	expect.NoError(t, err)
	expect.Contains(t, string(email), "agreement.pdf")
	expect.Lacks(t, string(email), "900063")
}

func TestDriversAndBuddiesAreBookedInOneCall(t *testing.T) {
	for kind, airports := range map[core.OfferKind][]string{core.OfferPickup: {"LHR"}, core.OfferBuddy: nil} {
		o := newOffice(t)
		o.Do(o.helen, diary.Add{About: o.stay.Arrival, Text: "Rang her"})
		o.Do(o.helen, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: kind, Volunteer: o.addMember("Sam Reed", "RA2"), Org: "RA2", Airports: airports, Capacity: 3}})
		o.desk.Put(matching.New(o.desk, o.helen.Store, ui.FindVolunteer(match.Need{Arrival: o.stay.Arrival, Kind: kind})))
		uitest.Wants(t, o.desk.Page(), "Rang her")
		uitest.Press(t, o.desk, "Ask by phone")
		expect.Len(t, caution.Load(t.Context(), o.helen, o.desk.Done[0]).Warnings(), 0)
		o.wants("Phone Sam Reed on 07700 900111", "Ask: “Could you", "not been approved")
		o.press(bookcall.SaidYes)
		o.wants("It is confirmed.", "Ancy Cherian, 07700 900063")
		o.press(bookcall.Told)
		expect.Equal(t, o.callAbout(core.ID{}) == nil, true)
	}
}

func TestRequestsHasTheSameCall(t *testing.T) {
	o := newOffice(t)
	booking := o.Do(o.helen, *o.request()).Began[0]
	o.desk.Put(callsheet.Open(o.desk, o.helen.Store, ui.To(ui.PageCallSheet), xwidget.RealTime))
	uitest.Wants(t, o.desk.Page(), "Could a nurse stay", "not been approved", "Yes, but ask Ancy first")
	uitest.Press(t, o.desk, bookcall.SaidYes)
	uitest.Wants(t, o.desk.Page(), "It is confirmed.", "07700 900063")
	uitest.Press(t, o.desk, bookcall.Told)
	uitest.Press(t, o.desk, "Save now")
	expect.Equal(t, o.state(booking), core.StateConfirmed)
	expect.Equal(t, o.callAbout(booking) == nil, true)
}

func TestAYesThatWaitsStopsTheNext(t *testing.T) {
	o := newOffice(t)
	o.open()
	uitest.Lacks(t, o.dialog().Content, "will wait")
	otto := o.Invite(o.helen, members.InvitePerson{Name: "Otto Other", Org: "RTP", Roles: core.RoleLead})
	o.room = o.addRoom(otto, o.addMember("Rita Royal", "RTP"))
	dev := o.Do(o.helen, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(o.Now.AddDate(0, 0, 10)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Dev", Family: "Shah"},
	}).Began[0]
	o.open()
	o.wants("the booking will wait")
	uitest.Lacks(t, o.dialog().Content, "already been promised")
	o.press(bookcall.SaidYes)
	o.stay.Arrival = dev
	o.open()
	o.wants("already been promised to another guest")
}

func TestAYesThatWaitsForTheHostsComputerIsUnderWaiting(t *testing.T) {
	o := newOffice(t)
	o.room = o.addRoom(o.Invite(o.helen, members.InvitePerson{Name: "Hana Host", Org: "RA2", Roles: core.RoleHost}), core.ID{})
	_, err := o.helen.Do(t.Context(), bookings.BookByPhone{Request: o.request()})
	expect.NoError(t, err)
	o.desk.Put(callsheet.Open(o.desk, o.helen.Store, ui.To(ui.PageCallSheet), xwidget.RealTime))
	uitest.Wants(t, o.desk.Page(), "Hana Host", "the nights are not held yet")
	expect.Equal(t, uitest.All[*xwidget.Tabs](o.desk.Page())[0].Options[1].Label, "Waiting (1)")
}

func TestAGuestWhoCouldBeTracedGetsABedWithoutARequest(t *testing.T) {
	o := newOffice(t)
	hana := o.Invite(o.helen, members.InvitePerson{Name: "Hana Host", Org: "RA2", Roles: core.RoleHost | core.RoleRegistrar})
	first := o.request()
	first.Room = o.addRoom(hana, core.ID{})
	o.Do(o.helen, bookings.BookByPhone{Request: first})
	o.Do(o.helen, safety.StopPlacements{Subject: first.Room})
	o.open()
	o.wants("07700 900111", bookings.TraceWarning, "not been approved")
	uitest.Lacks(t, o.dialog().Content, "They said", bookcall.NoAnswer)
	o.press("Mark as arranged")
	o.wants("Record a bed arranged elsewhere")
	expect.Len(t, o.desk.Done, 0)
}

func TestOneCallTellsTheHostThatAGuestLeftAndBooksHerNights(t *testing.T) {
	for label, isTold := range map[string]bool{bookcall.SaidYes: true, bookcall.SaidNo: true, bookcall.NoAnswer: false} {
		o := newOffice(t)
		first := o.Do(o.helen, bookings.BookByPhone{Request: o.request()}).Began[0]
		o.stay.Arrival = o.addGuest("Fay", "Example")
		o.Now = o.Now.AddDate(0, 0, 13)
		o.desk.Time = o.Now
		o.Do(o.helen, bookings.MarkArrived{Booking: first, On: o.stay.Dates.From})
		o.stay.Dates.From = core.DateOf(o.Now)
		o.Do(o.helen, bookings.MarkLeft{Booking: first, On: o.stay.Dates.From})
		o.open()
		o.wants("Tell the host first", "Check that it is safe", "This stay ended on 14 March")
		uitest.Lacks(t, o.dialog().Content, bookcall.EmailInstead)
		o.press(label)
		expect.Equal(t, o.callAbout(first) == nil, isTold, label)
		expect.Equal(t, o.booking.IsZero(), !isTold, label)
		if label == bookcall.SaidYes {
			expect.Equal(t, o.state(o.booking), core.StateConfirmed)
		}
	}
}

// office is a coordinator's window on a real store, with a guest and a host who only has a phone.
type office struct {
	storetest.World
	desk          *uitest.Desk
	helen         *storetest.Computer
	room, booking core.ID
	stay          listing.Stay
	sleeps        int // in each room that is added
	diskFull      bool
}

func newOffice(t *testing.T) *office {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	o := &office{World: storetest.World{T: t, Now: time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC), Tick: time.Minute}, sleeps: 1}
	founding := setup.Founding{System: "Trial", Person: "Helen Marsh", Org: "RA2", Roles: core.RoleLead | core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true}
	o.helen = o.Add(setup.Found(t.Context(), t.TempDir(), ref, founding, o.Options()))
	o.room = o.addRoom(o.helen, o.addMember("Margaret Okafor", "RA2"))
	o.stay.Dates = core.Range{From: core.DateOf(o.Now) + 10, To: core.DateOf(o.Now) + 38}
	o.stay.Arrival = o.addGuest("Ancy", "Cherian")
	o.desk = uitest.New(t)
	o.desk.Time, o.desk.Person.Actor = o.Now, o.helen.Actor
	o.desk.Do = func(c command.Command) (command.Receipt, error) {
		if o.diskFull {
			return command.Receipt{}, core.Errorf(core.Unavailable, "The disk is full.")
		}
		return o.helen.Do(t.Context(), c)
	}
	return o
}

func (o *office) addGuest(given, family string) core.ID {
	return o.Do(o.helen, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(o.Now.AddDate(0, 0, 10)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: given, Family: family, Phone: "07700 900063", Flight: "ZZ 313"},
	}).Began[0]
}

func (o *office) addMember(name, org string) core.ID {
	person := core.PersonOf(o.Do(o.helen, members.InvitePerson{Name: name, Org: org, Roles: core.RoleHost | core.RoleVolunteer}).Refs[0])
	o.Do(o.helen, amend.SetContact{Person: person, Phone: new("07700 900111"), Email: new(name[:3] + "@example.org")})
	return person
}

func (o *office) addRoom(keeper *storetest.Computer, host core.ID) core.ID {
	checked := core.DateOf(o.Now) - 5
	home := o.Do(keeper, rooms.AddHome{For: host, LodgerLimit: 2, Address: o.Now.Format("4") + " Invented Lane, Guildford"}).Began[0]
	return o.Do(keeper, rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Guests: o.sleeps, NoticeDays: 2, Bed: core.BedDouble,
			Bathroom: core.BathroomShared, Shared: core.SharedYes, Household: core.Household{Adults: 2}, Guards: core.Furnished,
		},
		Safety: rooms.RoomSafety{VouchedBy: "Ward manager", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked},
		Words:  rooms.RoomWords{Title: "Double room"}, Week: 9000, Live: true, For: host,
	}).Began[0]
}

func (o *office) request() *bookings.RequestBooking {
	return &bookings.RequestBooking{Room: o.room, Arrivals: []core.ID{o.stay.Arrival}, Dates: o.stay.Dates}
}

// bookElsewhere gives the guest a confirmed room with another host.
func (o *office) bookElsewhere() (room, booking core.ID) {
	request := o.request()
	request.Room = o.addRoom(o.helen, o.addMember("Nora Field", "RA2"))
	return request.Room, o.Do(o.helen, bookings.BookByPhone{Request: request}).Began[0]
}

func (o *office) open() {
	bookcall.Open(o.desk, o.helen.Store, o.room, o.stay, func(id core.ID) { o.booking = id })
	expect.Len(o.T, o.desk.Failed, 0)
}

func (o *office) dialog() uitest.Shown { return o.desk.Dialogs[len(o.desk.Dialogs)-1] }

func (o *office) press(label string) {
	o.T.Helper()
	button := uitest.Button(o.dialog().Content, label)
	if button == nil {
		o.T.Fatalf("there is no %q in: %s", label, uitest.Said(o.dialog().Content))
	}
	button.OnTapped()
}

func (o *office) wants(texts ...string) {
	o.T.Helper()
	for _, text := range texts {
		expect.Contains(o.T, o.dialog().Title+uitest.Said(o.dialog().Content), text)
	}
}

func (o *office) state(booking core.ID) core.BookingState {
	o.T.Helper()
	d, err := o.helen.BookingDetail(o.T.Context(), booking)
	expect.NoError(o.T, err)
	return d.State
}

func (o *office) callAbout(id core.ID) *notice.Notice {
	n, err := phonecall.OpenNotice(o.T.Context(), o.helen, id)
	expect.NoError(o.T, err)
	return n
}

func (o *office) hasNoBookings() {
	o.T.Helper()
	all, err := o.helen.Bookings(o.T.Context(), bookings.BookingFilter{})
	expect.NoError(o.T, err)
	expect.Len(o.T, all, 0)
}
