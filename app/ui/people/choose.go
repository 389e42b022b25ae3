package people

import (
	"context"

	"settle.example/settle/app/internal/deskwork"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/safetyforms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// peopleSuggested is how many names a search offers.
const peopleSuggested = 30

// chooseReported asks who a new incident is about: a member, or an arrival.
func (s *screen) chooseReported() {
	var filter marketplace.ArrivalFilter
	if !s.coordinates() {
		filter.Org = s.desk.Me().Org
	}
	deskwork.Load(s.desk, &s.opening, func(ctx context.Context) ([]marketplace.ArrivalRow, error) {
		return s.source.Arrivals(ctx, filter)
	}, func(arrivals []marketplace.ArrivalRow) {
		options := s.otherMembers()
		for _, a := range arrivals {
			if a.Name != "" {
				options = append(options, xwidget.Option{Value: a.Arrival.String(), Label: a.Name, Note: "Arrival, " + a.At.Date().Long()})
			}
		}
		s.choosePerson("Report a problem", "Who is it about?", "If it happened during a stay or a match, record it from that "+
			"booking or match instead. The guest’s leads can then read it.", options,
			func(id marketplace.ID, _ string) { s.report(id) })
	})
}

func (s *screen) chooseStopped() {
	s.choosePerson("Stop placements", "Which host or volunteer?", "To stop placements in a room that has no private "+
		"host, open the room’s page.",
		s.otherMembers(), func(id marketplace.ID, name string) { safetyforms.Stop(s.desk, id, name, nil) })
}

// choosePerson asks for one of many people, and closes before it calls then.
func (s *screen) choosePerson(title, question, hint string, options []xwidget.Option, then func(id marketplace.ID, name string)) {
	person := xwidget.NewLookup("Search by name", func(typed string) (found []xwidget.Option) {
		for _, o := range options {
			if len(found) < peopleSuggested && matches(typed, o.Label) {
				found = append(found, o)
			}
		}
		return found
	}, nil)
	f := xwidget.NewField(question, hint, person)
	var dismiss func()
	dismiss = s.desk.Dialog(title, xwidget.VBox(look.Space16, f), ui.Verb{Text: "Cancel", Kind: xwidget.Secondary},
		ui.Verb{Text: "Continue", Kind: xwidget.Primary, Do: func() bool {
			id, err := marketplace.ParseID(person.Chosen.Value)
			if err != nil || id.IsZero() {
				f.SetError("Select a person.")
				return false
			}
			dismiss()
			then(id, person.Chosen.Label)
			return false
		}})
}

// otherMembers returns an option for every member except the user.
func (s *screen) otherMembers() (options []xwidget.Option) {
	for _, m := range s.all.members {
		if !m.This {
			options = append(options, xwidget.Option{Value: m.Person.ID.String(), Label: nameOf(m), Note: s.all.orgs.Name(m.Person.Org)})
		}
	}
	return options
}
