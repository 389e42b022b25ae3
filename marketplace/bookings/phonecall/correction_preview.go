package phonecall

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
)

// BookingTotals are a booking's nights and money.
type BookingTotals struct {
	Nights int        `json:"nights"`
	Rent   core.Pence `json:"rent_pence"`
	Trust  core.Pence `json:"trust_pence"` // this and Guest are zero if nobody has said who pays
	Guest  core.Pence `json:"guest_pence"`

	dates   core.Range
	weekly  string
	deposit core.Pence
	pay     payment.Stay
}

// CorrectionPreview is what a correction would do.
type CorrectionPreview struct {
	Before, After BookingTotals
	Changes       bool     // it would save something
	Waits         bool     // After depends on the other side's answer
	Notes         []string // what happens next
	Cautions      []string

	repayments []payment.Row // for the host to hear
}

// PreviewCorrection previews a correction, or returns its refusal. pay is who pays for the booking now.
func PreviewCorrection(ctx context.Context, source caution.Source, c bookings.CorrectBooking, pay payment.Stay) (p CorrectionPreview, err error) {
	err = source.WithView(ctx, func(v command.View) error {
		p, err = preview(v, c, pay)
		return err
	})
	return p, err
}

// PreviewAssumingArrival is [PreviewCorrection] for a form that also asks whether the guest moved in, and so will record that first.
func PreviewAssumingArrival(ctx context.Context, source caution.Source, c bookings.CorrectBooking, pay payment.Stay) (CorrectionPreview, error) {
	p, err := PreviewCorrection(ctx, source, c, pay)
	way := command.WayIn(err)
	if way == nil {
		return p, err
	}
	arrival, awaitsArrival := way.Do.(bookings.MarkArrived)
	if !awaitsArrival {
		return p, err
	}
	err = source.WithView(ctx, func(v command.View) error {
		p, err = preview(v, c, pay, arrival)
		return err
	})
	p.note("These figures count from " + arrival.On.Long() + ".")
	return p, err
}

func preview(v command.View, c bookings.CorrectBooking, pay payment.Stay, first ...command.Command) (CorrectionPreview, error) {
	after, drafts, err := c.PreviewAfter(v, first...)
	if err != nil {
		return CorrectionPreview{}, err
	}
	r, err := v.RoomOfBooking(c.Booking)
	if err != nil {
		return CorrectionPreview{}, err
	}
	b, _ := r.BookingByID(c.Booking)
	now := core.InstantOf(v.Now())
	if len(drafts) > 0 && after.Dates.From == b.Dates.From { // no change at all prices the kept dates
		b, after = bookings.WithLandings(v, b), bookings.WithLandings(v, after)
	}
	p := CorrectionPreview{Before: totals(b, pay, nil, now), After: totals(after, pay, drafts, now)}
	p.Changes = len(drafts) > 0
	if !p.Changes {
		return p, nil
	}
	cautions, _ := caution.Before(v, c)
	p.Cautions = cautions.Sentences(caution.Read)
	byLead := r.SideOf(v.System(), b, v.Actor(), now.Date()) == core.SideGuest
	p.Waits = slices.ContainsFunc(drafts, asks) && (!c.Agreed || !byLead)
	p.whoAnswers(c.Agreed, byLead, after, now)
	if b.IsCalledOff() && c.Reinstate && p.After.dates.From < now.Date() {
		p.note("This records that the guest arrived on " + p.After.dates.From.Long() + ". If they did not, change the first night.")
	}
	if byLead && p.Before.Guest != p.After.Guest && p.Before.Nights > 0 && p.After.Nights > 0 {
		p.note(cmp.Or(p.AskGuestFirst(), "This changes what the guest pays. Tell them, because Settle does not."))
	}
	if warning := pay.PaidAlready(pay.Corrected(after, p.After.dates, drafts), now.Date()); byLead && warning != "" {
		p.note(warning)
	}
	if c.Week != 0 && c.Week != r.Week {
		p.note("The room’s listing still shows " + r.Week.Week() + ".")
	}
	if _, rent := nights.SleptBy(b, now.Date()); byLead && rent > 0 {
		err = p.noteRepayments(v, r, c, pay.Corrected(after, p.After.dates, drafts))
	}
	return p, err
}

// AskGuestFirst is empty unless the guest's share rises.
func (p CorrectionPreview) AskGuestFirst() string {
	if p.After.Guest <= p.Before.Guest {
		return ""
	}
	return "The guest’s share rises from " + payment.Pounds(p.Before.Guest) + " to " + payment.Pounds(p.After.Guest) + ". Ask them first."
}

func asks(d core.Draft) bool {
	switch d.Fact.(type) {
	case *core.BookingRequested, *core.ChangeProposed, *core.BookingRepriced:
		return true
	}
	return false
}

func (p *CorrectionPreview) note(sentence string) { p.Notes = append(p.Notes, sentence) }

func (p *CorrectionPreview) whoAnswers(agreed, byLead bool, after *core.Booking, now core.Instant) {
	switch {
	case p.Waits && byLead:
		p.note("The host needs to agree before this takes effect.")
	case p.Waits:
		p.note("The guest’s lead needs to agree before this takes effect.")
	case agreed && after.State == core.StateRequested:
		p.note("The nights will be held when the computer that manages this room’s calendar connects.")
	case byLead && after.State == core.StateAccepted:
		p.note("You will still need to confirm the booking.")
	case !agreed && after.Corrected.NightsAt == now:
		p.note("Settle will tell the host, or give you a task to contact them.")
	}
}

func totals(b *core.Booking, pay payment.Stay, drafts []core.Draft, now core.Instant) (t BookingTotals) {
	t.dates, t.Rent = nights.Counted(b, now)
	if bookings.StayDaysOf(b).Undecided {
		t.dates, t.Rent = nights.Expected(b)
	}
	t.Nights = t.dates.Nights()
	if t.Nights == 0 {
		return BookingTotals{weekly: "None"}
	}
	pay = pay.Corrected(b, t.dates, drafts)
	t.pay = pay
	trust, guest := pay.Parts()
	t.Trust, t.Guest, t.deposit, t.weekly = trust.Rent, guest.Rent, pay.Deposit, b.Rents()
	return t
}

// NewShares returns who would pay the host, if that changes, and what they would have to give back.
func (p CorrectionPreview) NewShares() []payment.Row {
	if p.After.Nights == 0 || p.Before.Trust == p.After.Trust && p.Before.Guest == p.After.Guest {
		return nil
	}
	return append(p.After.pay.Rows(payment.ToHost).Payers(), p.repayments...)
}

// PreviewRow is one line of a preview.
type PreviewRow struct{ Label, Before, After string }

// Rows leaves out what stays the same, except the nights and their total.
func (p CorrectionPreview) Rows() []PreviewRow {
	var rows []PreviewRow
	add := func(always bool, label, before, after string) {
		if always || before != after {
			rows = append(rows, PreviewRow{label, before, after})
		}
	}
	add(true, "Nights", p.Before.nights(), p.After.nights())
	add(true, "Total rent", p.Before.Rent.String(), p.After.Rent.String())
	add(false, "Weekly rent", p.Before.weekly, p.After.weekly)
	add(false, "Trust pays", p.Before.Trust.String(), p.After.Trust.String())
	add(false, "Guest pays", p.Before.Guest.String(), p.After.Guest.String())
	add(false, "Deposit", p.Before.deposit.String(), p.After.deposit.String())
	return rows
}

func (t BookingTotals) nights() string {
	if t.Nights == 0 {
		return "None"
	}
	return strconv.Itoa(t.Nights) + ", from " + t.dates.From.Short()
}
