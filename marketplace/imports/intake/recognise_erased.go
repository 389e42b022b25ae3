package intake

import (
	"slices"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// Why a row about an erased member is left out.
const (
	aboutErased = "is about someone whose details have been erased. If they want to come back, add them as a new member " +
		"on the People page or with settlectl member add. Then import the list again"
	aboutStopped = "is about someone whose details have been erased. Placements with them are stopped, so speak to " +
		"a coordinator before anyone adds them again"
	aboutErasedRoom = "is about a room whose host’s details have been erased. If the room is available again, " +
		"give it a new reference and title"
)

// erasedMembers recognises the people whom an old list must not bring back.
type erasedMembers struct {
	all     []amend.ErasedMember
	stopped map[core.ID]bool
	rooms   map[[16]byte]bool      // by import key
	added   map[core.ID]core.Clock // when each member without an email address was added
}

func (x *erasedMembers) read(v command.View) (err error) {
	if x.all, err = amend.ErasedMembers(v); err != nil {
		return err
	}
	slices.Reverse(x.all)
	x.stopped, x.rooms = map[core.ID]bool{}, map[[16]byte]bool{}
	for _, m := range x.all {
		for _, key := range m.Imports {
			x.rooms[key] = true
		}
		offer := core.Offer{Facts: core.OfferFacts{Volunteer: m.Person, Org: m.Org}}
		clearance, err := command.OfferClearance(v, &offer)
		if err != nil {
			return err
		}
		x.stopped[m.Person] = clearance.Stopped
	}
	return nil
}

// readAdded tells someone who has come back from a namesake who was there all along.
func (x *erasedMembers) readAdded(v command.View, members []members.KnownMember) error {
	past, ok := command.ViewAs[command.PastView](v)
	if !ok || len(x.all) == 0 {
		return nil
	}
	x.added = map[core.ID]core.Clock{}
	for i := range members {
		if m := &members[i]; m.Contact.EmailIn.IsZero() {
			first := m.Added()
			invited, err := past.Written(first.Device, first.Seq, first.Seq)
			if err != nil {
				return err
			}
			for _, e := range invited {
				x.added[m.ID] = e.Clock
			}
		}
	}
	return nil
}

func (x *erasedMembers) has(person core.ID) bool {
	_, erased := x.stopped[person]
	return erased
}

// whyErased returns the reason to leave a row out, or "" if it is not about an erased member. As for other members, an
// email address says who is who. A name decides only if the row or the erased member has none.
func (x *memberIndex) whyErased(name, org, email string) string {
	if x.withEmail(email) != nil {
		return ""
	}
	all := x.erased.all // the latest first
	i := slices.IndexFunc(all, func(m amend.ErasedMember) bool { return m.HadEmail(email) })
	if i < 0 && len(x.byName[org+" "+wordsOf(name)]) == 0 {
		i = slices.IndexFunc(all, func(m amend.ErasedMember) bool {
			return m.Org == org && (email == "" || !m.HadAnyEmail()) && m.HadName(name)
		})
	}
	switch again := x.withName(name, org, email); {
	case i < 0, again != nil && x.erased.added[again.ID] > all[i].At:
		return ""
	case x.erased.stopped[all[i].Person]:
		return aboutStopped
	}
	return aboutErased
}
