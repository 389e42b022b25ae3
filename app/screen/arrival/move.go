package arrival

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// chooseTrust asks which trust the person is moving to.
func (s *screen) chooseTrust() {
	ui.LoadOrFail(s.desk, &s.asking, s.data.Organisations, func(orgs []members.OrgRow) {
		var options []xwidget.Option
		for _, o := range orgs {
			if o.Code != s.detail.Org && (o.ValidTo.IsZero() || o.ValidTo >= core.DateOf(s.desk.Now())) {
				options = append(options, xwidget.Option{Value: o.Code, Label: o.NameText})
			}
		}
		s.askToMove(options)
	})
}

func (s *screen) askToMove(orgs []xwidget.Option) {
	d := s.detail
	choice := xwidget.NewSelect("Select an organisation", orgs, nil)
	field := xwidget.NewField("Which trust are they moving to?", "", choice)
	content := []fyne.CanvasObject{field}
	about := []string{
		"The leads at the new trust will see this person’s details, including their general note. They will choose a new workplace and team.",
		"Notes and reminders stay with their present trust.",
		"Bookings and matches continue. The trust that arranged each one still manages it, and pays any rent that it agreed to pay.",
		"Answers and private steps are not shared. If the person agrees, a lead can then select “Share with new trust”.",
	}
	toast := name(d) + " has moved to their new trust."
	if !s.desk.Me().Roles.Has(core.RoleCoordinator) {
		about = append(about, "The move takes effect when a coordinator’s computer receives this change. "+
			"Until then, you can cancel it.")
		toast = name(d) + " will move when a coordinator’s computer receives this change."
	}
	for _, words := range about {
		content = append(content, xwidget.NewText(xwidget.Body, words))
	}
	ui.ActForm{
		Title: "Move " + name(d) + " to another trust", Verb: "Move record", Cancel: "Cancel", Toast: toast, Content: content,
		Command: func() command.Command {
			if choice.Value() == "" {
				field.SetError("Select their new trust")
			}
			return arrivals.MoveArrival{Arrival: d.Arrival, Org: choice.Value()}
		},
	}.Show(s.desk)
}

// moveBanners explain a move that is waiting, or one that has taken the person from the user's trust.
func (s *screen) moveBanners(d arrivals.ArrivalDetail) (all []fyne.CanvasObject) {
	trust := s.desk.Reference().OrganisationName
	if d.MovedAway {
		all = append(all, xwidget.NewBanner(xwidget.BannerInfo, "This person has moved to "+trust(d.Org),
			"The leads there are now responsible for them, so you no longer see their name or details here. "+
				"Your trust still manages any bookings and matches that it arranged."))
	}
	if d.MovingTo == "" {
		return all
	}
	var actions []fyne.CanvasObject
	if d.Mine {
		actions = append(actions, xwidget.NewButton(xwidget.Secondary, "Cancel the move", func() {
			s.desk.Act(arrivals.MoveArrival{Arrival: d.Arrival, Org: d.Org}, ui.MoveCancelled, nil)
		}))
	}
	return append(all, xwidget.NewBanner(xwidget.BannerInfo, "This person is moving to "+trust(d.MovingTo),
		"The move will take effect when a coordinator’s computer receives this change. "+
			"Until then, "+trust(d.Org)+" is responsible for them.", actions...))
}
