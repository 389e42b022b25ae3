package sqlite_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// newRentBag has Anjali with Priya from 7 December to 4 January, at £15 a night and with a deposit. It is 2 January.
func newRentBag(t *testing.T) *postbag {
	b := newPostbag(t, "draft")
	b.booking = b.confirm(b.room, b.guest)
	b.post("confirmed", payment.Set{Booking: b.booking, Deposit: 150_00})
	b.at(0, 15)
	b.do(b.lead, bookings.MarkArrived{Booking: b.booking})
	b.at(26, 9)
	return b
}

func (b *postbag) confirm(room, guest core.ID) core.ID {
	id := b.do(b.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: b.dates})
	b.do(b.lead, bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
	b.do(b.lead, bookings.ConfirmBooking{Booking: id})
	return id
}

// lodgeNextTo has a second guest stay for the same nights, in the room of some member.
func (b *postbag) lodgeNextTo(host core.ID) core.ID {
	listing := room()
	listing.Facts.Home = b.do(b.lead, rooms.AddHome{For: host, LodgerLimit: 2, Address: "9 Other Road"})
	checked := core.DateOf(b.c.now) - 5
	listing.Safety = rooms.RoomSafety{VouchedBy: "Ward manager", NoGas: true, SmokeAlarm: checked, COAlarm: checked, Electrical: checked}
	listing.For, listing.Week, listing.Live, listing.Words.Title = host, 70_00, true, "Loft"
	stay := bookings.NoteStay{Room: b.do(b.lead, listing), Arrivals: []core.ID{b.expect("Bina", b.dates.From)}}
	stay.Nights = core.Range{From: b.dates.From, To: b.dates.From + 10}
	return b.do(b.lead, stay)
}

func (b *postbag) month(s *sqlite.Store, day core.Date) *payment.Month {
	return sure(payment.ReadMonth(b.t.Context(), s, "RA2", day, core.DateOf(b.c.now)))
}

func (b *postbag) exportRent(day core.Date) []thanks.RentEmail {
	b.do(b.lead, b.month(b.lead, day).List)
	return b.rentEmails(day)
}

func (b *postbag) rentEmails(day core.Date) []thanks.RentEmail {
	return sure(thanks.Rent(b.t.Context(), b.lead, b.month(b.lead, day)))
}

// checkRentEmail also replies with thanks to each of its parts.
func (b *postbag) checkRentEmail(d notice.Draft, wants ...string) {
	b.t.Helper()
	for _, want := range wants {
		expect.Contains(b.t, d.Body, want)
	}
	e := posted{"rent", "priya", d.Subject, d.Body, d.HTML}
	b.checkThanks(e, "\nAll correct\n\n-----Original Message-----\nFrom: Ann\n\n"+e.text)
	b.checkThanks(e, "Content-Type: text/html; charset=utf-8\n\n<p>OK</p><blockquote>"+e.page)
}

func (b *postbag) replyTo(d notice.Draft, words string) string {
	return b.imports("From: priya@example.org\nSubject: RE: " + d.Subject + "\n\n" + words + "\n\n> " + strings.ReplaceAll(d.Body, "\n", "\n> "))
}

