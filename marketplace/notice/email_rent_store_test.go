package notice_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// newRentBag has Anjali with Priya from 7 December to 4 January, at £15 a night and with a deposit. It is 2 January.
func newRentBag(t *testing.T) *postbag {
	b := newPostbag(t, "draft")
	b.Booking = b.confirm(b.Room, b.Guest)
	b.post("confirmed", payment.Set{Booking: b.Booking, Deposit: 150_00})
	b.SetHour(0, 15)
	b.Do(b.Lead, bookings.MarkArrived{Booking: b.Booking})
	b.SetHour(26, 9)
	return b
}

func (b *postbag) confirm(room, guest core.ID) core.ID {
	id := b.Do(b.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: b.Dates})
	b.Do(b.Lead, bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
	b.Do(b.Lead, bookings.ConfirmBooking{Booking: id})
	return id
}

// lodgeNextTo has a second guest stay for the same nights, in the room of some member.
func (b *postbag) lodgeNextTo(host core.ID) core.ID {
	listing := storetest.Listing()
	listing.Facts.Home = b.Do(b.Lead, rooms.AddHome{For: host, LodgerLimit: 2, Address: "9 Other Road"})
	checked := core.DateOf(b.Clock.Time) - 5
	listing.Safety = rooms.RoomSafety{VouchedBy: "Ward manager", NoGas: true, SmokeAlarm: checked, COAlarm: checked, Electrical: checked}
	listing.For, listing.Week, listing.Live, listing.Words.Title = host, 70_00, true, "Loft"
	stay := bookings.NoteStay{Room: b.Do(b.Lead, listing), Arrivals: []core.ID{b.expect("Bina", b.Dates.From)}}
	stay.Nights = core.Range{From: b.Dates.From, To: b.Dates.From + 10}
	return b.Do(b.Lead, stay)
}

func (b *postbag) month(s *sqlite.Store, day core.Date) *payment.Month {
	return storetest.Must(payment.ReadMonth(b.T.Context(), s, "RA2", day, core.DateOf(b.Clock.Time)))
}

func (b *postbag) exportRent(day core.Date) []thanks.RentEmail {
	b.Do(b.Lead, b.month(b.Lead, day).List)
	return b.rentEmails(day)
}

func (b *postbag) rentEmails(day core.Date) []thanks.RentEmail {
	return storetest.Must(thanks.Rent(b.T.Context(), b.Lead, b.month(b.Lead, day)))
}

// checkRentEmail also replies with thanks to each of its parts.
func (b *postbag) checkRentEmail(d notice.Draft, wants ...string) {
	b.T.Helper()
	for _, want := range wants {
		expect.Contains(b.T, d.Body, want)
	}
	e := posted{"rent", "priya", d.Subject, d.Body, d.HTML}
	b.checkThanks(e, "\nAll correct\n\n-----Original Message-----\nFrom: Ann\n\n"+e.text)
	b.checkThanks(e, "Content-Type: text/html; charset=utf-8\n\n<p>OK</p><blockquote>"+e.page)
}

func (b *postbag) replyTo(d notice.Draft, words string) string {
	return b.ImportReply("From: priya@example.org\nSubject: RE: " + d.Subject + "\n\n" + words + "\n\n> " + strings.ReplaceAll(d.Body, "\n", "\n> "))
}

