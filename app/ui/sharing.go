package ui

import (
	"fmt"
	"time"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// Sharing is the sync status that the status line shows.
type Sharing struct {
	Alone   bool // there are no other members, or networking is off
	Trouble bool // the user must act; the sharing page has details
	Removed bool // a registrar revoked this computer
	Busy    bool // the computer that it shares with is full, and this one is waiting for its turn
	Linked  int  // computers that are connected now
	Waits   int  // changes made here that no other computer is known to hold
	Photos  int  // and photos
	ForNode int  // photos that the always-on computer has not confirmed
	Coming  int  // remote changes not yet received
	With    int  // computers that were up to date at the last full sync
	At      time.Time
	Clock   computer.ClockOff

	IsCatchingUp bool // after a restore

	Route         computer.Route
	Reached       string // the status, if this computer shares by folder or by hand
	FolderProblem string
	Stale         string // the warning before confirming a booking, if changes may be missing
	Fault, Advice string // see [computer.Standing]
}

// Line returns the status text, its icon, and whether it is urgent. The icon's shape carries the meaning without
// colour.
func (s Sharing) Line(now time.Time) (mark look.Icon, sentence string, urgent bool) {
	switch {
	case s.Removed:
		return look.IconWarning, "This computer has been removed. Find out more.", true
	case s.Trouble:
		return look.IconWarning, "Saved on this computer, but not shared. Find out why.", true
	case s.Clock.Ahead != 0:
		return look.IconWarning, s.Clock.Sentence(), true
	case s.FolderProblem != "":
		return look.IconWarning, "Your work is saved, but the shared folder needs attention. Find out why.", true
	case s.Fault != "":
		return look.IconWarning, s.Fault, true
	case s.Reached != "" && s.Stale != "":
		return look.IconWarning, s.Reached, false
	case s.Reached != "":
		return look.IconRefresh, s.Reached, false
	case s.Alone || s.Route == computer.ByFolder && s.Linked == 0:
		return look.IconCheck, "Saved on this computer.", false
	case s.Busy:
		return look.IconRefresh, "Your work is saved. The other computer is busy, so Settle is waiting to share.", false
	case s.Linked == 0 && s.Waits+s.Photos > 0:
		return look.IconOffline, "Working offline. " + computer.OnlyHere(s.Waits, s.Photos) + ".", false
	case s.Linked == 0 && s.ForNode > 0:
		return look.IconOffline, "Working offline. " + computer.PhotosOnTheirWay(s.ForNode) + ".", false
	case s.Linked == 0 && s.At.IsZero():
		return look.IconOffline, "Working offline. Saved on this computer.", false
	case s.Linked == 0:
		return look.IconOffline, "Working offline. Changes saved. Last shared " + Ago(now, s.At) + ".", false
	case s.Coming > 0:
		return look.IconRefresh, "Your work is saved. Receiving " + plural.Count(s.Coming, "change", "changes") + ".", false
	case s.Waits+s.Photos > 0:
		return look.IconRefresh, "Sharing now. " + computer.OnlyHere(s.Waits, s.Photos) + ".", false
	case s.ForNode > 0:
		return look.IconRefresh, "Sharing now. " + computer.PhotosOnTheirWay(s.ForNode) + ".", false
	case s.With == 0:
		return look.IconRefresh, "Your work is saved. Checking " + plural.Count(s.Linked, "computer", "computers") + " for changes.", false
	}
	return look.IconSynced, "Saved and shared with " + plural.Count(s.With, "computer", "computers") + " " + Ago(now, s.At) + ".", false
}

// WithDelay completes a message about a change that somebody else needs to get.
func (s Sharing) WithDelay(saved string) string {
	switch {
	case s.FolderProblem != "" && s.Linked == 0:
		return saved + " Others may not get this until the shared folder is working again."
	case s.Reached != "" && s.Linked == 0:
		return saved + " Others will get this " + s.Route.When() + "."
	case s.Alone || s.Linked > 0:
		return saved
	}
	return saved + " You are offline, so others will get this when this computer next connects."
}

// Ago formats a past time: "just now", "2 minutes ago", "on 7 December 2026".
func Ago(now, at time.Time) string {
	switch ago := now.Sub(at); {
	case ago < time.Minute:
		return "just now"
	case ago < time.Hour:
		return fmt.Sprint(plural.Count(int(ago/time.Minute), "minute", "minutes"), " ago")
	case ago < 48*time.Hour:
		return fmt.Sprint(plural.Count(int(ago/time.Hour), "hour", "hours"), " ago")
	case ago < 14*24*time.Hour:
		return fmt.Sprint(plural.Count(int(ago/(24*time.Hour)), "day", "days"), " ago")
	}
	return "on " + core.DateOf(at).Long()
}

// Sharer is a Screen that shows the sync status. Shared is called on the UI goroutine when it may have changed.
type Sharer interface{ Shared(Sharing) }

// Sharing implements [Desk].
func (s *Shell) Sharing() Sharing { return s.sharing }

// Share shows the sync status. now is wall-clock time.
func (s *Shell) Share(state Sharing, now time.Time) {
	s.nav.status.Say(state.Line(now))
	s.sharing = state
	if screen, ok := s.screen.(Sharer); ok {
		screen.Shared(state)
	}
}

// confirmRisk asks before a command that may be unwise. If the user declines, no gets the remedy.
func (s *Shell) confirmRisk(title, risk, remedy string, yes func(), no func(error)) {
	agreed := false
	q := xwidget.NewQuestion(title, risk,
		xwidget.Primary, "Continue anyway", "Not now", func() {
			agreed = true
			yes()
		})
	q.OnClosed = func() {
		if !agreed {
			no(core.Errorf(core.Unavailable, "Nothing has been changed. %s", remedy))
		}
	}
	q.ShowIn(s.over.canvas())
}
