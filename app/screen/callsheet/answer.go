package callsheet

import (
	"context"
	"slices"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/volunteers"
)

// undoTime is how long an answer waits before it is saved. A saved answer cannot be reversed, because it holds nights,
// sends emails and asks the next reserve.
const undoTime = 10 * time.Second

// answer is what the user has recorded about a call, until it is saved.
type answer struct {
	words    string
	outcome  standing.Request // RequestWaiting if the items stay as they are
	items    []*item
	commands []command.Command // one for each item
	stop     func()            // the timer
	forget   func()            // saving when Settle closes
	saving   bool
}

func (s *screen) accept(items []*item) {
	s.hold(items, " has accepted", standing.RequestSaved, func(n *notice.Notice) command.Command { return n.Answer(true) })
}

// acceptWithNumber is for a driver whose pack should show another number, or none.
func (s *screen) acceptWithNumber(items []*item) {
	phone := xwidget.NewTextField("")
	phone.SetText(items[0].notice.Phone)
	field := xwidget.NewField("Driver’s phone number (optional)", "Leave this empty if the driver does not want a number in the arrival pack.", phone)
	accept := func(n *notice.Notice) command.Command {
		if !n.AsksDriver() {
			return n.Answer(true)
		}
		return volunteers.AcceptPairing{Pairing: n.ID, Phone: phone.Text(), NoPhone: phone.Text() == ""}
	}
	ui.ActForm{
		Title: "Record that " + items[0].notice.Who() + " has accepted?", Verb: "Record as accepted", Fields: []*xwidget.Field{field},
		Command: func() command.Command {
			var check command.Preview
			for _, it := range slices.DeleteFunc(slices.Clone(items), func(it *item) bool { return !it.notice.AsksDriver() }) {
				check.Commands = append(check.Commands, volunteers.GivePhone{Pairing: it.id, Phone: phone.Text()})
			}
			return check
		},
		Done: func(command.Receipt) {
			if len(items) == 1 && items[0].yes.book != nil {
				s.book(items[0], accept(items[0].notice))
				return
			}
			s.hold(items, " has accepted", standing.RequestSaved, accept)
		},
	}.Show(s.desk)
}

func (s *screen) decline(items []*item) {
	s.hold(items, " has declined", standing.RequestDeclined, func(n *notice.Notice) command.Command { return n.Answer(false) })
}

func (s *screen) noAnswer(items []*item) {
	s.hold(items, " did not answer", standing.RequestWaiting, func(n *notice.Notice) command.Command { return n.NoAnswer() })
}

func (s *screen) contacted(items []*item) {
	now := core.InstantOf(s.desk.Now())
	s.hold(items, " has been contacted", standing.RequestContacted, func(n *notice.Notice) command.Command { return n.Told(now) })
}

var ownAnswers = map[standing.Request]string{standing.RequestSaved: "You have accepted.", standing.RequestDeclined: "You have declined."}

// hold keeps an answer for undoTime. It is saved sooner if the user leaves the page or closes Settle.
func (s *screen) hold(items []*item, did string, outcome standing.Request, command func(*notice.Notice) command.Command) {
	if items = slices.DeleteFunc(slices.Clone(items), s.isHeld); len(items) == 0 {
		return
	}
	a := &answer{words: items[0].name + did + ".", outcome: outcome, items: items, forget: func() {}}
	if own := ownAnswers[outcome]; items[0].isOwn && own != "" {
		a.words = own
	}
	for _, it := range items {
		a.commands = append(a.commands, command(it.notice))
	}
	s.held, a.stop = append(s.held, a), s.after(undoTime, func() { s.save(a) })
	if slices.ContainsFunc(a.commands, s.desk.Sharing().Clock.Endangers) { // the shell has a question, which cannot wait
		s.save(a)
	} else {
		a.forget = s.desk.Work().BeforeClose(func(ctx context.Context) {
			for _, c := range a.commands { // an answer that has just been saved is refused
				_, err := s.data.Do(ctx, c)
				ui.LogFailure(c, err)
			}
		})
	}
	s.show()
	s.moveOn()
}

func (s *screen) isHeld(it *item) bool { return s.heldFor(it) != nil }

func (s *screen) heldFor(it *item) *answer {
	for _, a := range s.held {
		if slices.ContainsFunc(a.items, func(held *item) bool { return held.id == it.id }) {
			return a
		}
	}
	return nil
}

// outcomeWords name each answer until it is saved.
var outcomeWords = map[standing.Request]string{
	standing.RequestSaved: "Accepted", standing.RequestDeclined: "Declined", standing.RequestWaiting: "No answer", standing.RequestContacted: "Contacted",
}