func TestARentEmailFollowsTheRecordedList(t *testing.T) {
	b := newRentBag(t)
	_, err := thanks.Rent(t.Context(), b.lead, b.month(b.lead, b.dates.From))
	expect.Contains(t, core.Sentence(err), "December 2026 has not been exported")

	d := b.exportRent(b.dates.From)[0].Draft
	b.checkRentEmail(d, "asked finance to pay you £375.", "Guest: Anjali Thomas", "For: 25 nights, 7 to 31 December", "Leaves: Monday 4 January",
		"Deposit: £150, to return when they leave", "Ann Marsh, 01632 960101\nReference: "+b.booking.String()[:10])
	expect.Equal(t, d.Subject, "[Practice] Your rent for December 2026")
	expect.AtLeast(t, 80, posted{text: d.Body}.words())
	t.Log(posted{text: d.Body}.words(), "words:", d.Body)

	b.do(b.lead, b.month(b.lead, b.dates.From).MarkPaid(core.DateOf(b.c.now)))
	b.do(b.lead, members.SetMailDomains{Domains: "nhs.net"})
	d = b.rentEmails(b.dates.From)[0].Draft
	b.checkRentEmail(d, "Finance has paid you £375.")
	expect.Contains(t, d.Subject, "[secure]")

	b.do(b.lead, bookings.MarkLeft{Booking: b.booking, On: b.dates.From + 5})
	b.at(60, 9)
	january := b.exportRent(b.dates.To)[0]
	expect.Equal(t, january.Draft, notice.Draft{})
	expect.Contains(t, january.LeftOut, "not been told")
	call := notice.CallSheet(sure(b.lead.Notices(t.Context(), b.booking)))[0]
	expect.Contains(t, call.Draft(core.InstantOf(b.c.now)).Body, "£150 deposit, please return it")
	b.postDraft("left", call)
	b.checkRentEmail(b.rentEmails(b.dates.To)[0].Draft, "£300 is due back", "Adjustment: £300 less for 20 nights in December",
		"Stay ended: Saturday 12 December", "£150, to return to your guest")
	expect.Contains(t, sure(thanks.Host(t.Context(), b.lead, b.booking)).Body, "£150 deposit, please return it")
}

func TestARentEmailGivesNoLeavingDateForAGuestWhoNeverCame(t *testing.T) {
	b := newRentBag(t)
	b.exportRent(b.dates.From)
	b.do(b.lead, bookings.UndoArrival{Booking: b.booking})
	b.do(b.lead, bookings.MarkNoShow{Booking: b.booking})
	b.at(60, 9)
	d := b.exportRent(b.dates.To)[0].Draft
	b.checkRentEmail(d, "£150, to return to your guest")
	expect.Lacks(t, d.Body, "Leaves")
}

func TestAReplyPutsEachOfItsStaysInDoubtWithOneTask(t *testing.T) {
	b := newRentBag(t)
	second := b.lodgeNextTo(b.priya)
	b.post("noted")
	d := b.exportRent(b.dates.From)[0].Draft
	b.checkRentEmail(d, "pay you £475.", "7 to 31 December (£375)", "7 to 16 December (£100)")
	for range 2 {
		b.replyTo(d, "One left on the 12th")
	}
	tasks := b.emailTasks(b.lead)
	expect.Len(t, tasks, 1)
	expect.Contains(t, tasks[0].Detail, "They wrote: “One left on the 12th”")
	news := sure(b.lead.StayNews(t.Context()))
	expect.Equal(t, news.WordAbout(b.booking) != nil && news.WordAbout(second) != nil, true)
	expect.Contains(t, b.rentEmails(b.dates.From)[0].LeftOut, "needs following up")
	b.do(b.lead, tasks[0].Ways()[0].Do)
	expect.Len(t, thanks.Drafts(b.rentEmails(b.dates.From)), 1)
}

func TestAYesToARentEmailDoesNotAnswerAnOpenChange(t *testing.T) {
	b := newRentBag(t)
	b.post("extension", bookings.ProposeChange{Booking: b.booking, Side: core.SideGuest, Dates: core.Range{From: b.dates.From, To: b.dates.To + 7}})
	d := b.exportRent(b.dates.From)[0].Draft
	expect.Contains(t, d.Body, "Leaves: Monday 4 January")
	expect.Contains(t, b.replyTo(d, "Yes"), "does not answer an open request")
	expect.Equal(t, b.stay(b.lead).Dates, b.dates)
	expect.Len(t, b.emailTasks(b.lead), 0)
	b.replyTo(d, "No")
	expect.Len(t, b.emailTasks(b.lead), 1)
}

