// Package letterrows holds the decrypted letters that the store hands to package speakup.
package letterrows

import "settle.example/settle/marketplace/core"

// Query selects the letters to open.
type Query struct {
	// Secrets are X25519 keys to try on every letter that is not in Failed. The store adds those that they do not open.
	Secrets [][32]byte
	Failed  map[core.ID]bool
	// Remember keeps an encrypted record of the letters tried, for the next process. A writer's code must leave none.
	Remember bool
	// FileKeys, if there are no Secrets, open one letter each.
	FileKeys map[core.ID][]byte
	// Copies are returned with their authors and dates, even if they have expired, but not if they were erased.
	Copies []Copy
	// Losses, if not nil, asks instead for the letters that have gone from a guardian's computer. Secrets open their record.
	Losses *[]Loss
}

// Copy is the content of a letter, which outlasts the letter while its concern does.
type Copy struct {
	ID      [16]byte              `json:"i"`
	Fields  map[core.Field]string `json:"f"`
	FileKey []byte                `json:"k"`
}

// Letter is a decrypted letter.
type Letter struct {
	ID         core.ID
	Age        core.Date // in days
	Ref        core.Ref
	Clock      core.Clock
	Author     core.Actor // when it was written
	AuthorName string
	Fields     map[core.Field]string
	FileKey    []byte
	// Removed means that its computer was removed as from an earlier change. Author then has no roles.
	Removed bool
}

// Copy returns the letter's content.
func (l Letter) Copy() Copy { return Copy{l.ID, l.Fields, l.FileKey} }
