package home

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/layout"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// trustsShown is how many of the worst trusts the table starts with.
const trustsShown = 5

// trustTable compares the trusts. Each figure opens the people or months behind it.
func (s *screen) trustTable(d pageData) fyne.CanvasObject {
	heading := func(title string) fyne.CanvasObject { return xwidget.NewText(xwidget.Caption, title) }
	rows := []fyne.CanvasObject{tableRow(heading("Trust"), heading("Staying"), heading("Arriving in 5 weeks"),
		heading("No bed"), heading("Waiting for help"), heading(s.rentHeading()))}
	shown, label := d.ByTrust, "Only show the "+plural.Number(trustsShown)+" most urgent trusts"
	if !s.allTrusts {
		shown, label = shown[:min(len(shown), trustsShown)], "Show all "+plural.Of(len(shown), "trust")
	}
	if warning := silenceWarning(d.ByTrust); warning != "" {
		rows = slices.Insert(rows, 0, fyne.CanvasObject(xwidget.NewBanner(xwidget.BannerWarning, "", warning)))
	}
	for _, t := range shown {
		rows = append(rows, s.trustRow(d, t))
	}
	if len(d.ByTrust) > trustsShown {
		rows = append(rows, xwidget.Row(0, xwidget.NewLink(label, func() {
			s.allTrusts = !s.allTrusts
			s.load()
		})))
	}
	return ruledCard(rows)
}

// silenceWarning covers every trust, because a silent one may look too untroubled to be among the worst.
func silenceWarning(trusts []roster.Trust) string {
	silent := map[string]core.Date{}
	for _, t := range trusts {
		if !t.SilentSince.IsZero() {
			silent[assets.ShortOrgName(t.Name)] = t.SilentSince
		}
	}
	return computer.SilenceWarning(silent)
}

// tableRow takes 2 lines in a narrow window.
func tableRow(trust, staying, arriving, noBed, waiting, rent fyne.CanvasObject) fyne.CanvasObject {
	const halfLeast = 330
	evenly := func(cells ...fyne.CanvasObject) fyne.CanvasObject {
		return xwidget.Columns(len(cells), 1, look.Space8, cells...)
	}
	return xwidget.Columns(2, halfLeast, look.Space16, evenly(trust, evenly(staying, arriving)), evenly(noBed, waiting, xwidget.TopRow(0, layout.NewSpacer(), rent)))
}

func (s *screen) trustRow(d pageData, t roster.Trust) fyne.CanvasObject {
	name := assets.ShortOrgName(t.Name)
	link := func(text, meaning string, to ui.Route) *fyne.Container {
		l := xwidget.NewLink(text, func() { s.desk.Go(to) })
		l.Hint = meaning + " at " + name
		return xwidget.Flow(look.Space8, l)
	}
	count := func(n int, meaning string, group roster.Group) *fyne.Container {
		if n == 0 {
			return plainCell("0")
		}
		return link(plural.Number(n), meaning, groupRoute(group).Set("org", t.Org))
	}
	var title fyne.CanvasObject = xwidget.NewText(xwidget.Body, name)
	if slices.ContainsFunc(d.Trusts, func(work today.Trust) bool { return work.Org == t.Org }) {
		title = link(name, "Other leads’ work", listRoute(listAll).Set("trust", t.Org))
	}
	noBed, waiting := count(t.NoBed, "No bed", roster.NoBed), plainCell("0")
	switch list := ui.WaitingForHelp().Set("org", t.Org); {
	case t.Unreadable > 0 && t.Waiting == 0:
		waiting = link("Not known", "Waiting for help", list)
	case t.Unreadable > 0:
		waiting = link("At least "+plural.Number(t.Waiting), "Waiting for help", list)
	case t.Waiting > 0:
		waiting = link(plural.Number(t.Waiting), "Waiting for help", list)
	}
	if t.NoBed > 0 {
		noBed.Add(s.firstBedTag(t))
	}
	if t.Overdue > 0 {
		waiting.Add(xwidget.NewTag(look.Warning, plural.Number(t.Overdue)+" overdue"))
	}
	rent := plainCell(rentWords(t))
	if t.Rent.Unpaid() > 0 || t.NoPayer || t.Unchecked {
		rent = link(rentWords(t), s.rentHeading(), ui.To(ui.PagePayments).Set("org", t.Org))
	}
	return tableRow(title, count(t.Staying, "Staying", roster.Staying), count(t.Arriving, "Arriving in 5 weeks", roster.Arriving), noBed, waiting, rent)
}

func plainCell(text string) *fyne.Container {
	return xwidget.VBox(0, xwidget.NewText(xwidget.Muted, text))
}

func (s *screen) firstBedTag(t roster.Trust) fyne.CanvasObject {
	days, people := int(t.FirstBed-core.DateOf(s.desk.Now())), plural.Number(t.FirstBeds)
	if days <= 0 {
		return xwidget.NewTag(look.Danger, people+" tonight")
	}
	return xwidget.NewTag(look.Warning, people+t.FirstBed.Time().Format(" from 2 Jan"))
}

func (s *screen) rentHeading() string {
	day := core.DateOf(s.desk.Now()).Time()
	return "Rent unpaid to " + day.AddDate(0, 0, -day.Day()).Format("2 Jan")
}

// rentWords does not let rent that was never recorded look as if it has been paid.
func rentWords(t roster.Trust) string {
	switch unpaid := t.Rent.Unpaid(); {
	case (t.NoPayer || t.Unchecked) && unpaid > 0:
		return "At least " + unpaid.String()
	case t.NoPayer:
		return "No payer recorded"
	case t.Unchecked:
		return "Stays to check"
	case len(t.Rent) == 0:
		return "None recorded"
	default:
		return unpaid.String()
	}
}
