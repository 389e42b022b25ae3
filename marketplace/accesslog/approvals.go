package accesslog

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace"
)

const (
	asHost = iota
	asVolunteer
	asDriver
)

var approvedAs = [...]string{asHost: "a host", asVolunteer: "a volunteer", asDriver: "a driver"}

// approval is until when somebody is approved as each of approvedAs.
type approval [len(approvedAs)]marketplace.Date

func approvalIn(f *marketplace.MemberChecked) approval {
	a := approval{f.AnyHome, f.Volunteer, f.Driver}
	for _, home := range f.Homes {
		a[asHost] = max(a[asHost], home.Until)
	}
	return a
}

// actsAs reports whether one of approvedAs applies to someone, because some of a host's checks are enough for a
// volunteer. Former roles count, so that the log does not change when they leave.
func (w *logWriter) actsAs(person marketplace.ID, as int) bool {
	role := marketplace.RoleVolunteer
	if as == asHost {
		role = marketplace.RoleHost
	}
	if slices.ContainsFunc(w.posts[person], func(p post) bool { return p.roles.Has(role) }) {
		return true
	}
	index := w.view.Index() // offering something needs no role
	if as == asHost {
		rooms, err := index.Rooms(marketplace.RoomSet{Hosts: []marketplace.ID{person}})
		w.err = cmp.Or(w.err, err)
		return len(rooms) > 0
	}
	offers, err := index.Offers([]marketplace.ID{person})
	w.err = cmp.Or(w.err, err)
	return slices.ContainsFunc(offers, func(o marketplace.OfferedHelp) bool { return as == asVolunteer || o.Kind == marketplace.OfferPickup })
}

// addApprovals lists approvals. A withdrawal suggests that something is wrong, so it is only for leads and coordinators, who
// can see approvals anyway. Other registrars see only an approval that goes beyond all earlier ones. A repeated one would
// show that there had been a withdrawal.
func (w *logWriter) addApprovals() {
	const deciders = marketplace.RoleLead | marketplace.RoleCoordinator
	seesAll := w.view.Actor().Roles.Has(deciders)
	latest := map[marketplace.ID]approval{}
	for _, r := range w.keep(w.index.Stated(marketplace.MemberChecked{}.Kind(), marketplace.ID{})) {
		if !w.counts(r, deciders) {
			continue
		}
		f := r.Fact.(*marketplace.MemberChecked)
		was, now := latest[f.Person], approvalIn(f)
		var given, ended []string
		for i, as := range approvedAs {
			switch {
			case now[i] <= was[i] && !seesAll:
				now[i] = was[i]
			case now[i] == was[i], !w.actsAs(f.Person, i):
			case now[i].IsZero():
				ended = append(ended, as)
			default:
				given = append(given, "as "+as+" until "+now[i].Long())
			}
		}
		if len(given) > 0 {
			w.add(r, kindApproval, f.Person, "Approved "+listOf(given))
		}
		if len(ended) > 0 {
			w.add(r, kindApproval, f.Person, "Ended approval as "+listOf(ended))
		}
		if len(given)+len(ended) == 0 && seesAll {
			w.add(r, kindApproval, f.Person, "Updated the record of checks")
		}
		if !r.Void {
			latest[f.Person] = now
		}
	}
	for _, r := range w.keep(w.index.Stated(marketplace.ChecksSet{}.Kind(), marketplace.ID{})) {
		if w.counts(r, marketplace.RoleCoordinator) {
			optional := when(!r.Fact.(*marketplace.ChecksSet).Required, "not ")
			w.add(r, kindApproval, marketplace.ID{}, "Changed the approval rules. Approval is "+optional+"required")
		}
	}
}
