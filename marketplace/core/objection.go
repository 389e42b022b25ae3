package core

import "slices"

// ObjectionsAccepted is a statement that a lead has checked a booking or pairing after a change, and that it can go
// ahead. Its keys only name what every full computer can already tell.
type ObjectionsAccepted struct {
	Org   string   `cbor:"1,keyasint"` // the guest's
	About ID       `cbor:"2,keyasint"`
	Keys  []string `cbor:"3,keyasint"`
}

// Kind implements [Fact].
func (ObjectionsAccepted) Kind() string { return "objections.accepted" }

// Version implements [Fact].
func (ObjectionsAccepted) Version() uint { return 1 }

// OwnerOrg returns the guest's organisation.
func (f *ObjectionsAccepted) OwnerOrg() string { return f.Org }

// Valid accepts up to 64 keys of up to 100 bytes each.
func (f *ObjectionsAccepted) Valid(Date) bool {
	const maxKeys, maxKey = 64, 100
	tooLong := func(key string) bool { return len(key) > maxKey }
	return f.Org != "" && !f.About.IsZero() && len(f.Keys) <= maxKeys && !slices.ContainsFunc(f.Keys, tooLong)
}
