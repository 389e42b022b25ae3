package myrooms

import (
	"slices"

	"settle.example/settle/app/internal/ownpage"
	"settle.example/settle/app/internal/parts"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// addNewDates turns the task about proposed dates into a card. A new rent keeps its task, which says when it applies.
func (s *hosting) addNewDates(p *ownpage.Page, b stay) {
	now := s.desk.Now()
	open := slices.DeleteFunc(slices.Clone(b.fold.Changes), func(c marketplace.BookingChange) bool {
		return c.StateAt(marketplace.InstantOf(now)) != marketplace.ChangeOpen
	})
	if len(open) != 1 || !p.HasTask(b.Booking, marketplace.TaskAnswerChange) {
		return
	}
	change := open[0].Facts
	if change.Week != b.Week || change.Dates == b.Dates {
		return
	}
	moved := func(label string, from, to marketplace.Date) parts.Fact {
		if from == to {
			return parts.Fact{}
		}
		return parts.Fact{Label: label, Value: ownpage.Day(now, to), Detail: "instead of " + ownpage.Day(now, from)}
	}
	deadline := xwidget.NewTag(look.Warning, "Answer by "+standing.By(now, change.Deadline))
	p.Cover(marketplace.TaskAnswerChange, b.Booking)
	p.Requests = append(p.Requests, parts.Card(parts.Head("Can the dates change for "+standing.Guest(b.BookingRow)+"?", "", deadline),
		parts.Figures(moved("Would arrive", b.Dates.From, change.Dates.From), moved("Would leave", b.Dates.To, change.Dates.To)),
		xwidget.Row(0, buttonTo(s.desk, p.AcceptKind(), "View change", ui.ToID(ui.PageBooking, b.Booking)))))
}
