package older

import (
	"slices"

	"settle.example/settle/marketplace"
)

// Feature is something that an older version gets wrong without saying so.
//
// Stops are not among them, because a stopped lead reads these warnings too. Package safety compares levels itself.
type Feature uint8

// The features.
const (
	WomenGuests Feature = iota
	GuestPayer
	Cover
	HomesOnlyCap
	CorrectedRent
	Journeys
	Renames
	Notes
	PayeePayments
	OwnTerms
	MisfiledChecks
)

// features has a row for each Feature. All of them concern every lead and coordinator.
var features = [...]struct {
	level Level
	use   func(records) (use, error)
	nodes bool   // it also concerns the always-on computers
	harm  string // follows "An older version"
}{
	WomenGuests: {
		level: release5, use: roomsForWomen,
		harm: "may ignore “Women guests only”, and let a lead book a man into such a room.",
	},
	GuestPayer: {
		level: release5, use: stated(marketplace.GuestPayerSet{}),
		harm: "may ignore who pays an imported arrival’s rent, and export the wrong rent owed.",
	},
	Cover: {
		level: release6, use: covered, nodes: true,
		harm: "will not show new bookings or matches once a colleague has taken over a calendar or offer. " +
			"Its user could miss a double booking, book a second bed, or leave nights out of the rent owed.",
	},
	Journeys: {
		level: release6, use: journeys,
		harm: "does not show rooms’ travel times or pets, so it may suggest a room from which the guest cannot get to work.",
	},
	HomesOnlyCap: {
		level: release6, use: capsHomesOnly,
		harm: "hides university and trust rooms that cost more than the cap. If a coordinator saves the cap there, " +
			"those rooms will be capped again.",
	},
	Renames: {
		level: release6, use: renamed, nodes: true,
		harm: "still shows and prints a member’s old name, and may add them again if a list has their new name.",
	},
	Notes: {
		level: release6, use: stated(marketplace.RecordNoted{}),
		harm: "does not show notes or reminders, and leaves them out of a copy of someone’s data.",
	},
	CorrectedRent: {
		level: release6, use: repriced,
		harm: "cannot show or accept a corrected rent. If rent owed is exported there, that list will reverse the correction.",
	},
	OwnTerms: { // not only once someone has moved, because a stopped lead would learn of the move
		level: release7, use: stated(marketplace.PaymentSet{}),
		harm: "forgets who pays for a guest with their own terms if it books their next room, and can miscount their paid nights.",
	},
	PayeePayments: {
		level: release7, use: paidSeparately,
		harm: "only shows whether a whole month’s rent was paid, so it can show an unpaid host as paid, or a paid host as unpaid.",
	},
	MisfiledChecks: {
		level: release12, use: checksMisfiled,
		harm: "still shows a right to rent check that was marked as a mistake, and does not ask for a new one.",
	},
}

type records struct {
	view marketplace.View
	Index
}

// use says whether a system relies on a feature.
type use struct {
	inUse  bool
	people []marketplace.ID // the hosts and volunteers whom it also concerns
}

func roomsForWomen(r records) (use, error) {
	found, err := r.HasRoomForWomen()
	return use{inUse: found}, err
}

func journeys(r records) (use, error) {
	found, err := r.HasCommute()
	return use{inUse: found}, err
}

// stated is for a feature that is in use once there is a statement of its kind.
func stated(fact marketplace.Fact) func(records) (use, error) {
	return func(r records) (use, error) {
		found, err := r.HasStatement(fact.Kind())
		return use{inUse: found}, err
	}
}

func covered(r records) (use, error) {
	people, err := r.Covered()
	return use{inUse: len(people) > 0, people: people}, err
}

func renamed(r records) (found use, _ error) {
	for _, p := range r.view.System().Persons {
		found.inUse = found.inUse || p.Renamed != 0
	}
	return found, nil
}

func repriced(r records) (use, error) {
	hosts, err := r.Repriced()
	return use{inUse: len(hosts) > 0, people: hosts}, err
}

func checksMisfiled(r records) (use, error) {
	hosts, err := r.CheckMisfiled()
	return use{inUse: len(hosts) > 0, people: hosts}, err
}

func paidSeparately(r records) (found use, _ error) {
	all, err := r.view.Statements(marketplace.PayeePaid{}.Kind())
	for _, s := range all {
		found.inUse = true
		found.people = append(found.people, s.Fact.(*marketplace.PayeePaid).Host)
	}
	return found, err
}

// capsHomesOnly also looks at the last cap that is due to start.
func capsHomesOnly(r records) (use, error) {
	homesOnly := func(on marketplace.Date) bool {
		policy, found := r.view.System().CapOn(on)
		return found && policy.HomesOnly
	}
	return use{inUse: homesOnly(marketplace.DateOf(r.view.Now())) || homesOnly(marketplace.MaxDate)}, nil
}

// need is a feature, with the hosts and volunteers whom it concerns.
type need struct {
	feature Feature
	people  []marketplace.ID
}

func (n need) concerns(sys *marketplace.System, a marketplace.Actor) bool {
	return a.Roles.Has(marketplace.RoleLead|marketplace.RoleCoordinator) || slices.Contains(n.people, a.Person) ||
		features[n.feature].nodes && sys.WasNamed(a.Device)
}

// needsOf returns the features that are in use.
func needsOf(v marketplace.View) (all []need, _ error) {
	index, ok := v.Index().(Index)
	if !ok {
		return nil, nil
	}
	for feature, row := range features {
		found, err := row.use(records{v, index})
		if err != nil {
			return nil, err
		}
		if found.inUse {
			all = append(all, need{Feature(feature), found.people})
		}
	}
	return all, nil
}

// Matters reports whether a feature in use concerns this computer, so that colleagues need to know its level.
func Matters(v marketplace.View) (bool, error) {
	needs, err := needsOf(v)
	return slices.ContainsFunc(needs, func(n need) bool { return n.concerns(v.System(), v.Actor()) }), err
}