func (s *screen) release(a *answer) {
	a.stop()
	a.forget()
	s.held = slices.DeleteFunc(s.held, func(held *answer) bool { return held == a })
}

// undoable returns the answers that have not started to be saved, oldest first.
func (s *screen) undoable() []*answer {
	return slices.DeleteFunc(slices.Clone(s.held), func(a *answer) bool { return a.saving })
}

// Undo implements [ui.Undoer]. It drops the latest answer and returns to its row.
func (s *screen) Undo() bool {
	all := s.undoable()
	if len(all) == 0 {
		return false
	}
	last := all[len(all)-1]
	s.release(last)
	s.show()
	if i := slices.IndexFunc(s.rows, func(r *row) bool { return r.key == last.items[0].key }); i >= 0 {
		s.grid.Select(i)
	}
	return true
}

func (s *screen) undo() {
	if !s.Undo() {
		s.desk.Toast("There is nothing to undo. To change an answer that has been saved, select “View details”.", nil)
	}
}

func (s *screen) saveAll() {
	for _, a := range s.undoable() {
		s.save(a)
	}
}

func (s *screen) save(a *answer) {
	a.stop()
	a.saving = true
	s.showHeld()
	s.saveFrom(a, 0)
}

// saveFrom saves one request at a time. In a Batch, each would be checked without the nights or seats that the others take.
func (s *screen) saveFrom(a *answer, i int) {
	if i == len(a.items) {
		s.release(a)
		if !s.closed {
			s.show()
			s.load()
		}
		return
	}
	it := a.items[i]
	s.desk.Try(caution.Shown(a.commands[i], it.warnings...), "", func(command.Receipt) {
		if a.outcome != standing.RequestWaiting && (a.outcome != standing.RequestContacted || !it.notice.NeedsAnswer()) {
			s.finish(it, a.outcome)
		}
		s.saveFrom(a, i+1)
	}, func(err error) {
		s.notSaved(it, err)
		s.saveFrom(a, i+1)
	})
}

// finish shows an outcome in place of a request, until the store has something newer to say about it.
func (s *screen) finish(it *item, outcome standing.Request) {
	done := it.withStatus(outcome)
	isSame := func(other *item) bool { return other.id == it.id }
	s.finished = append(slices.DeleteFunc(s.finished, isSame), done)
	s.items = append(slices.DeleteFunc(s.items, isSame), done)
}

// withStatus returns a copy with nothing to act on.
func (it *item) withStatus(status standing.Request) *item {
	done := *it
	done.status, done.notice, done.bed, done.search, done.warnings = status, nil, nil, nil, nil
	done.lines = it.lines[:min(1, len(it.lines))]
	return &done
}

// shownItems returns the stored items, with what the user has recorded during this visit.
func (s *screen) shownItems() (all []*item) {
	finished := map[core.ID]*item{}
	for _, it := range s.finished {
		finished[it.id] = it
	}
	for _, it := range s.items {
		if finished[it.id] != nil && it.status == standing.RequestNews {
			continue
		}
		if delete(finished, it.id); s.isHeld(it) {
			it = it.withStatus(standing.RequestUnsaved)
			it.unsaved = outcomeWords[s.heldFor(it).outcome]
		}
		all = append(all, it)
	}
	for _, it := range s.finished {
		if finished[it.id] != nil {
			all = append(all, it)
		}
	}
	return all
}

// moveOn selects the next person who needs something, once the current one has no other request to answer. It only does so
// after a key. After a button, the next person's would be under the pointer while the lead is still on the phone.
func (s *screen) moveOn() {
	isOpen := func(it *item) bool { return it.canAnswer() || it.needsCall() || it.canConfirm() }
	if r := s.current(); r == nil || slices.ContainsFunc(r.items, func(it *item) bool { return it.needsCall() || it.canAnswer() }) {
		return
	}
	if r := s.current(); r.key == s.callee { // the user only came for this call
		if !slices.ContainsFunc(r.items, isOpen) && len(s.held) == 0 { // leaving would take away Undo
			ui.Finished(s.desk)
		}
		return
	}
	for i := s.grid.Current() + 1; s.byKey && i < len(s.rows); i++ {
		if slices.ContainsFunc(s.rows[i].items, isOpen) {
			s.grid.Select(i)
			return
		}
	}
	if !slices.ContainsFunc(s.rows, func(r *row) bool { return slices.ContainsFunc(r.items, isOpen) }) {
		ui.Finished(s.desk)
	}
}
