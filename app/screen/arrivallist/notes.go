package arrivallist

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
)

// briefNotesCell is the Notes column on the screen. Late steps and wishes for help would be on most rows, so they are only
// shown if nothing else is missing, or the reader has come to follow them up.
func (s *screen) briefNotesCell(p *roster.Person) xwidget.Cell {
	isHelp := func(l arrivals.Lack) bool { return l.Want == arrivals.WantHelp }
	isCommon := func(l arrivals.Lack) bool { return isHelp(l) || l.Want == arrivals.WantSteps }
	lacks := slices.DeleteFunc(slices.Clone(p.Lacks), isCommon)
	if len(lacks) > 0 && s.leads() && periodOf(s.route) != standing.InNeedPeriod {
		return s.notesCell(p, lacks, "")
	}
	lacks = slices.DeleteFunc(slices.Clone(p.Lacks), isHelp)
	if wishes := len(p.Lacks) - len(lacks); wishes > 1 {
		return s.notesCell(p, append(lacks, arrivals.Lack{Label: fmt.Sprintf("waiting for %d types of help", wishes)}), "")
	}
	return s.notesCell(p, p.Lacks, "")
}

// notesCell says that someone is ready to travel, and lists those of their lacks that have no column.
func (s *screen) notesCell(p *roster.Person, lacks []arrivals.Lack, advice string) xwidget.Cell {
	var labels []string
	for _, m := range slices.Backward(s.checks[p.Arrival].Missing) {
		if m.Detail != "" {
			labels = append(labels, "Missing from pack: "+m.Detail)
		}
	}
	for _, l := range lacks {
		misfit := l.Gap != nil && l.Gap.Kind == core.GapMisfit // it may be about help that has no column
		if _, inColumn := p.Ready[l.Want]; !inColumn && (l.Want != arrivals.WantTidying || p.Ready == nil || misfit || l.Reported) {
			labels = append(labels, l.Title())
		}
	}
	labels = append(labels, s.openNotes[p.Arrival], advice) // after the warnings, which a long note would hide
	labels = slices.DeleteFunc(labels, func(label string) bool { return label == "" })
	switch {
	case s.checks[p.Arrival].IsReady():
		return xwidget.Cell{Text: travel.Ready, Bold: true, Secondary: dotted(append(labels, p.Private.Notes...))}
	case len(labels) == 0:
		return xwidget.Cell{Text: dotted(p.Private.Notes)}
	}
	return xwidget.Cell{Text: dotted(labels), Secondary: dotted(p.Private.Notes)}
}

// loadNotes fills in the Notes column afterwards, so that the grid does not wait for it.
func (s *screen) loadNotes() {
	people := roster.IDs(slices.DeleteFunc(slices.Clone(s.shown), func(p *roster.Person) bool { return !p.Complete }))
	read := func(ctx context.Context) (map[core.ID]string, error) {
		return safety.ReadAll(ctx, s.data, func(v command.View) (map[core.ID]string, error) { return diary.Latest(v, people) })
	}
	ui.Load(s.desk.Work(), &s.notesLoad, read, func(notes map[core.ID]string, err error) {
		if err != nil {
			s.put(ui.Failure(err, s.load))
		} else if !maps.Equal(notes, s.openNotes) {
			s.openNotes = notes
			s.show()
		}
	})
}
