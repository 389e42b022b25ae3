package notice_test

import (
	"net/url"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// lastEmail returns the subject and text of an agreement's newest notice.
func lastEmail(t *testing.T, a notice.Agreement) (subject, text string) {
	t.Helper()
	now := asked + 2*hour
	all := notice.Of([]notice.Agreement{a}, now)
	link, text := all[len(all)-1].Mailto(now)
	parsed, err := url.Parse(link)
	expect.NoError(t, err)
	return parsed.Query().Get("subject"), text
}

func TestAHostIsEmailedHowManyGuestsAreStillComing(t *testing.T) {
	for name, c := range map[string]struct {
		stage  notice.Stage
		people int
		want   string
	}{
		"one is not coming": {notice.Confirmed, 1, "The booking still goes ahead for 1 guest, with the same dates and rent."},
		"one is put back":   {notice.Confirmed, 2, "The booking still goes ahead for 2 guests, with the same dates and rent."},
		"during the stay":   {notice.Over, 1, "The booking still goes ahead for 1 guest, with the same dates and rent."},
		"not answered yet":  {notice.Asked, 1, "Our request is now for 1 guest, with the same dates and rent."},
	} {
		t.Run(name, func(t *testing.T) {
			a := request()
			a.Stage, a.People, a.GuestsAt, a.Guest = c.stage, c.people, asked+hour, "Ada First"
			_, text := lastEmail(t, a)
			expect.Contains(t, text, "The number of guests in this booking has changed")
			expect.Contains(t, text, c.want)
			expect.Contains(t, text, "Total: £380 for 28 nights")
			expect.Lacks(t, text, "cancelled")
			expect.Lacks(t, text, "Ada", "an email is not encrypted")
		})
	}
}

func TestADriverWhoStillHasPassengersIsNotEmailedACancellation(t *testing.T) {
	a := request()
	a.Room, a.Dates, a.Help, a.Stage, a.Meeting = core.ID{}, core.Range{}, core.OfferPickup, notice.Cancelled, asked+240*hour
	subject, text := lastEmail(t, a)
	expect.Contains(t, subject, "These arrangements have been cancelled")
	expect.Lacks(t, text, "still goes ahead")

	a.Others, a.OthersAt = 2, a.Meeting
	subject, text = lastEmail(t, a)
	expect.Contains(t, subject, "We still need your help, for fewer people")
	expect.Contains(t, text, "One person no longer needs your help at this time.\n\n"+
		"The pickup on 17 June 2027, 10:02 still goes ahead for 2 other people.")
	expect.Lacks(t, text, "cancelled")
}
