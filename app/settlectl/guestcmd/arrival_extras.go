package guestcmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// otherStayOut is a stay outside Settle.
type otherStayOut struct {
	ID     string     `json:"id"`
	Kind   string     `json:"kind,omitempty"`
	Place  string     `json:"place,omitempty"`
	Arrive string     `json:"arrive"`
	Leave  string     `json:"leave"`
	Night  core.Pence `json:"night_pence,omitempty"`
	Payer  string     `json:"payer,omitempty"`
}

func otherStaysOut(stays []guests.OtherStay) []otherStayOut {
	all := []otherStayOut{}
	for _, stay := range stays {
		all = append(all, otherStayOut{
			ID:     cli.ShortID(core.SubjectOf(stay.Said)),
			Kind:   string(stay.Kind),
			Place:  stay.Address,
			Arrive: stay.Nights.From.String(),
			Leave:  stay.Nights.To.String(),
			Night:  stay.Night,
			Payer:  cli.If(stay.Payer != core.PayerUnset, guests.PayerCodes[stay.Payer]),
		})
	}
	return all
}

func showOtherStays(p *cli.Paper, stays []guests.OtherStay) {
	if len(stays) == 0 {
		return
	}
	var rows [][]string
	for _, stay := range stays {
		rows = append(rows, []string{cli.ShortID(core.SubjectOf(stay.Said)), stay.Name(), stay.Nights.String(), stay.Price()})
	}
	p.Printf("\n")
	cli.Table(p, "STAY|PLACE|DATES|PRICE", rows)
}

func ownColumnsOut(cells guests.OwnColumns) map[string]string {
	byHeading := map[string]string{}
	for _, cell := range cells {
		byHeading[cell.Heading] = cell.Text
	}
	return byHeading
}

func showOwnColumns(p *cli.Paper, cells guests.OwnColumns) {
	var pairs []string
	for _, cell := range cells {
		pairs = append(pairs, cell.Heading, cell.Text)
	}
	cli.Pairs(p, pairs...)
}
