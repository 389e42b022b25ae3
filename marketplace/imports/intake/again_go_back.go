package intake

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/members"
)

// AskGoBack is the field of Answers.All that says whether a row may bring back values that another copy of its list
// replaced: "yes" or "no". With no answer the row is rejected, unless the file is known to be an older copy.
const AskGoBack = "go_back"

// OlderValues is a row that has such values.
type OlderValues struct {
	Line          int
	Name, Details string // such as "flight and landing"
	Waits         bool   // for an answer
	Change        string // what the row would change, while it waits
}

// Field returns the field of [Answers.All] that answers [AskGoBack] for this row only.
func (o OlderValues) Field() string { return AskGoBack + ":" + strconv.Itoa(o.Line) }

// pastOf starts the comparison of a row with its record's history.
func (p *Plan) pastOf(v command.View, r *row) *reimport.Row {
	past := p.memory.Row(v, r.about, r.answered)
	if answer := cmp.Or(p.Reading.all[OlderValues{Line: r.source.Line}.Field()], p.Reading.all[AskGoBack]); answer != "" {
		past.GoBack = members.SwitchTo(answer == "yes")
	}
	return past
}

// askIfGoesBack follows that comparison.
func (p *Plan) askIfGoesBack(r *row, name string, past *reimport.Row) {
	if len(past.InDoubt) == 0 {
		return
	}
	name = cmp.Or(name, newScreener(p.table, p.Reading).name(r.source))
	details := plural.And(slices.Sorted(slices.Values(past.InDoubt)))
	p.OlderValues = append(p.OlderValues, OlderValues{Line: r.source.Line, Name: name, Details: details, Waits: past.NeedsAnswer})
	if r.goesBack = past.NeedsAnswer; past.GoBack == core.SwitchKept {
		p.ask(AskGoBack)
	}
}

const mayBeOldCopy = "This row may be from an old copy of the list. Choose whether to go back to its details."

// rejectGoingBack follows the dry run, so that it can say what would change.
func (p *Plan) rejectGoingBack(r *row) {
	reason := mayBeOldCopy
	if len(r.change.What) > 0 {
		reason += " According to the list: " + r.change.String()
		asked := slices.IndexFunc(p.OlderValues, func(o OlderValues) bool { return o.Line == r.source.Line })
		p.OlderValues[asked].Change = "According to the list: " + strings.Join(r.change.What, " ")
	}
	p.reject(r.source, "", core.Refused, reason)
}

// heldBack returns why a line waits for [AskGoBack], if it does. p may be nil.
func (p *Plan) heldBack(line int) string {
	if p == nil || !slices.ContainsFunc(p.OlderValues, func(o OlderValues) bool { return o.Line == line && o.Waits }) {
		return ""
	}
	return mayBeOldCopy
}
