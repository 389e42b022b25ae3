package core

// ListImported is a statement that the entries just before it in its log were written by an import, or by undoing one.
// It holds nothing from the list's cells: what a list said is read from those entries, and is erased with them.
type ListImported struct {
	Entries int    `cbor:"1,keyasint,omitzero"`
	What    string `cbor:"2,keyasint"`          // what the rows are, such as "room"
	Name    uint16 `cbor:"3,keyasint,omitzero"` // a checksum of the file's name, too short to reveal it
	Layout  uint16 `cbor:"4,keyasint,omitzero"` // likewise, of its headings
	// Answers is for the export of a form that has timestamps.
	Answers []FormAnswer `cbor:"5,keyasint,omitempty"`
	Undoes  Ref          `cbor:"6,keyasint,omitzero"` // the statement of the import that these entries undo
}

// FormAnswer says when a form was filled in for a record or a member.
type FormAnswer struct {
	About ID      `cbor:"1,keyasint"`
	At    Instant `cbor:"2,keyasint"`
}

// Kind implements [Fact].
func (ListImported) Kind() string { return "list.imported" }

// Version implements [Fact].
func (ListImported) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*ListImported) OwnerOrg() string { return "" }

// Valid requires a short code for what the rows are. The number of entries may be zero.
func (f *ListImported) Valid(Date) bool {
	return f.Entries >= 0 && f.Entries <= maxSeq && validKey(f.What) && f.Undoes.Seq <= maxSeq
}

// Allows lets anyone describe their own log. The time of an answer can hold back other people's imports.
func (f *ListImported) Allows(_ *System, a Actor, _ Date) bool {
	return len(f.Answers) == 0 || a.Roles.Has(RoleLead|RoleCoordinator)
}

// StayImported is a statement of a finished stay that was arranged outside Settle. Only reports count it. The newest
// one with the same Org and Stay applies. Its sealed FieldReference has short hashes by which a list finds it again.
type StayImported struct {
	Org      string   `cbor:"1,keyasint"` // the guests'
	Stay     ID       `cbor:"2,keyasint"`
	Nights   Range    `cbor:"3,keyasint,omitzero"`  // zero removes the stay
	People   []ID     `cbor:"4,keyasint,omitempty"` // arrivals, or IDs that only tell people apart
	Group    string   `cbor:"5,keyasint,omitempty"`
	Room     ID       `cbor:"6,keyasint,omitzero"` // a listing, or an ID that only tells rooms apart
	Host     ID       `cbor:"7,keyasint,omitzero"`
	HostOrg  string   `cbor:"8,keyasint,omitempty"`
	Outcode  string   `cbor:"9,keyasint,omitempty"`
	Area     string   `cbor:"10,keyasint,omitempty"`
	Week     Pence    `cbor:"11,keyasint,omitzero"`
	Total    Pence    `cbor:"12,keyasint,omitzero"` // for the whole stay, instead of Week
	Included Included `cbor:"13,keyasint,omitzero"`
}

// Kind implements [Fact].
func (StayImported) Kind() string { return "stay.imported" }

// Version implements [Fact].
func (StayImported) Version() uint { return 1 }

// OwnerOrg returns the guests' organisation, not the host's.
func (f *StayImported) OwnerOrg() string { return f.Org }

// Valid requires a stay that had ended when it was written. A removal needs only Org and Stay.
func (f *StayImported) Valid(written Date) bool {
	if f.Org == "" || f.Stay.IsZero() {
		return false
	}
	return f.Nights == Range{} || f.Nights.Valid() && f.Nights.To <= written &&
		len(f.People) > 0 && len(f.People) <= MaxPeople && boundedCode(f.Group, MaxShortCode) &&
		ValidOrgCode(f.HostOrg) && len(f.Outcode) <= MaxOutcode && len(f.Area) <= MaxAreaName &&
		f.Week >= 0 && f.Week <= MaxWeek && f.Total >= 0 && f.Total <= MaxWeek*Pence(f.Nights.Nights())/7
}
