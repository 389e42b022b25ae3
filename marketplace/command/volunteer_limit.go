package command

import "settle.example/settle/marketplace/core"

func UnlessMissing(err error) error {
	if core.CodeOf(err) == core.NotFound {
		return nil
	}
	return err
}
