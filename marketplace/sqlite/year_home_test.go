//go:build trials

package sqlite_test

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// A member with a computer also learns from the words on their Home.

var homePhrases = []phrase{
	says("plan", planOn, `coming to stay|may arrive|You are due to|You are a buddy|undid the (no-show|move|departure)`),
	says("plan", planOff, `no longer any need|not confirmed in time|request to .* has closed`),
	says("start", "", `buddy for .*, who arrives on \w+ (DAY)`),
	says("arrives", "", `Room: [^.]*, (DAY) to`),
	says("leaves", "", `Room: [^.]*, DAY to (DAY)`),
}

// homeOf returns the news and plans about someone's own hosting and help. A lead's other tasks are not addressed to a host.
func (w *week) homeOf(who *colleague) []command.Task {
	w.share(who)
	home := sure(who.store.Agenda(w.t.Context(), today.Query{Summary: true, Every: true, Limit: 500}))
	all := where(home.Tasks, func(t command.Task) bool {
		return t.Kind == command.TaskSeeBooking || t.Kind == command.TaskSeePairing || t.Kind == command.TaskReleaseNights || t.Kind == command.TaskAnswerPairing
	})
	for _, plan := range home.Coming {
		all = append(all, plan.Task)
	}
	known := w.agreements()
	return where(all, func(t command.Task) bool { return slices.Contains(known, t.About) && w.helperOf(t.About) == who })
}

func (w *week) readHomes() {
	w.helpRequests = nil
	for _, who := range where(w.people, w.helpsInSettle) {
		for _, task := range w.homeOf(who) {
			if task.Kind == command.TaskAnswerPairing {
				w.helpRequests = append(w.helpRequests, task.About)
				continue
			}
			inFull := strings.NewReplacer("arrives today", "arrives on "+w.today().Time().Format("Monday 2 January 2006"),
				"arrives tomorrow", "arrives on "+(w.today()+1).Time().Format("Monday 2 January 2006"))
			words := "Home: " + inFull.Replace(task.Title) + ". " + task.Detail
			for _, id := range w.namedIn(task) {
				w.hear(id, words)
				w.learn(id, understand(words, homePhrases))
			}
		}
	}
}

func (w *week) helpsInSettle(c *colleague) bool {
	return hasComputer(c) && slices.ContainsFunc(w.agreements(), func(id core.ID) bool { return w.helperOf(id) == c })
}

// namedIn includes the other cancelled places on an outing, which share a task.
func (w *week) namedIn(task command.Task) []core.ID {
	all := []core.ID{task.About}
	if !task.Outing {
		return all
	}
	first := w.match(task.About)
	for _, p := range first.offer.Pairings {
		if p.Facts.At == first.Facts.At && p.State != core.PairingAccepted {
			all = append(all, p.ID)
		}
	}
	return all
}

// leftEarly is false for a guest who went on to another booking with the same host.
func (w *week) leftEarly(b weekStay) bool {
	staysOn := func(x weekStay) bool {
		isNext := x.ID != b.ID && x.Dates.From <= b.LeftOn && b.LeftOn < x.Dates.To && (w.isPromised(x) || !x.ArrivedOn.IsZero())
		return isNext && w.hostOf(x.room) == w.hostOf(b.room) && slices.Contains(x.Facts.People, b.Guests()[0])
	}
	return !b.LeftOn.IsZero() && b.LeftOn < b.Dates.To && !b.Corrected.Removed && !b.AcceptedAt.IsZero() && !slices.ContainsFunc(w.stays(), staysOn)
}

// untoldDepartures returns those that the host has neither recorded nor been phoned about.
func (w *week) untoldDepartures() []weekStay {
	return where(w.stays(), func(b weekStay) bool { return w.leftEarly(b) && w.beliefs[b.ID]["departure"] == "" })
}

func (w *week) noteDeparture(e *core.Entry, booking core.ID, day core.Date) {
	if !booking.IsZero() && !day.IsZero() && w.authorOf(e) == w.helperOf(booking) {
		w.learn(booking, belief{"departure": day.Long()})
	}
}

func (w *week) checkHomesKeepDepartures() {
	for _, b := range w.untoldDepartures() {
		host := w.hostOf(b.room)
		if !hasComputer(host) {
			continue
		}
		for _, task := range w.homeOf(host) {
			if task.About == b.ID && task.Kind == command.TaskSeeBooking {
				w.breaks("told", "%s's Home has news after an early departure: %s", host.name, task.Title)
			}
		}
	}
}

func (w *week) checkEmailKeepsDepartures(body string) {
	for _, b := range w.untoldDepartures() {
		for _, section := range emailSection.FindAllStringSubmatch(body, -1) {
			if strings.HasPrefix(b.ID.String(), section[2]) && !strings.Contains(section[1], "new message") {
				w.breaks("told", "an email has news after an early departure: %s", section[1])
			}
		}
	}
}
