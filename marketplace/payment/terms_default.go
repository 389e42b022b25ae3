package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// defaultFor returns the default for an organisation's guest with a first night, or zero. After a merger the facts hold
// several trusts' defaults, and the closest trust's applies.
func defaultFor(facts bookings.PaymentFacts, org string, night core.Date) (found core.PaymentDefaultSet) {
	best := unrelated
	for _, e := range slices.Backward(facts.Entries) {
		f, ok := e.Fact.(*core.PaymentDefaultSet)
		if !ok || f.From > night {
			continue
		}
		if k := kinshipOf(facts, e, org, night); k > best {
			found, best = *f, k
		}
	}
	return found
}

// kinship is how close the trust that set a default is to a guest's.
type kinship int

const (
	unrelated kinship = iota
	partner           // they had merged by the night, or by when the default was set
	former            // the guest's, before it merged
	employer          // the guest's on the night
)

func kinshipOf(facts bookings.PaymentFacts, e *core.Entry, org string, night core.Date) kinship {
	author := e.Fact.(*core.PaymentDefaultSet).Org
	trust := facts.OrgOn(cmp.Or(org, facts.Org), night)
	if author == trust || author == "" || trust == "" { // empty facts name no trust
		return employer
	}
	written := e.Clock.Instant().Date()
	later := max(night, written)
	switch {
	case facts.OrgOn(author, written) == trust:
		return employer
	case author == org:
		return former
	case facts.OrgOn(author, later) == facts.OrgOn(trust, later):
		return partner
	}
	return unrelated
}

// Defaults returns the defaults that still apply to somebody, in the order of their dates. A newer one replaces all that
// start on or after its date. A predecessor's are only listed while the organisation has none of its own.
func Defaults(facts bookings.PaymentFacts) []core.PaymentDefaultSet {
	var own, inherited []core.PaymentDefaultSet
	for _, e := range facts.Entries {
		f, ok := e.Fact.(*core.PaymentDefaultSet)
		if !ok {
			continue
		}
		isReplaced := func(old core.PaymentDefaultSet) bool { return old.From >= f.From }
		switch {
		case kinshipOf(facts, e, facts.Org, core.MinDate) == employer:
			own = append(slices.DeleteFunc(own, isReplaced), *f)
		case f.Org != facts.OrgOn(facts.Org, core.MaxDate):
			inherited = append(slices.DeleteFunc(inherited, isReplaced), *f)
		}
	}
	if len(own) == 0 {
		return inherited
	}
	return own
}

// UsualStart returns when a new default starts, unless it is given a date. A trust's first answer covers all dates, because
// it may already have guests. Later ones start today.
func UsualStart(facts bookings.PaymentFacts, today core.Date) core.Date {
	if len(Defaults(facts)) == 0 {
		return core.MinDate
	}
	return today
}

// ReplacedDefaults returns the start dates of the later defaults that a new one from this date would replace.
func ReplacedDefaults(facts bookings.PaymentFacts, from core.Date) (dates []core.Date) {
	for _, d := range Defaults(facts) {
		if d.From > from {
			dates = append(dates, d.From)
		}
	}
	return dates
}

// DefaultOn returns the default for somebody whose first night is this one, or zero.
func DefaultOn(facts bookings.PaymentFacts, night core.Date) core.PaymentDefaultSet {
	return defaultFor(facts, facts.Org, night)
}

// LatestDefault returns the default that was set last, or zero.
func LatestDefault(facts bookings.PaymentFacts) core.PaymentDefaultSet {
	all := Defaults(facts)
	if len(all) == 0 {
		return core.PaymentDefaultSet{}
	}
	return all[len(all)-1]
}
