package support

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

// Mentor is the key of a mentor for those who asked for one. It is not a step of any journey.
const Mentor = "mentor"

// wishes counts a mentor for someone who asked for one.
func (r *Record) wishes() (p Person, _ error) {
	plan := arrivals.PlanOf(r.beforeClosing())
	help, err := plan.WantedHelp(r.Template, r.Open)
	i := slices.IndexFunc(help, func(h arrivals.WantedHelp) bool {
		return h.Kind == core.OfferMentor && h.State != arrivals.HelpSilent
	})
	switch {
	case i < 0:
	case help[i].State == arrivals.HelpArranged:
		p.Steps = []Step{{Mentor, Received}}
	case help[i].Due < r.until():
		p.Steps = []Step{{Mentor, Missed}}
	}
	return p, err
}

// registration reads what only the leads of the person's own trust may know.
func (r *Record) registration() (p Person, _ error) {
	fields, err := r.Arrival.Opened(r.Open)
	if err != nil {
		return p, err
	}
	facts := r.Arrival.Facts.Unsealed(fields)
	if facts.Group != "msw" && facts.Route != core.RouteMSW {
		_, readable := fields[core.FieldGivenName]
		return Person{Unreadable: !readable && facts.Group == "doctor"}, nil // a doctor's route is encrypted
	}
	j, err := arrivals.JourneyOf(r.JourneyInput)
	return Person{SupportWorker: j.HasStages(), Stage: j.Stage, Unreadable: !j.HasStages()}, err
}
