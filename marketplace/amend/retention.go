package amend

import (
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// SetRetention sets how long an organisation keeps its arrivals' details. Existing entries keep their deletion date.
type SetRetention struct {
	Org  string
	Days int
}

// Decide implements [command.Command].
func (c SetRetention) Decide(v command.View) ([]core.Draft, error) {
	sys := v.System()
	switch err := command.CheckOrg(sys, c.Org); {
	case err != nil:
		return nil, err
	case !v.Actor().Speaks(c.Org):
		return nil, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can change how long details are kept. Ask one of them.", command.OrgLabel(c.Org))
	case c.Days < core.MinRetention || c.Days > core.MaxRetention:
		return nil, core.Errorf(core.Invalid, "Enter the number of days to keep personal details. It must be between %d and %s.", core.MinRetention, plural.Number(core.MaxRetention)).On("days")
	case c.Days == sys.Retention(c.Org):
		return nil, nil
	}
	return []core.Draft{{Fact: &core.RetentionSet{System: sys.ID, Org: c.Org, Days: c.Days}}}, nil
}
