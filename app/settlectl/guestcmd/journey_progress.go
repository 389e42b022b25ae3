package guestcmd

import (
	"cmp"
	"errors"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

type nextHomeCmd struct {
	arrivalArg
	State     *string   `enum:"not_planned,looking,found,not_needed" help:"Their progress in finding a home: ${enum}."`
	From      core.Date `placeholder:"DATE" help:"The first night in their next home."`
	Guarantor *string   `enum:"not_asked,asked,agreed,refused,not_needed" help:"The status of their request for a guarantor: ${enum}."`
	Org       *string   `placeholder:"ODS" help:"The organisation that has been asked to be the guarantor."`
	Own       bool      `help:"Record that they have their own home, so they need no further bed. Their support continues."`
}

// Run notes what is given, and shows it.
func (c *nextHomeCmd) Run(e *cli.Env) error {
	return withJourneys(e, []string{c.Arrival}, func(_ *sqlite.Store, j *arrivals.Journey) ([]command.Command, error) {
		h := j.Home
		if h.From = cmp.Or(c.From, h.From); c.State != nil {
			h.State = cli.EnumByName(*c.State, core.HomeNotNeeded)
		}
		if c.Guarantor != nil {
			h.Guarantor = cli.EnumByName(*c.Guarantor, core.GuarantorNotNeeded)
		}
		if c.Org != nil {
			org, err := e.Organisation(*c.Org)
			if err != nil {
				return nil, err
			}
			h.Org, h.Guarantor = string(org), cmp.Or(h.Guarantor, core.GuarantorAsked)
		}
		switch {
		case c.Own && h != j.Home:
			return nil, cli.UsageError{Err: errors.New("--own cannot be used with other options")}
		case c.Own:
			return []command.Command{arrivals.RecordOwnHome{Arrival: j.Arrival}}, nil
		case h == j.Home && c.State == nil:
			return nil, nil
		}
		return []command.Command{arrivals.PlanNextHome{Arrival: j.Arrival, Home: h}}, nil
	}, func(j *arrivals.Journey) error {
		h := j.Home
		return e.Answer(struct {
			Arrival   string    `json:"arrival"`
			StayEnds  core.Date `json:"stay_ends,omitzero"`
			State     string    `json:"state"`
			From      core.Date `json:"from,omitzero"`
			Guarantor string    `json:"guarantor"`
			Org       string    `json:"org,omitempty"`
		}{cli.IDText(j.Arrival), j.StayEnds, h.State.String(), h.From, h.Guarantor.String(), h.Org}, func(p *cli.Paper) {
			var ends, from string
			if !j.StayEnds.IsZero() && h.State != core.HomeNotNeeded {
				ends = j.StayEnds.Long()
			}
			if !h.From.IsZero() {
				from = h.From.Long()
			}
			cli.Pairs(p, "Stay ends", ends, "Next home", h.State.Label(), "From", from, "Guarantor", h.Guarantor.Label(), "Organisation", h.Org)
		})
	})
}

type stageCmd struct {
	arrivalArg
	Set *string `enum:"not_recorded,english,exams,applied,registered" help:"The stage that they have reached: ${enum}."`
}

// Run records the stage if one is given, and shows it.
func (c *stageCmd) Run(e *cli.Env) error {
	return withJourneys(e, []string{c.Arrival}, func(_ *sqlite.Store, j *arrivals.Journey) ([]command.Command, error) {
		switch {
		case !j.Confidant:
			return nil, core.Errorf(core.NotAllowed, "Only their trust’s leads and their pastoral contact can see this.")
		case c.Set == nil:
			return nil, nil
		}
		return []command.Command{j.SetStage(cli.EnumByName(*c.Set, arrivals.StageRegistered))}, nil
	}, func(j *arrivals.Journey) error {
		return e.Answer(struct {
			Stage string `json:"stage"`
		}{j.Stage.String()}, func(p *cli.Paper) { cli.Pairs(p, "Stage of registration", j.Stage.Label()) })
	})
}
