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
	BehindWarning      = "This computer is missing some of your colleagues’ changes"
	StopMayBeAmongThem = "A colleague may have stopped placements with a host."
)

// What to say of [Standing.Unreceived].
const (
	UnreceivedWarning = "Your changes have not reached your colleagues"
	CheckUploads      = "A colleague used Settle over a day after you saved some work, but did not get it. " +
		"Check that OneDrive or your sync program is running without errors, and ask them to check theirs. Phone about anything urgent."
)

// Warning is for someone about to book a room. It is empty unless this computer is behind, or its news is stale.
func (s Standing) Warning() string {
	const phone = " If you cannot wait, check with a colleague by phone."
	switch {
	case s.IsBehind():
		return BehindWarning + ". " + StopMayBeAmongThem + " " + s.Route.FillGap("your colleagues") + phone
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
		return BehindWarning + risk + s.Route.FillGap("your colleagues")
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
		said = append(said, BehindWarning+".", s.Route.FillGap("your colleagues"))
	case s.IsStale(s.Now):
		said = append(said, s.NoNews()+".", s.Route.CatchUp())
	}
	if s.Unreceived {
		said = append(said, UnreceivedWarning+".", CheckUploads)
	}
	return strings.Join(said, " ")
}

// Fault is a known failure to receive or send, for the status line. Silence is not one.
func (s Standing) Fault() string {
	switch {
	case s.IsBehind():
		return BehindWarning + "."
	case s.Unreceived:
		return UnreceivedWarning + "."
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
	if s.IsPartial {
		return s.ownChangesReached()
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

// ownChangesReached is for a host or volunteer, who is not told when a colleague was at work. Home says if a particular
// lead lacks anything that matters.
func (s Standing) ownChangesReached() string {
	if s.Copied < s.Latest {
		return "Your latest changes have not reached a colleague yet."
	}
	return "Your changes have reached a colleague."
}

// UntilFileReturns explains why saving a transfer file does not lower the count of unshared changes.
const UntilFileReturns = "Your changes only count as shared once the other person sends a transfer file back and you import it."

// WhoImportsOwnFile follows the export of a transfer file from a host's or volunteer's computer.
const WhoImportsOwnFile = "Give the file to a recruitment lead or a coordinator. Other hosts and volunteers cannot open it."

// FileFromRemoved follows the import of new changes from a computer that has been removed.
const FileFromRemoved = "This file is from a computer that has been removed. Work that it had not shared before then does not " +
	"count, so enter anything that is missing again."

// FileFromOutdated follows the import of a transfer file from an earlier version.
const FileFromOutdated = "This file is from an earlier version of Settle, which cannot open your transfer files. " +
	"Ask the sender to install the latest version."

// NeedUpgrading introduces the computers that are cut off.
func NeedUpgrading(computers int) string {
	return plural.Count(computers, "computer needs", "computers need") + " the latest version of Settle"
}

// UntilUpgraded follows [NeedUpgrading].
const UntilUpgraded = "A computer with an earlier version gets no changes, so it does not show new bookings or stopped placements. " +
	"Phone its owner about anything urgent. Their work is kept, and is shared once they install the latest version."
