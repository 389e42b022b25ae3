package safety

import (
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/feature/older"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

// LeakWarnings says whose computers may not keep the stopped people from their guests.
func LeakWarnings(v marketplace.View) ([]string, error) {
	return withDesk(v, func(d *desk) (all []string, _ error) {
		for _, x := range d.displaced() {
			all = with(all, x.Warning)
		}
		for _, leak := range d.leaks(marketplace.AffairsOf(v).Orgs) {
			all = with(all, leak.Warning)
		}
		return slices.DeleteFunc(all, func(warning string) bool { return warning == "" }), nil
	})
}

// Leak is a way in which some guests' new plans could still reach someone who is stopped.
type Leak struct {
	Guests  []marketplace.ID
	Warning string // as in [Displaced]
}

// leaks returns one Leak for each different warning about the guests at some trusts.
func (d *desk) leaks(orgs []string) (all []Leak) {
	for _, s := range d.stops().all {
		guests := map[string][]marketplace.ID{}
		for _, a := range d.currentGuests(s, orgs) {
			guests[a.Facts.Org] = append(guests[a.Facts.Org], a.ID)
		}
		for _, org := range slices.Sorted(maps.Keys(guests)) {
			warning := d.leakWarning(org, s.hidden)
			if i := slices.IndexFunc(all, func(leak Leak) bool { return leak.Warning == warning }); i >= 0 {
				all[i].Guests = with(all[i].Guests, guests[org]...)
			} else if warning != "" {
				all = append(all, Leak{guests[org], warning})
			}
		}
	}
	return all
}

// leakWarning names the leads whose computers may still send or show a trust's guests' details to some people.
// It may be empty.
func (d *desk) leakWarning(org string, people []marketplace.ID) string {
	if !slices.ContainsFunc(people, d.sys.Reachable) {
		return ""
	}
	var outdated, silent, warnings []string
	if names := d.leadsWhoMayStillSee(people); names != nil {
		warnings = append(warnings, plural.And(names)+" may have an older version of Settle. It would show them the guest’s "+
			"new plans, and may show the address of any room you book. Ask IT to update their computer, but do not say why.")
	}
	for _, r := range d.readersFor(org, people) {
		unsure := slices.DeleteFunc(slices.Clone(r.devices), func(id marketplace.DeviceID) bool {
			return id == d.me.Device || d.level(id) >= older.KeepsAway
		})
		if slices.ContainsFunc(unsure, d.seesStops) {
			outdated = append(outdated, d.personName(r.Person))
		} else if len(unsure) > 0 {
			silent = append(silent, d.personName(r.Person))
		}
	}
	if slices.Sort(outdated); outdated != nil {
		warnings = append(warnings, plural.And(outdated)+" last used an older version of Settle, which would pass on a new "+
			"flight or phone number. Ask them to update Settle before you change either.")
	}
	if slices.Sort(silent); silent != nil {
		warnings = append(warnings, notHeardFrom(silent)+" Do this before you change the guest’s flight or phone number.")
	}
	return strings.Join(warnings, " ")
}

func notHeardFrom(names []string) string {
	return "Settle cannot confirm that the stop has reached " + plural.And(names) +
		". Ask them to open Settle and share changes. If this message stays, ask them to update Settle."
}

// leadsWhoMayStillSee names those of some stopped people who are leads, and whose own computer may hide nothing.
func (d *desk) leadsWhoMayStillSee(people []marketplace.ID) (names []string) {
	mayBeOlder := func(id marketplace.DeviceID) bool { return d.level(id) < older.KeepsAway }
	for _, r := range d.leadsAndCoordinators() {
		if slices.Contains(people, r.Person) && slices.ContainsFunc(r.devices, mayBeOlder) {
			names = append(names, d.personName(r.Person))
		}
	}
	slices.Sort(names)
	return names
}
