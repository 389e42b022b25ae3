package assets

import (
	"slices"
	"strings"
)

const boardType = "ICB"

// Boards returns the integrated care boards that are open, by name.
func (r *Reference) Boards() []Organisation {
	boards := slices.DeleteFunc(r.Organisations(), func(o Organisation) bool { return o.Type != boardType || !o.Until.IsZero() })
	slices.SortFunc(boards, func(a, b Organisation) int { return strings.Compare(a.Name, b.Name) })
	return boards
}

// BoardOf returns the code of an organisation's board, or "" if it has none. A board is its own, and an organisation
// that has closed has the board of its first successor.
func (r *Reference) BoardOf(code string) string {
	o, _ := r.Organisation(code)
	for n := 0; len(o.Successors) > 0 && n < maxSuccession; n++ {
		o, _ = r.Organisation(o.Successors[0].Code)
	}
	if o.Type == boardType {
		return o.Code
	}
	return o.Board
}

// SystemOf returns a board, its trusts and their predecessors. Tables that assign no boards describe one system, so it
// returns all their organisations.
func (r *Reference) SystemOf(board string) []Organisation {
	if !slices.ContainsFunc(r.organisations, func(o Organisation) bool { return o.Board != "" }) {
		return r.Organisations()
	}
	return slices.DeleteFunc(r.Organisations(), func(o Organisation) bool {
		if board == SurreyBoard {
			return !slices.Contains(surreyOrganisations, o.Code)
		}
		succeeded := slices.ContainsFunc(o.Successors, func(s Successor) bool { return r.BoardOf(s.Code) == board })
		return board == "" || r.BoardOf(o.Code) != board && !succeeded
	})
}
