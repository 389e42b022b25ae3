// Package speakup carries concerns between their writer and Freedom to Speak Up guardians, and to nobody else. A concern
// is a series of letters. It is put together in memory by whoever can decrypt them; DESIGN.md explains the keys.
package speakup

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup/letterrows"
)

// Source is what this package needs of the store.
type Source interface {
	Do(ctx context.Context, c command.Command) (command.Receipt, error)
	Me(ctx context.Context) (command.Me, error)
	Guardians(ctx context.Context) ([]members.Guardian, error)
	GuardianSecrets() [][32]byte
	OpenLetters(ctx context.Context, q letterrows.Query) ([]letterrows.Letter, error)
}

func filter[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(t T) bool { return !keep(t) })
}

// Local returns the serving guardians of the user's organisation.
func Local(all []members.Guardian) []members.Guardian {
	return filter(all, func(g members.Guardian) bool { return g.Serving && g.Local })
}

// Reading returns the guardians who accept new concerns in Settle.
func Reading(all []members.Guardian) []members.Guardian {
	return filter(all, func(g members.Guardian) bool { return len(g.Reading()) > 0 })
}
