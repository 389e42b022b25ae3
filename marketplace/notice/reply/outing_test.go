package reply_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/volunteers"
)

func TestAReplyAboutAnOutingCoversThoseWhoWereInTheEmail(t *testing.T) {
	for _, people := range []int{1, 2, 6} { // earlier versions ask about one person at a time
		o := newOffice(t)
		o.asked = nil
		tour, at := o.host.Do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Capacity: 8}}).Began[0], o.world.Instant()+60*86400
		for range 7 {
			o.world.Advance(time.Second)
			id := o.lead.Do(volunteers.AskVolunteer{Offer: tour, Arrival: o.lead.Arrival(), At: at}).Began[0]
			o.add(notice.Agreement{ID: id, Help: core.OfferTour, Offer: tour, Meeting: at, AskedAt: o.world.Instant()})
		}
		all, _ := o.Notices(t.Context(), core.ID{})
		drafts := notice.Drafts(all[:people], o.world.Instant())
		expect.Len(t, drafts, 1)
		expect.Len(t, drafts[0].Sent, people)

		answer := o.email("Re: "+drafts[0].Subject, "Yes\n\n> "+strings.ReplaceAll(drafts[0].Body, "\n", "\n> "))
		doubtful := o.save(o.email("Re: "+drafts[0].Subject, "Yes, but only if it is dry")).Rows().Items
		expect.Len(t, doubtful, 1)
		if people > 1 {
			expect.Len(t, doubtful[0].Request.Answer(true).(command.Batch).Commands, people)
		}
		plan := o.save(answer)
		expect.Equal(t, plan.Rows().String(), "1 reply saved.")
		expect.Equal(t, []int{plan.Count(reply.Saved), len(plan.Items)}, []int{people, people}, statuses(plan))
		expect.Equal(t, o.save(answer).Count(reply.Unchanged), people)
	}
}