func TestWhoGetsNoRentEmail(t *testing.T) {
	for want, upset := range map[string]func(*postbag){
		"have been stopped": func(b *postbag) { b.do(b.lead, safety.StopPlacements{Subject: b.priya}) },
		"not been told":     func(b *postbag) { b.do(b.lead, bookings.MarkLeft{Booking: b.booking}) },
		"not on the list":   func(b *postbag) { b.lodgeNextTo(b.priya) },
		"they have left":    func(b *postbag) { b.do(b.lead, diary.HasLeft(b.guest, b.booking, "there", core.DateOf(b.c.now))) },
		"An email from them": func(b *postbag) {
			b.imports("From: priya@example.org\nSubject: My guest\n\nShe has gone to a friend")
			even(t, b.founder, b.lead)
		},
	} {
		b := newRentBag(t)
		b.exportRent(b.dates.From)
		upset(b)
		all := b.rentEmails(b.dates.From)
		expect.Contains(t, all[0].LeftOut, want)
		expect.Len(t, thanks.Drafts(all), 0, want)
	}
}

func TestALeadGetsNothingAboutHerOwnRoomsRent(t *testing.T) {
	b := newRentBag(t)
	b.do(b.founder, members.ChangeRoles{Person: b.person(b.lead), Org: "RA2", Roles: core.RoleLead | core.RoleHost})
	b.lodgeNextTo(b.person(b.lead))
	expect.Lacks(t, fmt.Sprint(b.exportRent(b.dates.From)), "Bina")
	expect.Len(t, b.rentEmails(b.dates.From), 1)
	expect.Len(t, sure(thanks.Rent(t.Context(), b.founder, b.month(b.founder, b.dates.From))), 2)
}

func TestNewsOfAPaymentWarnsOfADepartureBeforeTheExport(t *testing.T) {
	b := newRentBag(t)
	b.do(b.lead, bookings.MarkLeft{Booking: b.booking, On: b.dates.From + 5})
	b.exportRent(b.dates.From)
	b.do(b.lead, b.month(b.lead, b.dates.From).MarkPaid(core.DateOf(b.c.now)))
	expect.Contains(t, fmt.Sprint(sure(thanks.Paid(t.Context(), b.lead, b.priya, core.MaxDate)).Warnings), "A guest left early")
}

func TestANoToALateGuestIsLeftForAPhoneCall(t *testing.T) {
	for later, want := range map[core.Date]string{7: "Phone them before you record an answer", 0: "Declined."} {
		b := newPostbag(t, "draft")
		b.booking = b.confirm(b.room, b.guest)
		b.post("confirmed", payment.Set{Booking: b.booking, Deposit: 150_00})
		b.post("change", bookings.ProposeChange{Booking: b.booking, Side: core.SideGuest, Dates: core.Range{From: b.dates.From + later, To: b.dates.To + 7}})
		expect.Contains(t, b.replyTo(notice.Draft{Subject: b.sent[len(b.sent)-1].subject}, "No sorry"), want)
		expect.Equal(t, strings.Contains(fmt.Sprint(b.emailTasks(b.lead)), "Phone them"), later > 0)
		b.post("cancelled", bookings.CancelBooking{Booking: b.booking, Side: core.SideGuest})
		expect.Contains(t, b.sent[len(b.sent)-1].text, "£150 deposit, please return it")
	}
}

func TestTheLastRentEmailDoesNotAskWhetherTheGuestHasLeft(t *testing.T) {
	b := newRentBag(t)
	b.do(b.lead, payment.Set{Booking: b.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 26}})
	b.checkRentEmail(b.exportRent(b.dates.From)[0].Draft, "For: 25 nights", "if your guest has left")
	b.at(60, 9)
	b.checkRentEmail(b.exportRent(b.dates.To)[0].Draft, "Trust pays for: 1 night", "Booked until: Monday 4 January", "Tell us if this is wrong. ")
	b.do(b.lead, bookings.MarkLeft{Booking: b.booking, On: b.dates.To})
	b.checkRentEmail(b.rentEmails(b.dates.To)[0].Draft, "Stay ended: Monday 4 January", "Tell us if this is wrong. ")
}
