package intake_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

const cohortList, ada = "Ref,Name,Arrival date,Status,Notes\nA2,Bea Second,15/05/2027 10:00,,\n", "A1,Ada Obi,"

// withBuddy gives Ada a volunteer. Bea has nothing arranged.
func withBuddy(t *testing.T) *trust {
	w := newTrust(t)
	w.bring("arrivals", "a", cohortList+ada+"10/05/2027 10:00,,")
	w.bring("form", "form", form+omar+",Buddy")
	asked := w.do(volunteers.AskVolunteer{Offer: w.offer("Omar Reed", core.OfferBuddy).Offer, Arrival: w.guest("Ada").Arrival})
	w.do(volunteers.AnswerPairing{Pairing: asked.Began[0], Accept: true})
	w.swap()
	return w
}

type notesQuery struct {
	about core.ID
	found []diary.Note
}

func (q *notesQuery) Decide(v command.View) (_ []core.Draft, err error) {
	q.found, err = diary.About(v, q.about)
	return nil, err
}

func (w *trust) notesAbout(given string) []diary.Note {
	notes := &notesQuery{about: w.guest(given).Arrival}
	w.do(notes)
	return notes.found
}

func TestOnlyPlainNewsThatAGuestIsNotComingMakesAReminder(t *testing.T) {
	w := withBuddy(t)
	for row, want := range map[string]int{
		ada + "10/05/2027 10:00,Withdrawn,":                                1,
		ada + "10/05/2027 10:00,On hold,":                                  1,
		ada + "10/06/2027 10:00,Start date deferred,":                      1,
		ada + "10/05/2027 10:00,,She withdrew on Monday":                   1,
		ada + "31/02/2027,Withdrawn,":                                      1,
		ada + "TBC,,":                                                      1,
		ada + "June 2027 TBC,,":                                            1,
		ada + ",,":                                                         1,
		",Ada Obi,TBC,,":                                                   1,
		"A1,Ada Obi (withdrawn),10/05/2027 10:00,,":                        1,
		ada + "10/05/2027 10:00,Stage 4,":                                  0,
		ada + "10/05/2027 10:00,Duplicate,":                                0,
		ada + "10/05/2027 10:00,Hold lifted,":                              0,
		ada + "10/05/2027 10:00,,Flight cancelled":                         0,
		ada + "31/02/2027,,":                                               0,
		ada + "#REF!,,":                                                    0,
		"A9,Cy Third,TBC,,":                                                0,
		ada + "10/05/2027 10:00,Withdrawn,\n" + ada + "11/05/2027 10:00,,": 0,
	} {
		expect.Len(t, w.preview("arrivals", cohortList+row).Reminders, want, row)
	}
	expect.Len(t, w.preview("arrivals", "Ref,Name,Arrival date,Status\nA2,Bea Second,15/05/2027 10:00,Withdrawn").Reminders, 0)
}

func TestTheSameNewsMakesOneReminder(t *testing.T) {
	w, list := withBuddy(t), cohortList+ada+"TBC,,"
	w.bring("arrivals", "a", list)
	w.here, w.other = w.other, w.here // before they have shared
	w.bring("arrivals", "b", list)
	w.swap()
	reminder := only(w, w.notesAbout("Ada"))
	expect.Equal(t, reminder.Due, core.DateOf(w.now))
	expect.Contains(t, reminder.Text, "Omar Reed (buddy)")

	w.do(diary.MarkDone{Note: reminder.ID})
	seen := new(must(w.here.ArrivalDetail(t.Context(), reminder.About))(w)).Seen()
	seen.Facts.At = core.LandingOn(seen.Facts.At.Date() + 7)
	w.do(arrivals.ChangeArrival{Arrival: reminder.About, Facts: seen.Facts})
	w.swap()
	w.bring("arrivals", "c", list)
	expect.Equal(t, only(w, w.notesAbout("Ada")).Done, true)

	w.bring("arrivals", "c", cohortList+ada+"20/06/2027 10:00,,")
	w.bring("arrivals", "c", list)
	expect.Len(t, diary.Open(w.notesAbout("Ada")), 1, "a second postponement is news")
}

func TestClosingTheRecordEndsItsReminder(t *testing.T) {
	for row, why := range map[string]core.Reason{"TBC,,": core.ReasonArrivalDelayed, "10/05/2027 10:00,Withdrawn,": core.ReasonArrivalCancelled} {
		w := withBuddy(t)
		w.bring("arrivals", "a", cohortList+ada+row)
		reminder := only(w, w.notesAbout("Ada"))
		first := reminder.Ways()[0].Do
		expect.Equal(t, first, command.Command(arrivals.CloseArrival{Arrival: reminder.About, Reason: why}))
		w.do(first)
		expect.Len(t, must(safety.ReadAll(t.Context(), w.here, diary.Due))(w), 0)
		w.do(guests.ReopenArrival{Arrival: reminder.About})
		expect.Len(t, must(safety.ReadAll(t.Context(), w.here, diary.Due))(w), 0)
	}
}

// failsOnFollowUps is a store whose disk fails on the batch that follows the rows.
type failsOnFollowUps struct{ intake.Store }

func (s failsOnFollowUps) Do(ctx context.Context, c command.Command) (command.Receipt, error) {
	if _, isFollowUp := c.(command.Batch); isFollowUp {
		return command.Receipt{}, errors.New("the disk has failed")
	}
	return s.Store.Do(ctx, c)
}

func TestAnImportSavesNoReminderAfterItHasFailed(t *testing.T) {
	w := withBuddy(t)
	p := w.preview("arrivals", "Ref,Name,Arrival date,Status,rent_payer\nA3,Cy Third,16/05/2027 10:00,,Trust\n"+ada+"10/05/2027 10:00,Withdrawn,")
	expect.Len(t, p.Reminders, 1)
	_, err := p.Apply(t.Context(), failsOnFollowUps{w.here}, nil)
	expect.Contains(t, fmt.Sprint(err), "the disk has failed")
	expect.Len(t, w.notesAbout("Ada"), 0)
}
