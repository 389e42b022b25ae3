package capscreen

import (
	"context"
	"fmt"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
)

// namedAreas is how many areas the preview names.
const namedAreas = 3

// updatePreview shows how the form's current values would affect listed rooms.
func (f *form) updatePreview() {
	f.generation++ // drops any pending result
	defer f.content.Refresh()
	proposal, err := f.propose()
	if err != nil {
		f.preview.SetContent(core.Sentence(err))
		return
	}
	f.preview.SetContent("Checking listed rooms…")
	f.countRooms(proposal, &f.s.live, f.preview, f.content)
}

// countRooms says in a text how many rooms would be over the cap, and lays out its box again.
func (f *form) countRooms(proposal *rentcap.Proposal, latest *ui.Latest, text *xwidget.Text, box *fyne.Container) {
	mine := f.generation
	ui.Load(f.s.desk.Work(), latest, func(ctx context.Context) (rooms.CapPreview, error) {
		return f.s.data.RoomsOver(ctx, proposal.Cap)
	}, func(p rooms.CapPreview, err error) {
		if mine != f.generation {
			return
		}
		defer box.Refresh()
		if err != nil {
			text.SetContent("Settle could not check the listed rooms. " + core.Sentence(err))
			return
		}
		text.SetContent(overCapText(p))
	})
}

// changesOf lists the old and new caps, and anything in a file that was not used.
func changesOf(p *rentcap.Proposal) fyne.CanvasObject {
	box := xwidget.VBox(12)
	if p.Older != "" {
		box.Add(xwidget.NewBanner(xwidget.BannerWarning, "", p.Older))
	}
	if n := len(p.Skipped); n > 0 {
		const named = 20
		box.Add(xwidget.NewBanner(xwidget.BannerWarning, "Some rows will not be used",
			strings.Join(p.Skipped[:min(n, named)], "\n")))
	}
	for _, note := range p.Notes {
		box.Add(xwidget.NewText(xwidget.Body, note))
	}
	if len(p.Differences) == 0 {
		box.Add(xwidget.NewText(xwidget.Muted, "The cap for a rent without bills will not change in any area."))
		return box
	}
	box.Add(xwidget.NewGrid([]xwidget.Column[rentcap.Difference]{
		{Title: "Changes in " + plural.Count(len(p.Differences), "area", "areas"), Flex: 1, Text: func(d rentcap.Difference) string { return d.Area }},
		{Title: "Old cap", Width: 96, Right: true, Text: func(d rentcap.Difference) string {
			if d.Old == 0 {
				return "None"
			}
			return d.Old.String()
		}},
		{Title: "New cap", Width: 96, Right: true, Bold: true, Text: func(d rentcap.Difference) string { return d.New.String() }},
	}, xwidget.RowsOf(&p.Differences)).Tall(1, 6))
	return box
}

// overCapText says how many rooms a cap would leave above it, and in which areas.
func overCapText(p rooms.CapPreview) string {
	all := plural.Count(p.Live, "live room", "live rooms")
	if p.Live == 0 {
		return "There are no live rooms to check against this cap."
	}
	if p.Over == 0 {
		return fmt.Sprintf("Settle has checked %s. No rooms would be over this cap.", all)
	}
	var said []string
	left := p.Over
	for _, in := range p.In {
		if len(said) == namedAreas {
			said = append(said, fmt.Sprintf("%d elsewhere", left))
			break
		}
		said = append(said, fmt.Sprintf("%d in %s", in.Rooms, in.Area))
		left -= in.Rooms
	}
	return fmt.Sprintf("Settle has checked %s and found %s over this cap (%s). Hosts would need to lower these rents. "+
		"The rent for agreed bookings will not change.",
		all, plural.Number(p.Over), strings.Join(said, ", "))
}
