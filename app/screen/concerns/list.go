package concerns

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/speakup"
)

var stateLabels = map[speakup.State]string{speakup.New: "New", speakup.Open: "Open", speakup.Closed: "Closed"}

// showList shows the guardian's concerns.
func (s *screen) showList() {
	v, body := &view{private: true}, column(xwidget.NewText(xwidget.Muted, "Looking for concerns…"))
	v.update = func() {
		var details speakup.Details
		var warnings []string
		ui.Load(s.desk.Work(), &v.latest, func(ctx context.Context) (all []speakup.Concern, err error) {
			if all, err = s.inbox.Concerns(ctx); err == nil {
				details, err = speakup.DetailsOf(ctx, s.data, core.ID{})
			}
			if err == nil {
				warnings, err = s.inbox.Warnings(ctx, all)
			}
			return all, err
		}, func(all []speakup.Concern, err error) {
			if err != nil {
				body.Objects = []fyne.CanvasObject{ui.Failure(err, s.load)}
			} else {
				body.Objects = append(s.banners(details, warnings), s.stateCards(all)...)
			}
			s.root.Refresh()
		})
	}
	s.showView(v, xwidget.NewPageHeader("Concerns sent to you", "Check this page every working day. A concern is deleted 366 days after it is closed.",
		s.leaveButton("Back to Speak up", s.showStart)), body)
}

// banners tells the guardian if concerns do not reach this computer, reach another one, or have gone.
func (s *screen) banners(d speakup.Details, warnings []string) (banners []fyne.CanvasObject) {
	if !d.ReadsHere {
		banners = append(banners, xwidget.NewBanner(xwidget.BannerWarning, "", "New concerns are not sent to this "+
			"computer. To receive them here, select “Edit details”, then “I read concerns on this computer”.",
			xwidget.NewButton(xwidget.Secondary, "Edit details", func() { s.editDetails(s.desk.Me().Person) })))
	}
	for _, warning := range warnings {
		banners = append(banners, xwidget.NewBanner(xwidget.BannerInfo, "", warning))
	}
	return banners
}

func (s *screen) stateCards(all []speakup.Concern) (cards []fyne.CanvasObject) {
	if len(all) == 0 {
		return append(cards, xwidget.NewEmptyState(look.IconLock, "There are no concerns here",
			"This page shows concerns sent after you selected “I read concerns on this computer”. "+
				"It also shows any that were handed over to you.", nil))
	}
	var rows []fyne.CanvasObject
	for i, c := range all {
		if rows = append(rows, s.concernRow(c)); i+1 == len(all) || all[i+1].State != c.State {
			cards, rows = append(cards, xwidget.NewTitledCard(stateLabels[c.State], xwidget.Ruled(rows...))), nil
		}
	}
	return cards
}

func (s *screen) concernRow(c speakup.Concern) fyne.CanvasObject {
	start := xwidget.NewText(xwidget.Strong, strings.Join(strings.Fields(c.Messages[0].Text), " "))
	start.MaxLines = 1
	lines := xwidget.VBox(2, start, xwidget.NewText(xwidget.Muted, "Written on "+c.Written.Long()+". "+c.NextStep()+"."))
	row, today := xwidget.Row(look.Space16, xwidget.Grow(lines)), core.DateOf(s.desk.Now())
	if c.ReplyDue != 0 && c.ReplyDue < today {
		row.Add(xwidget.NewTag(look.Warning, "Reply overdue"))
	}
	read := ui.CompactButton(xwidget.Secondary, "Read concern", func() { s.showConcern(s.inbox, c) })
	row.Add(read)
	return row
}
