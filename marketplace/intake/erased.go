package intake

import (
	"slices"

	"settle.example/settle/marketplace"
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
	all     []marketplace.ErasedMember
	stopped map[marketplace.ID]bool
	rooms   map[[16]byte]bool                    // by import key
	added   map[marketplace.ID]marketplace.Clock // when each member without an email address was added
}

func (x *erasedMembers) read(v marketplace.View) (err error) {
	if x.all, err = marketplace.ErasedMembers(v); err != nil {
		return err
	}
	slices.Reverse(x.all)
	x.stopped, x.rooms = map[marketplace.ID]bool{}, map[[16]byte]bool{}
	for _, m := range x.all {
		for _, key := range m.Imports {
			x.rooms[key] = true
		}
		offer := marketplace.Offer{Facts: marketplace.OfferFacts{Volunteer: m.Person, Org: m.Org}}
		clearance, err := offer.Clearance(v)
		if err != nil {
			return err
		}
		x.stopped[m.Person] = clearance.Stopped
	}
	return nil
}

// readAdded tells someone who has come back from a namesake who was there all along.
func (x *erasedMembers) readAdded(v marketplace.View, members []marketplace.KnownMember) error {
	past, ok := marketplace.ViewAs[marketplace.PastView](v)
	if !ok || len(x.all) == 0 {
		return nil
	}
	x.added = map[marketplace.ID]marketplace.Clock{}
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

func (x *erasedMembers) has(person marketplace.ID) bool {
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
	i := slices.IndexFunc(all, func(m marketplace.ErasedMember) bool { return m.HadEmail(email) })
	if i < 0 && len(x.byName[org+" "+wordsOf(name)]) == 0 {
		i = slices.IndexFunc(all, func(m marketplace.ErasedMember) bool {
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
