package sharing

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/computer"
)

// maxMachines is how many computers are shown on the page; those that are connected or were seen last come first.
const maxMachines = 40

func (s *screen) showMachines() {
	all := slices.Clone(s.shown.Machines)
	slices.SortStableFunc(all, func(a, b Machine) int {
		return cmp.Or(rank(a)-rank(b), b.Seen.Compare(a.Seen)*(1-boolInt(a.Linked)), strings.Compare(a.Person, b.Person), strings.Compare(a.Address, b.Address))
	})
	lines := make([]string, 0, len(all))
	for _, m := range all {
		state, note, _ := m.words(s.now())
		lines = append(lines, m.name()+"|"+m.about()+"|"+state+"|"+note)
	}
	if s.shownMachines != nil && slices.Equal(lines, s.shownMachines) {
		return
	}
	s.shownMachines = lines
	s.machines.Objects = []fyne.CanvasObject{s.list(all)}
	s.machines.Refresh()
}

func boolInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

// rank puts first those that are cut off, then those that are connected, and last those that were removed.
func rank(m Machine) int {
	switch {
	case m.Removed:
		return 3
	case m.CutOff:
		return -1
	case m.Linked && !m.InStep:
		return 0
	case m.Linked:
		return 1
	}
	return 2
}

func (s *screen) list(all []Machine) fyne.CanvasObject {
	if s.desk.Me().Removed {
		return xwidget.NewText(xwidget.Muted, "Other computers are not shown, because this computer has been removed.")
	}
	if len(all) == 0 {
		return xwidget.VBox(look.Space8,
			xwidget.NewText(xwidget.Strong, "No other computers have connected yet"),
			xwidget.NewText(xwidget.Muted, "Your Settle registrar (who manages access) invites people from the People "+
				"page. You can also add another computer’s address, use a shared folder or send a transfer file."))
	}
	rows := make([]fyne.CanvasObject, 0, len(all))
	for _, m := range all[:min(len(all), maxMachines)] {
		rows = append(rows, s.row(m))
	}
	if more := len(all) - maxMachines; more > 0 {
		rows = append(rows, xwidget.Pad(look.Space8, xwidget.NewText(xwidget.Muted, "And "+plural.Number(more)+" more (not connected).")))
	}
	if cutOff := slices.DeleteFunc(slices.Clone(all), func(m Machine) bool { return !m.CutOff }); len(cutOff) > 0 {
		warning := xwidget.NewBanner(xwidget.BannerWarning, computer.NeedUpgrading(len(cutOff)), computer.UntilUpgraded)
		return xwidget.VBox(look.Space8, warning, xwidget.Ruled(rows...))
	}
	return xwidget.Ruled(rows...)
}

func (s *screen) row(m Machine) fyne.CanvasObject {
	state, note, tone := m.words(s.now())
	icon, color := look.IconOffline, look.ColorSecondary
	switch {
	case m.CutOff:
		icon = look.IconWarning
	case m.Linked && m.InStep, m.HasAll:
		icon, color = look.IconSynced, look.ColorLink
	case m.Linked:
		icon, color = look.IconRefresh, look.ColorLink
	}
	words := xwidget.VBox(0, xwidget.NewText(xwidget.Strong, m.name()), xwidget.NewText(xwidget.Caption, m.about()))
	right := xwidget.VBox(look.Space4, xwidget.Row(0, xwidget.Grow(xwidget.NewText(xwidget.Caption, "")), xwidget.NewTag(tone, state)))
	if note != "" {
		said := xwidget.NewText(xwidget.Caption, note)
		said.Align = fyne.TextAlignTrailing
		right.Add(said)
	}
	return xwidget.Inset(look.Space8, 0, look.Space8, 0, xwidget.Row(look.Space16, xwidget.NewGlyph(icon, color, 22), xwidget.Grow(words), right))
}

// name says whose computer it is.
func (m Machine) name() string {
	switch {
	case m.Mine:
		return "Your other computer"
	case m.Person != "":
		return m.Person
	}
	return "Unknown computer"
}

// about says the rest that is known of it.
func (m Machine) about() string {
	var said []string
	if m.Org != "" {
		said = append(said, m.Org)
	}
	if m.AlwaysOn {
		said = append(said, "always-on computer")
	}
	if m.CutOff {
		said = append(said, "earlier version of Settle")
	} else if m.ByFile {
		said = append(said, cmp.Or(m.Route.Label(), "no reply yet"))
	}
	if m.Address != "" {
		said = append(said, m.Address)
	}
	if len(said) == 0 {
		return "Connects to this computer"
	}
	return strings.Join(said, " · ")
}

// words is its state, a note on that, and the tone of the tag.
func (m Machine) words(now time.Time) (state, note string, tone look.Tone) {
	if !m.Seen.IsZero() {
		note = "last heard " + ui.Ago(now, m.Seen)
	}
	switch {
	case m.Removed:
		return "Removed", "no longer a member", look.Danger
	case m.CutOff:
		return "Needs upgrading", "gets no changes", look.Warning
	case m.ByFile && m.HasAll && m.OwnRecordsOnly:
		return "Has their own records", note, look.Success
	case m.ByFile && m.HasAll:
		return "Has your changes", note, look.Success
	case m.ByFile && m.Route == computer.ByHand:
		return "May need a file", note, look.Warning
	case m.ByFile:
		return "May not have your changes", note, look.Neutral
	case m.Linked && m.TakesNothing:
		return "Not accepting changes", "its disk may be full", look.Warning
	case m.Linked && m.Lacks > 0:
		return "Receiving " + plural.Count(m.Lacks, "change", "changes"), rate(m.InRate), look.Info
	case m.Linked && m.Owes > 0:
		return "Sending " + plural.Count(m.Owes, "change", "changes"), rate(m.Rate), look.Info
	case m.Linked && m.InStep:
		return "Up to date", "connected now", look.Success
	case m.Linked:
		return "Checking", "connected now", look.Info
	case m.SeenHidden:
		return "Not connected", "", look.Neutral
	case m.Seen.IsZero():
		return "Never connected", "", look.Neutral
	}
	return "Not connected", "last seen " + ui.Ago(now, m.Seen), look.Neutral
}

// rate returns a speed in everyday form.
func rate(bytes float64) string {
	switch {
	case bytes >= 1e6:
		return fmt.Sprintf("%.1f MB a second", bytes/1e6)
	case bytes >= 1e3:
		return fmt.Sprintf("%.0f kB a second", bytes/1e3)
	case bytes >= 1:
		return fmt.Sprintf("%.0f bytes a second", bytes)
	}
	return "connected now"
}
