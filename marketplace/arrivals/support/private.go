package support

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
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

// private reads what only the leads of the person's own trust may know.
func (r *Record) private() (Person, error) {
	p, err := r.registration()
	if err != nil {
		return p, err
	}
	leaving, err := arrivals.LeavingOf(r.Arrival, r.Open)
	p.LeftBecause = leaving.Because
	return p, err
}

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

// SupportWorkers returns the medical support workers.
func (all People) SupportWorkers() People {
	return all.Where(func(p *Person) bool { return p.SupportWorker })
}

// Registered returns those who are recorded as having reached the last stage.
func (all People) Registered() People {
	return all.Where(func(p *Person) bool { return p.Stage == arrivals.StageRegistered })
}

// Unreadable returns those who may be medical support workers, for all that the reader can tell.
func (all People) Unreadable() People {
	return all.Where(func(p *Person) bool { return p.Unreadable })
}

// Reason is how many people left for one reason.
type Reason struct {
	arrivals.LeavingReason
	People int
}

// ByReason counts the leavers for each reason that has any. The commonest comes first, and no known reason comes last.
func (all People) ByReason() (counts []Reason) {
	add := func(reason arrivals.LeavingReason) {
		if n := len(all.Leavers().Where(func(p *Person) bool { return p.LeftBecause == reason })); n > 0 {
			counts = append(counts, Reason{reason, n})
		}
	}
	for _, reason := range arrivals.LeavingReasons {
		add(reason)
	}
	slices.SortStableFunc(counts, func(x, y Reason) int { return y.People - x.People })
	add("")
	return counts
}

// ReasonsInWords returns "pay or living costs (2), not known (1)". It is empty if nobody has left.
func (all People) ReasonsInWords() string {
	var parts []string
	for _, reason := range all.ByReason() {
		parts = append(parts, core.LowerFirst(reason.Label())+" ("+plural.Number(reason.People)+")")
	}
	return strings.Join(parts, ", ")
}
