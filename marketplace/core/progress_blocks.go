package core

// BlocksFixed is a statement that a board paper has used these blocks of quarters. See [nights.BlockEnds].
type BlocksFixed struct {
	Ends []Date `cbor:"1,keyasint"` // the day after each block, from the scheme's start
}

// Kind implements [Fact].
func (BlocksFixed) Kind() string { return "blocks.fixed" }

// Version implements [Fact].
func (BlocksFixed) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (f *BlocksFixed) OwnerOrg() string { return "" }

// Allows accepts any lead or coordinator.
func (f *BlocksFixed) Allows(_ *System, author Actor, _ Date) bool {
	return author.Roles.Has(RoleLead | RoleCoordinator)
}

// Valid requires one or more first days of quarters, in order, and none after the day of writing.
func (f *BlocksFixed) Valid(written Date) bool {
	last := MinDate
	for _, end := range f.Ends {
		if _, month, day := end.Time().Date(); end <= last || end > written || day != 1 || month%3 != 1 {
			return false
		}
		last = end
	}
	return len(f.Ends) > 0
}
