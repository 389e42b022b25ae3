package listing

import (
	"fmt"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
)

// PriceNote compares a weekly rent with the area average, to the nearest pound. It returns "" if the average is
// unknown.
func PriceNote(week, average core.Pence) (string, look.Tone) {
	if week <= 0 || average <= 0 {
		return "", look.Neutral
	}
	under := average - week
	pounds := (max(under, -under) + 50) / 100
	switch {
	case pounds == 0:
		return "about the area average", look.Neutral
	case under > 0:
		return fmt.Sprintf("£%s below the area average", plural.Number(int(pounds))), look.Success
	}
	return fmt.Sprintf("£%s above the area average", plural.Number(int(pounds))), look.Danger
}

// Whereabouts gives a found room's journey to work. If nobody has checked that, it adds the distance.
func Whereabouts(h *bookings.RoomHit) string {
	where := h.Outcode
	if h.DistanceKM >= 0 && h.Trip.By == "" {
		where = rooms.TripOrigin{Outcode: h.Outcode, Lat: h.Cell.Lat, Lon: h.Cell.Lon}.Away(h.DistanceKM)
	}
	if h.Trip.To == "" {
		return where
	}
	return h.Trip.Label() + " · " + where
}

// Household says who lives in the home, in counts and languages; empty if neither is said.
func Household(h core.Household, ref *assets.Reference) string {
	var who []string
	if h.Adults > 0 {
		who = append(who, plural.Count(h.Adults, "adult", "adults"))
	}
	if h.Children > 0 {
		who = append(who, plural.Count(h.Children, "child", "children"))
	}
	s := strings.Join(who, " and ")
	var spoken []string
	for _, code := range h.Languages {
		if l, ok := ref.Language(code); ok {
			spoken = append(spoken, l.Name)
		}
	}
	switch {
	case len(spoken) == 0:
		return s
	case s == "":
		return "Speaks " + plural.And(spoken)
	case h.Adults+h.Children == 1:
		return s + ", who speaks " + plural.And(spoken)
	}
	return s + ", who speak " + plural.And(spoken)
}

// Terms says for how many nights, with how much notice and at what distance from other guests the host lets the room.
func Terms(f core.RoomFacts) []string {
	var all []string
	nights := func(n int) string { return plural.Count(n, "night", "nights") }
	switch {
	case f.MinNights > 1 && f.MaxNights > 0:
		all = append(all, "Stays of "+plural.Number(f.MinNights)+" to "+nights(f.MaxNights))
	case f.MinNights > 1:
		all = append(all, "Minimum stay of "+nights(f.MinNights))
	case f.MaxNights > 0:
		all = append(all, "Maximum stay of "+nights(f.MaxNights))
	default:
		all = append(all, "No minimum or maximum stay")
	}
	if f.NoticeDays > 0 {
		all = append(all, "Must be requested at least "+plural.Count(f.NoticeDays, "day", "days")+" in advance")
	}
	if f.GapDays > 0 {
		all = append(all, "The host needs "+plural.Count(f.GapDays, "day", "days")+" between guests")
	}
	if f.Guests > 1 {
		all = append(all, "Up to "+plural.Count(f.Guests, "guest", "guests"))
	}
	return all
}

// Lower returns a label inside a sentence: "Own bathroom" as "own bathroom". Names such as "Wi-Fi" and "TV" keep theirs.
func Lower(label string) string {
	if label == "" || strings.HasPrefix(label, "Wi-Fi") || strings.ToUpper(label) == label {
		return label
	}
	return strings.ToLower(label[:1]) + label[1:]
}

// Dates returns a stay's dates with its length: "7 December 2026 to 4 January 2027, 28 nights".
func Dates(r core.Range) string {
	return r.String() + ", " + plural.Count(r.Nights(), "night", "nights")
}

// CapNote explains a room's cap. source is the policy's, and applies to an average without a base rate.
func CapNote(basis string, area core.CapArea, source string, today core.Date) string {
	if area.Base > 0 {
		source = fmt.Sprintf("%d%% of rents in the area were below %s at that time. %s", area.Percentile, area.Base.Week(), rooms.StaleRuleNote(today, "average_age"))
	}
	return strings.TrimSpace("The cap is " + basis + ". " + source)
}

// KeptBy says which computer keeps a room's calendar and when it was last heard of.
func KeptBy(k command.KeeperRow, now core.Instant) string {
	words := "This room’s calendar is managed by " + k.Label() + "."
	if !k.Here && !k.Revoked && !k.SeenHidden {
		words += " " + query.ComputerRow{Seen: k.Seen, Linked: k.Linked}.SeenAt(now) + "."
	}
	return words
}
