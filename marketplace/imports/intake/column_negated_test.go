package intake_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
)

func TestANegativeHeadingIsNotReadAsItsOpposite(t *testing.T) {
	const offer, room = "Name,Kind,%s\nBen Cole,Buddy,", "Postcode,Weekly rent,%s\nGU2,90,"
	for _, c := range []struct {
		list, value, field string
		read, notRead      []string
	}{
		{offer, "Monday", "days", []string{
			"Available", "Which days are you available?", "Days available (not bank holidays)", "Days available except holidays",
			"Which days are you available? Do not include nights", "Days available if not every day",
		}, []string{
			"Not available", "Days not available", "Unavailable days", "Which days can’t you do?", "Days off", "Non-working days",
			"Days you are not free", "Busy days", "Availability (days not available)", "Days to avoid",
		}},
		{offer, "18/02/2027", "from", []string{"Available from"}, []string{"Not available from", "Unavailable from", "Away from"}},
		{offer, "18/02/2027", "until", []string{"Available until"}, []string{"Not available until", "On leave until"}},
		{offer, "GU2", "outcodes", []string{"Areas covered"}, []string{"Areas not covered", "Excluded postcodes"}},
		{offer, "LHR", "airports", []string{"Airports"}, []string{"Airports I cannot reach"}},
		{room, "bills", "rent_includes", []string{"Included in rent"}, []string{"Not included in rent"}},
		{room, "Yes", "parking", []string{"Parking"}, []string{"No parking", "Parking not available"}},
	} {
		columns := map[string][]intake.Column{offer: intake.OfferColumns, room: intake.RoomColumns}[c.list]
		field := func(heading string) string {
			return intake.Understand(read(t, fmt.Sprintf(c.list, heading)+c.value), columns, intake.Answers{}).Columns[2].Field
		}
		for _, heading := range c.read {
			expect.Equal(t, field(heading), c.field, heading)
		}
		for _, heading := range c.notRead {
			expect.Equal(t, field(heading), "", heading)
		}
	}
}

