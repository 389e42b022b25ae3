package people

import (
	"cmp"
	"context"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/safety"
)

// peopleSuggested is how many names a search offers.
const peopleSuggested = 30

// reportable is who a new incident can be about, apart from members.
type reportable struct {
	arrivals []guests.ArrivalRow
	stays    []bookings.BookingRow
}

func (s *screen) readReportable(ctx context.Context, org string) (r reportable, err error) {
	r.arrivals, err = s.data.Arrivals(ctx, guests.ArrivalFilter{Org: org})
	if err != nil {
		return r, err
	}
	open := []core.BookingState{core.StateConfirmed, core.StateArrived}
	r.stays, err = s.data.Bookings(ctx, bookings.BookingFilter{GuestOrg: org, States: open})
	return r, err
}

// chooseReported asks who a new incident is about. A guest is offered with each of her homes, whose form asks whether it
// is about her or the host. A report on her alone would stop nobody if she is afraid there.
func (s *screen) chooseReported() {
	var org string
	if !s.coordinates() {
		org = s.desk.Me().Org
	}
	read := func(ctx context.Context) (reportable, error) { return s.readReportable(ctx, org) }
	ui.LoadOrFail(s.desk, &s.opening, read, func(r reportable) {
		options, isStay, hasStay := s.otherMembers(), map[core.ID]bool{}, map[core.ID]bool{}
		for _, b := range r.stays {
			isStay[b.Booking], hasStay[b.Arrival] = true, true
			home := cmp.Or(b.HostName, b.RoomTitle) + ", from " + b.Dates.From.Short()
			options = append(options, xwidget.Option{Value: b.Booking.String(), Label: cmp.Or(b.Sharers, b.Guest), Note: "Guest of " + home})
		}
		for _, a := range r.arrivals {
			if a.Name != "" && !hasStay[a.Arrival] {
				options = append(options, xwidget.Option{Value: a.Arrival.String(), Label: a.Name, Note: "Arrival, " + a.At.Date().Long()})
			}
		}
		const hint = "If a guest does not feel safe in their room, select the guest. For a problem with a volunteer’s help, use that match instead."
		s.choosePerson("Report a problem", "Who is it about?", hint, options, func(id core.ID, _ string) {
			if isStay[id] {
				s.report(safety.Report{Booking: id})
			} else {
				s.report(safety.Report{Person: id})
			}
		})
	})
}

func (s *screen) chooseStopped() {
	s.choosePerson("Stop placements", "Which host or volunteer?", "To stop placements in a room that has no private "+
		"host, open the room’s page.",
		s.otherMembers(), func(id core.ID, name string) { forms.StopPlacements(s.desk, id, name, nil) })
}

// choosePerson asks for one of many people, and closes before it calls then.
func (s *screen) choosePerson(title, question, hint string, options []xwidget.Option, then func(id core.ID, name string)) {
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
			id, err := core.ParseID(person.Chosen.Value)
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
