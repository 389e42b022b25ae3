package command

import "settle.example/settle/marketplace/core"

// UnlessMissing returns err, or nil if it only says that a record was not found.
func UnlessMissing(err error) error {
	if core.CodeOf(err) == core.NotFound {
		return nil
	}
	return err
}

// IsRefusal reports whether err is a refusal by a rule rather than a machine failure.
func IsRefusal(err error) bool {
	switch core.CodeOf(err) {
	case core.Invalid, core.NotFound, core.Refused, core.NotAllowed, core.NotFree, core.OverCap, core.Changed:
		return true
	}
	return false
}
