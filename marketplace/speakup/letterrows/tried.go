package letterrows

import "settle.example/settle/marketplace/core"

// Place names a letter in one data file. The id alone is not enough, because another entry can claim it.
type Place struct {
	Letter core.ID
	Entry  int64
}

// Tried is what a guardian's computer remembers of a letter, so that it need not try its keys again. Every letter has
// one of the same size, so the size of the record does not show which are concerns.
type Tried struct {
	Place
	ForOthers bool
}

const triedPurpose = "settle/letters-tried/1"

// SealTried encrypts the record with all the keys that were tried. No backup holds them.
func SealTried(all []Tried, secrets [][32]byte) (string, error) {
	return seal(all, triedPurpose, secrets...)
}

// OpenTried says which letters are for others. It is empty if the keys have changed, since a new one may open more.
func OpenTried(record string, secrets [][32]byte) map[Place]bool {
	all, _ := open[Tried](record, triedPurpose, secrets...)
	forOthers := make(map[Place]bool, len(all))
	for _, t := range all {
		forOthers[t.Place] = t.ForOthers
	}
	return forOthers
}
