package guestcmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// MoveCmd moves an arrival to another trust.
type MoveCmd struct {
	Arrival string           `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters."`
	Org     cli.Organisation `required:"" placeholder:"TRUST" help:"Their new trust, by name or ODS code. To cancel a move that is waiting, enter their present trust."`
	Site    string           `placeholder:"CODE" help:"Their new workplace, from settlectl workplaces. Default: none."`
}

// Run moves them, or asks a coordinator's computer to.
func (c *MoveCmd) Run(e *cli.Env) error {
	return e.WithID(e.Arrival, c.Arrival, func(s *sqlite.Store, id core.ID) error {
		ref, err := e.Reference()
		if err != nil {
			return err
		}
		site, known := ref.Workplace(c.Site)
		if c.Site != "" && !known {
			return core.Errorf(core.Invalid, "There is no workplace with the code %q. Find the code with settlectl workplaces.",
				cli.OneLine(cli.Clip(c.Site))).On("site")
		}
		was, err := s.ArrivalDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		if _, err := e.Do(s, arrivals.MoveArrival{Arrival: id, Org: string(c.Org), Site: site.Code}); err != nil {
			return err
		}
		now, err := s.ArrivalDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		out := struct {
			Arrival string `json:"arrival"`
			Org     string `json:"org"`
			Waiting bool   `json:"waiting"`
		}{id.String(), now.Org, now.Org != string(c.Org)}
		return e.Answer(out, func(p *cli.Paper) {
			name, from, to := cli.OneLine(was.Name), ref.OrganisationName(was.Org), ref.OrganisationName(string(c.Org))
			switch {
			case out.Waiting:
				p.Printf("%s will move to %s when a coordinator’s computer receives this change. Until then, you are responsible for them.\n", name, to)
			case was.Org == now.Org:
				p.Printf("The move has been cancelled. %s stays at %s.\n", name, from)
				return
			default:
				p.Printf("%s has moved to %s. The leads there will see a task.\n", name, to)
			}
			p.Printf("Bookings and matches continue, and the trust that arranged each one still manages it.\n")
			p.Printf("Notes and reminders stay with %s.\n", from)
			p.Printf("Answers and private steps stay with %s. If the person agrees, a lead there can share them: settlectl team %s --pass-on\n",
				from, cli.ShortID(id))
		})
	})
}
