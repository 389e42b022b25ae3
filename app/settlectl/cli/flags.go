package cli

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// ReasonFlag is the --reason flag.
type ReasonFlag struct {
	Reason core.Reason `default:"other" placeholder:"REASON" help:"${reasons}"`
}

// OnFlag is the day on which something happened.
type OnFlag struct {
	On core.Date `year:"nearest" placeholder:"DATE" help:"The date this happened. Default: today."`
}

// Btoi returns 1 for true and 0 for false.
func Btoi(b bool) int {
	if b {
		return 1
	}
	return 0
}

// ForFlag lets a lead act for a host or volunteer who does not use Settle.
type ForFlag struct {
	For string `placeholder:"PERSON" help:"If you are a lead acting for a member who does not use Settle, enter their ID. Default: you."`
}

// Person returns zero for the user.
func (f ForFlag) Person(e *Env, s *sqlite.Store) (core.ID, error) {
	if f.For == "" {
		return core.ID{}, nil
	}
	return e.Person(s, f.For)
}

// Paging holds the flags that all lists share.
type Paging struct {
	Limit  int `help:"The maximum number of rows to show. Default: all."`
	Offset int `help:"The number of rows to skip at the start."`
}

// HouseholdFlags go together, or a pack could say that only adults live in a home with children.
type HouseholdFlags struct {
	Adults   uint8 `and:"household" placeholder:"N" help:"The number of adults who live in the home. Use this with --children."`
	Children uint8 `and:"household" placeholder:"N" help:"The number of children who live in the home, or 0."`
}

// SetIfGiven copies the flag to the value, unless the flag is nil.
func SetIfGiven[T any](value, flag *T) {
	if flag != nil {
		*value = *flag
	}
}
