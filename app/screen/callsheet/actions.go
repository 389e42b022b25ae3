package callsheet

import (
	"slices"
	"unicode"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers/match"
)

// action is a button, and the key that also presses it while the list has the focus.
type action struct {
	label string
	key   rune // zero for none
	kind  xwidget.ButtonKind
	do    func()
	rare  bool // it goes under More
}

type actions []action

func (a *actions) add(kind xwidget.ButtonKind, label string, key rune, do func()) {
	*a = append(*a, action{label: label, key: key, kind: kind, do: do})
}

func (a *actions) addRare(label string, key rune, do func()) {
	*a = append(*a, action{label: label, key: key, kind: xwidget.Quiet, do: do, rare: true})
}

// typed runs the first action of the current row that has the key.
func (s *screen) typed(key rune) {
	all := actions{{key: 'u', do: s.undo}, {key: 's', do: s.saveAll}}
	if r := s.current(); r != nil {
		all = append(all, action{key: 'a', do: func() { s.accept(r.those((*item).canAnswer)) }})
		all = append(all, s.rowActions(r)...)
		for _, t := range s.topics(r) {
			all = append(all, s.topicActions(r, t)...)
		}
	}
	if i := slices.IndexFunc(all, func(a action) bool { return a.key == unicode.ToLower(key) }); i >= 0 {
		s.byKey = true
		all[i].do()
	}
}

// rowActions apply to all of a person's requests.
func (s *screen) rowActions(r *row) (all actions) {
	open, calls := r.those((*item).canAnswer), r.those((*item).needsCall)
	calls = slices.DeleteFunc(calls, func(it *item) bool {
		return it.notice.Introduction.Unreadable && len(it.notice.Told(core.InstantOf(s.desk.Now()))) == 0
	})
	if s.isOnlyTopic(r, (*item).canAnswer) {
		s.addAnswers(&all, xwidget.Primary, open)
	} else if len(open) > 1 {
		all.add(xwidget.Primary, "Yes to all", 'a', func() { s.accept(open) })
		all.add(xwidget.Secondary, "No to all", 'd', func() { s.decline(open) })
	}
	kind, second, contacted := xwidget.Primary, xwidget.Secondary, bookcall.Told
	needsDates := func(it *item) bool { return standing.DatesCall(s.desk, it.notice) != nil }
	if slices.ContainsFunc(r.items, (*item).isUnanswered) || slices.ContainsFunc(calls, needsDates) {
		kind, second = xwidget.Quiet, xwidget.Quiet
	}
	if slices.ContainsFunc(calls, (*item).isUnanswered) {
		contacted = "Mark as contacted"
	}
	together := slices.DeleteFunc(slices.Clone(calls), r.isToldApart)
	if len(together) > 0 && together[0].notice.OthersPhone() { // no key, because a slip would end the other trust's task
		all.add(xwidget.Quiet, together[0].notice.ContactedLabel(), 0, func() { s.contacted(together) })
	} else if len(together) > 0 {
		all.add(kind, contacted, 'm', func() { s.contacted(together) })
	}
	if len(calls) > 0 && !calls[0].notice.OthersPhone() {
		all.add(second, bookcall.NoAnswer, 'n', func() { s.noAnswer(calls) })
	}
	if s.isOnlyTopic(r, (*item).canEmail) {
		all.add(xwidget.Quiet, bookcall.EmailInstead, 'w', func() { s.writeEmail(s.topics(r)[0]) })
	}
	if slices.ContainsFunc(open, asksDriver) {
		all.add(xwidget.Quiet, "Yes, with another number", 0, func() { s.acceptWithNumber(open) })
	}
	var tries command.Batch
	for _, it := range calls {
		if it.notice.Tries.Count > 0 {
			tries.Commands = append(tries.Commands, it.notice.UndoNoAnswer())
		}
	}
	if len(tries.Commands) > 0 {
		all.add(xwidget.Quiet, "Undo no answer", 0, func() { s.desk.Act(tries, "The unanswered call has been removed.", nil) })
	}
	return all
}

