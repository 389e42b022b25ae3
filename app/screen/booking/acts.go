package booking

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// act is the label and handler of a booking action.
type act struct {
	label   string
	primary bool // the expected next action
	do      func(*screen)
}

var acts = map[core.BookingAction]act{
	core.ActSend:     {"Send request", true, (*screen).send},
	core.ActWithdraw: {"Withdraw", false, (*screen).withdraw},
	core.ActAccept:   {"Accept", true, (*screen).accept},
	core.ActDecline:  {"Decline", false, (*screen).decline},
	core.ActConfirm:  {"Confirm booking", true, (*screen).confirm},
	core.ActRelease:  {"Release nights", true, (*screen).release},
	core.ActCancel:   {"Cancel booking", false, (*screen).cancel},
	core.ActArrived:  {"Record arrival", true, (*screen).arrived},
	core.ActLeft:     {"Record departure", true, (*screen).left},
	core.ActNoShow:   {"Record no-show", false, (*screen).noShow},
	core.ActMove:     {"Move to another room", false, (*screen).move},
}

// toolbar sorts the actions into those that the booking's state calls for, and those under More.
type toolbar struct{ shown, more []*xwidget.Button }

// main adds the next step. Only the first is green.
func (t *toolbar) main(label string, do func()) {
	if len(t.shown) > 0 && t.shown[0].Kind == xwidget.Primary {
		t.add(true, label, do)
		return
	}
	t.shown = slices.Insert(t.shown, 0, xwidget.NewButton(xwidget.Primary, label, do))
}

func (t *toolbar) add(shown bool, label string, do func()) {
	b := xwidget.NewButton(xwidget.Secondary, label, do)
	if shown {
		t.shown = append(t.shown, b)
	} else {
		t.more = append(t.more, b)
	}
}

// buttons returns the allowed actions, the likeliest first. A proposed change and each section have their own.
func (s *screen) buttons() (all []fyne.CanvasObject) {
	if s.b.reinstated {
		view := s.opens(ui.PageBooking, s.b.Fold.Corrected.ReinstatedAs)
		return append(s.manageHere(), xwidget.NewButton(xwidget.Primary, "View new booking", view))
	}
	var t toolbar
	isMove := !s.b.movesFrom.IsZero() && !s.b.Clearance.Stopped
	if isMove {
		t.main(moveLabel, func() { s.moveFrom(s.b.movesFrom) })
	}
	for _, name := range s.b.Actions {
		inMove := isMove && (name == core.ActConfirm || name == core.ActArrived || name == core.ActMove)
		if name != core.ActCancel && !inMove {
			s.addAct(&t, name)
		}
	}
	s.addSharing(&t)
	s.addLinks(&t)
	s.addEmails(&t)
	if s.b.pay.MayChange && s.goesAhead() {
		t.add(!s.b.pay.Recorded(), "Change who pays", func() { forms.EditWhoPays(s.desk, s.b.pay) })
	}
	if s.hasWayIn() && s.b.Side != core.SideHost {
		t.add(false, "Copy address and phone", s.copyAddress)
	}
	if s.can(core.ActCancel) {
		s.addAct(&t, core.ActCancel)
	}
	all = s.manageHere()
	for _, b := range t.shown {
		all = append(all, b)
	}
	if len(s.slips()) > 0 {
		all = append(all, xwidget.NewButton(xwidget.Secondary, changeLabel, s.change))
	}
	return append(all, xwidget.NewMoreButton(t.more...))
}

func (s *screen) addAct(t *toolbar, name core.BookingAction) {
	a, ok := acts[name]
	do := func() { a.do(s) }
	switch {
	case !ok || s.repeats(name):
	case s.primary(name) && !s.mustAnswer() && !s.b.Clearance.Stopped:
		t.main(s.label(name), do)
	default:
		t.add(s.isLikely(name), s.label(name), do)
	}
}

