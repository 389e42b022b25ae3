package pack

import (
	"cmp"
	"context"
	"slices"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
)

const (
	letterType = 11 // points
	blank      = "______________________________"
	signature  = "Signed: " + blank + "  Date: ______________"
)

// Letter returns a letter to a letting agent or a bank, for the user to sign. It gives only the latest stay, so that a
// host who writes the reference never learns another address.
func Letter(ctx context.Context, from Source, arrival core.ID, now time.Time) (report.Report, error) {
	p, err := readPlans(ctx, from, arrival, now)
	switch {
	case err != nil:
		return report.Report{}, err
	case p.Arrival.Closed:
		return report.Report{}, core.Errorf(core.Refused, "This arrival is closed. Reopen it to create a letter.")
	case p.greetedAs() == "":
		return report.Report{}, core.Errorf(core.Refused, "A letter needs the person’s name. Add it to their record first.")
	}
	s, err := p.stayForLetter(ctx, from)
	if err != nil {
		return report.Report{}, err
	}
	d := document{Pack: p}
	d.letter(s)
	title := "To whom it may concern"
	if p.me.Rehearsal {
		title = practiceTag + title
	}
	return report.Report{
		Title: title, Subtitle: "From " + p.Facts.OrgName,
		Made: p.made, Sections: d.sections, Handout: letterType, Practice: p.me.Rehearsal,
	}, nil
}

// LetterWarning tells the signer if [Letter] leaves out where the guest has stayed. It does not say which reason applies.
func LetterWarning(ctx context.Context, from Source, arrival core.ID, now time.Time) (string, error) {
	p, err := readPlans(ctx, from, arrival, now)
	if err != nil || !slices.ContainsFunc(p.Arrival.Bookings, func(b bookings.BookingRow) bool { return !b.ArrivedOn.IsZero() }) {
		return "", err
	}
	if s, err := p.stayForLetter(ctx, from); err != nil || s != nil {
		return "", err
	}
	return "The letter leaves out their stay and its address. Settle does this if a stay ended early or there may be a concern about it.", nil
}

// stayForLetter returns nil if the guest has not moved in anywhere, or if nobody should be sent to their last host.
func (p *Pack) stayForLetter(ctx context.Context, from Source) (*stay, error) {
	var last bookings.BookingRow
	for _, b := range p.Arrival.Bookings {
		if b.ArrivedOn > last.ArrivedOn || b.ArrivedOn == last.ArrivedOn && b.State == core.StateArrived {
			last = b
		}
	}
	if last.ArrivedOn.IsZero() || !p.Journey.CountsOn(last.Booking) {
		return nil, nil
	}
	s, err := readStay(ctx, from, last, p.Arrival.Arrival, 0)
	if err != nil || !slices.Contains(s.Fold.Guests(), p.Arrival.Arrival) { // a sharer leaves without a reason
		return nil, err
	}
	avoided, err := safety.ReadAll(ctx, from, safety.AvoidedForSafety)
	host := s.room.HostPerson()
	reported := slices.Contains(slices.Concat(avoided[host], avoided[s.Room]), p.Arrival.Arrival)
	stopped := slices.Contains(p.stopped, host) || s.room.State == core.RoomSuspended ||
		slices.ContainsFunc(p.stoppedStays, func(x stay) bool { return x.Booking == s.Booking })
	// A safety reason is hidden from some readers, so only a known good reason will do.
	cutShort := !s.State.In(core.StateArrived, core.StateCompleted) && s.Fold.Reason != core.ReasonFoundOwnHome
	if err != nil || reported || stopped || cutShort || s.Fold.Reason == core.ReasonSafety {
		return nil, err
	}
	return &s, nil
}

// movedIn gives her own day, which can be after the night from which the room's rent counts.
func (d *document) movedIn(s *stay) string {
	label, day := bookings.StayDaysFor(&s.Fold, d.Arrival.Arrival).Arrival("Moved in")
	if day > d.Journey.Today {
		label = "Due to move in"
	}
	return dated(label+": ", day)
}

func (d *document) letter(s *stay) {
	d.say("I confirm that our records show these details for " + d.greetedAs() + ".")
	d.heading = "Job"
	d.say("Recruited by: " + d.Facts.OrgName)
	if group := core.PlainGroup(d.Arrival.Group); group != assets.OtherStaff { // which never reveals a refugee
		d.say("Staff group: " + d.ref.StaffGroupLabel(group))
	}
	d.say(labelled("Workplace: ", d.workplace()), dated("First working day: ", d.firstWorkingDay()))
	if s != nil {
		d.heading = "Accommodation arranged through our scheme"
		d.say("Address: "+cmp.Or(s.Address, blank+blank), d.movedIn(s),
			cmp.Or(dated("Moved out: ", s.LeftOn), dated("Booked until: ", s.Dates.To)),
			"Agreed rent for the room: "+s.Fold.Rents(), "This letter is not a record of payments.")
	}
	if home := d.Journey.Home; home.Guarantor == core.GuarantorAgreed && home.Org != "" {
		d.heading = "Guarantor"
		d.say(d.guarantor() + " has agreed to act as guarantor. This letter is not the guarantee itself.")
	}
	d.heading = "Yours faithfully"
	d.say(signature, d.me.Name, "Work phone or email: "+cmp.Or(d.SavedPhone(), blank))
	if s != nil {
		d.heading = "Reference from the host (optional)"
		d.say(blank+blank, blank+blank, "Name: "+blank, signature)
	}
}

func dated(label string, day core.Date) string {
	if day.IsZero() {
		return ""
	}
	return label + day.Long()
}