// isToldApart keeps a call about something else from announcing an early departure on the host's Home.
func (r *row) isToldApart(it *item) bool {
	return len(r.items) > 1 && it.needsCall() && it.notice.LeftEarly
}

// answersAbout names the requests that a yes at the foot of the pane would accept, if the pane also shows something else.
func answersAbout(r *row) string {
	open := r.those((*item).canAnswer)
	if len(open) == len(r.items) || len(open) < 2 && !slices.ContainsFunc(open, asksDriver) {
		return ""
	}
	const mostNamed = 3
	titles := distinct(open, func(it *item) []string { return []string{it.title()} })
	if more := len(titles) - mostNamed; more > 0 {
		titles = append(titles[:mostNamed], plural.Of(more, "other request"))
	}
	return "Their answer about: " + plural.And(titles)
}

func asksDriver(it *item) bool { return it.canAnswer() && it.notice.AsksDriver() }

func (it *item) canEmail() bool { return it.needsCall() && !it.notice.Contact.MailOff }

// isOnlyTopic reports whether the row has one topic, which passes a test. Otherwise a button at the foot of the pane could
// appear under the wrong one.
func (s *screen) isOnlyTopic(r *row, test func(*item) bool) bool {
	return test(r.first()) && len(s.topics(r)) == 1 && len(r.those(test)) == len(r.items)
}

func (s *screen) addAnswers(all *actions, kind xwidget.ButtonKind, items []*item) {
	if len(items) == 1 && items[0].yes.book != nil {
		s.addBooking(all, kind, items[0])
		return
	}
	yes, no := "They said yes", bookcall.SaidNo
	if items[0].yes.stop != "" {
		yes = bookcall.SaidYesHold
	}
	if items[0].isOwn || items[0].notice.OfTrust {
		yes, no = "Accept", "Decline"
	}
	all.add(kind, yes, 'a', func() { s.accept(items) })
	all.add(xwidget.Secondary, no, 'd', func() { s.decline(items) })
}

func (s *screen) writeEmail(t topic) { standing.EmailNotice(s.desk, t.notice(), nil) }

func (s *screen) topicActions(r *row, t topic) (all actions) {
	it := t[0]
	if it.canAnswer() && !s.isOnlyTopic(r, (*item).canAnswer) {
		s.addAnswers(&all, xwidget.Secondary, t)
	}
	if r.isToldApart(it) {
		all.add(xwidget.Secondary, "I have told them this", 0, func() { s.contacted(t) })
	}
	if it.canEmail() && !s.isOnlyTopic(r, (*item).canEmail) {
		all.addRare(bookcall.EmailInstead, 'w', func() { s.writeEmail(t) })
	}
	if len(t) == 1 {
		return append(all, s.itemActions(it)...)
	}
	all.add(xwidget.Quiet, "Show each guest", 'v', func() {
		s.pane.separate = r.key
		s.showPane()
	})
	return all
}

