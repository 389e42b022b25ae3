package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

func TestUnansweredRequestsAreCountedByWhoHasBeenTold(t *testing.T) {
	var all []notice.Agreement
	for i, e := range []edit{noAddress, given(core.NoticeMailed, 0), given(core.NoticePhoned, 0), usesSettle, ofTrust, pickup} {
		a := request()
		a.ID = core.ID{byte(i + 1)}
		all = append(all, edited(a, e))
	}
	noAddress(&all[4])
	notices := notice.Of(all, asked)
	expect.Equal(t, notice.TallyOf(notices, command.TaskAnswerRequest), notice.Tally{ToPhone: 1, Emailed: 1, Phoned: 1, Waiting: 1, InSettle: 1})
	expect.Equal(t, notice.Tally{Emailed: 2}.String(), "Unanswered requests: 2 emailed.")
	expect.Equal(t, notice.CountPeople(notices, (*notice.Notice).NeedsAnswer), 2, "one person and one trust")
	expect.Equal(t, notice.CountPeople(notices, (*notice.Notice).NeedsCall), 1)
}

func TestOneCallCoversAllOfABookingsNews(t *testing.T) {
	sheet := notice.CallSheet(notice.Of([]notice.Agreement{edited(request(), introduced, noAddress)}, asked))
	expect.Len(t, sheet, 1)
	expect.Equal(t, sheet[0].Label(), "Confirmation")
}

func TestATrustsOwnAcceptanceIsNotRecordedAsACall(t *testing.T) {
	expect.Equal(t, newest(edited(request(), ofTrust)).Answer(true), command.Command(bookings.AcceptBooking{Booking: core.ID{1}}))
}

func TestAReplyAnswersOnlyItsOwnQuestion(t *testing.T) {
	check := func(id byte) string {
		return newest(edited(request(), proposal(notice.Change{ID: core.ID{id}}))).Check()
	}
	expect.NotEqual(t, check(1), check(2))
	expect.Equal(t, edited(request(), pickup, confirmed).Request().Key, newest(edited(request(), pickup)).Key)
}

func TestALeadsOwnEmailHasTheRequestsReference(t *testing.T) {
	link, text := notice.MailToHost(notice.Of([]notice.Agreement{request()}, asked), bookings.MailRequest{To: "sam@example.org"}, asked)
	expect.Contains(t, link, "mailto:sam@example.org")
	expect.Contains(t, text, "Reference: "+request().ID.String()[:10])
}
