package signup

import (
	"fmt"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

const enterPostcode = "Enter a postcode, like GU2 7XX, or its first part."

// Estimate is the most that a room could earn under the rent cap that a new system starts with.
type Estimate struct {
	Area      string
	Week      core.Pence // without bills or meals
	WithBills core.Pence
	Doubt     string // about the area, or empty

	basis string
	on    core.Date
}

// EstimateFor estimates for a postcode or its first part. It never guesses for one that it does not know.
func EstimateFor(ref *assets.Reference, postcode string, today core.Date) (Estimate, error) {
	outcode, _, ok := written.Postcode(postcode)
	if !ok {
		return Estimate{}, core.Errorf(core.Invalid, enterPostcode)
	}
	if ref.OutsideEngland(outcode) {
		return Estimate{}, core.Errorf(core.Invalid, "%s is outside England. Settle only has rents and rules for "+
			"homes in England. Ask your trust whether you can host. You can still offer other help.", outcode)
	}
	area, doubt, err := region.AreaFor(ref, outcode, "")
	first := rentcap.FirstCap(ref, today)
	areas := map[string]core.CapArea{}
	for _, a := range first.Areas {
		areas[a.Area] = a
	}
	policy := core.Cap{Percent: first.Percent, From: first.From, Services: first.Services, Areas: areas}
	week, _, ok := policy.Limit(area)
	if err != nil || !ok {
		return Estimate{}, core.Errorf(core.Invalid, "Settle has no rents for %s, so it cannot give you an estimate. "+
			"Check the postcode. If it is correct, ask your trust whether you can host.", outcode)
	}
	withBills, _ := policy.LimitWith(area, core.IncludesBills)
	return Estimate{Area: area, Week: week, WithBills: withBills, Doubt: doubt, basis: rooms.CapBasis(&policy, area, 0), on: today}, nil
}

// Headline gives the figure.
func (e Estimate) Headline() string { return "You could earn up to " + e.Week.Week() }

// Meaning gives the figure for a year, rounded down to £10, and how it is taxed.
func (e Estimate) Meaning() string {
	return fmt.Sprintf("That is about £%s if the room is let all year. For a furnished room in your main home, the first %s a year is "+
		"tax-free. This is halved if someone else also gets rent from your home.",
		plural.Number(int(core.Rent(e.Week, 365)/10_00*10)), nights.RentARoomLimit(false, e.on))
}

// Caution says that the figure is an estimate.
func (e Estimate) Caution() string {
	return "This is an estimate for the " + e.Area + " rental area, without bills or meals. " +
		"With bills, it is " + e.WithBills.Week() + ". " +
		"Your trust may have a different rent cap, and cannot promise you a guest."
}

// Basis says where the figure comes from.
func (e Estimate) Basis() string { return "The estimate is " + e.basis + "." }

// Warning is empty unless a rent is above the estimate. Only the trust knows its cap, so the offer can still be sent.
func (e Estimate) Warning(week core.Pence) string {
	if week <= e.Week {
		return ""
	}
	return "Your rent is above the estimated rent cap of " + e.Week.Week() + ". Your trust may ask you to lower it."
}

// WarningFor is [Estimate.Warning] for a rent that may include bills.
func (e Estimate) WarningFor(o Offer) string {
	if o.Bills {
		e.Week = e.WithBills
	}
	return e.Warning(o.Week)
}

// Hosting says what hosting involves, and what a host needs before their first guest.
func Hosting(core.Date) (involves string, needs []string) {
	return "You let a furnished room to a new colleague from overseas while they look for a home. " +
			"You choose the dates, and you can accept or decline each request.",
		offering.Needed()
}
