package pack

import (
	"context"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// Sent returns the day on which a pack was last sent, or zero, and what has changed since.
func (p *Pack) Sent() (on core.Date, changed string) {
	s := p.Journey.Step(core.StepPack)
	if s == nil || s.Status == arrivals.StatusNotNeeded {
		return 0, ""
	}
	if s.On.IsZero() {
		return 0, s.Changed
	}
	return s.On, join("; ", s.Changed, p.otherChanges())
}

// otherChanges says what has changed since the pack was last marked as sent, of the things that a journey does not read.
func (p *Pack) otherChanges() string {
	step, sent := p.Journey.Step(core.StepPack), p.lastTick()
	if step == nil || sent == 0 {
		return ""
	}
	var all []string
	add := func(changed bool, what string) {
		if changed && !strings.Contains(step.Changed, what) {
			all = append(all, what)
		}
	}
	add(slices.ContainsFunc(p.stays, func(s stay) bool { return s.pay.ChangedSince(sent) }), "who pays has changed")
	add(slices.ContainsFunc(p.stays, func(s stay) bool { return s.Fold.GuestsChanged.At > sent.Instant() }),
		"who shares the room and its rent has changed")
	add(step.Changed == "" && slices.ContainsFunc(p.Facts.History, func(e *core.Entry) bool {
		return e.Clock > sent && p.Arrival.PlaceOf(e.Ref).Address != ""
	}), "the address has changed")
	if p.Journey.Today <= p.Arrival.At.Date() {
		then := p.asOf(sent)
		add(slices.ContainsFunc(p.stays, func(s stay) bool { return p.householdChanged(&s, sent) }), "who lives in the home has changed")
		add(then.writtenNumbers(notice.OutOfHoursTopic) != p.writtenNumbers(notice.OutOfHoursTopic), "the out-of-hours number has changed")
		corrected := slices.ContainsFunc(p.Journey.Team[:], func(m core.TeamMember) bool { return m.Corrected > sent })
		add(corrected || p.leadPhoneSince > sent || step.By == p.me.Person && p.ownPhoneChanged(sent.Instant()) ||
			then.writtenNumbers("phone") != p.writtenNumbers("phone"), "the number to call for help has changed")
		add(step.Changed == "" && p.driverNotedSince(sent), "the driver’s phone number has changed")
	}
	return join("; ", all...)
}

// lastTick returns the clock of the last entry about sending the pack, or zero. It passes over an update that bounced.
func (p *Pack) lastTick() core.Clock {
	bounced := false
	for _, e := range slices.Backward(p.Facts.History) {
		tick, ok := e.Fact.(*core.StepTicked)
		switch {
		case !ok:
		case tick.Step == arrivals.StepPackBounced:
			bounced = true
		case tick.Step == core.StepPack && bounced:
			bounced = false
		case tick.Step == core.StepPack:
			return e.Clock
		}
	}
	return 0
}

// asOf returns the pack with the trust's text as it was then.
func (p *Pack) asOf(then core.Clock) *Pack {
	was := *p
	was.Facts.Words = slices.DeleteFunc(slices.Clone(p.Facts.Words), func(w command.Paragraph) bool { return w.Clock > then })
	return &was
}

// writtenNumbers returns the phone numbers in a topic's English text, so that rewording the text is not a change.
func (p *Pack) writtenNumbers(topic string) string {
	for _, owner := range []string{p.Arrival.Org, ""} {
		if all := written.DialableNumber.FindAllString(p.Facts.Words.Current(owner, topic, command.English).Text, -1); all != nil {
			return join(", ", all...)
		}
	}
	return ""
}

// ownPhoneChanged reports whether the number that the user gives to guests has changed, or is new and the only one.
func (p *Pack) ownPhoneChanged(since core.Instant) bool {
	without := *p
	without.Phone = ""
	return p.Facts.PhoneReplaced > since || p.Facts.PhoneAdded > since && !without.hasNumber()
}

// driverNotedSince finds a number that was given in the same second as the tick. A journey only compares seconds.
func (p *Pack) driverNotedSince(sent core.Clock) bool {
	driver := p.acceptedPickup()
	return driver != nil && slices.ContainsFunc(p.Facts.History, func(e *core.Entry) bool {
		note, ok := e.Fact.(*core.PairingNoted)
		return ok && note.Pairing == driver.Pairing && note.IsDetails() && e.Clock > sent
	})
}

// householdChanged reports whether a different number of adults or children lived in a host's home then.
func (p *Pack) householdChanged(s *stay, then core.Clock) bool {
	is := s.room.Facts.Household
	was := is
	for _, e := range p.Facts.Listings {
		if e.Subject != s.Room || e.Clock > then {
			continue
		}
		switch f := e.Fact.(type) {
		case *core.RoomListed:
			was = f.Facts.Household
		case *core.RoomChanged:
			was = f.Facts.Household
		}
	}
	return s.inHome() && (was.Adults != is.Adults || was.Children != is.Children)
}

// MarkSent returns the command that records that the pack was sent as it is now.
func (p *Pack) MarkSent() arrivals.TickStep {
	tick := p.Journey.Tick(core.StepPack, core.StepDone, 0)
	tick.Again = tick.Again || p.otherChanges() != ""
	return tick
}

// SamePlans reports whether two readings of a pack agree on the landing, beds, pickup, people, numbers and who pays.
func (p *Pack) SamePlans(other *Pack) bool {
	return p.MarkSent().Told == other.MarkSent().Told && p.leftOut() == other.leftOut() && p.details() == other.details() &&
		slices.EqualFunc(p.stays, other.stays, func(a, b stay) bool {
			x, y := a.room.Facts.Household, b.room.Facts.Household
			return a.pay.Same(b.pay) && a.People == b.People && x.Adults == y.Adults && x.Children == y.Children &&
				a.room.Household.Company() == b.room.Household.Company() && p.gettingToWork(&a) == other.gettingToWork(&b)
		})
}

// details returns the texts that put a pack out of date if they change.
func (p *Pack) details() [11]string {
	team := &p.Journey.Team
	return [...]string{
		p.driverNumber(), p.taxi(), p.Arrival.Flight, p.Arrival.Terminal, p.Arrival.Site, p.leadPhone, team[core.TeamLead].Contact,
		team[core.TeamPastoral].Contact, p.writtenNumbers(notice.OutOfHoursTopic), p.writtenNumbers("phone"), p.Arrival.Personal.MeeterWords(),
	}
}

// AnyToSend reports whether any of the people has not been sent a pack, or has one that is out of date. It leaves out
// those whose packs the user cannot read.
func AnyToSend(ctx context.Context, from Source, arrivals []core.ID, now time.Time) (bool, error) {
	for _, id := range arrivals {
		p, err := Read(ctx, from, id, now)
		if code := core.CodeOf(err); err != nil && (code == core.NotAllowed || code == core.NotFound) {
			continue
		} else if err != nil {
			return false, err
		}
		if on, changed := p.Sent(); on.IsZero() || changed != "" {
			return true, nil
		}
	}
	return false, nil
}
