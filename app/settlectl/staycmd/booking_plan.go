package staycmd

import (
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
)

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
		guest := planGuestOut{Name: g.Name, Lands: cli.InstantText(g.Lands), Flight: g.Flight.Text, Phone: g.Phone.Text}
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

func showPlan(p *cli.Paper, plan *coming.Plan) {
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
	p.Printf("\n")
	cli.Pairs(p, pairs...)
}
