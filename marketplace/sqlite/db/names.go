package db

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// sets holds the numbers that SQL may name. States have the names that settlectl prints.
var sets = map[string]map[string]int{
	"booking": named[core.BookingState](),
	"supply":  named[core.Supply](),
	"room":    named[core.RoomState](),
	"offer":   named[core.OfferState](),
	"pairing": named[core.PairingState](),
	"help":    named[core.OfferKind](),
	"side":    named[core.Side](),

	"change":    {"open": int(core.ChangeOpen), "in_effect": int(core.ChangeInEffect)},
	"aggregate": {"system": int(core.AggregateSystem), "letter": int(core.AggregateLetter)},
	"outcome":   {"applied": int(core.Applied), "waiting": int(core.Waiting)},
	"part":      {"owed": int(oplog.Owed), "erased": int(oplog.Erased), "expired": int(oplog.PastDate), "present": int(oplog.Present)},
	"gap":       {"bed": int(core.GapBed), "pickup": int(core.GapPickup)},
	"notice":    {"mailed": int(core.NoticeMailed), "phoned": int(core.NoticePhoned), "refused": int(core.NoticeRefused)},
	"reason": {
		"host_unwell": int(core.ReasonHostUnwell), "home_repairs": int(core.ReasonHomeRepairs),
		"host_unavailable": int(core.ReasonHostUnavailable), "safety": int(core.ReasonSafety),
		"added_by_mistake": int(core.ReasonAddedByMistake), "dates_no_longer_free": int(core.ReasonDatesNoLongerFree),
	},
	"cause": {"none": int(command.CauseNone), "arranged": int(command.CauseArranged)},
	"field": {
		"title": int(core.FieldTitle), "name": int(core.FieldName),
		"alias": int(core.FieldAlias), "offers": int(core.FieldOffers), "household": int(core.FieldHousehold),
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

// shorthands are written as functions, and stand for SQL that would bury a query's meaning.
var shorthands = []struct {
	call  *regexp.Regexp
	means string
}{
	{callOf("list"), "(SELECT value FROM json_each($1))"},               // the texts or numbers in a JSON array
	{callOf("ids"), "(SELECT unhex(value) FROM json_each($1))"},         // the IDs in one
	{callOf("record"), "(SELECT id FROM aggregate WHERE subject = $1)"}, // the number of the record with an ID
	{callOf("instant"), "(($1 >> 16) / 1000)"},                          // the second of an entry's clock
}

// callOf matches a call whose argument is a parameter or a column. It starts with the name, and not with a word boundary,
// so that the search can skip ahead. Otherwise it costs each command several milliseconds.
func callOf(name string) *regexp.Regexp {
	return regexp.MustCompile(name + `\((\?\d*|:\w+|[\w.]+)\)`)
}

// Expand writes out the shorthands, and replaces names by their numbers: "{booking: accepted, confirmed}" becomes
// "2, 3". Every prepared statement passes through it once. The numbers must be literals, or SQLite would not use partial
// indexes. An unknown name stays, so the statement fails to prepare.
func Expand(query string) string {
	for _, s := range shorthands {
		query = s.call.ReplaceAllString(query, s.means)
	}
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
