package letterrows

import (
	"bytes"
	"encoding/json"
)

const (
	keptPurpose = "settle/letters-kept/1"
	// The record is padded to a multiple of keptSize, so that an empty one looks like one with a hundred letters.
	keptSize = 256 << 10
)

// SealKept encrypts the expired letters that a guardian's computer keeps.
func SealKept(all []Copy, secret [32]byte) (string, error) {
	plain, err := json.Marshal(all)
	if err != nil {
		return "", err
	}
	return seal(append(plain, bytes.Repeat([]byte(" "), keptSize-len(plain)%keptSize)...), keptPurpose, secret)
}

// OpenKept returns nothing if none of the keys opens the record.
func OpenKept(record string, secrets [][32]byte) (all []Copy) {
	for _, secret := range secrets {
		if plain, ok := open[byte](record, keptPurpose, secret); ok && json.Unmarshal(plain, &all) == nil {
			return all
		}
	}
	return nil
}
