package main

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// comingOut is a guest or pickup that the user has agreed to.
type comingOut struct {
	taskOut
	Close   bool     `json:"today_or_tomorrow"`
	Changes []string `json:"changes"`
}

func comingsOut(all []today.Coming) []comingOut {
	out := []comingOut{}
	for _, c := range all {
		out = append(out, comingOut{tasksOut([]command.Task{c.Task})[0], c.Close, list(c.Changes)})
	}
	return out
}

// comingBeyond returns the plans that are not among some tasks.
func comingBeyond(a *today.Agenda, shown []command.Task) (all []today.Coming) {
	return slices.DeleteFunc(slices.Clone(a.Coming), func(c today.Coming) bool { return slices.ContainsFunc(shown, c.Is) })
}

func showComing(p *paper, all []today.Coming, later int) {
	for _, c := range all {
		p.f("%s\n", line(c.Title))
		for _, change := range c.Changes {
			p.f("    %s\n", line(change))
		}
		for _, l := range c.Lines {
			p.f("    %s: %s\n", l.Label, line(l.Value))
		}
	}
	if later > 0 {
		p.f("%s: %s\n", plural.Count(later, "later arrangement", "later arrangements"), words("today --all"))
	}
}

// planOut is how a booking's guests arrive, who pays and who to phone.
type planOut struct {
	LeadPhone string         `json:"lead_phone,omitempty"`
	Guests    []planGuestOut `json:"guests,omitempty"`
	WhoPays   []string       `json:"who_pays,omitempty"`
	Changes   []string       `json:"changes_since_accepted,omitempty"`
}

type planGuestOut struct {
	Name      string `json:"name"`
	Lands     string `json:"lands,omitempty"`
	TimeKnown bool   `json:"time_known"`
	Airport   string `json:"airport,omitempty"`
	Flight    string `json:"flight,omitempty"`
	Phone     string `json:"phone,omitempty"`
	Driver    string `json:"driver,omitempty"`
}

func planOutOf(p *coming.Plan) (out planOut) {
	if p.State == coming.Over || p.State == coming.Cancelled {
		return out
	}
	out = planOut{LeadPhone: p.LeadPhone.Text, WhoPays: p.Pays, Changes: p.Changes()}
	for _, g := range p.Guests {
		guest := planGuestOut{Name: g.Name, Lands: instant(g.Lands), Flight: g.Flight.Text, Phone: g.Phone.Text}
		if !g.Lands.IsZero() {
			guest.TimeKnown, guest.Airport = !core.MayLackTime(g.Lands), g.Airport
		}
		if !g.Pickup.InDoubt {
			guest.Driver = g.Pickup.Driver
		}
		out.Guests = append(out.Guests, guest)
	}
	return out
}

func showPlan(p *paper, plan *coming.Plan) {
	if plan.State == coming.Over || plan.State == coming.Cancelled {
		return
	}
	var pairs []string
	for _, l := range append(plan.Travel(), plan.Contacts()...) {
		pairs = append(pairs, l.Label, l.Value)
	}
	pairs = append(pairs, "Who pays", strings.Join(plan.Pays, " "))
	for _, l := range plan.ToDo {
		pairs = append(pairs, l.Label, l.Value)
	}
	for _, change := range plan.Changes() {
		pairs = append(pairs, "Changed", change)
	}
	p.f("\n")
	lines(p, pairs...)
}

// readMessages records that a booking's messages have been printed. If that fails, they just stay unread.
func (e *env) readMessages(s *sqlite.Store, booking core.ID) {
	if c, err := s.Conversation(e.ctx, booking); err == nil && c.Unread > 0 {
		if _, err := s.Do(e.ctx, bookings.ReadMessages{Booking: booking}); err != nil {
			e.say("The messages could not be marked as read. %s", core.Sentence(err))
		}
	}
}
