package intake

import (
	"cmp"
	"slices"
	"strconv"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// AskSameEvent is like [AskSameRoom], and says whether a row moves an event that is not in the list.
const AskSameEvent = "same_event"

// OtherEvent is a row that would add an event, although a coming one has that name and no row has matched it.
type OtherEvent struct {
	Line        int
	Name        string
	Date, Known core.Date // in the list, and in Settle
}

// Field returns the field of [Answers.All] that answers [AskSameEvent] for this row only.
func (o OtherEvent) Field() string { return AskSameEvent + ":" + strconv.Itoa(o.Line) }

// askIfSameEvents follows all matching, and returns the rows that are not held back. It guesses nothing, because a
// monthly lunch has the same name each time.
func (p *Plan) askIfSameEvents(d *directory.Directory, readers []*directoryReader, today core.Date) (kept []*directoryReader) {
	matched := map[core.ID]bool{}
	for _, r := range readers {
		matched[r.stored.ID] = true
	}
	missing := slices.DeleteFunc(d.Own(), func(it directory.Item) bool { return it.Date < today || matched[it.ID] })
	for _, r := range readers {
		name := written.Fold(r.details.Name)
		i := slices.IndexFunc(missing, func(it directory.Item) bool { return written.Fold(it.Name) == name })
		if i < 0 || !r.stored.ID.IsZero() || r.details.Date.IsZero() {
			kept = append(kept, r)
			continue
		}
		other := OtherEvent{r.row.Line, spreadsheet.Short(r.details.Name), r.details.Date, missing[i].Date}
		p.OtherEvents = append(p.OtherEvents, other)
		switch cmp.Or(p.Reading.all[other.Field()], p.Reading.all[AskSameEvent]) {
		case "no":
		case "yes":
			r.stored = missing[i]
			missing = slices.Delete(missing, i, i+1)
		default:
			p.ask(AskSameEvent)
			p.reject(r.row, "title", core.Refused, "This may be the same event as the one on "+other.Known.Long()+". "+
				"Choose whether to move it or add a new event.")
			continue
		}
		kept = append(kept, r)
	}
	return kept
}