func TestARentEmailFollowsTheRecordedList(t *testing.T) {
	b := newRentBag(t)
	_, err := thanks.Rent(t.Context(), b.Lead, b.month(b.Lead, b.Dates.From))
	expect.Contains(t, core.Sentence(err), "December 2026 has not been exported")

	d := b.exportRent(b.Dates.From)[0].Draft
	b.checkRentEmail(d, "asked finance to pay you £375.", "Guest: Anjali Thomas", "For: 25 nights, 7 to 31 December", "Leaves: Monday 4 January",
		"Deposit: £150, to return when they leave", "Ann Marsh, 01632 960101\nReference: "+b.Booking.String()[:10])
	expect.Equal(t, d.Subject, "[Practice] Your rent for December 2026")
	expect.AtLeast(t, 80, posted{text: d.Body}.words())
	t.Log(posted{text: d.Body}.words(), "words:", d.Body)

	b.Do(b.Lead, b.month(b.Lead, b.Dates.From).MarkPaid(core.DateOf(b.Clock.Time)))
	b.Do(b.Lead, members.SetMailDomains{Domains: "nhs.net"})
	d = b.rentEmails(b.Dates.From)[0].Draft
	b.checkRentEmail(d, "Finance has paid you £375.")
	expect.Contains(t, d.Subject, "[secure]")

	b.Do(b.Lead, bookings.MarkLeft{Booking: b.Booking, On: b.Dates.From + 5})
	b.SetHour(60, 9)
	january := b.exportRent(b.Dates.To)[0]
	expect.Equal(t, january.Draft, notice.Draft{})
	expect.Contains(t, january.LeftOut, "not been told")
	call := notice.CallSheet(storetest.Must(b.Lead.Notices(t.Context(), b.Booking)))[0]
	expect.Contains(t, call.Draft(core.InstantOf(b.Clock.Time)).Body, "£150 deposit, please return it")
	b.postDraft("left", call)
	b.checkRentEmail(b.rentEmails(b.Dates.To)[0].Draft, "£300 is due back", "Adjustment: £300 less for 20 nights in December",
		"Stay ended: Saturday 12 December", "£150, to return to your guest")
	expect.Contains(t, storetest.Must(thanks.Host(t.Context(), b.Lead, b.Booking)).Body, "£150 deposit, please return it")
}

func TestARentEmailGivesNoLeavingDateForAGuestWhoNeverCame(t *testing.T) {
	b := newRentBag(t)
	b.exportRent(b.Dates.From)
	b.Do(b.Lead, bookings.UndoArrival{Booking: b.Booking})
	b.Do(b.Lead, bookings.MarkNoShow{Booking: b.Booking})
	b.SetHour(60, 9)
	d := b.exportRent(b.Dates.To)[0].Draft
	b.checkRentEmail(d, "£150, to return to your guest")
	expect.Lacks(t, d.Body, "Leaves")
}

func TestAReplyPutsEachOfItsStaysInDoubtWithOneTask(t *testing.T) {
	b := newRentBag(t)
	second := b.lodgeNextTo(b.priya)
	b.post("noted")
	d := b.exportRent(b.Dates.From)[0].Draft
	b.checkRentEmail(d, "pay you £475.", "7 to 31 December (£375)", "7 to 16 December (£100)")
	for range 2 {
		b.replyTo(d, "One left on the 12th")
	}
	tasks := b.EmailTasks(b.Lead)
	expect.Len(t, tasks, 1)
	expect.Contains(t, tasks[0].Detail, "They wrote: “One left on the 12th”")
	news := storetest.Must(b.Lead.StayNews(t.Context()))
	expect.Equal(t, news.WordAbout(b.Booking) != nil && news.WordAbout(second) != nil, true)
	expect.Contains(t, b.rentEmails(b.Dates.From)[0].LeftOut, "needs following up")
	b.Do(b.Lead, tasks[0].Ways()[0].Do)
	expect.Len(t, thanks.Drafts(b.rentEmails(b.Dates.From)), 1)
}

func TestAYesToARentEmailDoesNotAnswerAnOpenChange(t *testing.T) {
	b := newRentBag(t)
	b.post("extension", bookings.ProposeChange{Booking: b.Booking, Side: core.SideGuest, Dates: core.Range{From: b.Dates.From, To: b.Dates.To + 7}})
	d := b.exportRent(b.Dates.From)[0].Draft
	expect.Contains(t, d.Body, "Leaves: Monday 4 January")
	expect.Contains(t, b.replyTo(d, "Yes"), "does not answer an open request")
	expect.Equal(t, b.Stay(b.Lead).Dates, b.Dates)
	expect.Len(t, b.EmailTasks(b.Lead), 0)
	b.replyTo(d, "No")
	expect.Len(t, b.EmailTasks(b.Lead), 1)
}

func TestWhoGetsNoRentEmail(t *testing.T) {
	for want, upset := range map[string]func(*postbag){
		"have been stopped": func(b *postbag) { b.Do(b.Lead, safety.StopPlacements{Subject: b.priya}) },
		"not been told":     func(b *postbag) { b.Do(b.Lead, bookings.MarkLeft{Booking: b.Booking}) },
		"not on the list":   func(b *postbag) { b.lodgeNextTo(b.priya) },
		"they have left":    func(b *postbag) { b.Do(b.Lead, diary.HasLeft(b.Guest, b.Booking, "there", core.DateOf(b.Clock.Time))) },
		"An email from them": func(b *postbag) {
			b.ImportReply("From: priya@example.org\nSubject: My guest\n\nShe has gone to a friend")
			storetest.Exchange(t, b.Founder, b.Lead)
		},
	} {
		b := newRentBag(t)
		b.exportRent(b.Dates.From)
		upset(b)
		all := b.rentEmails(b.Dates.From)
		expect.Contains(t, all[0].LeftOut, want)
		expect.Len(t, thanks.Drafts(all), 0, want)
	}
}

