package arrivallist

import (
	"encoding/json"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/guests"
)

// firstOwnColumns is how many of her own columns a lead sees until she chooses.
const firstOwnColumns = 3

// ownColumns is the headings that the user's guests have, and those of them that the sheet shows.
type ownColumns struct {
	all, shown []string
	latest     ui.Latest
	chooser    *xwidget.Button // nil for someone who is no lead
}

func (s *screen) ownColumn(heading string) column {
	text := func(p *roster.Person) string { return strings.Join(strings.Fields(p.Private.Own.Text(heading)), " ") }
	edit := func(p *roster.Person) {
		if !p.Providers.MayName { // the list has not shown the cell, so the editor would start empty
			s.openPage(p)
			return
		}
		forms.OwnColumns{Arrival: p.Arrival, Name: p.Name, Cells: p.Private.Own}.Edit(s.desk, heading)
	}
	return column{gridColumn{Title: heading, Width: 96, Flex: 1, Sort: roster.ByOwnColumn(heading), Text: text}, edit}
}

func (s *screen) buildChooser() fyne.CanvasObject {
	s.own.chooser = ui.CompactButton(xwidget.Quiet, "Your columns", s.chooseColumns)
	s.own.chooser.Hidden = true
	return s.own.chooser
}

// loadHeadings is apart from the rows, which are read again at each search and scroll.
func (s *screen) loadHeadings() {
	if !s.leads() {
		return
	}
	ui.Load(s.desk.Work(), &s.own.latest, s.data.OwnHeadings, func(headings []string, err error) {
		if err != nil || slices.Equal(headings, s.own.all) { // the grid reports a store that cannot be read
			return
		}
		s.own.all = headings
		s.own.chooser.Hidden = len(headings) == 0
		s.search.Placeholder = s.searchHint()
		s.search.Refresh()
		s.showColumns()
	})
}

func (s *screen) showColumns() {
	if chosen := chosenHeadings(s.own.all, s.desk.Setting(ui.SettingOwnColumns)); !slices.Equal(chosen, s.own.shown) {
		s.own.shown = chosen
		s.rebuildGrid()
	}
	s.root.Refresh()
}

// chosenHeadings applies the setting, which is not valid until she has chosen.
func chosenHeadings(all []string, setting string) []string {
	var keys []string
	if json.Unmarshal([]byte(setting), &keys) != nil {
		return all[:min(len(all), firstOwnColumns)]
	}
	return slices.DeleteFunc(slices.Clone(all), func(heading string) bool { return !slices.Contains(keys, guests.HeadingKey(heading)) })
}

func (s *screen) chooseColumns() {
	var options []xwidget.Option
	for _, heading := range s.own.all {
		options = append(options, xwidget.Option{Value: heading, Label: heading})
	}
	ticks := xwidget.NewCheckGroup(options, false, nil)
	ticks.SetValues(s.own.shown...)
	content := xwidget.VBox(look.Space16,
		xwidget.NewField("Which columns do you want to see?", "Settle remembers your choice on this computer.", ticks),
		xwidget.NewText(xwidget.Muted, "To add a column, open a guest’s page and select “More”, then “"+forms.AddOwnColumnLabel+"”."))

	save := func() bool {
		keys := []string{}
		for _, heading := range ticks.Values() {
			keys = append(keys, guests.HeadingKey(heading))
		}
		setting, _ := json.Marshal(keys) // texts always encode
		s.desk.SetSetting(ui.SettingOwnColumns, string(setting))
		s.showColumns()
		return true
	}
	s.desk.Dialog("Your columns", content,
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary}, ui.Verb{Text: "Show columns", Kind: xwidget.Primary, Do: save})
}
