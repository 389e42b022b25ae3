package today

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

const (
	taskInvitationsEnd marketplace.TaskKind = "invitations_expiring"
	taskReviewRents    marketplace.TaskKind = "review_rents"
	taskReviewLaw      marketplace.TaskKind = "review_law"
)

// TaskNewerRents offers newer averages for the rent cap. Like a first step, it is hidden by its [HideSetting].
const TaskNewerRents marketplace.TaskKind = "newer_rents"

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

// findAgeingFacts warns coordinators before the rent cap is another year old, and before packs say that the law is.
func (r *reader) findAgeingFacts() {
	if !r.me.Roles.Has(marketplace.RoleCoordinator) {
		return
	}
	const year = 365
	if newer := r.rows.NewerRents; !newer.From.IsZero() && !slices.Contains(r.rows.Setup.Hidden, HideSetting(TaskNewerRents)) {
		title, detail := newer.Words()
		r.addWorded(task{kind: TaskNewerRents}, text{title: title, detail: detail})
	} else if latest, ok := r.sys.CapOn(marketplace.MaxDate); ok && (r.today-latest.From)%year >= year-reviewAhead {
		r.addWorded(task{kind: taskReviewRents}, text{
			title:  "Check the rent cap against this year’s rents",
			detail: "The cap has not changed since " + latest.From.Long() + ". Import the latest Shadow List of Rents, or raise the averages.",
		})
	}
	if marketplace.StaleNote(r.today+reviewAhead) != "" && marketplace.StaleNote(r.today) == "" {
		r.addWorded(task{kind: taskReviewLaw}, text{
			title:  "Ask IT to update Settle in April",
			detail: "From 6 April, packs and agreements will say that their legal information is from the last tax year.",
		})
	}
}
