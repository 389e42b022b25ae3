package members

import (
	"slices"

	"settle.example/settle/marketplace/command"
)

// Removal is a command after which someone's work no longer counts, unless a colleague's computer already holds it.
type Removal interface {
	command.Command
	EndsAccess()
}

// EndsAccess implements [Removal].
func (RevokeDevice) EndsAccess() {}

// EndsAccess implements [Removal]. It may, because the new roles replace the old ones.
func (ChangeRoles) EndsAccess() {}

// IsRemoval reports whether a command is, or includes, a [Removal].
func IsRemoval(c command.Command) bool {
	if batch, isBatch := c.(command.Batch); isBatch {
		return slices.ContainsFunc(batch.Commands, IsRemoval)
	}
	_, isRemoval := c.(Removal)
	return isRemoval
}