func TestALeadGetsNothingAboutHerOwnRoomsRent(t *testing.T) {
	b := newRentBag(t)
	b.Do(b.Founder, members.ChangeRoles{Person: b.Person(b.Lead), Org: "RA2", Roles: core.RoleLead | core.RoleHost})
	b.lodgeNextTo(b.Person(b.Lead))
	expect.Lacks(t, fmt.Sprint(b.exportRent(b.Dates.From)), "Bina")
	expect.Len(t, b.rentEmails(b.Dates.From), 1)
	expect.Len(t, storetest.Must(thanks.Rent(t.Context(), b.Founder, b.month(b.Founder, b.Dates.From))), 2)
}

func TestNewsOfAPaymentWarnsOfADepartureBeforeTheExport(t *testing.T) {
	b := newRentBag(t)
	b.Do(b.Lead, bookings.MarkLeft{Booking: b.Booking, On: b.Dates.From + 5})
	b.exportRent(b.Dates.From)
	b.Do(b.Lead, b.month(b.Lead, b.Dates.From).MarkPaid(core.DateOf(b.Clock.Time)))
	expect.Contains(t, fmt.Sprint(storetest.Must(thanks.Paid(t.Context(), b.Lead, b.priya, core.MaxDate)).Warnings), "A guest left early")
}

func TestANoToALateGuestIsLeftForAPhoneCall(t *testing.T) {
	for later, want := range map[core.Date]string{7: "Phone them before you record an answer", 0: "Declined."} {
		b := newPostbag(t, "draft")
		b.Booking = b.confirm(b.Room, b.Guest)
		b.post("confirmed", payment.Set{Booking: b.Booking, Deposit: 150_00})
		b.post("change", bookings.ProposeChange{Booking: b.Booking, Side: core.SideGuest, Dates: core.Range{From: b.Dates.From + later, To: b.Dates.To + 7}})
		expect.Contains(t, b.replyTo(notice.Draft{Subject: b.sent[len(b.sent)-1].subject}, "No sorry"), want)
		expect.Equal(t, strings.Contains(fmt.Sprint(b.EmailTasks(b.Lead)), "Phone them"), later > 0)
		b.post("cancelled", bookings.CancelBooking{Booking: b.Booking, Side: core.SideGuest})
		expect.Contains(t, b.sent[len(b.sent)-1].text, "£150 deposit, please return it")
	}
}

func TestTheLastRentEmailDoesNotAskWhetherTheGuestHasLeft(t *testing.T) {
	b := newRentBag(t)
	b.Do(b.Lead, payment.Set{Booking: b.Booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 26}})
	b.checkRentEmail(b.exportRent(b.Dates.From)[0].Draft, "For: 25 nights", "if your guest has left")
	b.SetHour(60, 9)
	b.checkRentEmail(b.exportRent(b.Dates.To)[0].Draft, "Trust pays for: 1 night", "Booked until: Monday 4 January", "Tell us if this is wrong. ")
	b.Do(b.Lead, bookings.MarkLeft{Booking: b.Booking, On: b.Dates.To})
	b.checkRentEmail(b.rentEmails(b.Dates.To)[0].Draft, "Stay ended: Monday 4 January", "Tell us if this is wrong. ")
}

func TestAHostWhoIsALeadIsNotShownThatTheirRoomWasPaidAsBooked(t *testing.T) {
	b := newRentBag(t)
	hostAndLead := storetest.Invite(t, b.Founder, b.Clock, t.TempDir(), "Hana Moss", "RA2", core.RoleLead|core.RoleHost)
	storetest.ExchangeAll(t, b.Founder, b.Lead, hostAndLead)
	hers := b.lodgeNextTo(storetest.Must(hostAndLead.Me(t.Context())).Person)
	nights := func(reader *sqlite.Store) int {
		return storetest.Must(reader.Nights(t.Context(), nights.Filter{}))[0].Nights
	}
	before, empty := nights(b.Lead), core.Range{From: b.Dates.From + 1, To: b.Dates.From + 3}
	chosen := []core.PaidAsBooked{{Booking: hers, Nights: empty}}
	b.Do(b.Lead, b.month(b.Lead, b.Dates.From).PayingAsBooked(chosen).List)
	storetest.ExchangeAll(t, b.Founder, b.Lead, hostAndLead)
	for reader, want := range map[*sqlite.Store]int{b.Lead: 1, b.Founder: 1, hostAndLead: 0} {
		var file strings.Builder
		expect.NoError(t, storetest.Must(b.month(reader, b.Dates.From).Copy()).Writer("csv", false, "Trial", b.Clock.Time)(&file))
		expect.Equal(t, strings.Count(file.String(), "Paid as booked"), want)
		expect.Equal(t, nights(reader), before-want*empty.Nights())
	}
}

