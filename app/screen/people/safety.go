package people

import (
	"context"
	"errors"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// safetyData is what one of those tabs shows.
type safetyData struct {
	view  string // the tab that it was read for
	stops []safety.Stop

	approvals []safety.Approval
	policy    safety.Policy
	statuses  map[core.ID]status

	incidents []safety.Incident

	attention   safety.Attention
	displaced   []safety.Displaced
	resumptions []safety.Resumption
}

func isSafetyView(view string) bool {
	return view == viewApprovals || view == viewIncidents || view == viewStops
}

// safeguards reports whether the user has the safety tabs.
func (s *screen) safeguards() bool {
	return s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
}

// loadSafety reads the tab that is shown, and no other.
func (s *screen) loadSafety() {
	view := s.view
	if !isSafetyView(view) && (view != viewPeople || !s.safeguards()) {
		return
	}
	ui.Load(s.desk.Work(), &s.latestSafety, func(ctx context.Context) (safetyData, error) {
		return safety.Read(ctx, s.data, readSafety, view)
	}, func(got safetyData, err error) {
		switch {
		case view != s.view:
		case err != nil:
			s.put(xwidget.VBox(0, ui.Failure(err, s.loadSafety)))
		default:
			s.safety = got
			if view != viewPeople || s.all.members != nil {
				s.fill()
			}
		}
	})
}

func readSafety(v command.View, view string) (safetyData, error) {
	got := safetyData{view: view}
	var errs [5]error
	got.stops, errs[0] = safety.Stops(v)
	if view == viewApprovals || view == viewPeople {
		got.approvals, errs[1] = safety.Approvals(v)
		got.policy, errs[2] = safety.PolicyOf(v)
		got.statuses, errs[3] = readStatuses(v, got.approvals, got.stops)
	} else {
		got.incidents, errs[1] = safety.Incidents(v)
	}
	if view == viewStops {
		got.attention, errs[2] = safety.AttentionOf(v, nil)
		got.displaced, errs[3] = safety.DisplacedGuests(v)
		got.resumptions, errs[4] = safety.Resumptions(v)
	}
	return got, errors.Join(errs[:]...)
}

func (s *screen) safetyBody() fyne.CanvasObject {
	switch {
	case s.safety.view != s.view:
		return xwidget.Middle(xwidget.NewText(xwidget.Muted, "Loading…"))
	case s.view == viewApprovals:
		return s.approvals.show(s.text.Text(), s.standing.Value())
	case s.view == viewIncidents:
		return s.incidents.show(s.text.Text())
	}
	return s.stopsBody(s.text.Text())
}

// safetyHead returns the line under a safety tab's title, and its action.
func (s *screen) safetyHead() (subtitle string, actions []fyne.CanvasObject) {
	switch {
	case s.safety.view != s.view:
		return "", nil
	case s.view == viewIncidents:
		return s.incidents.subtitle(), append(actions, xwidget.NewButton(xwidget.Primary, "Report a problem", s.chooseReported))
	case s.view == viewStops:
		return "Do not place anyone with these people",
			append(actions, xwidget.NewButton(xwidget.Secondary, "Stop placements", s.chooseStopped))
	case s.coordinates():
		actions = append(actions, xwidget.NewIconButton(xwidget.Secondary, look.IconSettings, "Approval rules", s.changePolicy))
	}
	if s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator) {
		actions = append(actions, xwidget.NewIconButton(xwidget.Secondary, look.IconPaste, "Paste an offer", s.pasteOffer))
	}
	return s.approvals.subtitle(), actions
}

func safetyHelp(view string) []ui.HelpSection {
	switch view {
	case viewApprovals:
		return []ui.HelpSection{
			{Heading: "Recording checks", Body: "Select a name, then select “Record checks”. A person is approved once all the " +
				"checks that they need have been recorded. " + onlyThatChecked},
			{Heading: "Offers that come by email", Body: "Copy the whole email, select “Paste an offer”, then import it. " +
				"Select the person’s name to see their offer or invite them. You must be a coordinator, or a lead who is also a registrar."},
			{Heading: "Several people at once", Body: "Tick each person, or search and then tick “Select all shown”. " +
				"You can record checks for people at your own trust. A coordinator can do this for any trust. " +
				"Nobody can record their own checks."},
			{Heading: "How long approval lasts", Body: "Approval lasts for 2 years from the oldest check. You get a task 60 days " +
				"before it expires. A new home needs its own visit. Rooms that a trust or university owns do not need approval."},
			{Heading: "Mistakes", Body: "Select the name, then select “Correct a mistake” to remove a check. " +
				"To change a date, record the check again."},
			{Heading: "Requiring approval", Body: "A coordinator can select “Approval rules” to require approval or change the " +
				"checks. If approval is not required, Settle only warns you about people who are not approved."},
		}
	case viewStops:
		return []ui.HelpSection{
			{Heading: "What happens when you stop placements", Body: "No lead at any trust can place anyone with the person. The stop covers all their " +
				"rooms and offers, including new ones. Nothing is cancelled, but each guest’s lead gets an urgent task."},
			{Heading: "Who knows", Body: "Leads and coordinators can see this list. It does not give reasons. Settle does not tell " +
				"the person, because a guest may still be in their home. The coordinator decides when to speak to them."},
			{Heading: "Resuming placements", Body: "Only a coordinator can resume placements, and they must add a note. " +
				"Closing an incident does not resume them."},
		}
	}
	return []ui.HelpSection{
		{Heading: "In an emergency", Body: "Call 999 if anyone is in danger. Settle keeps a record, but it does not replace your " +
			"trust’s safeguarding procedure."},
		{Heading: "Recording an incident", Body: "Select “Report a problem” on the Incidents tab, or record one from a booking " +
			"or a match. A safety incident about a host or volunteer stops placements with them immediately."},
		{Heading: "Who can read an incident", Body: "Coordinators can read it, and so can the leads at the guest’s trust. If there is " +
			"no guest, the leads at the reporter’s trust can read it. The person it is about cannot, even if they are a lead or " +
			"a coordinator."},
		{Heading: "The owner", Body: "The owner is responsible for the incident until it is closed. They can pass it to " +
			"anyone else who can read it. If nobody adds a note for 7 days, the incident appears on the Home page again."},
		{Heading: "Closing an incident", Body: "Record the outcome when you close an incident. You can reopen it later. " +
			"Closing it does not resume placements. Only a coordinator can do that."},
	}
}
