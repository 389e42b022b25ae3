package report

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
)

// Payment is what is recorded about paying for a stay.
type Payment struct {
	Sentences []string // who pays what, and to whom; empty if that is not recorded
	AskWhen   bool     // the guest pays, but Sentences do not say how often
	Deposit   core.Pence
}

const (
	longBlank     = "______________________________"
	shortBlank    = "__________"
	agreementType = 11 // points
)

// Agreement returns a short lodger's agreement for host and guest to sign. What Settle does not know is a line to fill in.
func Agreement(b *bookings.BookingDetail, r *rooms.RoomDetail, pay Payment, system string, made time.Time) Report {
	today := core.DateOf(made)
	occupier, notice := rooms.TenureNotes(&r.Room, today)
	signatures := []string{"Host: " + longBlank + "  Date: " + shortBlank}
	for i := range b.Fold.Adults() {
		if b.Fold.HasAdult(i + 1) {
			signatures = append(signatures, b.Fold.AdultName(i+1, b.Names)+": "+longBlank+"  Date: "+shortBlank)
		}
	}
	deposit := "The deposit, if there is one, is £" + shortBlank + "."
	if pay.Deposit > 0 {
		deposit = "The deposit is " + pay.Deposit.String() + "."
	}
	var ifTenant []string
	if r.ProbablyTenancy() || r.Declared().Premises == core.PremisesUnknown {
		ifTenant = []string{"Do not use this agreement if the guest will be an assured tenant, because that tenancy cannot " +
			"have a fixed end date. " + rooms.RuleText(today, "tenancy_statement")}
	}
	section := func(heading string, paragraphs ...string) Section {
		return Section{Heading: heading, Paragraphs: paragraphs, Minor: true}
	}
	return Report{
		Title: "Lodger’s agreement", Subtitle: b.RoomTitle, System: system, Made: made, Handout: agreementType,
		Notes: []string{
			"The host and the guest should each keep a signed copy. " +
				"This agreement is a basic template for a room in the host’s only or main home. It is not legal advice.",
			rooms.StaleRuleNote(today),
		},
		Sections: []Section{
			section("The stay", append(ifTenant,
				fmt.Sprintf("%s (the host) agrees that %s (the guest) can live in a furnished room at %s.",
					cmp.Or(b.HostName, longBlank), cmp.Or(strings.Join(b.GuestNames(), ", "), longBlank), cmp.Or(b.Address, longBlank)),
				datesClause(b))...),
			section("Rent", rentClauses(b, pay)...),
			section("Deposit", deposit+" The host will pay it back when the stay ends, minus any unpaid rent and the cost of any damage.",
				rooms.MoneyNote(&r.Room, b.Week, today).Text),
			section("Ending the stay", "The host or the guest can end the stay early by giving "+shortBlank+
				" days’ notice in writing. (Cross this out if you do not want to allow this.)", notice.Text, occupier.Text),
			section("House rules", cmp.Or(giveaway.Readable(r.Rules), "No house rules have been agreed.")),
			section("Signatures", signatures...),
		},
	}
}

func datesClause(b *bookings.BookingDetail) string {
	paid := bookings.StayDaysOf(&b.Fold).Paid
	if !b.Fold.LeftOn.IsZero() {
		return fmt.Sprintf("The stay started on %s and ended on %s.", paid.From.Long(), paid.To.Long())
	}
	return fmt.Sprintf("The stay starts on %s and ends on %s. It can only start after the host has checked each adult’s right to rent.",
		paid.From.Long(), paid.To.Long())
}

func rentClauses(b *bookings.BookingDetail, pay Payment) []string {
	_, total := nights.Expected(&b.Fold)
	all := []string{fmt.Sprintf("The rent is %s. The total for the stay is %s. The rent includes %s.",
		b.Fold.Rents(), total, cmp.Or(strings.Join(b.Fold.Included.Names(), ", "), longBlank))}
	if all = append(all, pay.Sentences...); len(pay.Sentences) == 0 {
		all = append(all, "The rent is paid by "+longBlank+" to "+longBlank+".")
	}
	if pay.AskWhen || len(pay.Sentences) == 0 {
		all = append(all, "The rent is paid every "+shortBlank+".")
	}
	return all
}
