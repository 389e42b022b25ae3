package ui_test

import (
	"testing"
	"time"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

func TestTheLineAtTheFoot(t *testing.T) {
	now := time.Date(2026, 11, 21, 9, 0, 0, 0, time.UTC)
	at := func(ago time.Duration) time.Time { return now.Add(-ago) }
	for name, c := range map[string]struct {
		state ui.Sharing
		want  string
		mark  look.Icon
	}{
		"alone":              {ui.Sharing{Alone: true, Waits: 9}, "Saved on this computer.", look.IconCheck},
		"shared":             {ui.Sharing{Linked: 3, With: 3, At: at(2 * time.Minute)}, "Saved and shared with 3 computers 2 minutes ago.", look.IconSynced},
		"shared with one":    {ui.Sharing{Linked: 1, With: 1, At: at(10 * time.Second)}, "Saved and shared with 1 computer just now.", look.IconSynced},
		"offline":            {ui.Sharing{Waits: 4, With: 3, At: at(time.Hour)}, "Working offline. 4 changes are only on this computer.", look.IconOffline},
		"offline, one":       {ui.Sharing{Waits: 1}, "Working offline. 1 change is only on this computer.", look.IconOffline},
		"offline, all there": {ui.Sharing{With: 3, At: at(3 * time.Hour)}, "Working offline. Changes saved. Last shared 3 hours ago.", look.IconOffline},
		"offline from ever":  {ui.Sharing{}, "Working offline. Saved on this computer.", look.IconOffline},
		"catching up":        {ui.Sharing{Linked: 1, Coming: 1204, With: 2, At: at(time.Hour)}, "Your work is saved. Receiving 1,204 changes.", look.IconRefresh},
		"sending":            {ui.Sharing{Linked: 1, Waits: 2, With: 2, At: at(time.Hour)}, "Sharing now. 2 changes are only on this computer.", look.IconRefresh},
		"photos":             {ui.Sharing{Waits: 3, Photos: 2}, "Working offline. 3 changes and 2 photos are only on this computer.", look.IconOffline},
		"a photo alone":      {ui.Sharing{Linked: 1, With: 1, Photos: 1}, "Sharing now. 1 photo is only on this computer.", look.IconRefresh},
		"a fast clock":       {ui.Sharing{Linked: 2, Clock: computer.ClockOff{Ahead: 20 * time.Hour, Sure: true}}, "This computer's clock is 20 hours fast. Set it to the correct time.", look.IconWarning},
		"comparing":          {ui.Sharing{Linked: 2}, "Your work is saved. Checking 2 computers for changes.", look.IconRefresh},
		"busy":               {ui.Sharing{Busy: true, Waits: 2}, "Your work is saved. The other computer is busy, so Settle is waiting to share.", look.IconRefresh},
		"trouble":            {ui.Sharing{Trouble: true, Linked: 2}, "Saved on this computer, but not shared. Find out why.", look.IconWarning},
		"removed":            {ui.Sharing{Trouble: true, Removed: true, Waits: 2}, "This computer has been removed. Find out more.", look.IconWarning},
		"long ago":           {ui.Sharing{With: 2, At: at(30 * 24 * time.Hour)}, "Working offline. Changes saved. Last shared on 22 October 2026.", look.IconOffline},
	} {
		t.Run(name, func(t *testing.T) {
			mark, sentence, _ := c.state.Line(now)
			if sentence != c.want || mark != c.mark {
				t.Errorf("it says %q", sentence)
			}
		})
	}
}

func TestTheLineIsAlwaysThereAndOpensItsPage(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	lines := uitest.All[*xwidget.StatusLine](b.w.Content())
	if len(lines) != 1 {
		t.Fatalf("there are %d lines", len(lines))
	}
	line := lines[0]
	b.Share(ui.Sharing{Waits: 4}, time.Now())
	if line.Content != "Working offline. 4 changes are only on this computer." {
		t.Errorf("it says %q", line.Content)
	}
	line.Tapped(nil)
	if b.page.route.Page != ui.PageSharing {
		t.Errorf("it opened %q", b.page.route.Page)
	}
}

// confirmation is for a request that its host has accepted.
func (b *bench) confirmation() command.Command {
	b.t.Helper()
	s := b.scheme
	booking := s.Request(s.Room(s.Member("Hana Host")), s.Guest("Ada", 30), 30)
	s.Do(s.Founder, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
	return bookings.ConfirmBooking{Booking: booking}
}

func TestAnActWithADeadlineAsksFirstWhereTheClockIsFarOff(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Share(ui.Sharing{Clock: computer.ClockOff{Ahead: 2 * time.Hour, Sure: true}}, time.Now())
	confirm := b.confirmation()
	for _, answer := range []string{"Not now", "Continue anyway"} {
		var done, failed bool
		b.Try(confirm, "", func(command.Receipt) { done = true }, func(error) { failed = true })
		if done || failed {
			t.Fatal("it does not ask")
		}
		b.click(answer)
		if done != (answer == "Continue anyway") || done == failed {
			t.Errorf("after %q: done %v, failed %v", answer, done, failed)
		}
	}
}

func TestConfirmingAsksFirstWithoutRecentNews(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Share(ui.Sharing{Stale: "There is no news."}, time.Now())
	done := false
	b.Act(command.Batch{Commands: []command.Command{b.confirmation()}}, "", func(command.Receipt) { done = true })
	if done {
		t.Fatal("it does not ask")
	}
	b.click("Continue anyway")
	if !done {
		t.Error("it refuses")
	}
}
