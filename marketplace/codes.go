package marketplace

import "strings"

// MarshalText is String, for JSON.
func (r Roles) MarshalText() ([]byte, error) { return []byte(r.String()), nil }

// ParseRoles reads names with commas between.
func ParseRoles(s string) (Roles, error) {
	bits, bad := bitsOf(s, roleNames)
	if bad != "" {
		return 0, Errorf(Invalid, "There is no role called %q. The roles are %s.", clip(bad), strings.Join(roleNames, ", "))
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
func (f Features) Names() []string { return bitNames(uint64(f), featureNames) }

// Labels returns the display names of the features.
func (f Features) Labels() []string { return bitNames(uint64(f), featureLabels) }

// MarshalText returns the names with commas between, for JSON.
func (f Features) MarshalText() ([]byte, error) { return []byte(strings.Join(f.Names(), ",")), nil }

// ParseFeatures reads names with commas between.
func ParseFeatures(s string) (Features, error) {
	bits, bad := bitsOf(s, featureNames)
	if bad != "" {
		return 0, Errorf(Invalid, "There is no feature called %q. The features are %s.", clip(bad), strings.Join(featureNames, ", "))
	}
	return Features(bits), nil
}

var guardLabels = []string{
	"The name of someone who can confirm the host’s identity", "Confirmation that the room is furnished",
	"Whether any space is shared with the guest", "The dates of the safety checks",
}

// Missing returns the display names of the guards that are not met.
func (g Guards) Missing() []string { return bitNames(uint64(AllGuards&^g), guardLabels) }

// missingWords lists the guards that are not met, inside a sentence.
func (g Guards) missingWords() string { return strings.ToLower(strings.Join(g.Missing(), "; ")) }

// Open reports whether the booking has not ended.
func (s BookingState) Open() bool {
	return s <= StateArrived || s == StateConflict
}

var needNames = []string{
	"step-free", "vegetarian-kitchen", "halal-kitchen", "women-only", "couple", "children", "parking", "own-bathroom", "quiet",
	"no-pets", "no-smoking",
}

var needLabels = []string{
	"Step-free", "Vegetarian kitchen", "Halal kitchen", "Women-only household", "Arrives with a partner", "Arrives with children",
	"Parking", "Own bathroom", "Quiet by day", "No pets", "Smoke-free home",
	"Room for 2 people", "Room for 3 people", "Room for 4 people", "Room for 5 people", "Room for 6 people",
}

// Names lists the needs by name, without the size of the family: see [Needs.Heads].
func (n Needs) Names() []string { return bitNames(uint64(n), needNames) }

// Labels returns the display names of the needs.
func (n Needs) Labels() []string { return bitNames(uint64(n), needLabels) }

// MarshalText returns the names with commas between, for JSON.
func (n Needs) MarshalText() ([]byte, error) { return []byte(strings.Join(n.Names(), ",")), nil }

// OfferKinds returns every kind of offer, in order.
func OfferKinds() []OfferKind {
	all := make([]OfferKind, len(offerSet))
	for i := range all {
		all[i] = OfferKind(i)
	}
	return all
}

// bitsOf reads names with commas between; bad is the first that is not known.
func bitsOf(s string, names []string) (bits uint64, bad string) {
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

func (v Shared) Label() string                { return sharedSet.label(uint8(v)) }
func (v Shared) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v Bathroom) Label() string                { return bathroomSet.label(uint8(v)) }
func (v Bathroom) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v Bed) Label() string                { return bedSet.label(uint8(v)) }
func (v Bed) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v Supply) Label() string                { return supplySet.label(uint8(v)) }
func (v Supply) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v RoomState) Label() string                { return roomSet.label(uint8(v)) }
func (v RoomState) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (s BookingState) Label() string                { return bookingSet.label(uint8(s)) }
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

func (v Side) Label() string                { return sideSet.label(uint8(v)) }
func (v Side) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v Via) Label() string                { return viaSet.label(uint8(v)) }
func (v Via) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v Route) Label() string                { return routeSet.label(uint8(v)) }
func (v Route) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (k OfferKind) Label() string                { return offerSet.label(uint8(k)) }
func (k OfferKind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

func (v OfferState) Label() string                { return offerStateSet.label(uint8(v)) }
func (v OfferState) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v PairingState) Label() string                { return pairingSet.label(uint8(v)) }
func (v PairingState) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

func (v ContactKind) Label() string                { return contactSet.label(uint8(v)) }
func (v ContactKind) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

var includedLabels = []string{"Bills", "Council tax", "Internet", "Bed linen", "Cleaning", "Breakfast", "Meals", "Laundry"}

// Labels lists what the rent includes, in everyday form.
func (i Included) Labels() []string { return bitNames(uint64(i), includedLabels) }
