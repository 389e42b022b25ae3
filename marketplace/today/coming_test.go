package today_test

import (
	"fmt"
	"slices"
	"testing"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
)

// plan adds a stay or some help that the reader has agreed to.
func (h *home) plan(help core.OfferKind, inDays int) *coming.Plan {
	lands := at(inDays, 14)
	h.Plans = append(h.Plans, coming.Plan{
		ID: someID, State: coming.Confirmed, Help: help, Meeting: lands, Guests: []coming.Guest{{Name: "Ada", Lands: lands}},
	})
	return &h.Plans[len(h.Plans)-1]
}

func TestWhatIsComingUp(t *testing.T) {
	var p *coming.Plan
	stay := func(h *home) { p.Room, p.Dates, p.Help = someID, h.w.Stay(5, 14), coming.Plan{}.Help }
	shown := func(h *home) (text string) {
		a := h.agenda()
		for _, c := range a.Coming {
			text += page([]command.Task{c.Task})
		}
		return fmt.Sprintf("%s%d later, %d to do", text, a.ComingLater, a.TotalTasks)
	}
	checkText(t, shown, func(h *home) { h.reader, h.query.Summary, p = h.sam, true, h.plan(core.OfferPickup, 5) }, homeCases{
		{"a pickup", asIs, "(help_due) You are due to meet Ada … Ruth … 0 to do"},
		{"tomorrow", func(h *home) { h.w.AdvanceTo(friday + 4) }, "tomorrow … 1 to do"},
		{"under way", func(h *home) { h.w.AdvanceTo(friday + 6) }, "never Ada"},
		{"a new flight", func(*home) { p.Guests[0].Moved = morning }, "(help_plans_changed) … [I can still go] … 1 to do"},
		{"she is not coming", func(*home) { p.Guests[0].Closed = true }, "The plans for Ada have changed"},
		{"a guest", stay, "Ada is coming to stay"},
		{"2 guests", func(h *home) {
			stay(h)
			p.Guests = append(p.Guests, coming.Guest{Name: "Bea"})
		}, "Ada and Bea are coming"},
		{"not confirmed", func(h *home) {
			stay(h)
			p.State = coming.Accepted
		}, "Ada may arrive"},
		{"only 3 are shown", func(h *home) { h.Plans = slices.Repeat(h.Plans, 5) }, "2 later"},
	})
}
