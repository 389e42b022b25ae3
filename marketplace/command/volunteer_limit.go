package command

import "settle.example/settle/marketplace/core"

// UnlessMissing returns err, or nil if it only says that a record was not found.
func UnlessMissing(err error) error {
	if core.CodeOf(err) == core.NotFound {
		return nil
	}
	return err
}
