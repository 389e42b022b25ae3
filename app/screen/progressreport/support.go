package progressreport

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/progress"
)

// arrived is the people behind the Support page. Its counts and its lists both come from here.
type arrived struct {
	cover  *progress.Cover
	wishes support.People // those of its people whose wishes the reader may know
	own    support.People // everyone at the trust where the reader is a lead, with their registration and why they left
}

// periodOf returns the key of the route's period, or its number of months.
func periodOf(r ui.Route) string {
	return cmp.Or(r.Get("period"), r.Get("months"), nights.PeriodRecent)
}

func readArrived(ctx context.Context, data Data, p *progress.Progress, r ui.Route) (a arrived, err error) {
	if months, notNumber := strconv.Atoi(periodOf(r)); notNumber == nil {
		a.cover, err = p.Cover(ctx, cmp.Or(months, progress.CoverMonths))
	} else {
		a.cover, err = p.CoverOf(ctx, nights.PeriodDays(periodOf(r), p.Today))
	}
	if err != nil {
		return a, err
	}
	if a.wishes, err = data.Arrived(ctx, support.Filter{Landed: a.cover.Landed, Detail: support.Wishes}); err != nil {
		return a, err
	}
	a.own, err = data.Arrived(ctx, support.Filter{Landed: core.Range{To: p.Today + 1}, Detail: support.Private})
	return a, err
}

// dueFor returns the people among whom a kind of support is counted.
func (a arrived) dueFor(step string) support.People {
	if step != support.Mentor {
		return a.cover.People()
	}
	return a.wishes
}

// steps returns the kinds of support that anyone was due.
func (a arrived) steps() []progress.Choice {
	all := append(slices.Clip(progress.CoverSteps), progress.Choice{Key: support.Mentor, Label: "Mentor, if wanted"})
	return slices.DeleteFunc(all, func(step progress.Choice) bool {
		people := a.dueFor(step.Key)
		return people.Count(step.Key).Due == 0 && people.With(step.Key, support.Unknown) == nil
	})
}

// orgs returns the organisations that have arrivals, by name.
func (a arrived) orgs() []string {
	return slices.DeleteFunc(slices.Clone(a.cover.Orgs), func(org string) bool { return len(a.cover.People().At(org)) == 0 })
}

// gap is an organisation's figure for one kind of support.
type gap struct {
	support.Count
	org  string
	step progress.Choice
}

// worstGap has no count if nobody missed anything.
func (a arrived) worstGap(orgs ...string) (worst gap) {
	for _, step := range a.steps() {
		for _, org := range orgs {
			if count := a.dueFor(step.Key).At(org).Count(step.Key); count.Compare(worst.Count) < 0 {
				worst = gap{count, org, step}
			}
		}
	}
	return worst
}

// periodChoices returns the periods of Nights, then other numbers of months.
func periodChoices(today core.Date) (all []progress.Choice) {
	for _, p := range nights.PeriodsOn(today) {
		all = append(all, progress.Choice{Key: p.Key, Label: p.Label})
	}
	for _, months := range []string{"3", "6", "24"} {
		all = append(all, progress.Choice{Key: months, Label: "Last " + months + " months"})
	}
	return all
}

func (s *screen) supportParts() []fyne.CanvasObject {
	choose := xwidget.Named("People who arrived", selectOf("", periodChoices(s.progress.Today), periodOf(s.route)))
	choose.Placeholder, choose.OnChanged = "Other dates", func(o xwidget.Option) { s.goWith("period", o.Value) }
	dates := "People who arrived " + arrivedWords(s.cover.Landed)
	top := xwidget.Row(look.Space16, xwidget.Sized(210, choose), xwidget.Grow(muted(dates)))
	all := []fyne.CanvasObject{top}
	if len(s.cover.People()) == 0 { // nobody arrived, or the reader may only see what can be shared
		all = slices.Concat(all, s.sectionCards(s.cover.Report().Sections), s.leaverCards(), s.supportWorkerCards())
		return append(all, xwidget.NewText(xwidget.Caption, progress.CoverNote))
	}
	if s.cover.Warning != "" {
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, "", s.cover.Warning))
	}
	if words := s.cover.BeforeSettle(); words != "" {
		all = append(all, xwidget.NewInsetText(words))
	}
	top.Add(xwidget.NewTag(look.Neutral, "For managers, not hosts"))
	note := "Figures are exact, and include people who have since left. Low is under 75%. Select a figure to see who missed out."
	all = append(all, parts.Card(s.supportHead(), s.supportTables(), xwidget.NewText(xwidget.Caption, note)))
	return append(slices.Concat(all, s.leaverCards(), s.supportWorkerCards()), s.folds.New("help", "Help that could be shared", func() fyne.CanvasObject {
		return xwidget.VBox(look.Space16, s.sectionCards(s.cover.HelpSections())...)
	}))
}

