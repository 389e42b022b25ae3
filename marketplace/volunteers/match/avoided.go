package match

import (
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// needsCoordinator does not mention the incident, because the lead may be on the phone to the volunteer.
const needsCoordinator = "should not be matched with this person until you have asked a coordinator"

// avoidedBy returns the members who must never be suggested to a guest.
func (r *roster) avoidedBy(guest core.ID) []core.ID {
	if r.avoided == nil {
		r.readAvoided()
	}
	if r.unattended && r.couldHaveReportedUser(guest) {
		return append(slices.Clip(r.avoided[guest]), r.Actor().Person)
	}
	return r.avoided[guest]
}

func (r *roster) readAvoided() {
	r.avoided = map[core.ID][]core.ID{}
	found, err := safety.AvoidedMembers(r.View)
	if r.succeeded(err) {
		maps.Copy(r.avoided, found)
	}
}

// couldHaveReportedUser reports whether the user has hosted a guest, or used to help them. A lead's computer cannot read
// a report about that lead, so it has to act in the same way whether or not there is one.
func (r *roster) couldHaveReportedUser(guest core.ID) bool {
	ties, err := r.index.Ties([]core.ID{guest})
	r.succeeded(err)
	return slices.ContainsFunc(ties, func(t command.Tie) bool {
		helped := !t.Agreement.IsZero() && t.Room.ID.IsZero() && !t.Open
		return t.Person == r.Actor().Person && (t.Hosted || helped)
	})
}
