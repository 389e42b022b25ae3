package callsheet_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/callsheet"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
)

type requests struct {
	open []notice.Agreement
	now  m.Instant
}

func (r *requests) Notices(context.Context, m.ID) ([]notice.Notice, error) {
	return notice.Of(r.open, r.now), nil
}

func open(t *testing.T, details notice.Details) (*uitest.Desk, *requests, ui.Screen) {
	desk := uitest.New(t)
	now := m.InstantOf(desk.Now())
	data := &requests{now: now, open: []notice.Agreement{{
		ID: m.ID{1}, Room: m.ID{2}, Stage: notice.Asked, Since: now, AnswerBy: now + 86400, Details: details,
		Dates: m.Range{From: now.Date() + 30, To: now.Date() + 58},
	}}}
	screen := callsheet.New(desk, data)
	desk.Put(screen)
	return desk, data, screen
}

func TestOneClickRecordsAnAnswerAndTheRowStays(t *testing.T) {
	desk, data, screen := open(t, notice.Details{Name: "Nora Field", Phone: "07700 900123", Reference: "R0001", MayAnswer: true})
	uitest.Wants(t, desk.Page(), "1 phone call to make", "Nora Field", "07700 900123", "R0001", "Please phone", "Decline")
	uitest.Press(t, desk, "Accept")
	expect.Equal(t, desk.Done[0], m.Command(m.AcceptBooking{Booking: m.ID{1}, Via: m.ViaPhone}))
	data.open = nil
	screen.(ui.Reloader).Reload(m.Change{})
	uitest.Wants(t, desk.Page(), "0 phone calls to make", "Nora Field", "Accepted")
}

func TestAnotherTrustsLeadCannotAnswer(t *testing.T) {
	desk, _, _ := open(t, notice.Details{Name: "Nora Field", OrgName: "Leeds"})
	uitest.Wants(t, desk.Page(), "Ask the leads at Leeds to phone them")
	uitest.Lacks(t, desk.Page(), "Decline")
	uitest.Press(t, desk, "Mark as contacted")
	expect.Equal(t, desk.Done[0].(m.RecordNotices)[0].Outcome, m.NoticePhoned)
}

func TestALeadsOwnCallsComeFirst(t *testing.T) {
	desk, data, _ := open(t, notice.Details{Name: "Ann Lee", OrgName: "Leeds"})
	own := data.open[0]
	own.ID, own.Details = m.ID{3}, notice.Details{Name: "Nora Field", MayAnswer: true}
	data.open = append(data.open, own)
	desk.Put(callsheet.New(desk, data))
	uitest.Press(t, desk, "Mark as contacted")
	expect.Equal(t, desk.Done[0].(m.RecordNotices)[0].Key.About, own.ID)
}

func TestADriversNumberIsRecordedWithTheirAnswer(t *testing.T) {
	desk, data, _ := open(t, notice.Details{Name: "Nora Field", Phone: "07700 900123", MayAnswer: true})
	pickup := &data.open[0]
	pickup.Room, pickup.Dates, pickup.Help, pickup.Airport = m.ID{}, m.Range{}, m.OfferPickup, "LGW"
	pickup.Lands = data.now + 30*86400
	pickup.Meeting = pickup.Lands
	desk.Put(callsheet.New(desk, data))
	uitest.Wants(t, desk.Page(), "(LGW)")
	uitest.Press(t, desk, "Accept")
	expect.Equal(t, len(desk.Done), 0)
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, desk.Done[0], m.Command(m.AcceptPairing{Pairing: m.ID{1}, Phone: "07700 900123"}))
	uitest.Wants(t, desk.Page(), "Accepted")
}

func TestAnUnansweredCallKeepsTheRowOpen(t *testing.T) {
	desk, data, screen := open(t, notice.Details{Name: "Nora Field", MayAnswer: true})
	uitest.Press(t, desk, "No answer")
	key := desk.Done[0].(m.RecordUnanswered).Key
	data.open = []notice.Agreement{data.open[0]}
	data.open[0].Unanswered = []notice.Try{{ID: m.ID{9}, Key: key, At: data.now}}
	screen.(ui.Reloader).Reload(m.Change{})
	uitest.Wants(t, desk.Page(), "1 phone call to make", "Please phone", "No answer at")
	uitest.Press(t, desk, "Undo no answer")
	expect.Equal(t, desk.Done[1], m.Command(m.RecordUnanswered{Key: key, Undoes: m.ID{9}}))
}
