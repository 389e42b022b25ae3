package accesslog

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const (
	asHost = iota
	asVolunteer
	asDriver
)

var approvedAs = [...]string{asHost: "a host", asVolunteer: "a volunteer", asDriver: "a driver"}

// approval is until when somebody is approved as each of approvedAs.
type approval [len(approvedAs)]core.Date

func approvalIn(f *core.MemberChecked) approval {
	a := approval{f.AnyHome, f.Volunteer, f.Driver}
	for _, home := range f.Homes {
		a[asHost] = max(a[asHost], home.Until)
	}
	return a
}

// actsAs reports whether one of approvedAs applies to someone, because some of a host's checks are enough for a
// volunteer. Former roles count, so that the log does not change when they leave.
func (w *logWriter) actsAs(person core.ID, as int) bool {
	role := core.RoleVolunteer
	if as == asHost {
		role = core.RoleHost
	}
	if slices.ContainsFunc(w.posts[person], func(p post) bool { return p.roles.Has(role) }) {
		return true
	}
	index := w.view.Index() // offering something needs no role
	if as == asHost {
		rooms, err := index.Rooms(command.RoomSet{Hosts: []core.ID{person}})
		w.err = cmp.Or(w.err, err)
		return len(rooms) > 0
	}
	offers, err := index.Offers([]core.ID{person})
	w.err = cmp.Or(w.err, err)
	return slices.ContainsFunc(offers, func(o command.OfferedHelp) bool { return as == asVolunteer || o.Kind == core.OfferPickup })
}

// addApprovals lists approvals. A withdrawal suggests that something is wrong, so it is only for leads and coordinators, who
// can see approvals anyway. Other registrars see only an approval that goes beyond all earlier ones. A repeated one would
// show that there had been a withdrawal.
func (w *logWriter) addApprovals() {
	const deciders = core.RoleLead | core.RoleCoordinator
	seesAll := w.view.Actor().Roles.Has(deciders)
	latest := map[core.ID]approval{}
	for _, r := range w.keep(w.index.Stated(core.MemberChecked{}.Kind(), core.ID{})) {
		if !w.counts(r, deciders) {
			continue
		}
		f := r.Fact.(*core.MemberChecked)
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
	for _, r := range w.keep(w.index.Stated(core.ChecksSet{}.Kind(), core.ID{})) {
		if w.counts(r, core.RoleCoordinator) {
			optional := when(!r.Fact.(*core.ChecksSet).Required, "not ")
			w.add(r, kindApproval, core.ID{}, "Changed the approval rules. Approval is "+optional+"required")
		}
	}
}