func arrivedWords(landed core.Range) string {
	if landed.From.IsZero() {
		return nights.PeriodWords(landed)
	}
	return "from " + nights.PeriodWords(landed)
}

// supportHead gives the worst news, and opens the people whom it is about.
func (s *screen) supportHead() fyne.CanvasObject {
	worst, leavers := s.worstGap(s.orgs()...), len(s.cover.People().Leavers())
	switch {
	case worst.Missed() > 0:
		title := fmt.Sprintf("Biggest gap: %s at %s had no %s recorded", outOf(worst.Missed(), worst.Due), s.progress.Name(worst.org), inSentence(worst.step))
		return parts.Head(title, "", xwidget.NewButton(xwidget.Secondary, "View "+plural.Count(worst.Missed(), "person", "people"), s.opener(worst.step.Key, worst.org)))
	case leavers > 0:
		return parts.Head(plural.Count(leavers, "person has", "people have")+" left their job", "", xwidget.NewButton(xwidget.Secondary, "View who left", s.opener(listLeavers, "")))
	case len(s.steps()) == 0 && s.cover.BeforeSettle() != "":
		return parts.Head("No support has been due since these guests were added", "")
	case len(s.steps()) == 0:
		return parts.Head("No support is due yet", "")
	}
	return parts.Head("Everyone has had the support below that was due", "")
}

func inSentence(step progress.Choice) string {
	return cmp.Or(map[string]string{"gp": step.Label, support.Mentor: "mentor"}[step.Key], strings.ToLower(step.Label))
}

func outOf(some, all int) string { return plural.Number(some) + " of " + plural.Number(all) }

// opener returns the action that lists the people behind a figure.
func (s *screen) opener(list, org string) func() {
	return func() {
		s.desk.Go(ui.To(ui.PageProgress).Set("period", periodOf(s.route)).Set("who", list).Set("org", org))
	}
}

// leaverCards is empty unless the reader leads a trust that someone has left.
func (s *screen) leaverCards() []fyne.CanvasObject {
	if len(s.own.Leavers()) == 0 {
		return nil
	}
	under := "At " + s.progress.Name(s.own[0].Org) + ", whenever they arrived. Do not share."
	reasons := xwidget.NewText(xwidget.Body, plural.Capital(s.own.ReasonsInWords())+".")
	return []fyne.CanvasObject{parts.Card(parts.Head("Why people left", under), reasons)}
}

// supportWorkerCards is empty unless the reader leads a trust that has medical support workers, or may have.
func (s *screen) supportWorkerCards() []fyne.CanvasObject {
	workers, unreadable := s.own.SupportWorkers(), s.own.Unreadable()
	if len(workers)+len(unreadable) == 0 {
		return nil
	}
	title, under := "Medical support workers", "At "+s.progress.Name(s.own[0].Org)+", whenever they arrived, including any who have left. Do not share."
	var view fyne.CanvasObject
	if len(workers) > 0 {
		title += ": " + outOf(len(workers.Registered()), len(workers)) + " recorded as registered"
		view = xwidget.NewButton(xwidget.Secondary, "View their stages", s.opener(listWorkers, ""))
	}
	if len(unreadable) > 0 {
		under += " This leaves out " + plural.Of(len(unreadable), "record") + " of doctors or medical support workers that you cannot read."
	}
	return []fyne.CanvasObject{parts.Card(parts.Head(title, under, view))}
}
