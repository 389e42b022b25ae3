package marketplace

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/fit"
	"settle.example/settle/internal/plural"
)

// keeping is what taking over needs to know about a room or an offer.
type keeping struct {
	*Epoch
	org   string
	owner ID // today's host or volunteer, if any

	noun, agreements string
	hand, take       Command // to this computer
}

func (r *Room) keeping(v View) keeping {
	return keeping{
		Epoch: &r.Kept, org: r.Facts.HostOrg, owner: r.HostPerson(), noun: "calendar", agreements: "bookings",
		hand: HandKeeper{Room: r.ID, To: v.Actor().Device}, take: TakeKeeper{Room: r.ID},
	}
}

func (o *Offer) keeping(v View) keeping {
	return keeping{
		Epoch: &o.Kept, org: o.Facts.Org, owner: o.Facts.Volunteer, noun: "offer", agreements: "matches",
		hand: HandOffer{Offer: o.ID, To: v.Actor().Device}, take: TakeOffer{Offer: o.ID},
	}
}

// coverable reports whether a lead or coordinator keeps it for someone else. Unlike the fold, it also protects a lead
// who has become its host since.
func (k keeping) coverable(v View) bool {
	sys := v.System()
	if !k.first.keptByColleague(sys, k.Keeper) {
		return false
	}
	merges, err := v.Index().Merges()
	return err == nil && merges.Kept(sys.Devices[k.Keeper].Person) != merges.Kept(k.owner)
}

func (k keeping) mayCover(v View) bool {
	sys, me, today := v.System(), v.Actor(), DateOf(v.Now())
	return sys.actsFor(me, k.org, today) && sys.actsFor(me, k.first.org, today) && k.coverable(v)
}

// whoCovers names the colleagues to ask. If a volunteer has changed trust, only coordinators act for both.
func (k keeping) whoCovers(v View) string {
	if k.org != k.first.org {
		return "a coordinator"
	}
	return LeadsToAsk(v, k.org)
}

// takeOver returns the transfer to a device, or to this one if that is zero. It is a cover unless a registrar makes it.
func (k keeping) takeOver(v View, to DeviceID, what string) (transfer KeeperHanded, isCover bool, err error) {
	me := v.Actor()
	transfer = KeeperHanded{To: cmp.Or(to, me.Device), Ends: k.Opened, Last: k.last}
	isCover = !me.Roles.Has(RoleRegistrar)
	switch {
	case isCover && (transfer.To != me.Device || !k.coverable(v)):
		err = Errorf(NotAllowed, "Only a Settle registrar (who manages access) can take over this %s. "+
			"Ask them to do this if the computer that manages it is lost.", k.noun)
	case isCover && !k.mayCover(v):
		err = Errorf(NotAllowed, "You cannot take over this %s for %s. Ask %s to do this.", k.noun, OrgLabel(k.org), k.whoCovers(v))
	default:
		_, err = v.System().nextKeeper(k.Keeper, transfer.To, what)
	}
	return transfer, isCover, err
}

// way returns how the user can move it to this computer. It is zero if they cannot.
func (k keeping) way(v View) Way {
	me, keeper := v.Actor(), v.System().Devices[k.Keeper]
	switch {
	case me.Device.IsZero() || me.Device == k.Keeper:
	case keeper != nil && keeper.Person == me.Person:
		return Way{Label: "Manage on this computer", Do: k.hand}
	case k.mayCover(v):
		return Way{Label: "Take over " + k.noun, Do: k.take, Say: k.explain(v)}
	case me.Roles.Has(RoleRegistrar):
		return Way{Label: "Take over " + k.noun, Do: k.take}
	}
	return Way{}
}

// explain says whose computer keeps it, and what covering will do.
func (k keeping) explain(v View) string {
	where := "a colleague’s computer"
	if row, err := v.Index().Keeper(k.Keeper); err == nil { // advice must not fail a command
		where = row.whereabouts(InstantOf(v.Now()))
	}
	return "This " + k.noun + " is managed by " + where + ". If your colleague is away, take over the " + k.noun +
		" so that " + k.agreements + " can go ahead."
}