func (s *screen) label(a core.BookingAction) string {
	switch {
	case a == core.ActAccept && !s.isHost() && s.hasHost():
		return "Record acceptance"
	case a == core.ActMove && s.b.moveAgreed:
		return "Record move"
	case a == core.ActArrived && s.today() < s.b.DueOn():
		return "Record early arrival"
	}
	return acts[a].label
}

// isLikely reports whether an action is needed often enough in this state to stay in view.
func (s *screen) isLikely(a core.BookingAction) bool {
	switch a {
	case core.ActDecline, core.ActLeft:
		return true
	case core.ActWithdraw:
		return s.b.State == core.StateDraft || s.b.Clearance.Stopped
	case core.ActNoShow:
		return s.b.DueOn() < s.today()
	case core.ActMove:
		return s.b.moveAgreed && !s.b.Clearance.Stopped || s.b.Gap.Kind == core.GapMisfit
	case core.ActCancel:
		return s.awaitsOwnAnswer() || s.b.Clearance.Stopped || s.b.Gap.Kind == core.GapClosed
	default:
		return s.primary(a)
	}
}

// addLinks adds the buttons that lead to other pages.
func (s *screen) addLinks(t *toolbar) {
	own, ended := s.ownGuest(), !s.b.State.Open()
	_, guest := s.sides()
	switch {
	case guest && ended && !s.b.TurnEnds.IsZero():
		t.main("View requests", func() { s.desk.Go(ui.HostsAnswers()) })
	case !s.mayRehouse(), ended && s.b.housed:
	case ended && !s.b.State.In(core.StateCompleted, core.StateMoved):
		if s.today() < s.b.Dates.To {
			t.main("Find another room", s.find)
		} else {
			t.add(false, "Find another room", s.find)
		}
	case !guest && s.b.State.In(agreed...): // the guest has moved to the user's trust
		t.add(true, "Find another room", s.offerRooms)
	}
	if !own.IsZero() && s.b.Gap.Kind != 0 && s.b.Gap.Kind != core.GapMisfit { // its buttons are on this page
		t.add(true, "View tasks", s.opens(ui.PageArrival, own))
	}
	if guest && !s.isOwnRoom() && !s.b.Fold.MovedTo.IsZero() { // a host is not shown where a guest went
		t.add(true, "View new booking", s.opens(ui.PageBooking, s.b.Fold.MovedTo))
	}
	switch {
	case own.IsZero() || !s.b.State.In(agreed...) || s.b.Clearance.Stopped:
	case s.packIsNext():
		t.main("Create pack", s.opens(ui.PagePack, own))
	default:
		t.add(false, "Create pack", s.opens(ui.PagePack, own))
	}
}

// packIsNext reports whether a confirmed booking needs nothing else before its guest travels.
func (s *screen) packIsNext() bool {
	return s.b.State == core.StateConfirmed && !s.b.packSent && s.b.Gap.Kind == 0 &&
		!s.mustAnswer() && !slices.ContainsFunc(s.b.Actions, s.primary)
}

// repeats reports whether an action would record a date again. The correction form does that.
func (s *screen) repeats(a core.BookingAction) bool {
	return a == core.ActArrived && (s.b.State == core.StateArrived || !s.b.ArrivedOn.IsZero()) ||
		a == core.ActLeft && !s.b.LeftOn.IsZero()
}

// primary reports whether an action is the expected one now. Leaving is always allowed, but primary only once it is due.
func (s *screen) primary(a core.BookingAction) bool {
	if a == core.ActArrived {
		return s.b.State == core.StateConfirmed && s.today() >= s.b.DueOn()
	}
	return acts[a].primary && !s.repeats(a) && (a != core.ActLeft || s.today() >= s.b.Dates.To)
}

// mustAnswer reports whether a change awaits this user's answer, which is then the primary button.
func (s *screen) mustAnswer() bool { return s.can(core.ActAgree) }