func (s *screen) itemActions(it *item) (all actions) {
	if it.cover.Do != nil {
		all.add(xwidget.Secondary, it.cover.Label, 0, ui.WayButton(s.desk, it.cover).OnTapped)
	}
	if call := standing.DatesCall(s.desk, it.notice); call != nil && it.needsCall() {
		all.add(xwidget.Primary, ui.AgreeDates, 0, call)
	}
	if it.stillGo != nil {
		all.add(xwidget.Secondary, "Driver can still go", 0, func() { s.desk.Act(it.stillGo, "The pickup has been moved to the new landing.", nil) })
	}
	if it.bed != nil {
		s.addBedActions(&all, it)
	}
	if it.search != nil {
		s.addSearchActions(&all, it.search)
	}
	if it.status == standing.RequestToFollowUp && !it.id.IsZero() { // that is done on its own page
		all.add(xwidget.Quiet, "View details", 'v', s.goes(it.page()))
	} else if !it.id.IsZero() {
		all.addRare("View details", 'v', s.goes(it.page()))
	} else if it.bed != nil && !it.bed.Booking.IsZero() {
		all.add(xwidget.Quiet, "View booking", 'v', s.goes(ui.ToID(ui.PageBooking, it.bed.Booking)))
	}
	if it.bed != nil || it.guest != "" && !it.arrival.IsZero() {
		all.addRare("View arrival", 'v', s.goes(ui.ToID(ui.PageArrival, it.arrival)))
	}
	if len(stopsOf([]*item{it})) > 0 {
		all.addRare("Stop looking", 0, func() { s.stop([]*item{it}) })
	}
	return all
}

func (s *screen) goes(to ui.Route) func() { return func() { s.desk.Go(to) } }

func (s *screen) addBedActions(all *actions, it *item) {
	b := it.bed
	if it.canConfirm() {
		all.add(xwidget.Secondary, "Confirm booking", 'c', func() { s.confirm(it) })
	}
	if b.Lacks.Address && b.mayEdit {
		all.add(xwidget.Secondary, "Enter address", 'e', func() {
			form := ui.AddressForm(rooms.GiveAddress{Rooms: []core.ID{b.Room}})
			form.Title += " of “" + b.RoomTitle + "”"
			form.Show(s.desk)
		})
	}
	if b.NextBest != nil {
		all.add(xwidget.Secondary, "Request next best room", 0, func() { s.desk.Act(b.NextBest, "The room has been requested.", nil) })
	}
}

func (s *screen) addSearchActions(all *actions, search *match.Search) {
	switch {
	case search.AcceptedTwice():
		for _, a := range search.Open {
			all.add(xwidget.Secondary, "Cancel "+a.Name+"’s help", 0, func() { standing.ReleaseVolunteer(s.desk, *search, a) })
		}
	case search.State == bookings.CallRanOut:
		all.add(xwidget.Secondary, "Find other volunteers", 'v', s.goes(ui.FindVolunteer(search.Need)))
	default:
		all.addRare("View search", 0, s.goes(ui.FindVolunteer(search.Need)))
	}
}

// stopsOf returns a command for each search that is still running.
func stopsOf(items []*item) (all []command.Command) {
	isRunning := func(s bookings.CallState) bool { return s == bookings.CallAsking || s == bookings.CallRanOut }
	listed := map[command.Command]bool{}
	for _, it := range items {
		var stop command.Command
		if it.bed != nil && isRunning(it.bed.State) {
			stop = bookings.StopCalls{Arrival: it.bed.Arrival}
		} else if it.search != nil && isRunning(it.search.State) {
			stop = match.StopSearch{Arrival: it.search.Arrival, Kind: it.search.Kind}
		}
		if stop != nil && !listed[stop] {
			all, listed[stop] = append(all, stop), true
		}
	}
	return all
}

// found returns the items that pass the filter.
func (s *screen) found() (all []*item) {
	for _, r := range s.rows {
		all = append(all, r.found...)
	}
	return all
}

func (s *screen) stop(items []*item) {
	s.saveAll() // an acceptance must not find its request withdrawn
	stops := stopsOf(items)
	title := "Stop the " + plural.Count(len(stops), "search", "searches") + " in this list?"
	if len(items) == 1 {
		title = "Stop this search for " + items[0].guest + "?"
	}
	s.desk.Ask(ui.Question{
		Title: title, Verb: "Withdraw requests", Keep: "Keep requests", Destructive: true,
		Body: "Unanswered requests will be withdrawn and nobody else will be asked. Requests that have already been accepted are not affected.",
	}, func() { s.desk.Act(command.Batch{Commands: stops}, "The requests have been withdrawn.", nil) })
}
