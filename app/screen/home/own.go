package home

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/today"
)

// readSections shows a section's failure on the page, so that it hides no task.
func (s *screen) readSections(ctx context.Context, me command.Me) (all []func(*cards.OwnPage)) {
	if me.AlwaysOn {
		return nil
	}
	for _, section := range s.sections {
		add, err := section.Read(ctx, me)
		if err != nil {
			add = func(p *cards.OwnPage) { p.Warnings = append(p.Warnings, ui.Failure(err, s.load)) }
		}
		all = append(all, add)
	}
	return all
}

// loadRepayments warns a lead who also hosts. It follows their tasks, so that it does not delay them.
func (s *screen) loadRepayments() {
	me := s.desk.Me()
	if !me.Roles.Has(core.RoleHost) {
		return
	}
	read := func(ctx context.Context) (payment.Amounts, error) { return s.data.HostRent(ctx, me.Person) }
	ui.Load(s.desk.Work(), &s.rentLoad, read, func(rent payment.Amounts, _ error) { // My rooms reports the error
		if warnings := cards.Repayments(s.desk, rent); len(warnings) > 0 || s.repay.Visible() {
			s.repay.Objects, s.repay.Hidden = warnings, len(warnings) == 0
			s.page.Refresh()
		}
	})
}

// ownPage shows the cards of the sections, and the tasks that no card covers.
func (s *screen) ownPage(d pageData) fyne.CanvasObject {
	s.header.SetTitle(greeting(s.desk.Now(), s.desk.Me().Name), s.date())
	p := &cards.OwnPage{Agenda: d.Agenda, Reload: s.load}
	for _, add := range d.sections {
		add(p)
	}
	d.leaveOut(p.Covers)
	p.Warnings = append(s.banners(d), p.Warnings...)
	p.Urgent = taskCard("Today", s.todayRows(d))
	p.Tasks = slices.Concat(taskCard("Your tasks", s.lineRows(d, anyLine)), p.Tasks, taskCard("Coming up", s.comingRows(d)))
	p.People = append(p.People, taskCard("Get started", s.firstSteps(d.Summary, p.IsIdle() && s.mainJob == nil))...)
	if p.IsIdle() {
		p.Tasks = append(p.Tasks, s.noRequests(len(p.Offers) > 0))
	}
	p.Rest = slices.Concat(p.Rest, s.quietCard(d), s.pastoralCard(d))
	if d.StayingNow > 0 && !s.desk.Me().Roles.Has(core.RoleHost) || visibility.Figures.OpenTo(s.desk.Me().Roles) {
		p.Offers = append(p.Offers, s.figures(d))
	}
	return p.Content()
}

func (d *pageData) leaveOut(covered func(command.Task) bool) {
	all := len(d.First)
	d.First = slices.DeleteFunc(slices.Clone(d.First), covered)
	if len(d.First) < all { // the rest of today's tasks have a card or a row too
		d.Urgent = len(d.First)
	}
	d.BelowBeds = 0
	d.Lines = slices.DeleteFunc(slices.Clone(d.Lines), func(l today.Line) bool {
		if l.Only != nil {
			return covered(*l.Only)
		}
		return !slices.ContainsFunc(d.Counted[l.Kind], func(id core.ID) bool { return !covered(command.Task{Kind: l.Kind, About: id}) })
	})
	d.FirstSteps = slices.DeleteFunc(slices.Clone(d.FirstSteps), covered)
	d.Coming = slices.DeleteFunc(slices.Clone(d.Coming), func(c today.Coming) bool { return covered(c.Task) })
}

// noRequests invites someone who has offered nothing to do so.
func (s *screen) noRequests(hasOffered bool) fyne.CanvasObject {
	switch {
	case s.desk.Me().Roles.Has(core.RoleGuardian | core.RoleRegistrar):
		return s.noTasks()
	case s.desk.Me().AlwaysOn:
		return parts.Card(parts.Head("This is an always-on computer", "Keep Settle running, so that colleagues can share their changes."))
	case hasOffered:
		return parts.Card(parts.Head("You have no tasks today", "New requests will appear here."))
	}
	return xwidget.NewCard(xwidget.NewEmptyState(look.IconWelcome, "You have no tasks today",
		"You could offer a new colleague a spare room, meet them at the airport or be their buddy. You can decline any request.",
		xwidget.NewButton(xwidget.Primary, "Offer a room or help", s.chooseOffer)))
}

func (s *screen) ownHelp() []ui.HelpSection {
	all := []ui.HelpSection{{Heading: "Your Home page", Body: "Your tasks, requests, guests and offers are all on this page. " +
		"The number beside Home in the menu counts what is urgent, or due by midday on the next weekday."}}
	if s.desk.Me().Roles.Has(core.RoleGuardian) {
		all = append(all, ui.HelpSection{Heading: "Concerns", Body: concernsAreElsewhere})
	}
	for _, section := range s.sections {
		all = append(all, section.Help()...)
	}
	return append(all, keyboardHelp)
}
