package held_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/safety"
)

func (w *world) guestFeelsUnsafe() {
	w.do(w.lead, safety.RecordChoice{Booking: w.booking, Agreed: true})
	w.do(w.lead, safety.Answers{Booking: w.booking, From: core.SideGuest, Safe: core.WishNo, Going: safety.GoingBadly})
}

func (w *world) hostAnswers() {
	w.do(w.host, safety.Answers{Booking: w.booking, From: core.SideHost, Safe: core.WishYes, Going: safety.GoingOK, Again: core.WishNo})
}

func TestTheFileHasTheGuestsAnswersAndNothingElseThatWasSaid(t *testing.T) {
	w := newWorld(t)
	before, _ := w.read(w.lead)
	w.guestFeelsUnsafe()
	_, file := w.read(w.lead)
	expect.Contains(t, file, "Did not feel safe. Going badly.")
	expect.Contains(t, file, "You agreed to the room.")

	w.hostAnswers()
	w.do(w.host, safety.Report{Booking: w.booking, Kind: safety.KindBehaviour, Text: "She plays music at night."})
	other := w.do(w.lead, arrivals.RecordArrival{Facts: core.ArrivalFacts{Group: "nurse", At: core.InstantOf(now)}, Personal: core.Personal{Given: "Bea"}})
	w.do(w.lead, safety.Report{Person: other, Kind: safety.KindOther, Text: "About someone else."})
	record, after := w.read(w.lead)
	expect.Equal(t, after, file)
	expect.Len(t, record.Sections, len(before.Sections)+1)
	expect.Equal(t, record.Unreadable, 0)
	advice, incidents := record.ToReview()
	expect.Contains(t, advice, "2 incidents")
	expect.Len(t, incidents, 2)
	expect.Equal(t, slices.Contains(incidents, "Safety incident about Hana Holt, reported on 1 March 2027 (open)"), true, incidents)
}

func TestASafetyReasonIsReviewedWithItsIncident(t *testing.T) {
	w := newWorld(t)
	w.do(w.host, bookings.MarkLeft{Booking: w.booking, Reason: core.ReasonSafety})
	record, file := w.read(w.lead)
	expect.Len(t, record.Incidents, 1)
	expect.Lacks(t, file, core.ReasonSafety.Label())
}

func TestALeadWhoIsTheHostLearnsNothing(t *testing.T) {
	w := newWorld(t)
	before, fileBefore := w.read(w.host)
	w.guestFeelsUnsafe()
	w.do(w.lead, safety.Report{Booking: w.booking, Kind: safety.KindMoney, Text: "She was asked for cash."})
	after, fileAfter := w.read(w.host)
	expect.Equal(t, fileAfter, fileBefore)
	expect.Equal(t, after.Advice(), before.Advice())
	expect.Contains(t, after.Advice(), "Ask another lead")
	expect.Len(t, after.Incidents, 0)
}

func TestALaterLeadIsToldThatTheFileIsIncomplete(t *testing.T) {
	w := newWorld(t)
	later := w.join("Nia Marsh", core.RoleHost)
	w.guestFeelsUnsafe()
	me, err := later.Me(t.Context())
	expect.NoError(t, err)
	w.do(w.coordinator, members.ChangeRoles{Person: me.Person, Org: "RA2", Roles: core.RoleLead})
	record, file := w.read(later)
	expect.Lacks(t, file, "Did not feel safe")
	expect.Equal(t, record.Unreadable, 2)
}

func TestErasingAGuestErasesTheAnswersEverywhereAndKeepsTheIncident(t *testing.T) {
	w := newWorld(t)
	w.guestFeelsUnsafe()
	w.hostAnswers()
	before, err := held.Read(t.Context(), w.coordinator, w.ref, w.guest)
	expect.NoError(t, err)
	w.do(w.lead, safety.CloseIncident{Incident: before.Incidents[0].ID, Outcome: "She has moved."})
	w.do(w.lead, amend.EraseSubject{Subject: w.guest})
	for i, s := range w.Online {
		f, err := safety.Read(t.Context(), s, safety.FeedbackOn, w.booking)
		expect.NoError(t, err)
		expect.Len(t, f.Given, 0)
		expect.Equal(t, f.Chosen.IsZero(), true, i)
		left, err := safety.ReadAll(t.Context(), s, func(v command.View) ([]*core.Entry, error) {
			records, err := guests.RecordsOf(v, w.guest)
			expect.NoError(t, err)
			return amend.EntriesAbout(v, records)
		})
		expect.NoError(t, err)
		expect.Len(t, left, 0)
	}
	record, err := held.Read(t.Context(), w.coordinator, w.ref, w.guest)
	expect.NoError(t, err)
	expect.Len(t, record.Incidents, 1)
}
