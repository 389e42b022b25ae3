package guestcmd

import (
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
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
		out = append(out, comingOut{tasksOut([]command.Task{c.Task})[0], c.Close, cli.List(c.Changes)})
	}
	return out
}

// comingBeyond returns the plans that are not among some tasks.
func comingBeyond(a *today.Agenda, shown []command.Task) (all []today.Coming) {
	return slices.DeleteFunc(slices.Clone(a.Coming), func(c today.Coming) bool { return slices.ContainsFunc(shown, c.Is) })
}

func showComing(p *cli.Paper, all []today.Coming, later int) {
	for _, c := range all {
		p.F("%s\n", cli.Line(c.Title))
		for _, change := range c.Changes {
			p.F("    %s\n", cli.Line(change))
		}
		for _, l := range c.Lines {
			p.F("    %s: %s\n", l.Label, cli.Line(l.Value))
		}
	}
	if later > 0 {
		p.F("%s: %s\n", plural.Count(later, "later arrangement", "later arrangements"), cli.Words("today --all"))
	}
}

// PlanOut is how a booking's guests arrive, who pays and who to phone.
type PlanOut struct {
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

func PlanOutOf(p *coming.Plan) (out PlanOut) {
	if p.State == coming.Over || p.State == coming.Cancelled {
		return out
	}
	out = PlanOut{LeadPhone: p.LeadPhone.Text, WhoPays: p.Pays, Changes: p.Changes()}
	for _, g := range p.Guests {
		guest := planGuestOut{Name: g.Name, Lands: cli.Instant(g.Lands), Flight: g.Flight.Text, Phone: g.Phone.Text}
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

func ShowPlan(p *cli.Paper, plan *coming.Plan) {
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
	p.F("\n")
	cli.Lines(p, pairs...)
}

// ReadMessages records that a booking's messages have been printed. If that fails, they just stay unread.
func ReadMessages(e *cli.Env, s *sqlite.Store, booking core.ID) {
	if c, err := s.Conversation(e.Ctx, booking); err == nil && c.Unread > 0 {
		if _, err := s.Do(e.Ctx, bookings.ReadMessages{Booking: booking}); err != nil {
			e.Say("The messages could not be marked as read. %s", core.Sentence(err))
		}
	}
}