func TestAHostIsNotErasedUntilFinanceHasTheirRent(t *testing.T) {
	b := newRentBag(t)
	refusal := func() string {
		storetest.ExchangeAll(t, b.Founder, b.Lead)
		_, err := b.Founder.Do(t.Context(), amend.ErasePerson{Person: b.priya})
		expect.Equal(t, core.CodeOf(err), core.Refused)
		return core.Sentence(err)
	}
	b.Do(b.Lead, bookings.UndoArrival{Booking: b.Booking})
	b.SetHour(60, 9)
	expect.Contains(t, refusal(), "rent for December 2026", "nobody has recorded the arrival")
	b.Do(b.Lead, bookings.MarkArrived{Booking: b.Booking, On: b.Dates.From})
	b.Do(b.Lead, bookings.MarkLeft{Booking: b.Booking, On: b.Dates.To})
	expect.Contains(t, refusal(), "rent for December 2026")
	b.Do(b.Lead, b.month(b.Lead, b.Dates.From).List)
	expect.Contains(t, refusal(), "rent for January 2027")
	b.Do(b.Lead, b.month(b.Lead, b.Dates.To).List)
	storetest.ExchangeAll(t, b.Founder, b.Lead)
	_, err := b.Founder.Do(t.Context(), amend.ErasePerson{Person: b.priya})
	expect.NoError(t, err)
}

// withSecondRecord ends Anjali's 28 paid nights, and has a duplicate of her stay on from 4 January to 8 February.
func withSecondRecord(t *testing.T, sharers ...string) (b *postbag, twin core.ID) {
	b = newRentBag(t)
	b.SetHour(28, 12)
	b.Do(b.Lead, bookings.MarkLeft{Booking: b.Booking})
	twin = b.expect("Anju", b.Dates.To)
	request := bookings.RequestBooking{Room: b.Room, Arrivals: []core.ID{twin}, Dates: core.Range{From: b.Dates.To, To: b.Dates.To + 35}}
	for _, name := range sharers {
		request.Arrivals = append(request.Arrivals, b.expect(name, b.Dates.To))
	}
	b.Booking = b.Do(b.Lead, request)
	b.post("second", bookings.AcceptBooking{Booking: b.Booking, Via: core.ViaPhone}, bookings.ConfirmBooking{Booking: b.Booking})
	b.Do(b.Lead, bookings.MarkArrived{Booking: b.Booking, On: b.Dates.To})
	return b, twin
}

func TestAMergeCountsBothRecordsForNightsThatAreNotExported(t *testing.T) {
	const firstStay, night, share = 3 * 15_00, 15_00, 7_50
	for name, c := range map[string]struct {
		sharers  []string
		exported core.Date // nights of the second stay
		want     core.Pence
	}{
		"nothing exported":    {nil, 0, firstStay},
		"10 nights exported":  {nil, 10, firstStay + 10*night},
		"shared":              {[]string{"Bina"}, 0, firstStay + 28*share},
		"shared and exported": {[]string{"Bina"}, 10, firstStay + 10*night + 18*share},
	} {
		t.Run(name, func(t *testing.T) {
			b, twin := withSecondRecord(t, c.sharers...)
			january := b.Dates.To
			b.SetHour(28+c.exported, 15)
			b.Do(b.Lead, b.month(b.Lead, january).List)
			b.Do(b.Lead, amend.SamePerson{Arrival: twin, Other: b.Guest})
			b.SetHour(58, 9)
			for range 2 { // the list itself must change nothing
				month := b.month(b.Lead, january)
				expect.Equal(t, month.List.Total(), c.want)
				expect.Equal(t, month.Owed, c.want)
				expect.Len(t, month.Adjustments(), 0)
				storetest.Do(t, b.Lead, month.List)
			}
		})
	}
}
