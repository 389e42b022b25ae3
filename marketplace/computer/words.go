package computer

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Label says how another computer shares with this one.
func (r Route) Label() string {
	return map[Route]string{Network: "network", Folder: "shared folder", Hand: "transfer files"}[r]
}

// UsesFiles reports whether changes travel without a connection.
func (r Route) UsesFiles() bool { return r == Folder || r == Hand }

// When completes "Others will get this".
func (r Route) When() string {
	switch r {
	case Folder:
		return "through the shared folder when they next have Settle open"
	case Hand:
		return "when they import a transfer file from you"
	default:
		return "when this computer next connects"
	}
}

// CatchUp says how to get colleagues' changes.
func (r Route) CatchUp() string {
	switch r {
	case Folder:
		return "Check that the shared folder is syncing, and ask a colleague to open Settle. " +
			"If they do not use the folder, ask for a transfer file."
	case Hand:
		return "Ask a colleague for a new transfer file, and import it."
	default:
		return "Check your network connection, or ask a colleague to open Settle."
	}
}

// UnsentConcern tells the writer when a concern will leave. It is empty for the network.
func (r Route) UnsentConcern() string {
	const saved = "Your message has been saved, but it may not have been sent yet. "
	return map[Route]string{
		Folder: saved + "So that it does not stand out, it goes to the shared folder with the next routine file. " +
			"That is within an hour, or when you close Settle.",
		Hand: saved + "It will go with the next transfer file that you send. If it is urgent, phone the guardian.",
	}[r]
}

// StopMayBeMissing follows [Standing.NoNews] for someone who places guests.
const StopMayBeMissing = "A colleague may have stopped placements with a host since then."

// NoNews is what to say after a working day without news.
func (s Standing) NoNews() string {
	const silence = "This computer has not heard from any other computer "
	if s.News.IsZero() {
		return silence + "for over a working day"
	}
	return silence + "since " + s.News.Date().Long()
}

// What to say if [Standing.IsBehind].
const (
	Behind             = "This computer is missing some of your colleagues’ changes"
	StopMayBeAmongThem = "A colleague may have stopped placements with a host."
)

// What to say of [Standing.Unreceived].
const (
	Unreceived   = "Your changes have not reached your colleagues"
	CheckUploads = "A colleague used Settle over a day after you saved some work, but did not get it. " +
		"Check that OneDrive or your sync program is running without errors, and ask them to check theirs. Phone about anything urgent."
)

// FillGap says how a computer that is behind can catch up. who has the missing changes.
func (r Route) FillGap(who string) string {
	if r == Folder {
		return "Check that the shared folder is syncing, and ask " + who + " to open Settle or send a transfer file."
	}
	return "Ask " + who + " for a transfer file that includes everything, and import it."
}

// Warning is for someone about to book a room. It is empty unless this computer is behind, or its news is stale.
func (s Standing) Warning() string {
	const phone = " If you cannot wait, check with a colleague by phone."
	switch {
	case s.IsBehind():
		return Behind + ". " + StopMayBeAmongThem + " " + s.Route.FillGap("your colleagues") + phone
	case s.IsStale(s.Now):
		return s.NoNews() + ". " + StopMayBeMissing + " " + s.Route.CatchUp() + phone
	}
	return ""
}

// BeforeExport is [Standing.Warning] for someone about to export rent owed.
func (s Standing) BeforeExport() string {
	const risk = ". A colleague may have changed, exported or paid this rent. "
	switch {
	case s.IsBehind():
		return Behind + risk + s.Route.FillGap("your colleagues")
	case s.IsStale(s.Now):
		return s.NoNews() + risk + s.Route.CatchUp()
	}
	return ""
}

// Advice says what may be wrong in either direction, and what to do. It is empty if all is well.
func (s Standing) Advice() string {
	var said []string
	switch {
	case s.IsBehind():
		said = append(said, Behind+".", s.Route.FillGap("your colleagues"))
	case s.IsStale(s.Now):
		said = append(said, s.NoNews()+".", s.Route.CatchUp())
	}
	if s.Unreceived {
		said = append(said, Unreceived+".", CheckUploads)
	}
	return strings.Join(said, " ")
}

// Fault is a known failure to receive or send, for the status line. Silence is not one.
func (s Standing) Fault() string {
	switch {
	case s.IsBehind():
		return Behind + "."
	case s.Unreceived:
		return Unreceived + "."
	}
	return ""
}

// NeedsWarning reports whether a command requests or confirms a booking.
func NeedsWarning(c command.Command) bool {
	switch c := c.(type) {
	case command.Batch:
		return slices.ContainsFunc(c.Commands, NeedsWarning)
	case bookings.ConfirmBooking, bookings.BookOwnRoom, bookings.RequestBooking, bookings.CallHosts, bookings.AddGuest,
		bookings.BookByPhone:
		return true
	case bookings.CorrectBooking:
		return c.Reinstate
	}
	return false
}

// Reached is the status of a computer that shares by folder or by hand. It is empty for any other, or if it is alone.
func (s Standing) Reached() string {
	var reached, all int
	var heard core.Instant
	for _, c := range s.Others {
		if s.Networked && c.Route == "" { // its receipts go to an always-on computer
			continue
		}
		if c.HasAll {
			reached++
		}
		all, heard = all+1, max(heard, c.Heard)
	}
	if all == 0 || !s.Route.UsesFiles() {
		return ""
	}
	said := fmt.Sprintf("Your changes have reached %d of %s.", reached, plural.Of(all, "computer"))
	if heard.IsZero() {
		return said
	}
	layout := "at 15:04."
	if heard.Date() != s.Now.Date() {
		layout = "on 2 January."
	}
	return said + " Last heard from a colleague " + heard.Time().In(core.London).Format(layout)
}

// UntilFileReturns explains why saving a transfer file does not lower the count of unshared changes.
const UntilFileReturns = "Your changes only count as shared once the other person sends a transfer file back and you import it."

// BeforeLeaving is for someone about to record that a colleague has left. It is empty for the network.
func (r Route) BeforeLeaving() string {
	const lost = "Work that has not reached another computer will not count, so "
	return map[Route]string{
		Folder: lost + "ask them to open Settle one last time before you do this.",
		Hand:   lost + "import a last transfer file from them before you do this.",
	}[r]
}

// FromRemoved follows the import of new changes from a computer that has been removed.
const FromRemoved = "This file is from a computer that has been removed. Work that it had not shared before then does not " +
	"count, so enter anything that is missing again."

// FromOutdated follows the import of a transfer file from an earlier version.
const FromOutdated = "This file is from an earlier version of Settle, which cannot open your transfer files. " +
	"Ask the sender to install the latest version."

// NeedUpgrading introduces the computers that are cut off.
func NeedUpgrading(computers int) string {
	return plural.Count(computers, "computer needs", "computers need") + " the latest version of Settle"
}

// UntilUpgraded follows [NeedUpgrading].
const UntilUpgraded = "A computer with an earlier version gets no changes, so it does not show new bookings or stopped placements. " +
	"Phone its owner about anything urgent. Their work is kept, and is shared once they install the latest version."
