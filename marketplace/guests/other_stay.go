package guests

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/core"
)

// The sealed fields of a bed outside Settle, beside its address.
const (
	FieldPlaceKind  core.Field = 310
	FieldNightPrice core.Field = 311 // in pence
	FieldPlacePayer core.Field = 312
)

// PlaceKind says what a bed outside Settle is. It is empty if nobody has said.
type PlaceKind string

// The kinds of place.
const (
	Hotel  PlaceKind = "hotel"  // or anywhere else that charges by the night
	Family PlaceKind = "family" // or friends
)

// Label names the kind in a list.
func (k PlaceKind) Label() string {
	switch k {
	case Hotel:
		return "Hotel"
	case Family:
		return "Family or friends"
	}
	return "Outside Settle"
}

// PayerCodes are how a payer is stored and given to scripts.
var PayerCodes = []string{core.PayerUnset: "unset", core.PayerGuest: "guest", core.PayerTrust: "trust"}

// OtherPlace is where a guest stays outside Settle. Only their trust's leads can read it.
type OtherPlace struct {
	Kind    PlaceKind
	Address string     // starts with the name of a hotel, and may end with a phone number
	Night   core.Pence // zero if it is free or not known
	Payer   core.Payer
}

// PlaceIn reads the opened fields of an arrangement.
func PlaceIn(fields map[core.Field]string) OtherPlace {
	place := OtherPlace{Kind: PlaceKind(fields[FieldPlaceKind]), Address: fields[core.FieldAddress]}
	if pence, err := strconv.ParseInt(fields[FieldNightPrice], 10, 32); err == nil && pence > 0 {
		place.Night = core.Pence(pence)
	}
	if payer := slices.Index(PayerCodes, fields[FieldPlacePayer]); payer > 0 {
		place.Payer = core.Payer(payer)
	}
	return place
}

// Fields returns what must be sealed. It is empty if nothing is known.
func (p OtherPlace) Fields() map[core.Field]string {
	fields := map[core.Field]string{}
	if p.Kind != "" {
		fields[FieldPlaceKind] = string(p.Kind)
	}
	if p.Address != "" {
		fields[core.FieldAddress] = p.Address
	}
	if p.Night > 0 {
		fields[FieldNightPrice] = strconv.FormatInt(int64(p.Night), 10)
	}
	if p.Payer != core.PayerUnset {
		fields[FieldPlacePayer] = PayerCodes[p.Payer]
	}
	return fields
}

// Over fills in what p leaves empty from an earlier record of the same stay. A stay with family has no hotel's price.
func (p OtherPlace) Over(was OtherPlace) OtherPlace {
	if p.Kind == Family && was.Kind != Family {
		was.Night = 0
		was.Payer = core.PayerUnset
	}
	return OtherPlace{
		Kind:    cmp.Or(p.Kind, was.Kind),
		Address: cmp.Or(p.Address, was.Address),
		Night:   cmp.Or(p.Night, was.Night),
		Payer:   cmp.Or(p.Payer, was.Payer),
	}
}

// Name returns the start of the address, or else the kind of place.
func (p OtherPlace) Name() string {
	name := p.Address
	if end := strings.IndexAny(name, ",\n"); end > 0 {
		name = name[:end]
	}
	return cmp.Or(strings.TrimSpace(name), p.Kind.Label())
}

// Price returns the nightly price and who pays it, as far as they are known.
func (p OtherPlace) Price() string {
	var parts []string
	if p.Night > 0 {
		parts = append(parts, p.Night.String()+" a night")
	}
	if p.Payer != core.PayerUnset {
		parts = append(parts, p.PaidBy())
	}
	return strings.Join(parts, ", ")
}

// PaidBy says who pays, if that is known.
func (p OtherPlace) PaidBy() string {
	if p.Payer == core.PayerUnset {
		return ""
	}
	return "paid by the " + PayerCodes[p.Payer]
}

// OtherStay is a guest's stay outside Settle.
type OtherStay struct {
	OtherPlace
	Nights core.Range // as they were recorded. [arrivals.GuestPlan.Runs] says which of them the guest spends there
	Said   core.Ref
}

// OtherStaysOf returns a guest's stays outside Settle, in the order of their nights. Their own home is not a stay.
func OtherStaysOf(a *core.Arrival, open func(core.Ref) (map[core.Field]string, error)) ([]OtherStay, error) {
	var stays []OtherStay
	for _, x := range a.Arranged {
		if x.Gap != core.GapBed {
			continue
		}
		fields, err := open(x.Said)
		if err != nil {
			return nil, err
		}
		if len(fields) > 0 || !a.StandsForHome(x) {
			stays = append(stays, OtherStay{OtherPlace: PlaceIn(fields), Nights: x.Days, Said: x.Said})
		}
	}

	slices.SortStableFunc(stays, func(x, y OtherStay) int { return cmp.Compare(x.Nights.From, y.Nights.From) })
	return stays, nil
}
