package db

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/oplog"
)

// sets holds the numbers that SQL may name. States have the names that settlectl prints.
var sets = map[string]map[string]int{
	"booking": named[marketplace.BookingState](),
	"supply":  named[marketplace.Supply](),
	"room":    named[marketplace.RoomState](),
	"offer":   named[marketplace.OfferState](),
	"pairing": named[marketplace.PairingState](),
	"help":    named[marketplace.OfferKind](),
	"side":    named[marketplace.Side](),

	"change":    {"open": int(marketplace.ChangeOpen), "in_effect": int(marketplace.ChangeInEffect)},
	"aggregate": {"system": int(marketplace.AggregateSystem), "letter": int(marketplace.AggregateLetter)},
	"outcome":   {"applied": int(marketplace.Applied), "waiting": int(marketplace.Waiting)},
	"part":      {"owed": int(oplog.Owed), "expired": int(oplog.PastDate), "present": int(oplog.Present)},
	"gap":       {"bed": int(marketplace.GapBed), "pickup": int(marketplace.GapPickup)},
	"notice":    {"mailed": int(marketplace.NoticeMailed), "phoned": int(marketplace.NoticePhoned), "refused": int(marketplace.NoticeRefused)},
	"reason": {
		"host_unwell": int(marketplace.ReasonHostUnwell), "home_repairs": int(marketplace.ReasonHomeRepairs),
		"host_unavailable": int(marketplace.ReasonHostUnavailable), "safety": int(marketplace.ReasonSafety),
		"added_by_mistake": int(marketplace.ReasonAddedByMistake), "dates_no_longer_free": int(marketplace.ReasonDatesNoLongerFree),
	},
	"cause": {"none": int(marketplace.CauseNone), "arranged": int(marketplace.CauseArranged)},
	"field": {
		"title": int(marketplace.FieldTitle), "name": int(marketplace.FieldName),
		"alias": int(marketplace.FieldAlias), "offers": int(marketplace.FieldOffers), "household": int(marketplace.FieldHousehold),
	},
}

func named[T interface {
	~uint8
	fmt.Stringer
}]() map[string]int {
	numbers := map[string]int{}
	for i := 0; T(i).String() != "unknown"; i++ {
		numbers[T(i).String()] = i
	}
	return numbers
}

var placeholder = regexp.MustCompile(`\{[a-z]+: [a-z_, ]+\}`)

// Expand replaces names by their numbers: "{booking: accepted, confirmed}" becomes "2, 3". Every prepared statement
// passes through it once. The numbers must be literals, or SQLite would not use partial indexes. An unknown name stays,
// so the statement fails to prepare.
func Expand(query string) string {
	return placeholder.ReplaceAllStringFunc(query, func(match string) string {
		set, list, _ := strings.Cut(strings.Trim(match, "{}"), ": ")
		names := strings.Split(list, ", ")
		for i, name := range names {
			number, ok := sets[set][name]
			if !ok {
				return match
			}
			names[i] = strconv.Itoa(number)
		}
		return strings.Join(names, ", ")
	})
}
