package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// carryChecks drafts the right to rent checks that a booking lacks, and that its guests had before someone joined them.
func carryChecks(v command.View, r *core.Room, next *core.Booking) (drafts []core.Draft, _ error) {
	old, err := takenOver(v, r, next)
	if old == nil || !old.IsJoinedBy(&next.Facts) {
		return nil, err
	}
	opened := *old
	if err := opened.OpenChecks(v.Opened); err != nil {
		return nil, err
	}
	for i, id := range old.Facts.People {
		check, adult := opened.CheckOf(i+1), slices.Index(next.Facts.People, id)+1
		if adult == 0 || check.On <= next.CheckOf(adult).On {
			continue
		}
		again := RecordRightToRent{Adult: adult, On: check.On, ByAgent: check.Agent, Unlimited: check.Permission == permissionUnlimited}
		again.Until, _ = core.ParseDate(check.Permission) // zero where it was not said
		drafts = append(drafts, again.draft(r, next))
	}
	return drafts, nil
}
