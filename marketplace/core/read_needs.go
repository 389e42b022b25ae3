package core

import (
	"math/bits"
	"strconv"
	"strings"
)

// NeedsOf returns the needs within opened fields; none where they do not parse.
func NeedsOf(opened map[Field]string) Needs {
	n, err := strconv.ParseUint(opened[FieldNeeds], 10, 16)
	if err != nil {
		return 0
	}
	return Needs(n)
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
func (n Needs) Names() []string { return BitNames(uint64(n), needNames) }

// Labels returns the display names of the needs.
func (n Needs) Labels() []string { return BitNames(uint64(n), needLabels) }

// MarshalText returns the names with commas between, for JSON.
func (n Needs) MarshalText() ([]byte, error) { return []byte(strings.Join(n.Names(), ",")), nil }

// needFeatures says which feature of a room meets which need.
var needFeatures = []struct {
	need    Needs
	feature Features
}{
	{NeedStepFree, StepFree},
	{NeedVegetarianKitchen, VegetarianKitchen},
	{NeedHalalKitchen, HalalKitchen},
	{NeedWomenOnly, WomenOnly},
	{NeedCouple, CouplesWelcome},
	{NeedChildren, ChildrenWelcome},
	{NeedParking, Parking},
	{NeedNoPets, NoPets},
	{NeedNoSmoking, NoSmoking},
}

// Unsaid returns the needs that a listing does not promise to meet. A missing feature means "not said" as often as "no".
func (n Needs) Unsaid(f *RoomFacts) Needs {
	for _, m := range needFeatures {
		if f.Features.Has(m.feature) {
			n &^= m.need
		}
	}
	if f.Bathroom == BathroomPrivate {
		n &^= NeedOwnBathroom
	}
	if n.family() <= f.Capacity() {
		n &^= NeedsOfSize
	}
	return n
}

// Heads returns how many sleep in the room of some recruits. Unless a larger family is recorded, it counts a partner,
// who may be the other recruit, and one child.
func (n Needs) Heads(recruits int) int {
	if n&NeedCouple != 0 {
		recruits = max(recruits, 2)
	}
	if n&NeedChildren != 0 {
		recruits++
	}
	return max(recruits, n.family())
}

// MaxFamily is the largest number of people that [Needs] can record.
const MaxFamily = 6

// NeedsOfSize has a bit for each size rather than a number, so that the union of two sets gives the larger family.
const NeedsOfSize = ^(needSleeps2 - 1)

// family returns the recorded number of people, or 1.
func (n Needs) family() int { return 1 + bits.Len16(uint16(n/needSleeps2)) }

// WithFamily returns the needs for so many people, including the recruit. It records the number only if partner and
// children do not already add up to it.
func (n Needs) WithFamily(people int) Needs {
	if n &^= NeedsOfSize; people > n.Heads(1) {
		n |= needSleeps2 << (min(people, MaxFamily) - 2)
	}
	return n
}
