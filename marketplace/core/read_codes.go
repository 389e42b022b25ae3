package core

import "strings"

// MarshalText is String, for JSON.
func (r Roles) MarshalText() ([]byte, error) { return []byte(r.String()), nil }

// FullRoles are those whose computers need everyone's records. Guardians are among them so that nobody can drop one
// concern unnoticed.
const FullRoles = RoleLead | RoleCoordinator | RoleRegistrar | RoleGuardian | RoleAlwaysOn

// ParseRoles reads names with commas between.
func ParseRoles(s string) (Roles, error) {
	bits, bad := ParseBits(s, roleNames)
	if bad != "" {
		return 0, Errorf(Invalid, "There is no role called %q. The roles are %s.", Excerpt(bad), strings.Join(roleNames, ", "))
	}
	return Roles(bits), nil
}

var featureNames = []string{
	"lock", "wifi", "kitchen", "desk", "washer", "parking", "linen", "step-free", "no-pets", "no-smoking", "women-only",
	"couples", "children", "bus", "train", "heating", "storage", "garden", "vegetarian-kitchen", "halal-kitchen", "bicycle", "tv",
	"women-guests",
}

var featureLabels = []string{
	"Lock on the door", "Wi-Fi", "Use of the kitchen", "Desk", "Washing machine", "Parking", "Bed linen", "Step-free",
	"No pets", "No smoking", "Women-only household", "Couples welcome", "Children welcome", "Bus nearby", "Train nearby", "Own heating control", "Storage",
	"Garden", "Vegetarian kitchen", "Halal kitchen", "Bicycle storage", "TV", "Women guests only",
}

// AllFeatures returns every feature that this version knows, in order.
func AllFeatures() []Features {
	all := make([]Features, len(featureNames))
	for i := range all {
		all[i] = 1 << i
	}
	return all
}

// Has reports whether every feature in q is there.
func (f Features) Has(q Features) bool { return f&q == q }

// ExcludesMen reports whether every guest must be a woman.
func (f Features) ExcludesMen() bool { return f&(WomenOnly|WomenGuests) != 0 }

// Names lists the features by the name that a search takes.
func (f Features) Names() []string { return BitNames(uint64(f), featureNames) }

// Labels returns the display names of the features.
func (f Features) Labels() []string { return BitNames(uint64(f), featureLabels) }

// MarshalText returns the names with commas between, for JSON.
func (f Features) MarshalText() ([]byte, error) { return []byte(strings.Join(f.Names(), ",")), nil }

// ParseFeatures reads names with commas between.
func ParseFeatures(s string) (Features, error) {
	bits, bad := ParseBits(s, featureNames)
	if bad != "" {
		return 0, Errorf(Invalid, "There is no feature called %q. The features are %s.", Excerpt(bad), strings.Join(featureNames, ", "))
	}
	return Features(bits), nil
}

var guardLabels = []string{
	"The name of someone who can confirm the host’s identity", "Confirmation that the room is furnished",
	"Whether any space is shared with the guest", "The dates of the safety checks",
}

// Missing returns the display names of the guards that are not met.
func (g Guards) Missing() []string { return BitNames(uint64(AllGuards&^g), guardLabels) }

// MissingWords lists the guards that are not met, inside a sentence.
func (g Guards) MissingWords() string { return strings.ToLower(strings.Join(g.Missing(), "; ")) }

// Open reports whether the booking has not ended.
func (s BookingState) Open() bool {
	return s <= StateArrived || s == StateConflict
}

// OfferKinds returns every kind of offer, in order.
func OfferKinds() []OfferKind {
	all := make([]OfferKind, len(offerSet))
	for i := range all {
		all[i] = OfferKind(i)
	}
	return all
}

// ParseBits reads names with commas between; bad is the first that is not known.
func ParseBits(s string, names []string) (bits uint64, bad string) {
	for part := range strings.SplitSeq(s, ",") {
		part = strings.ToLower(strings.TrimSpace(part))
		if part == "" {
			continue
		}
		found := false
		for i, n := range names {
			if n == part {
				bits |= 1 << i
				found = true
			}
		}
		if !found {
			return 0, part
		}
	}
	return bits, ""
}

func (v Shared) Label() string                { return sharedSet.Label(uint8(v)) }
func (v Shared) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v Bathroom) Label() string                { return bathroomSet.Label(uint8(v)) }
func (v Bathroom) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v Bed) Label() string                { return bedSet.Label(uint8(v)) }
func (v Bed) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v Supply) Label() string                { return supplySet.Label(uint8(v)) }
func (v Supply) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v RoomState) Label() string                { return roomSet.Label(uint8(v)) }
func (v RoomState) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (s BookingState) Label() string                { return bookingSet.Label(uint8(s)) }
func (s BookingState) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// ParseBookingState reads a machine name.
func ParseBookingState(s string) (BookingState, error) {
	v, err := bookingSet.parse("booking status", s)
	return BookingState(v), err
}

func (v Reason) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

// ParseReason reads a machine name.
func ParseReason(s string) (Reason, error) {
	v, err := reasonSet.parse("reason", s)
	return Reason(v), err
}

func (v Side) Label() string                { return sideSet.Label(uint8(v)) }
func (v Side) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v Via) Label() string                { return viaSet.Label(uint8(v)) }
func (v Via) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v Route) Label() string                { return routeSet.Label(uint8(v)) }
func (v Route) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (k OfferKind) Label() string                { return offerSet.Label(uint8(k)) }
func (k OfferKind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

func (v OfferState) Label() string                { return offerStateSet.Label(uint8(v)) }
func (v OfferState) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v PairingState) Label() string                { return pairingSet.Label(uint8(v)) }
func (v PairingState) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v ContactKind) Label() string                { return contactSet.Label(uint8(v)) }
func (v ContactKind) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

var includedLabels = []string{"Bills", "Council tax", "Internet", "Bed linen", "Cleaning", "Breakfast", "Meals", "Laundry"}

// Labels lists what the rent includes, in everyday form.
func (i Included) Labels() []string { return BitNames(uint64(i), includedLabels) }

// IsFollowedUp reports whether a wish for this help is listed. Faith is not, nor "Something else", which may be confidential.
func (k OfferKind) IsFollowedUp() bool {
	return k != OfferPickup && k != OfferWorship && k != OfferOther
}

// IsOffered reports whether an offer in this state is neither paused nor closed.
func (v OfferState) IsOffered() bool { return v != OfferPaused && v != OfferClosed }

// Sleeps returns the default number of guests for a bed.
func (v Bed) Sleeps() int {
	if v == BedDouble || v == BedTwin {
		return 2
	}
	return 1
}

// IsHosts reports whether a reason means that the host can take no guest at all.
func (v Reason) IsHosts() bool { return v.Plain() == ReasonHostUnavailable }

// IncludedNames are in the order of the bits of Included.
var IncludedNames = []string{"bills", "council tax", "internet", "linen", "cleaning", "breakfast", "meals", "laundry"}

// Names lists what a rent includes.
func (i Included) Names() []string {
	var names []string
	for bit, name := range IncludedNames {
		if i&(1<<bit) != 0 {
			names = append(names, name)
		}
	}
	return names
}