// whereabouts is Label with when the computer last connected, if that is known.
func (k KeeperRow) whereabouts(now Instant) string {
	switch {
	case k.Revoked:
		return k.Label() + ", which has been removed"
	case k.Seen.IsZero():
		return k.Label()
	}
	return k.Label() + seen(now, k.Seen, k.Linked)
}

func (k keeping) cover(v View) Way {
	me := v.Actor()
	switch {
	case me.Device == k.Keeper || !me.Roles.Has(RoleLead|RoleCoordinator) || !k.coverable(v):
		return Way{}
	case k.mayCover(v):
		return k.way(v)
	}
	return Way{Say: "Ask " + k.whoCovers(v) + " to open Settle, and to take over the " + k.noun + " if they need to.", Open: true}
}

// CoverWay returns what a lead can do while a booking waits for a colleague's computer. For another trust's lead, it
// has no command and only says who to ask. It is zero for other users and other computers.
func (r *Room) CoverWay(v View) Way { return r.keeping(v).cover(v) }

// CoverWay is like [Room.CoverWay], for a match.
func (o *Offer) CoverWay(v View) Way { return o.keeping(v).cover(v) }

// mostToAsk limits the names in one sentence.
const mostToAsk = 3

// LeadsToAsk names who can act for an organisation's hosts and volunteers: "Ann Example or Dee Marsh". It never names
// someone who is being kept from a guest.
func LeadsToAsk(v View, org string) string {
	sys, today := v.System(), DateOf(v.Now())
	leftOut := append([]ID{v.Actor().Person}, v.Index().Safeguards().KeptFromGuests(v)...)
	var names, elsewhere []string
	for id, p := range sys.Persons {
		lead := Actor{Person: id, Org: p.Org, Roles: p.Roles}
		if !p.present || !sys.actsFor(lead, org, today) || slices.Contains(leftOut, id) {
			continue
		}
		text, _ := v.Text(p.Name) // advice can do without a name
		switch name := text[FieldName]; {
		case name == "":
		case sys.belongs(lead, org, today):
			names = append(names, name)
		default:
			elsewhere = append(elsewhere, name)
		}
	}
	slices.Sort(names)
	slices.Sort(elsewhere)
	names = append(names, elsewhere...)
	return cmp.Or(plural.Or(names[:min(len(names), mostToAsk)]), "a lead at "+OrgLabel(org))
}

// PendingDates returns what was agreed for the booking and is not in the calendar. It is zero if there is nothing.
func (b *Booking) PendingDates() PendingDates {
	if since := cmp.Or(b.ConsentAt, b.claimedAt); b.State == StateRequested && !since.IsZero() {
		return PendingDates{Dates: b.Dates, Since: since}
	}
	if !b.promised() {
		return PendingDates{}
	}
	for _, c := range b.Changes {
		if c.State == ChangeAgreed {
			return PendingDates{Dates: c.Facts.Dates, Since: c.agreedAt}
		}
	}
	return b.notChanged
}

// Unreleased returns the nights that the booking has given up, and that the calendar still holds. They may be zero.
func (b *Booking) Unreleased() Range {
	if _, due := b.releaseDue(); !due {
		return Range{}
	}
	from, _ := b.ended()
	return Range{max(from, b.Held.From), b.Held.To}
}

// refuseUnreleased explains a room that only seems to be taken, because its keeper has not heard that a booking ended.
// It is nil if the nights would still be unavailable.
func (p *Placement) refuseUnreleased(v View) error {
	room, freed := *p.Room, *p
	room.Bookings = slices.Clone(room.Bookings)
	for i, b := range room.Bookings {
		if nights := b.Unreleased(); nights.Nights() > 0 {
			shortened := *b
			shortened.Held = some(Range{b.Held.From, nights.From})
			room.Bookings[i] = &shortened
		}
	}
	freed.Room = &room
	if freed.Check(fit.Calendar) != 0 {
		return nil
	}
	ways := []Way{{Say: "Try again when the computer that manages it has connected.", Open: true}}
	if cover := p.Room.CoverWay(v); cover.Say != "" {
		ways = slices.Insert(ways, 0, cover)
	}
	return Errorf(NotFree, "The booking for these nights has ended, but the room’s calendar has not been updated yet.").
		On("dates").Instead(v, ways...)
}
