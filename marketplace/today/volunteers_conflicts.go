package today

import (
	"cmp"
	"fmt"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

const (
	taskHelpClashes core.TaskKind = "help_clashes"
	taskCancelHelp  core.TaskKind = "cancel_help"
)

// findOverloads tells volunteers, or the leads who answer for them, about accepted help that does not fit.
func (r *reader) findOverloads() {
	for _, w := range r.rows.BusyVolunteers {
		who, has := "You", "You have"
		if w.Person != r.me.Person {
			who, has = w.Name, w.Name+" has"
		}
		if w.Person != r.me.Person && w.OverLimit() { // see findWorkloadTasks for one's own
			r.addWorded(task{kind: taskOverLimit}, text{
				title:  fmt.Sprintf("%s agreed to support %d people at a time, but their limit is %d", has, w.Supporting, w.Limit),
				detail: "Ask whether they would like to support fewer people or raise their limit.",
			})
		}
		for _, c := range w.Clashes {
			why := has + " agreed to be somewhere else at about the same time."
			if c.Why == volunteers.ClashFull {
				why = has + " agreed to help more people than the offer allows, including their family members."
			}
			help := helpPhrase(c.Kind, r.GuestName(c.Pairing, c.Arrival))
			r.addWorded(task{kind: taskHelpClashes, about: c.Pairing, arrival: c.Arrival, due: c.Kind.Latest(c.At)}, text{
				title:  fmt.Sprintf("%s may not be able to %s on %s", who, help, c.Kind.When(c.At)),
				detail: why,
				ways:   []command.Way{{Label: "Ask someone else", Do: volunteers.StopHelping{Pairing: c.Pairing}}},
			})
		}
	}
}

// findOutdatedHelp asks a lead to release a volunteer who is expecting someone who will not be here.
func (r *reader) findOutdatedHelp() {
	for _, h := range r.rows.OutdatedHelp {
		if !r.responsibleFor(h.Org) {
			continue
		}
		r.add(task{kind: taskCancelHelp, about: h.Arrival, arrival: h.Arrival, due: h.At}, func() text {
			volunteer, guest := cmp.Or(r.PersonName(h.Volunteer), "A volunteer"), r.GuestName(h.Pairing, h.Arrival)
			why := fmt.Sprintf("This help is arranged for %s, but %s does not arrive until %s. "+
				"Cancel the help, then request it again for a later date.", h.At, guest, core.LandingInFull(h.Lands))
			if h.Closed {
				why = "The record for " + guest + " has been closed, so this help is no longer needed."
			}
			cancel := volunteers.TakeBackPairing{Pairing: h.Pairing, Reason: core.ReasonPlansChanged}
			return text{
				title:  fmt.Sprintf("%s is still expecting to %s", volunteer, helpPhrase(h.Kind, guest)),
				detail: why, ways: []command.Way{{Label: "Cancel this help", Do: cancel}},
			}
		})
	}
}
