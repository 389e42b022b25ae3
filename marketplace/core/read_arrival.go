package core

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Alias returns the default text that everyone sees instead of a name: "Nurse, 7 December, LHR". It uses only unsealed
// facts.
func (f *ArrivalFacts) Alias() string {
	group := strings.ToUpper(f.Group)
	if len(group) > 3 { // a word, not an abbreviation
		group = group[:1] + f.Group[1:]
	}
	alias := fmt.Sprintf("%s, %s", group, f.At.Date().DayAndMonth())
	if f.Airport != "" {
		alias += ", " + f.Airport
	}
	return alias
}

// These staff groups are treated specially: see [PlainGroup].
const (
	GroupRefugee = "refugee"
	GroupOther   = "other"
)

// PlainGroup returns the staff group that is stored unsealed, and so used in reports, for a group.
func PlainGroup(group string) string {
	if group == GroupRefugee {
		return GroupOther
	}
	return group
}

// SealedGroup returns the staff group within opened fields; empty where it is plain.
func SealedGroup(opened map[Field]string) string {
	_, group, _ := strings.Cut(opened[FieldRoute], " ")
	return group
}

// Unsealed returns the facts merged with their sealed values from opened.
func (f ArrivalFacts) Unsealed(opened map[Field]string) ArrivalFacts {
	f.Needs |= NeedsOf(opened)
	if codes := strings.SplitN(opened[FieldLanguages], ",", MaxLanguages+1); len(f.Languages) == 0 && ValidLanguages(codes) {
		f.Languages = codes
	}
	route, _, _ := strings.Cut(opened[FieldRoute], " ")
	if n, err := strconv.ParseUint(route, 10, 8); err == nil {
		f.Route = cmp.Or(f.Route, Route(n))
	}
	if group := SealedGroup(opened); PlainGroup(group) == f.Group {
		f.Group = group
	}
	return f
}

// AliasIn returns the entry whose text holds the alias.
func (a *Arrival) AliasIn() Ref { return heldIn(a.Last, a.Apart, FieldAlias) }

// Opened returns the arrival's readable sealed fields, merged from the entries that hold them.
func (a *Arrival) Opened(open func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	return GatherFields(a.Last, a.Apart, open)
}

// WasMerged reports whether the record has been merged into another, or another into it.
func (a *Arrival) WasMerged() bool { return !a.JoinedTo.IsZero() || len(a.Absorbed) > 0 }

// MovedAt returns when the arrival last changed organisation, or zero.
func (a *Arrival) MovedAt() Instant { return a.orgSince }

// AskedAfterTaxi reports whether a pickup was requested after transport was last arranged outside Settle.
func (a *Arrival) AskedAfterTaxi(h *PlannedPickup) bool { return h.Asked > a.taxiSince }

// WasAt reports whether the arrival was moved away from an organisation and has not come back.
func (a *Arrival) WasAt(org string) bool {
	return org != a.Facts.Org && slices.ContainsFunc(a.Former, func(f FormerOrg) bool { return f.Org == org })
}

// UsualNights is the stay of an arrival for whom no number of nights is recorded.
const UsualNights = 28

// Stay returns the nights to book for the arrival: those wanted, or the usual number.
func (f *ArrivalFacts) Stay() Range {
	stay := f.Wanted()
	if f.Nights == 0 {
		stay.To = stay.From + UsualNights
	}
	return stay
}

// Due returns when they come.
func (a *Arrival) Due() Due {
	return Due{a.ID, a.Facts.At, a.ArrangedFor(GapAstray), a.OnlyStartsWork()}
}

// OpenedBy is [Arrival.Opened], or for the pastoral person the copy that they were given.
func (a *Arrival) OpenedBy(actor Actor, open func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	fields, err := a.Opened(open)
	if _, named := fields[FieldGivenName]; named || err != nil || actor.Roles == 0 || actor.Person != a.Pastoral() {
		return fields, err
	}
	return a.Journey.Read(open, Ref{})
}

// People returns the arrivals for whom the call is.
func (c *Call) People() []ID { return append([]ID{c.Facts.Arrival}, c.Facts.With...) }
