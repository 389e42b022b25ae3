package leaver

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/members"
)

// IsRemoval reports whether, after a command, someone's work may only count if a colleague's computer already holds it.
func IsRemoval(c command.Command) bool {
	switch c := c.(type) {
	case Leave, members.RevokeDevice, members.ChangeRoles:
		return true
	case command.Batch:
		return slices.ContainsFunc(c.Commands, IsRemoval)
	}
	return false
}
