package support

import (
	"slices"

	"settle.example/settle/marketplace"
)

// Mentor is the key of a mentor for those who asked for one. It is not a step of any journey.
const Mentor = "mentor"

// wishes counts a mentor for someone who asked for one.
func (r *Record) wishes() (p Person, _ error) {
	plan := marketplace.PlanOf(r.beforeClosing())
	help, err := plan.WantedHelp(r.Template, r.Open)
	i := slices.IndexFunc(help, func(h marketplace.WantedHelp) bool {
		return h.Kind == marketplace.OfferMentor && h.State != marketplace.HelpSilent
	})
	switch {
	case i < 0:
	case help[i].State == marketplace.HelpArranged:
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
	if facts.Group != "msw" && facts.Route != marketplace.RouteMSW {
		_, readable := fields[marketplace.FieldGivenName]
		return Person{Unreadable: !readable && facts.Group == "doctor"}, nil // a doctor's route is encrypted
	}
	j, err := marketplace.JourneyOf(r.JourneyInput)
	return Person{SupportWorker: j.HasStages(), Stage: j.Stage, Unreadable: !j.HasStages()}, err
}
