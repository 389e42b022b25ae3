package marketplace

import (
	"context"

	"settle.example/settle/assets"
)

// These statements correct the reference data for the whole system, so only coordinators make them. They name and
// suggest, and no fold reads them: an older computer can pass over them. Their commands are in package region.

// SiteRecorded adds or corrects a workplace. Its text is the name.
type SiteRecorded struct {
	Code     string `cbor:"1,keyasint"`
	Employer string `cbor:"2,keyasint"`
	Postcode string `cbor:"3,keyasint"`
}

// Kind implements [Fact].
func (SiteRecorded) Kind() string { return "site.recorded" }

// Version implements [Fact].
func (SiteRecorded) Version() uint { return 1 }

func (*SiteRecorded) owner() string { return "" }

func (f *SiteRecorded) valid(Date) bool {
	return boundedCode(f.Code, maxShortCode) && validOrgCode(f.Employer) && boundedCode(f.Postcode, len("SW1A 1AA"))
}

// OutcodeSet gives the rental area for new listings in an outcode.
type OutcodeSet struct {
	Outcode string `cbor:"1,keyasint"`
	Area    string `cbor:"2,keyasint,omitempty"` // empty withdraws the correction
}

// Kind implements [Fact].
func (OutcodeSet) Kind() string { return "outcode.set" }

// Version implements [Fact].
func (OutcodeSet) Version() uint { return 1 }

func (*OutcodeSet) owner() string { return "" }

func (f *OutcodeSet) valid(Date) bool {
	return boundedCode(f.Outcode, maxOutcode) && len(f.Area) <= maxAreaName
}

// AreaConfirmed accepts a room's rental area although its outcode suggests another. It counts until either changes.
type AreaConfirmed struct {
	Room    ID     `cbor:"1,keyasint"`
	Outcode string `cbor:"2,keyasint"`
	Area    string `cbor:"3,keyasint"`
}

// Kind implements [Fact].
func (AreaConfirmed) Kind() string { return "area.confirmed" }

// Version implements [Fact].
func (AreaConfirmed) Version() uint { return 1 }

func (*AreaConfirmed) owner() string { return "" }

func (f *AreaConfirmed) valid(Date) bool {
	return !f.Room.IsZero() && boundedCode(f.Outcode, maxOutcode) && boundedCode(f.Area, maxAreaName)
}

func boundedCode(code string, most int) bool { return code != "" && len(code) <= most }

// ReferenceSource hands out the reference data with a system's corrections. The store is one.
type ReferenceSource interface {
	Reference(ctx context.Context) (*assets.Reference, error)
}
