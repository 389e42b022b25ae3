package booking

import (
	"errors"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// act is the label and handler of a booking action.
type act struct {
	label   string
	primary bool // the expected next action
	do      func(*screen)
}

var acts = map[marketplace.BookingAction]act{
	marketplace.ActSend:     {"Send request", true, (*screen).send},
	marketplace.ActWithdraw: {"Withdraw", false, (*screen).withdraw},
	marketplace.ActAccept:   {"Accept", true, (*screen).accept},
	marketplace.ActDecline:  {"Decline", false, (*screen).decline},
	marketplace.ActConfirm:  {"Confirm booking", true, (*screen).confirm},
	marketplace.ActRelease:  {"Release nights", true, (*screen).release},
	marketplace.ActCancel:   {"Cancel booking", false, (*screen).cancel},
	marketplace.ActArrived:  {"Record arrival", true, (*screen).arrived},
	marketplace.ActLeft:     {"Record departure", true, (*screen).left},
	marketplace.ActNoShow:   {"Record no-show", false, (*screen).noShow},
	marketplace.ActMove:     {"Move to another room", false, (*screen).move},
	marketplace.ActPropose:  {"Propose a change", false, (*screen).propose},
}

// buttons returns the allowed actions, the likeliest first and primary. Changes and right to rent checks have separate
// cards.
func (s *screen) buttons() []fyne.CanvasObject {
	var all []fyne.CanvasObject
	for i, name := range s.inOrder() {
		a, ok := acts[name]
		if !ok || s.repeats(name) {
			continue
		}
		kind := xwidget.Secondary
		if i == 0 && s.primary(name) && !s.mustAnswer() && !s.b.Clearance.Stopped {
			kind = xwidget.Primary
		}
		if name == marketplace.ActAccept && !s.isHost() && s.hasHost() {
			a.label = "Record acceptance"
		}
		if name == marketplace.ActPropose && s.changesAlone() {
			a.label = "Change booking"
		}
		if name == marketplace.ActMove && s.b.moveAgreed {
			a.label = "Record move"
		}
		if name == marketplace.ActArrived && s.today() < s.b.Dates.From {
			a.label = "Record early arrival"
		}
		all = append(all, xwidget.NewButton(kind, a.label, func() { a.do(s) }))
	}
	if s.b.reinstated {
		view := func() { s.desk.Go(ui.ToID(ui.PageBooking, s.b.Fold.Corrected.ReinstatedAs)) }
		return []fyne.CanvasObject{xwidget.NewButton(xwidget.Primary, "View new booking", view)}
	}
	all = s.withLinks(append(all, s.sharedButtons()...))
	all = s.withThanks(all)
	if len(s.slips()) > 0 {
		all = append(all, xwidget.NewButton(xwidget.Secondary, correctLabel, s.correct))
	}
	return all
}

// withLinks adds the buttons that lead to other pages.
func (s *screen) withLinks(all []fyne.CanvasObject) []fyne.CanvasObject {
	own := s.ownGuest()
	if _, guest := s.sides(); guest && !s.b.TurnEnds.IsZero() && !s.b.State.Open() {
		all = append(all, xwidget.NewButton(xwidget.Primary, "View requests", func() { s.desk.Go(ui.HostsAnswers()) }))
	} else if s.mayRehouse() && !s.b.State.Open() && s.b.State != marketplace.StateCompleted && s.b.State != marketplace.StateMoved {
		kind := xwidget.Secondary
		if len(all) == 0 {
			kind = xwidget.Primary
		}
		all = append(all, xwidget.NewButton(kind, "Find another room", s.find))
	}
	if !own.IsZero() && s.b.Gap.Kind != 0 && s.b.Gap.Kind != marketplace.GapMisfit { // its buttons are on this page
		all = append(all, xwidget.NewButton(xwidget.Secondary, "View tasks", func() { s.desk.Go(ui.ToID(ui.PageArrival, own)) }))
	}
	if _, guest := s.sides(); guest && !s.isOwnRoom() && !s.b.Fold.MovedTo.IsZero() { // a host is not shown where a guest went
		all = append(all, xwidget.NewButton(xwidget.Secondary, "View new booking", func() { s.desk.Go(ui.ToID(ui.PageBooking, s.b.Fold.MovedTo)) }))
	}
	if s.b.State == marketplace.StateRequested && s.b.Fold.Consent.IsZero() && !s.isHost() && !s.isOnlooker() && !s.b.Clearance.Stopped {
		all = append(all, xwidget.NewButton(xwidget.Secondary, "Email the host", s.mail))
	}
	if _, guest := s.sides(); !guest && s.mayRehouse() && s.b.State.In(agreed...) { // the guest has moved to the user's trust
		all = append(all, xwidget.NewButton(xwidget.Secondary, "Find another room", s.offerRooms))
	}
	if !own.IsZero() && s.b.State.In(agreed...) && !s.b.Clearance.Stopped {
		kind, place := xwidget.Secondary, len(all)
		if s.packIsNext() {
			kind, place = xwidget.Primary, 0
		}
		pack := xwidget.NewButton(kind, "Create pack", func() { s.desk.Go(ui.ToID(ui.PagePack, own)) })
		all = slices.Insert(all, place, fyne.CanvasObject(pack))
	}
	return all
}

// packIsNext reports whether a confirmed booking needs nothing else before its guest travels.
func (s *screen) packIsNext() bool {
	return s.b.State == marketplace.StateConfirmed && s.b.Gap.Kind == 0 && !s.mustAnswer() && !slices.ContainsFunc(s.inOrder(), s.primary)
}

// repeats reports whether an action would record a date again. The correction form does that.
func (s *screen) repeats(a marketplace.BookingAction) bool {
	return a == marketplace.ActArrived && (s.b.State == marketplace.StateArrived || !s.b.ArrivedOn.IsZero()) ||
		a == marketplace.ActLeft && !s.b.LeftOn.IsZero()
}

// inOrder sorts the primary action first, and those that end a booking early last.
func (s *screen) inOrder() []marketplace.BookingAction {
	rank := func(a marketplace.BookingAction) int {
		switch {
		case s.primary(a):
			return 0
		case a == marketplace.ActCancel:
			return 2
		}
		return 1
	}
	can := slices.Clone(s.b.Actions)
	slices.SortStableFunc(can, func(a, b marketplace.BookingAction) int { return rank(a) - rank(b) })
	return can
}

// primary reports whether an action is the expected one now. Leaving is always allowed, but primary only once it is due.
func (s *screen) primary(a marketplace.BookingAction) bool {
	if a == marketplace.ActArrived {
		return s.b.State == marketplace.StateConfirmed && s.today() >= s.b.Dates.From
	}
	return acts[a].primary && !s.repeats(a) && (a != marketplace.ActLeft || s.today() >= s.b.Dates.To)
}

// mustAnswer reports whether a change awaits this user's answer, which is then the primary button.
func (s *screen) mustAnswer() bool { return s.can(marketplace.ActAgree) }

// question is a dialog that ends in a command: what it says, the fields that it asks for, and its verb.
type question struct {
	title  string
	body   []fyne.CanvasObject
	fields []field
	verb   string
	kind   xwidget.ButtonKind
	keep   string
	toast  string
	// command builds the command. It returns false after setting an error on a field.
	command func() (marketplace.Command, bool)
	// other is a further verb, which closes the dialog; may be empty.
	other string
	then  func()
	// done, if set, is called once the command has succeeded.
	done func()
}

// field pairs a field with the name that errors use for it.
type field struct {
	name string
	*xwidget.Field
}

// ask opens the dialog. It shows errors at their fields and closes when the command succeeds.
func (s *screen) ask(q question) {
	var all []*xwidget.Field
	for _, f := range q.fields {
		all = append(all, f.Field)
	}
	wrong := xwidget.NewErrorSummary(all...)
	content := xwidget.VBox(look.Space16, wrong)
	for _, o := range q.body {
		content.Add(o)
	}
	busy := false
	var dismiss func()
	verbs := []ui.Verb{{Text: q.keep, Kind: xwidget.Secondary}}
	if q.other != "" {
		verbs = append(verbs, ui.Verb{Text: q.other, Kind: xwidget.Secondary, Do: func() bool { q.then(); return true }})
	}
	verbs = append(verbs, ui.Verb{Text: q.verb, Kind: q.kind, Do: func() bool {
		if busy {
			return false
		}
		for _, f := range all {
			f.SetError("")
		}
		c, ok := q.command()
		if !ok {
			wrong.Update()
			return false
		}
		busy = true
		s.desk.Try(c, q.toast, func(marketplace.Receipt) {
			if dismiss(); q.done != nil {
				q.done()
			}
		}, func(err error) {
			busy = false
			refused(err, q.fields, wrong)
		})
		return false
	}})
	dismiss = s.desk.Dialog(q.title, content, verbs...)
}

// refused shows a refusal at the field that it names, or else above all fields.
func refused(err error, fields []field, wrong *xwidget.ErrorSummary) {
	if named, ok := errors.AsType[*marketplace.Error](err); ok {
		for _, f := range fields {
			if f.name == named.Field {
				f.SetError(named.Message)
				wrong.Update()
				return
			}
		}
	}
	wrong.Update(marketplace.Sentence(err))
}
