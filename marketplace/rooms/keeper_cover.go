package rooms

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// Keeping is what taking over needs to know about a room or an offer.
type Keeping struct {
	*core.Epoch
	Org   string
	Owner core.ID // today's host or volunteer, if any

	Noun, Agreements string
	Hand, Take       command.Command // to this computer
}

func keepingOf(v command.View, r *core.Room) Keeping {
	return Keeping{
		Epoch: &r.Kept, Org: r.Facts.HostOrg, Owner: r.HostPerson(), Noun: "calendar", Agreements: "bookings",
		Hand: HandKeeper{Room: r.ID, To: v.Actor().Device}, Take: TakeKeeper{Room: r.ID},
	}
}

// coverable reports whether a lead or coordinator keeps it for someone else. Unlike the fold, it also protects a lead
// who has become its host since.
func (k Keeping) coverable(v command.View) bool {
	sys := v.System()
	if !k.IsKeptByColleague(sys) {
		return false
	}
	merges, err := v.Index().Merges()
	return err == nil && merges.Kept(sys.Devices[k.Keeper].Person) != merges.Kept(k.Owner)
}

func (k Keeping) mayCover(v command.View) bool {
	sys, me, today := v.System(), v.Actor(), core.DateOf(v.Now())
	return sys.ActsFor(me, k.Org, today) && sys.ActsFor(me, k.FirstOrg(), today) && k.coverable(v)
}

// whoCovers names the colleagues to ask. If a volunteer has changed trust, only coordinators act for both.
func (k Keeping) whoCovers(v command.View) string {
	if k.Org != k.FirstOrg() {
		return "a coordinator"
	}
	return LeadsToAsk(v, k.Org)
}

// TakeOver returns the transfer to a device, or to this one if that is zero. It is a cover unless a registrar makes it.
func (k Keeping) TakeOver(v command.View, to core.DeviceID, what string) (transfer core.KeeperHanded, isCover bool, err error) {
	me := v.Actor()
	transfer = *k.Transfer(cmp.Or(to, me.Device))
	isCover = !me.Roles.Has(core.RoleRegistrar)
	switch {
	case isCover && (transfer.To != me.Device || !k.coverable(v)):
		err = core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) can take over this %s. "+
			"Ask them to do this if the computer that manages it is lost.", k.Noun)
	case isCover && !k.mayCover(v):
		err = core.Errorf(core.NotAllowed, "You cannot take over this %s for %s. Ask %s to do this.", k.Noun, command.OrgLabel(k.Org), k.whoCovers(v))
	default:
		_, err = NextKeeper(v, k.Keeper, transfer.To, k.Owner, what)
	}
	return transfer, isCover, err
}

// way returns how the user can move it to this computer. It is zero if they cannot.
func (k Keeping) way(v command.View) command.Way {
	me, keeper := v.Actor(), v.System().Devices[k.Keeper]
	switch {
	case me.Device.IsZero() || me.Device == k.Keeper || !members.MayKeep(v, me, k.Owner):
	case keeper != nil && keeper.Person == me.Person:
		return command.Way{Label: "Manage on this computer", Do: k.Hand}
	case k.mayCover(v):
		return command.Way{Label: "Take over " + k.Noun, Do: k.Take, Say: k.explain(v)}
	case me.Roles.Has(core.RoleRegistrar):
		return command.Way{Label: "Take over " + k.Noun, Do: k.Take}
	}
	return command.Way{}
}

// explain says whose computer keeps it, and what covering will do.
func (k Keeping) explain(v command.View) string {
	where := "a colleague’s computer"
	if row, err := v.Index().Keeper(k.Keeper); err == nil { // advice must not fail a command
		where = KeeperWhereabouts(row, core.InstantOf(v.Now()))
	}
	return "This " + k.Noun + " is managed by " + where + ". If your colleague is away, take over the " + k.Noun +
		" so that " + k.Agreements + " can go ahead."
}

// Cover returns what a lead or coordinator can do while a colleague's computer keeps the record. It may be zero.
func (k Keeping) Cover(v command.View) command.Way {
	me := v.Actor()
	switch {
	case me.Device == k.Keeper || !me.Roles.Has(core.RoleLead|core.RoleCoordinator) || !k.coverable(v):
		return command.Way{}
	case k.mayCover(v):
		return k.way(v)
	}
	return command.Way{Say: "Ask " + k.whoCovers(v) + " to open Settle, and to take over the " + k.Noun + " if they need to.", Open: true}
}

// CoverWay returns what a lead can do while a booking waits for a colleague's computer. For another trust's lead, it
// has no command and only says who to ask. It is zero for other users and other computers.
func CoverWay(v command.View, r *core.Room) command.Way { return keepingOf(v, r).Cover(v) }

// mostToAsk limits the names in one sentence.
const mostToAsk = 3

// LeadsToAsk names who can act for an organisation's hosts and volunteers: "Ann Example or Dee Marsh". It never names
// someone who is being kept from a guest.
func LeadsToAsk(v command.View, org string) string {
	sys, today := v.System(), core.DateOf(v.Now())
	leftOut := append([]core.ID{v.Actor().Person}, v.Index().Safeguards().KeptFromGuests(v)...)
	var names, elsewhere []string
	for id, p := range sys.Persons {
		lead := core.Actor{Person: id, Org: p.Org, Roles: p.Roles}
		if !p.Present || !sys.ActsFor(lead, org, today) || slices.Contains(leftOut, id) {
			continue
		}
		text, _ := v.Text(p.Name) // advice can do without a name
		switch name := text[core.FieldName]; {
		case name == "":
		case sys.Belongs(lead, org, today):
			names = append(names, name)
		default:
			elsewhere = append(elsewhere, name)
		}
	}
	slices.Sort(names)
	slices.Sort(elsewhere)
	names = append(names, elsewhere...)
	return cmp.Or(plural.Or(names[:min(len(names), mostToAsk)]), "a lead at "+command.OrgLabel(org))
}

// KeeperWays returns how this person can move the room's calendar to their own computer, if at all.
func KeeperWays(v command.View, r *core.Room) []command.Way {
	if w := keepingOf(v, r).way(v); w.Do != nil {
		return []command.Way{w}
	}
	return nil
}
