package people

import (
	"cmp"
	"context"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// maxSubjectStays bounds the latest stays that are offered, because each guest's name is decrypted.
const maxSubjectStays = 300

// subjects are what an incident could be about. An option's value is its place in corrections.
type subjects struct {
	options     []xwidget.Option
	corrections []safety.CorrectIncident
}

func (s *subjects) add(label string, c safety.CorrectIncident) {
	s.options = append(s.options, xwidget.Option{Value: strconv.Itoa(len(s.corrections)), Label: label})
	s.corrections = append(s.corrections, c)
}

func readSubjects(ctx context.Context, data IncidentData) (all subjects, _ error) {
	all.add("Not known, or already recorded separately", safety.CorrectIncident{})
	stays, err := data.Bookings(ctx, bookings.BookingFilter{Limit: maxSubjectStays, States: []core.BookingState{
		core.StateConfirmed, core.StateArrived, core.StateCompleted, core.StateEndedEarly,
	}})
	if err != nil {
		return all, err
	}
	for _, b := range stays {
		host, from := cmp.Or(b.HostName, b.RoomTitle), " from "+bookings.ShownDates(b).From.Short()
		all.add(host+", hosting "+b.Guest+from, safety.CorrectIncident{Booking: b.Booking})
		all.add(b.Guest+", guest of "+host+from, safety.CorrectIncident{Booking: b.Booking, AboutGuest: true})
	}
	members, err := data.Members(ctx)
	for _, m := range members {
		if !m.This && !m.AlwaysOn && m.Name != "" {
			all.add(m.Name+", "+command.OrgLabel(m.Person.Org), safety.CorrectIncident{Person: m.Person.ID})
		}
	}
	return all, err
}

func (p *incidentPage) loadSubjects() {
	read := func(ctx context.Context) (subjects, error) { return readSubjects(ctx, p.data) }
	ui.LoadOrFail(p.desk, &p.asking, read, p.correct)
}

func (p *incidentPage) correct(all subjects) {
	hint := "Settle copies the report to a new incident about them."
	if p.x.Kind == safety.KindSafety {
		hint += " If they are a host or volunteer, placements with them stop."
	}
	choice, why := xwidget.NewSelect("Select a person", all.options, nil), proseField(2)
	subject := xwidget.NewField("Who is it really about?", hint, choice)
	ui.ActForm{
		Title: "Correct who this incident is about", Verb: "Save correction", Cancel: "Cancel", Toast: "The incident has been corrected.",
		Body: "This report will be kept, and closed as a mistake. Placements that are stopped stay stopped until you resume them.",
		Content: []fyne.CanvasObject{
			subject.WithKey("subject"), xwidget.NewField("Reason for the correction", "", why).WithKey("text"),
			xwidget.NewText(xwidget.Muted, "Anyone who could read this report may still see it. "+
				"The person who reported it will see that it is closed, so tell them what happens next."),
		},
		Command: func() command.Command {
			i, err := strconv.Atoi(choice.Value())
			if err != nil {
				subject.SetError("Select who the incident is about.")
				return nil
			}
			c := all.corrections[i]
			c.Incident, c.Text = p.id, why.Text()
			return c
		},
	}.Show(p.desk)
}
