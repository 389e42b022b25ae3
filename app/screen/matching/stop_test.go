package matching_test

import (
	"context"
	"testing"

	"settle.example/settle/app/screen/matching"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// slowSource lets the user act while a query is running.
type slowSource struct {
	*sqlite.Store
	meanwhile func()
}

func (s *slowSource) WithView(ctx context.Context, read func(command.View) error) error {
	if act := s.meanwhile; act != nil {
		s.meanwhile = nil
		act()
	}
	return s.Store.WithView(ctx, read)
}

func TestMatchingCanBeStoppedAndStartedAgain(t *testing.T) {
	o := newOffice(t)
	o.offer(pickup, 1, "Al")
	o.arrival("Anu", "LHR")
	source := &slowSource{Store: o.lead.Store}
	screen := matching.New(o.Desk, source, ui.Route{}.Set("kind", "pickup"))
	o.Put(screen)
	screen.(ui.Reloader).Reload(core.Change{Kinds: []core.AggregateKind{core.AggregateOffer}})

	source.meanwhile = func() { o.press("Cancel") }
	o.press("Match again")
	o.wants("You stopped the search")
	o.press("Match again")
	o.wants("Request help for 1 person")
}

func TestVolunteersToRecruitShowsProgressAndCanBeStopped(t *testing.T) {
	o := newOffice(t)
	o.offer(pickup, 1, "Al")
	o.arrival("Anu", "LHR")
	source := &slowSource{Store: o.lead.Store}
	o.Put(matching.New(o.Desk, source, ui.Route{}.Set("kind", "pickup")))

	var panel *xwidget.ProgressPanel
	watch := func() { panel = last(uitest.All[*xwidget.ProgressPanel](o.Page())) }
	source.meanwhile = func() {
		watch()
		o.press("Cancel")
	}
	o.press("Volunteers to recruit")
	expect.Equal(t, panel.Done, 0)
	expect.Equal(t, o.Failed, []error{context.Canceled}, "which the window does not show")
	o.Failed = nil
	expect.Len(t, o.Sheets, 0)
	uitest.Lacks(t, o.Page(), "Cancel")
	o.wants("Request help for 1 person")

	source.meanwhile = watch
	o.press("Volunteers to recruit")
	expect.AtLeast(t, panel.Done, 50)
	uitest.Lacks(t, o.Page(), "Cancel")
	uitest.Wants(t, last(o.Sheets).Content, "Buddies near Royal Surrey")
}
