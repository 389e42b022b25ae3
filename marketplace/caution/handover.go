package caution

import (
	"errors"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
)

// handingOver names the incidents and reminders about a guest that stay with her last lead.
func (c *checker) handingOver(team arrivals.NameTeam) error {
	a, err := c.Arrival(team.Arrival)
	if err != nil || a.Lead().IsZero() || a.Lead() == team.Person {
		return err
	}
	incidents, incidentsErr := safety.OpenIncidentsOf(c, a.ID)
	for _, x := range incidents {
		if x.Owner == a.Lead() {
			c.add(Read, x.Title+" stays with "+x.OwnerName+". To hand it over, open the incident and select “Pass to someone else”.")
		}
	}
	notes, err := diary.About(c, a.ID)
	for _, n := range slices.Backward(notes) {
		if n.Owner == a.Lead() && !n.Due.IsZero() && !n.Done {
			c.add(Read, "The reminder about "+n.AboutName+" for "+n.Due.Long()+" stays with "+n.OwnerName+". You can hand it over from their notes.")
		}
	}
	return errors.Join(incidentsErr, err)
}
