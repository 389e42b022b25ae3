package matching

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
)

// open lets the lead change who is asked for one person.
func (s *cohort) open(line match.Line) {
	s.hideCounting()
	rank := func(ctx context.Context) (match.Ranking, error) {
		return match.Read(ctx, s.data, match.Rank, line.Need)
	}
	ui.LoadOrFail(s.desk, &s.aside, rank, func(ranking match.Ranking) {
		if s.proposal == nil || line.Kind != s.choice.Kind {
			return
		}
		var dismiss func()
		closing := func(text string, then func()) *xwidget.Button {
			return button(text, func() {
				dismiss()
				then()
			})
		}
		wrong, ways := xwidget.NewErrorSummary(), xwidget.Flow(look.Space8, closing("View arrival", s.goes(ui.ToID(ui.PageArrival, line.Arrival))))
		content, verbs := xwidget.VBox(look.Space16, wrong), []ui.Verb{{Text: "Cancel", Kind: xwidget.Secondary}}
		available := ranking.Caution == "" && len(ranking.Candidates) > 0
		if line.Why != "" && available && s.choice.Order[line.Arrival] == nil {
			if line.Why = ""; ranking.Wish == "" {
				line.Why = "All the volunteers who could help have been suggested for other people"
			}
		}
		if ranking.Wish != "" {
			content.Add(wishBanner(ranking.Wish))
		}
		if line.Why != "" {
			content.Add(xwidget.NewText(xwidget.Body, line.Why+"."))
		}
		if line.Kind == core.OfferPickup {
			ways.Add(closing("Mark as arranged", func() { s.arrangePickup(line.Arrival, s.propose) }))
		}
		if s.choice.Order[line.Arrival] != nil {
			ways.Add(closing("Use the suggested order", func() { s.setOrder(line.Arrival, nil) }))
		}
		if available {
			list := newShortlist(s.desk)
			list.all, list.chosen, list.others = ranking.Candidates, slices.Clone(line.Volunteers), max(shownAtFirst-len(line.Volunteers), 0)
			list.show()
			content.Add(xwidget.NewText(xwidget.Muted, "If you change who is asked first, Settle may suggest different "+
				"volunteers for other people."))
			content.Add(list.box)
			verbs = append(verbs, ui.Verb{Text: "Use this order", Kind: xwidget.Primary, Do: func() bool {
				if len(list.chosen) == 0 {
					return wrong.Update(addSomeone)
				}
				s.setOrder(line.Arrival, list.offers())
				return true
			}})
		}
		content.Add(ways)
		dismiss = s.desk.Dialog(line.Kind.Label()+" for "+line.Name, xwidget.Wide(content), verbs...)
	})
}

const recruitTitle = "Volunteers to recruit"

// shortagesUntil covers every kind of help that can be matched without a time, and the chosen kind if it has one.
func shortagesUntil(ctx context.Context, progress func(done float64)) func(command.View, match.Choice) ([]match.Shortage, error) {
	return func(v command.View, chosen match.Choice) (all []match.Shortage, _ error) {
		kinds := slices.DeleteFunc(match.Kinds(), func(kind core.OfferKind) bool {
			return needsTime(kind) && (kind != chosen.Kind || chosen.At.IsZero())
		})
		for i, kind := range kinds {
			propose := match.ProposeUntil(ctx, func(done float64) { progress((float64(i) + done) / float64(len(kinds))) })
			p, err := propose(v, match.Choice{Kind: kind, At: chosen.At, From: chosen.From, To: chosen.To, Org: chosen.Org})
			if err != nil {
				return nil, err
			}
			all = append(all, p.Recruit...)
		}
		slices.SortStableFunc(all, func(a, b match.Shortage) int { return b.People - a.People })
		return all, nil
	}
}

func (s *cohort) hideCounting() {
	fill(s.counting)
	s.root.Refresh()
}

func (s *cohort) showRecruits() {
	c, scope := s.choice, "all trusts"
	if me := s.desk.Me(); c.Org != "" || !me.Roles.Has(core.RoleCoordinator) {
		scope = s.desk.Reference().OrganisationName(cmp.Or(c.Org, me.Org))
	}
	if !c.From.IsZero() || !c.To.IsZero() {
		scope += " for the arrival dates you entered"
	}
	search(s, "Checking which volunteers you need", s.counting, &s.aside, shortagesUntil, func(all []match.Shortage, err error) {
		if s.hideCounting(); err != nil {
			s.desk.Fail(err) // shows nothing after Cancel
			return
		}
		rows := []fyne.CanvasObject{xwidget.NewText(xwidget.Body, "This list shows the drivers, buddies and other regular "+
			"volunteers you need to recruit at "+scope+".")}
		for _, shortage := range all {
			rows = append(rows, titled(shortage.Who, people(shortage.People)+" waiting"))
		}
		if len(all) == 0 {
			rows = append(rows, xwidget.NewText(xwidget.Strong, "There is no shortage of volunteers at the moment."))
		}
		s.desk.Sheet(recruitTitle, xwidget.Ruled(rows...))
	})
}
