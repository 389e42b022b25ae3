package match

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

// Helper is someone who has been named for a guest, and is not matched with them yet. Until they are added, approved
// and matched, they are only a sealed name and number in the guest's record, so they are in no pack and are told nothing.
type Helper struct {
	Guest       core.ID
	Org         string // the guest's
	Kind        core.OfferKind
	Name, Phone string
	FromTracker bool // they were already helping when the guest was imported

	Member    core.ID // zero until they are added
	Clearance command.Clearance
	Approval  safety.Approval
	Alike     []string // see [safety.Guards.Resembles]

	offer core.ID // an open one of this kind, if they have made one
}

// WaitingHelpers returns the helpers of all the guests whom the actor acts for.
func WaitingHelpers(v command.View, marks []command.Statement) (all []Helper, _ error) {
	seen, since := map[core.ID]bool{}, core.DateOf(v.Now())-guests.JourneyLasts
	for _, s := range marks {
		mark, ok := s.Fact.(*core.HostAwaited)
		if !ok || mark.Guest.IsZero() || seen[mark.Guest] || s.Clock.Instant().Date() < since {
			continue
		}
		seen[mark.Guest] = true
		found, err := HelpersOf(v, mark.Guest)
		if err != nil && core.CodeOf(err) != core.NotFound { // the guest's record may still be on its way
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

// HelpersOf returns one guest's helpers, if the actor acts for the guest.
func HelpersOf(v command.View, guest core.ID) (all []Helper, _ error) {
	a, err := v.Arrival(guest)
	if err != nil || a.Closed || !v.Actor().Speaks(a.Facts.Org) && !v.System().IsLeadAt(v.Actor(), a.Facts.Org, core.DateOf(v.Now())) {
		return nil, err
	}
	opened, err := a.Opened(v.Opened)
	personal := guests.PersonalOf(opened)
	for _, kind := range arrivals.NamedKinds {
		h := Helper{Guest: guest, Org: a.Facts.Org, Kind: kind}
		h.FromTracker = !arrivals.InheritedOn(a, arrivals.FirstDays{}).IsZero()
		if h.Name, h.Phone = personal.Helper(kind); h.Name == "" {
			continue
		}
		if matched, err := h.identify(v); err != nil {
			return nil, err
		} else if !matched {
			all = append(all, h)
		}
	}
	return all, err
}

// identify fills in what is known of them as a member, and reports whether they have been asked to help this guest.
func (h *Helper) identify(v command.View) (matched bool, err error) {
	if h.Alike, err = (safety.Guards{}).Resembles(v, h.Name, h.Phone); err != nil {
		return false, err
	}
	member, err := members.KnownAs(v, h.Name, h.Phone)
	if err != nil || member.IsZero() || !v.System().Persons[member].Roles.Has(core.RoleVolunteer) {
		return false, err
	}
	h.Member = member
	if h.Approval, err = safety.ApprovalOf(v, member); err != nil {
		return false, err
	}
	theirs := core.Offer{Facts: core.OfferFacts{Volunteer: member, Kind: h.Kind}}
	if h.Clearance, err = command.OfferClearance(v, &theirs); err != nil {
		return false, err
	}
	return h.readOffers(v)
}

var matchedStates = []core.PairingState{core.PairingAsked, core.PairingAccepted, core.PairingEnded}

func (h *Helper) readOffers(v command.View) (matched bool, _ error) {
	offers, err := v.Index().OffersBy(h.Member)
	for _, id := range offers {
		o, err := v.Offer(id)
		if err != nil {
			return false, err
		}
		if o.Facts.Kind != h.Kind {
			continue
		}
		if o.State == core.OfferOpen {
			h.offer = id
		}
		matched = matched || slices.ContainsFunc(o.Pairings, func(p *core.Pairing) bool {
			return p.Facts.Arrival == h.Guest && slices.Contains(matchedStates, p.State)
		})
	}
	return matched, err
}

// Role is "buddy" or "mentor".
func (h Helper) Role() string { return h.Kind.String() }

// Words gives their name and number.
func (h Helper) Words() string { return strings.Trim(h.Name+", "+h.Phone, ", ") }

// IsDoubtful reports whether they are, or may be, someone who is stopped.
func (h Helper) IsDoubtful() bool { return h.Clearance.Stopped || len(h.Alike) > 0 }

// Next says what has to happen next, and how the user can do it. It does not mention a stop, because other people can see
// a page over a shoulder.
func (h Helper) Next(me core.Actor) (title string, ways []command.Way) {
	var next command.Way
	switch {
	case h.Member.IsZero() && me.Roles.Has(core.RoleCoordinator|core.RoleRegistrar):
		title, next = "Add "+h.Name+" as a volunteer", command.Way{Label: "Add volunteer", Do: AddHelper{h.Guest, h.Kind}}
	case h.Member.IsZero():
		title = h.Name + " is waiting for a coordinator to add them as a volunteer"
	case h.Clearance.Stopped:
	case h.Clearance.Barred() || h.IsDoubtful():
		title, next = h.Name+" is waiting for approval", h.approve()
	default:
		title, next = "Confirm "+h.Name+" as the "+h.Role(), command.Way{Label: "Confirm " + h.Role(), Do: ConfirmHelper{h.Guest, h.Kind}}
	}
	ways = []command.Way{{Label: "Remove name", Do: NoteHelper{Guest: h.Guest, Kind: h.Kind}}}
	switch {
	case h.IsDoubtful():
		title = h.Name + " may not be available"
		if next.Do != nil && me.Roles.Has(core.RoleCoordinator) { // they can check whether it is someone else
			ways = append(ways, next)
		}
	case next.Do != nil:
		ways = slices.Insert(ways, 0, next)
	}
	return title, ways
}

func (h Helper) approve() command.Way {
	checks := h.Approval.Missing &^ (safety.CheckHome | safety.CheckHousehold | safety.CheckDriving)
	if !h.Approval.MayRecord || checks == 0 {
		return command.Way{}
	}
	return command.Way{
		Label: "Record checks", Do: safety.Approve{People: []core.ID{h.Member}, Checks: checks},
		Say: "Only continue if you have completed the " + checks.Words() + " for " + h.Name + ". Settle will record today’s date.",
	}
}
