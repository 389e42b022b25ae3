package today

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
)

// addLostNeeds says what each of the user's replaced changes had, and the guest's record now lacks. It then puts the
// changed fields in words.
func (g *gatherer) addLostNeeds() {
	for i := range g.rows.Edits {
		e := &g.rows.Edits[i]
		if !e.Arrival.IsZero() && g.store.SeesAll(visibility.Arrivals) {
			e.LostNeeds = g.lostNeeds(e)
		}
		e.Fields = core.ReplacedWords(e.Fields)
	}
}

func (g *gatherer) lostNeeds(e *ReplacedEdit) (lost []string) {
	guest, err := g.View.Arrival(e.Arrival)
	if err != nil {
		g.store.Keep(err)
		return nil
	}
	now, err := guest.Opened(g.View.Opened)
	g.store.Keep(err)

	replaced := strings.Split(e.Fields, ", ")
	if slices.Contains(replaced, "needs") {
		mine := g.lastWritten(e, core.FieldNeeds)
		lost = (core.NeedsOf(mine) &^ core.NeedsOf(now)).Labels()
	}
	if slices.Contains(replaced, "note") {
		mine := g.lastWritten(e, core.FieldNote)
		lines := written.LinesNotIn(now[core.FieldNote], mine[core.FieldNote])
		lost = append(lost, strings.FieldsFunc(lines, func(r rune) bool { return r == '\n' })...)
	}
	return lost
}

// lastWritten opens the user's last change of a guest's field before it was replaced.
func (g *gatherer) lastWritten(e *ReplacedEdit, field core.Field) map[core.Field]string {
	var mine, previous core.Ref
	for _, entry := range g.store.ShownEntries(e.Arrival) {
		edited, ok := entry.Fact.(*core.RecordEdited)
		if !ok || !slices.Contains(edited.Fields, field) || entry.Clock.Instant() > e.At+1 {
			continue
		}
		_, author := g.Sys.StandingOf(previous)
		if author.Person == g.Me.Person && previous.Device != entry.Ref.Device {
			mine = previous
		}
		previous = core.Ref{Device: entry.Ref.Device, Seq: entry.Ref.Seq - 1} // the change that it describes
	}
	return g.opened(mine)
}
