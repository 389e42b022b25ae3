package safety

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// oversight says who a lead can turn to when "ask a coordinator" could send them to someone whom a stop covers.
func (d *desk) oversight() (o Oversight) {
	var covered []core.ID
	for _, s := range d.stops().all {
		covered = with(covered, s.hidden...)
	}
	if len(covered) == 0 || d.isCoordinator() {
		return o
	}
	free, involved := d.holders(core.RoleCoordinator, covered)
	if len(free) > 0 {
		if involved {
			o.Ask = strings.Join(free, " or ")
		}
		return o
	}
	o.Ask = "your trust’s safeguarding team"
	o.Advice = strings.TrimSpace(d.guardianAdvice(&matter{cover: cover{hidden: covered}, org: d.me.Org}) + " " + d.safeguardingContact(d.me.Org))
	if involved {
		o.Advice = "Every coordinator is covered by a stop, so do not discuss this with them. " + o.Advice
	}
	o.Appoint = "Once any guests are safe, " + d.howToAppoint(covered)
	return o
}

// askCoordinator ends the refusal of something that only a coordinator may do about a stop.
func (d *desk) askCoordinator() string {
	o := d.oversight()
	return cmp.Or(o.Appoint, "Ask "+cmp.Or(o.Ask, "your coordinator")+".")
}

func (d *desk) howToAppoint(covered []core.ID) string {
	if d.me.Roles.Has(core.RoleRegistrar) {
		return "make a colleague a coordinator on the People page."
	}
	if registrars, _ := d.holders(core.RoleRegistrar, covered); len(registrars) > 0 {
		return "ask " + strings.Join(registrars, " or ") + " to appoint another coordinator. Do not say why."
	}
	return "ask IT to run “settlectl recover” on your computer with the system’s recovery file. " +
		"You can then appoint another coordinator on the People page."
}

// holders names the members who have a role and a computer. involved reports whether any were left out as covered.
func (d *desk) holders(role core.Roles, covered []core.ID) (free []string, involved bool) {
	for id, device := range d.sys.Devices {
		switch a, member := d.sys.ActorOf(id); {
		case !member || device.Revoked || !a.Roles.Has(role):
		case slices.Contains(covered, a.Person):
			involved = true
		default:
			free = with(free, d.personName(a.Person))
		}
	}
	slices.Sort(free)
	return free, involved
}

// Oversight is who a lead can turn to about the stops. It is zero if any coordinator will do.
type Oversight struct {
	Ask string // in place of "a coordinator"

	// These are set if no coordinator can act.
	Advice  string // who to speak to now
	Appoint string // how to get another coordinator
}
