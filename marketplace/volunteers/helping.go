package volunteers

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Helping is the question "can this volunteer give this help?", with all that the answer depends on.
type Helping struct {
	Offer     *core.Offer
	State     core.OfferState // of the offer, now
	Volunteer *Volunteer
	HasLeft   bool
	Clearance command.Clearance

	Wanted *Commitment
	Day    core.Date    // on which the help begins; zero if that is not known yet
	Held   []Commitment // that it must fit beside
}

// Check returns which of the asked findings apply. It is pure, and is the only place that decides whether a volunteer can
// be asked. Package match adds its reasons for not suggesting one.
func (h *Helping) Check(asked Findings) Findings {
	found := Stopped.If(h.Clearance.Stopped) | Barred.If(h.Clearance.Barred() && !h.Clearance.Stopped)
	if asked&Terms != 0 {
		found |= h.checkTerms()
	}
	if asked&Busy != 0 {
		found |= Busy.If(h.clash() != NoClash)
	}
	return found & asked
}

func (h *Helping) checkTerms() Findings {
	f, airport := &h.Offer.Facts, h.Wanted.Airport
	dated := !h.Day.IsZero()
	isAfterOffer := !f.Until.IsZero() && h.Day > f.Until
	return Left.If(h.HasLeft) |
		NotOffered.If(f.Kind != h.Wanted.Kind || !h.State.IsOffered()) |
		WrongAirport.If(airport != "" && len(f.Airports) > 0 && !slices.Contains(f.Airports, airport)) |
		WrongDay.If(dated && f.Kind.OneOff() && f.Days != 0 && f.Days&dayOf(h.Day) == 0) |
		OutsideDates.If(dated && (h.Day < f.From || isAfterOffer)) |
		TooFewSeats.If(h.Wanted.Seats > h.Offer.Means) |
		Away.If(h.Volunteer.AwayOn(h.Day))
}

func (h *Helping) clash() Clash { return h.Volunteer.ClashWith(h.Offer, h.Wanted, h.Held) }

// refusal words a code for a lead who chose the volunteer, and the time at.
func (h *Helping) refusal(code Findings, at core.Instant) error {
	switch f := &h.Offer.Facts; {
	case code == None:
		return nil
	case code&Clearance != 0:
		return h.Clearance.Refusal()
	case code == Left:
		return core.Errorf(core.Refused, "This volunteer no longer uses Settle. Ask someone else.")
	case code == NotOffered:
		return core.Errorf(core.Refused, "This offer is %s. Ask another volunteer.", strings.ToLower(h.State.Label()))
	case code == WrongAirport:
		return core.Errorf(core.Refused, "This volunteer only offers pickups from %s, but the flight lands at %s. Ask someone else.",
			strings.Join(f.Airports, ", "), h.Wanted.Airport)
	case code == WrongDay:
		return core.Errorf(core.Refused, "This volunteer is not available on %ss. Choose another day or another volunteer.", h.Day.Time().Weekday()).On("at")
	case code == OutsideDates && h.Day < f.From:
		return core.Errorf(core.Refused, "This volunteer is not available until %s, so they cannot help on %s. "+
			"Choose a later date or another volunteer.", f.From.Long(), h.Day.Long()).On("at")
	case code == OutsideDates:
		return core.Errorf(core.Refused, "This volunteer is only available until %s, so they cannot help on %s. "+
			"Choose an earlier date or another volunteer.", f.Until.Long(), h.Day.Long()).On("at")
	case code == Away:
		return core.Errorf(core.Refused, "This volunteer is away on %s. Ask someone else.", h.Day.Long())
	case h.clash() == ClashLimit || !f.Kind.OneOff():
		return core.Errorf(core.Refused, "This volunteer is already supporting as many people as they can. Ask someone else.")
	case h.clash() == ClashFull && f.Kind != core.OfferPickup:
		return core.Errorf(core.Refused, "This offer is full at that time. It has %s. Choose another volunteer or time.", plural.Of(h.Offer.Means, "place")).On("at")
	case f.Kind == core.OfferPickup && core.MayLackTime(at):
		return core.Errorf(core.Refused, "This volunteer is already helping someone on that day, and the landing time is not known. "+
			"Enter the landing time, or choose another volunteer.").On("at")
	}
	return core.Errorf(core.Refused, "This volunteer is already helping someone at about that time. Choose another volunteer or time.").On("at")
}
