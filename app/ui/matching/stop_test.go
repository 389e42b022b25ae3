package matching_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/matching"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
)

// slowSource lets the user act while a query is running.
type slowSource struct {
	match.Source
	meanwhile func()
}

func (s *slowSource) WithView(ctx context.Context, read func(marketplace.View) error) error {
	if act := s.meanwhile; act != nil {
		s.meanwhile = nil
		act()
	}
	return s.Source.WithView(ctx, read)
}

func TestMatchingCanBeStoppedAndStartedAgain(t *testing.T) {
	o := newOffice(t)
	o.offer("RA2", pickup, 1, "Al")
	o.arrival("Anu", "LHR")
	source := &slowSource{Source: o.lead}
	screen := matching.New(o.Desk, source, ui.Route{}.Set("kind", "pickup"))
	o.Put(screen)
	screen.(ui.Reloader).Reload(marketplace.Change{Kinds: []marketplace.AggregateKind{marketplace.AggregateOffer}})

	source.meanwhile = func() { o.press("Cancel") }
	o.press("Match again")
	o.wants("You stopped the search")
	o.press("Match again")
	o.wants("Request help for 1 person")
}
