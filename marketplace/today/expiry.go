package today

import (
	"maps"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

const (
	taskInvitationsEnd core.TaskKind = "invitations_expiring"
	taskReviewRents    core.TaskKind = "review_rents"
	taskReviewLaw      core.TaskKind = "review_law"
)

// TaskNewerRents offers newer averages for the rent cap. Like a first step, it is hidden by its [HideSetting].
const TaskNewerRents core.TaskKind = "newer_rents"

// Days of warning.
const (
	invitationAhead = 3
	reviewAhead     = 30
)

// findExpiringInvitations tells whoever sent them. A short invitation needs no reminder on the day that it is made.
func (r *reader) findExpiringInvitations() {
	n := 0
	for _, i := range r.sys.Invitations {
		soon := i.Until > r.now && i.Until <= r.now+invitationAhead*day && i.At < r.now-day
		if soon && i.By == r.me.Person && len(i.Uses) == 0 && !i.Withdrawn {
			n++
		}
	}
	if n > 0 {
		r.addWorded(task{kind: taskInvitationsEnd}, text{
			title:  plural.Count(n, "unused invitation expires", "unused invitations expire") + " within " + plural.Of(invitationAhead, "day"),
			detail: "Remind the people you invited to join, or invite them again.",
		})
	}
}

// Dismissible returns the kinds of task that their [DismissSetting] hides.
func Dismissible() []core.TaskKind {
	return []core.TaskKind{TaskNewerRents, taskReviewRents, taskReviewLaw}
}

// DismissSetting is like [HideSetting], but only hides a yearly reminder for the tax year of the date.
func DismissSetting(kind core.TaskKind, on core.Date) string {
	if kind == taskReviewRents || kind == taskReviewLaw {
		return HideSetting(kind) + "." + rooms.TaxYearOf(on).From.String()
	}
	return HideSetting(kind)
}

func (r *reader) isDismissed(kind core.TaskKind) bool {
	return slices.Contains(r.rows.Setup.Hidden, DismissSetting(kind, r.today))
}

// findAgeingFacts reminds coordinators of old rents and law, until they are updated or the reminder is dismissed.
func (r *reader) findAgeingFacts() {
	if !r.me.Roles.Has(core.RoleCoordinator) {
		return
	}
	if newer := r.rows.NewerRents; !newer.From.IsZero() && !r.isDismissed(TaskNewerRents) {
		title, detail := newer.Words()
		r.addWorded(task{kind: TaskNewerRents}, text{title: title, detail: detail})
	} else if why := r.whyRentsAreOld(); why != "" && !r.isDismissed(taskReviewRents) {
		r.addWorded(task{kind: taskReviewRents}, text{
			title:  "Check the rent cap against this year’s rents",
			detail: why + " Import the latest Shadow List of Rents, or raise the averages.",
		})
	}
	switch {
	case r.isDismissed(taskReviewLaw):
	case rooms.StaleRuleNote(r.today) != "":
		r.addWorded(task{kind: taskReviewLaw}, text{
			title:  "Ask IT to update Settle",
			detail: "The legal information in packs and agreements is from an earlier tax year, and may be out of date.",
		})
	case rooms.StaleRuleNote(r.today+reviewAhead) != "":
		r.addWorded(task{kind: taskReviewLaw}, text{
			title:  "Ask IT to update Settle in April",
			detail: "From 6 April, packs and agreements will say that their legal information is from the last tax year.",
		})
	}
}

// whyRentsAreOld is empty while the cap's averages are recent. Changing only its percentage does not make them newer.
func (r *reader) whyRentsAreOld() string {
	const year = 365
	latest, ok := r.sys.CapOn(core.MaxDate)
	if !ok {
		return ""
	}
	since := latest.From
	for c := latest; ok && maps.Equal(c.Areas, latest.Areas); c, ok = r.sys.CapOn(since - 1) {
		since = c.From
	}
	if r.today >= since+year-reviewAhead {
		return "The cap’s average rents have not changed since " + since.Long() + "."
	}
	var newest core.Date
	for _, area := range latest.Areas {
		if rooms.AverageRentsTo(area).IsZero() || rooms.IsAverageFrozen(area) { // entered by hand, or left to TaskNewerRents
			return ""
		}
		newest = max(newest, rooms.AverageRentsTo(area))
	}
	if newest.IsZero() || r.today < newest+2*year { // a year for the next rents, and another to publish them
		return ""
	}
	return "The cap uses rents up to " + newest.Long() + "."
}
