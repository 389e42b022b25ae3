package support

import (
	"slices"

	"settle.example/settle/marketplace"
)

// Mentor is the key of a mentor for those who asked for one. It is not a step of any journey.
const Mentor = "mentor"

// private reads what only the leads of the person's own trust may know.
func (r *Record) private() (p Person, _ error) {
	in := r.beforeClosing()
	j, err := marketplace.JourneyOf(in)
	if err != nil {
		return p, err
	}
	i := slices.IndexFunc(j.Help, func(h marketplace.WantedHelp) bool {
		return h.Kind == marketplace.OfferMentor && h.State != marketplace.HelpSilent
	})
	switch {
	case i < 0:
	case j.Help[i].State == marketplace.HelpArranged:
		p.Steps = []Step{{Mentor, Received}}
	case j.Help[i].Due < r.until():
		p.Steps = []Step{{Mentor, Missed}}
	}
	fields, err := r.Arrival.Opened(r.Open)
	facts := r.Arrival.Facts.Unsealed(fields)
	_, readable := fields[marketplace.FieldGivenName]
	if facts.Group == "msw" || facts.Route == marketplace.RouteMSW {
		p.SupportWorker, p.Stage, p.Unreadable = j.HasStages(), j.Stage, !j.HasStages()
	} else { // a doctor's route is encrypted
		p.Unreadable = !readable && facts.Group == "doctor"
	}
	return p, err
}
