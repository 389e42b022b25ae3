package safety

import (
	"maps"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// UnheardWarnings names the leads whose computers may not keep the stopped people from their guests.
func UnheardWarnings(v command.View) ([]string, error) {
	return withDesk(v, func(d *desk) ([]string, error) {
		all := slices.Collect(maps.Values(d.unheard(members.AffairsOf(v).Orgs)))
		for _, x := range d.displaced() {
			if x.Warning != "" {
				all = append(all, x.Warning)
			}
		}
		slices.Sort(all)
		return slices.Compact(all), nil
	})
}

// unheard returns the warning for each guest who has one, among the stopped people's guests at some trusts.
func (d *desk) unheard(orgs []string) map[core.ID]string {
	all := map[core.ID]string{}
	for _, s := range d.stops().all {
		byOrg := map[string]string{}
		for _, a := range d.currentGuests(s, orgs) {
			if _, known := byOrg[a.Facts.Org]; !known {
				byOrg[a.Facts.Org] = d.unheardWarning(a.Facts.Org, s.hidden)
			}
			if warning := byOrg[a.Facts.Org]; warning != "" {
				all[a.ID] = warning
			}
		}
	}
	return all
}

// unheardWarning names the leads whose computers may still send a trust's guests' details to some people. It may be empty.
func (d *desk) unheardWarning(org string, people []core.ID) string {
	if !slices.ContainsFunc(people, d.sys.Reachable) {
		return ""
	}
	isSilent := func(id core.DeviceID) bool { return id != d.me.Device && !d.hasAnnounced(id) }
	var names []string
	for _, r := range d.readersFor(org, people) {
		if slices.ContainsFunc(r.devices, isSilent) {
			names = append(names, d.personName(r.Person))
		}
	}
	if len(names) == 0 {
		return ""
	}
	slices.Sort(names)
	return "Settle cannot confirm that the stop has reached " + plural.And(names) + ". Ask them to open Settle and share changes. " +
		"Do this before you change the guest’s flight or phone number."
}

// hasAnnounced reports whether a computer has been heard from as a lead's or coordinator's, under any of its keys.
func (d *desk) hasAnnounced(device core.DeviceID) bool {
	return cached(d, device, func() bool {
		return slices.ContainsFunc(append(d.sys.EarlierKeys(device), device), func(key core.DeviceID) bool {
			return len(d.listed(ListUpdates, core.ID(key[:]))) > 0
		})
	})
}

// announce is the duty of a lead's or coordinator's computer. It waits for a new role, some work or a stop, so that merely
// opening Settle leaves nothing to share.
func (d *desk) announce(changes *Changes) {
	if d.hasAnnounced(d.me.Device) {
		return
	}
	mayBeStop := changes.Members || len(changes.Lists) > 0
	hasStopToHear := func() bool { return mayBeStop && len(d.listed(ListStops, core.ID{})) > 0 }
	if changes.Acted || changes.NewRoles || hasStopToHear() {
		d.drafts = append(d.drafts, core.Draft{Fact: &core.DeviceUpdated{}})
	}
}
