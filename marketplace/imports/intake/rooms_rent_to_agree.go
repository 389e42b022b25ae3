package intake

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// AskDraft is the field of Answers.All that says whether a host's room is saved as a draft if its rent is missing,
// unclear or over the cap: "yes" or "no". By default, only an emailed offer with a blank rent is.
const AskDraft = "draft"

// mayBeDraft reports whether the row's room can be saved without a rent.
func (r *reader) mayBeDraft() bool {
	said := r.read.all[AskDraft]
	wanted := said == "yes" || said == "" && r.t.emailed && r.filledIn("rent_week") == ""
	return wanted && r.hostName() != ""
}

// weeklyRent returns zero for a rent that has still to be agreed.
func (r *reader) weeklyRent() core.Pence {
	field, reason := r.field, r.reason
	week, _ := r.money("rent_week")
	if i, mapped := r.column("rent_week"); mapped && r.row.Cells[i] != "" {
		r.needed("rent_week") // it may be crossed out
	}
	if week == 0 {
		r.fail("rent_week", "The rent is missing. Enter the weekly rent in pounds.")
	}
	if week == 0 && r.mayBeDraft() {
		r.field, r.reason = field, reason
	}
	return week
}

// withUsableRent drops a rent that is over the cap, if the room may be a draft. A room that has a rent never loses it.
func (r *row) withUsableRent(v command.View, c imports.ImportRoom) imports.ImportRoom {
	listed, err := v.Room(cmp.Or(c.Room, r.record))
	if err == nil && listed.Week > 0 {
		if c.Week == 0 {
			c.Week, c.Includes = listed.Week, 0
			r.remark = "This offer has no clear rent, so the room keeps its rent of " + listed.Week.Week() + "."
		}
		return c
	}
	if _, err := c.Decide(v); err != nil && core.CodeOf(err) == core.OverCap {
		c.Week, r.remark = 0, core.Sentence(err)
	}
	return c
}

// noteDrafts says which rooms are drafts, and offers a draft for any that are rejected for their rent. hosts has the
// name on each line.
func (p *Plan) noteDrafts(hosts map[int]string) {
	for i, c := range p.Commands {
		room, ok := c.(imports.ImportRoom)
		if !ok || room.Week > 0 {
			continue
		}
		p.caution("You need to agree a rent with %s. Until then, their room is a draft and cannot be booked. "+
			"A task on the Home page will remind you.", spreadsheet.Short(hosts[p.rows[i].Line]))
		if p.Reading.all[AskDraft] != "" {
			p.ask(AskDraft)
		}
	}
	if slices.ContainsFunc(p.Rejected, func(r Reject) bool { return r.Field == "rent_week" && hosts[r.Line] != "" }) {
		p.ask(AskDraft)
	}
}
