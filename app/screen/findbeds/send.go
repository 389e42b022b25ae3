package findbeds

import (
	"context"
	"fmt"
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const howHostsAreAsked = "You will need to phone any hosts who do not use Settle and cannot be emailed. " +
	"They will be listed on the Requests page. If a host declines or does not answer in time, Settle will request the " +
	"next reserve room."

func (s *screen) askHosts() {
	p := s.proposal
	if p == nil { // the press itself ended an edit of a limit
		return
	}
	standing.NotesBefore(s.desk, s.data, &s.aside, command.Batch{Commands: p.Calls()}, func(notes string) {
		if s.proposal == p {
			s.planAndAsk(p, notes)
		}
	})
}

func (s *screen) planAndAsk(p *cohort.Proposal, notes string) {
	if len(phonecall.OwnRoomsAmong(p)) == 0 {
		s.askToRequest(p, &phonecall.CohortPlan{Commands: p.Calls()}, notes)
		return
	}
	ui.Load(s.desk.Work(), &s.aside, func(ctx context.Context) (*phonecall.CohortPlan, error) {
		return phonecall.PlanCohort(ctx, s.data, p)
	}, func(plan *phonecall.CohortPlan, err error) {
		switch {
		case s.proposal != p:
		case err != nil:
			s.desk.Fail(err)
		case plan.Own == 0:
			s.askToRequest(p, plan, notes)
		default:
			s.askToBook(p, plan, notes)
		}
	})
}

func (s *screen) askToRequest(p *cohort.Proposal, plan *phonecall.CohortPlan, notes string) {
	body := howHostsAreAsked + " Nothing is booked until you confirm."
	if n := len(plan.Commands); n > countHosts(p) {
		body = fmt.Sprintf("There are %d requests, so some hosts will get more than one. %s", n, body)
	}
	question := ui.Question{Title: s.ask.Text + "?", Body: withWarnings(body, p, plan) + notes, Verb: "Send requests", Keep: "Not yet"}
	s.desk.Ask(question, func() { s.send(p, plan) })
}

func (s *screen) askToBook(p *cohort.Proposal, plan *phonecall.CohortPlan, notes string) {
	verb := "Book " + plural.Count(plan.Own, "room", "rooms")
	body := "You can book the trust’s own rooms without a request. " +
		"If another computer manages a room’s calendar, that booking will wait until it has checked the nights."
	if others := len(plan.Commands) - plan.Own; others > 0 {
		verb += fmt.Sprintf(" and request %d", others)
		body += "\n\n" + howHostsAreAsked
	}
	sending := func(plan *phonecall.CohortPlan) func() bool {
		return func() bool {
			s.send(p, plan)
			return true
		}
	}
	s.desk.Dialog(verb+"?", xwidget.NewText(xwidget.Body, withWarnings(body, p, plan)+notes),
		ui.Verb{Text: "Not yet", Kind: xwidget.Secondary},
		ui.Verb{Text: "Only send requests", Kind: xwidget.Secondary, Do: sending(&phonecall.CohortPlan{Commands: p.Calls()})},
		ui.Verb{Text: verb, Kind: xwidget.Primary, Do: sending(plan)})
}

func withWarnings(body string, p *cohort.Proposal, plan *phonecall.CohortPlan) string {
	body = strings.TrimSpace(body + " " + plan.ToCheck())
	body = strings.TrimSpace(body + " " + unapproved(p))
	if _, _, without := p.Counts(); without > 0 {
		body += fmt.Sprintf(" %s still without a bed for some or all of their stay.", plural.Count(without, "person is", "people are"))
	}
	return body
}

func (s *screen) send(p *cohort.Proposal, plan *phonecall.CohortPlan) {
	s.desk.Act(plan.Command(), "", func(command.Receipt) {
		words := plan.Outcome("room", "requested")
		if before := len(plan.Commands) - plan.Done - len(plan.Refused); before > 0 {
			words += fmt.Sprintf(" Rooms had already been arranged for another %d.", before)
		}
		s.desk.Toast(words, nil)
		if len(plan.Refused) > 0 {
			s.place()
			return
		}
		s.choice.Pins = s.pinsBut(func(id core.ID) bool { return p.LineOf(id) != nil })
		if s.remember(); len(s.choice.Arrivals) > 0 {
			s.desk.Back() // to the selection, which may need drivers and buddies next
			return
		}
		s.seeAnswers()
	})
}