func TestCellsAreReadAsWholeWordsWithTheirDenials(t *testing.T) {
	o := newOffice(t)
	const room, arrival = "Postcode,Weekly rent,%s\nGU2,90,\"%s\"", "Name,Arrival date,%s\nMina Rao,18/02/2027,\"%s\""
	type (
		roomRow    = imports.ImportRoom
		arrivalRow = imports.ImportArrival
		offerRow   = imports.ImportOffer
	)
	for _, c := range []struct {
		kind, list, heading string
		value               func(command.Command) any
		cells               map[any]string // by the value that they give; nil is a rejected row
	}{
		{"rooms", room, "Bed", func(c command.Command) any { return c.(roomRow).Facts.Bed }, map[any]string{
			core.BedSingle:  "Single|1xsingle|Single, not double|Single (no sofa)",
			core.BedDouble:  "Doubles|King|Kingsize|Super king|Superking|Queen-sized|1xKing|5ftking|Non-smoking double|Double (No. 4)|Double, no sofa bed|Double not single",
			core.BedTwin:    "Twin|2 singles|Two single beds",
			core.BedSofa:    "Sofabed|Double sofa bed",
			core.BedUnknown: "Non-smoking|With parking|Overlooking the garden|Not a double",
		}},
		{"rooms", room, "Supply", func(c command.Command) any { return c.(roomRow).Facts.Supply }, map[any]string{
			core.SupplyUniversity: "University|Halls|Hall of residence|Student homes|StudentHalls|University, not a home",
			core.SupplyTrust:      "Trust|Trust-owned|TrustOwned|staffhouse|NHS Trust’s|Hospital flat|Staff accommodation|Trust (not university)",
			core.SupplyHome:       "Staff home|Townhouse|Marshall House|Stafford House|Non-student house|Private (not trust)|Flat, no students",
			nil:                   "Not university|Not a home|Trusted landlord",
		}},
		{"rooms", room, "Notes", func(c command.Command) any { return c.(roomRow).Facts.Features.Has(core.WomenGuests) }, map[any]string{
			true:  "Women only|Females - only|No, women only|No only women|No men only women|No pets. Women only|Women only no pets|Female only, not women with children",
			false: "Not women only|Not only women|No longer female only|Isn’t women only|Women only: no|Does not have to be women only",
		}},
		{"rooms", "Postcode,\"%[2]s\"\nGU2,90", "", func(c command.Command) any { return c.(roomRow).Facts.Included }, map[any]string{
			core.IncludesBills: "Weekly rent incl. bills|Weekly rent (all inclusive)|Weekly rent including bills (except phone)",
			core.Included(0):   "Weekly rent not including bills|Weekly rent (all inclusive except bills)|Weekly rent (inc wifi, without bills)",
		}},
		{"unavailable", "Ref,From,%[2]s\nQ1,01/03/2027,02/03/2027", "", func(c command.Command) any { return c.(roomRow).Unavailable[0].Nights() }, map[any]string{
			2: "Last night|To (inclusive)",
			1: "To|To (not included)|To (non-inclusive)",
		}},
		{"arrivals", arrival, "Route", func(c command.Command) any { return c.(arrivalRow).Facts.Route }, map[any]string{
			core.RouteInternational: "International|Internationally educated|Non-UK overseas|International (non-refugee)|Non-refugee international|Overseas, not a student",
			core.RouteRefugee:       "Refugees|Refugee, not a student",
			core.RouteReturning:     "Returner|Return to practice",
			core.RouteUnknown:       "Non-domestic|Not a refugee|Refugee: no",
		}},
		{"arrivals", arrival, "Job title", func(c command.Command) any { return c.(arrivalRow).Facts.Route == core.RouteRefugee }, map[any]string{
			true: "Refugee nurse|Doctor (asylum seeker)", false: "Nurse (non-refugee)",
		}},
		{"arrivals", arrival, "Needs", func(c command.Command) any { return c.(arrivalRow).Facts.Needs }, map[any]string{
			core.NeedNoPets: "No pets|No - scared of dogs|Allergy to cats|Cannot live with dogs", core.Needs(0): "No allergy to cats|Pet allergy: no|Isn’t afraid of dogs",
		}},
		{"arrivals", arrival, "Help wanted", func(c command.Command) any { return c.(arrivalRow).Journey.Answers.Texts[core.FieldHelp] }, map[any]string{
			"bank": "Bank|Cannot open a bank account|Bank, doesn’t need a SIM", "": "Bank not needed|Don’t want a mentor",
		}},
		{"offers", "Name,%s\nBen Cole,\"%s\"", "Kind", func(c command.Command) any { return c.(offerRow).Facts.Kind }, map[any]string{
			core.OfferPickup: "Airport pickups|Lifts|Don’t mind airport pickups|Airport pickup, not Gatwick airport|Pickups, no lifts at night",
			core.OfferBuddy:  "Buddy (no airport pickups)|Cannot do lifts but can be a buddy|Airport pickup: no, buddy: yes",
			core.OfferMentor: "Non-clinical mentoring|Mentor, not a buddy",
			nil:              "No airport pickups|Anything except lifts|Unable to help with lifts or mentoring",
		}},
		{"offers", "Name,Kind,%s\nBen Cole,Buddy,\"%s\"", "Days available", func(c command.Command) any { return c.(offerRow).Facts.Days }, map[any]string{
			core.Weekdays(1): "Mon|Mondays", nil: "Monthly|Not Monday",
		}},
	} {
		for want, cells := range c.cells {
			for cell := range strings.SplitSeq(cells, "|") {
				t.Run(cell, func(t *testing.T) {
					p, err := o.plan(t, c.kind, fmt.Appendf(nil, c.list, c.heading, cell))
					expect.NoError(t, err)
					var got any
					if len(p.Commands) > 0 {
						got = c.value(p.Commands[0])
					}
					expect.Equal(t, got, want)
				})
			}
		}
	}
}

func TestAFormDoesNotOfferWhatItsAnswerRefuses(t *testing.T) {
	w := newTrust(t)
	w.bring("form", "a.csv", form+"Nora Field,nora@example.org,,Buddy;No airport pickups\nIan Jons,ian@example.org,,I can’t host but can be a mentor")
	expect.Equal(t, w.openOffers(), "Ian Jons mentor, Nora Field buddy")
	for _, row := range must(w.here.Members(t.Context()))(w) {
		expect.Equal(t, row.Person.Roles.Has(core.RoleHost), false, row.Name)
	}
}
