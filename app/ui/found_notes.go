package ui

import (
	"context"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/caution"
	"settle.example/settle/internal/diary"
	"settle.example/settle/marketplace"
)

// findNotes returns the people whose notes contain the text.
func findNotes(ctx context.Context, in Finder, text string) (all []searchResult, err error) {
	source, ok := in.(caution.Source)
	if !ok {
		return nil, nil
	}
	err = source.WithView(ctx, func(v marketplace.View) error {
		notes, err := diary.Search(v, text, maxResults)
		for _, n := range notes {
			route := ToID(PageArrival, n.About)
			if n.OnMember {
				route = ToID(PagePeople, n.About)
			}
			all = append(all, searchResult{"Note about " + n.AboutName, n.At.Date().Long(), look.IconEdit, route})
		}
		return err
	})
	return all, err
}
