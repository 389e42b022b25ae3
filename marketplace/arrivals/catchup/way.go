package catchup

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// Complete adds what takes the booking's whole history to know.
func (c *Call) Complete(v command.View) error {
	for _, home := range c.Homes {
		if err := home.Complete(v); err != nil {
			return err
		}
	}
	if c.Stay.Booking.IsZero() {
		return nil
	}
	room, err := v.RoomOfBooking(c.Stay.Booking)
	if err != nil {
		return err
	}
	c.OwnGuest = room.HostPerson() == v.Actor().Person
	if c.StillThere {
		notes, err := diary.FormFor(v, c.Journey.Arrival)
		if err != nil {
			return err
		}
		c.StillThere, c.TellLead = !c.OwnGuest && len(notes.Readers) > 0, !c.OwnGuest && len(notes.Readers) == 0
	}
	c.Unchecked = nil
	booking, ok := room.BookingByID(c.Stay.Booking)
	if ok && c.MovingIn && c.Stay.Shared { // a sharer may have landed first
		c.Planned = bookings.FirstNightOf(v, booking)
		c.FirstNight = c.Planned.On
	}
	if ok && c.RightToRent {
		for _, check := range bookings.AdultChecks(booking, c.Journey.Today) {
			if check.On.IsZero() {
				c.Unchecked = append(c.Unchecked, check.Adult)
			}
		}
	}
	said, err := safety.FeedbackOn(v, c.Stay.Booking)
	if err != nil {
		return err
	}
	lastDay := min(c.Journey.Today, cmp.Or(c.Stay.LeftOn, c.Stay.Dates.To))
	c.Feelings = said.ForGuest && !slices.ContainsFunc(said.Given, func(a safety.GivenAnswers) bool {
		isTheirs := a.From == core.SideGuest && a.Guest == c.Journey.Arrival && !a.Misfiled
		return isTheirs && a.At >= c.Journey.AnswersFrom && a.At.Date() > max(lastDay-week, c.Stay.Dates.From-1)
	})
	return nil
}

// AtDoor returns the day on which the guest reached the room, or was due to.
func (c *Call) AtDoor() core.Date {
	return min(c.Planned.DayAtDoor(c.FirstNight, c.Journey.Lands), c.Journey.Today)
}

// BlankAnswers returns the 3 questions, unanswered.
func (c *Call) BlankAnswers() safety.Answers {
	return safety.Answers{Booking: c.Stay.Booking, From: core.SideGuest, Guest: c.Journey.Arrival}
}

// Checks records that the host checked each adult's right to rent.
func (c *Call) Checks(on core.Date) (all []command.Command) {
	for _, adult := range c.Unchecked {
		all = append(all, bookings.RecordRightToRent{Booking: c.Stay.Booking, On: on, ByHost: true, Adult: adult})
	}
	return all
}

// PickupEnded records whether the driver came.
func (c *Call) PickupEnded(as core.PairingState) volunteers.FinishPairing {
	return volunteers.FinishPairing{Pairing: c.Pickup.Pairing, To: as, On: min(c.Journey.Lands.Date(), c.Journey.Today)}
}

// Label is for the button that opens a call's form.
func Label(step string) string {
	if step == First {
		return "Record first call"
	}
	return "Record call"
}

// Ways returns a way to record the call for each place where the guest may be, and what to ask about.
func (c *Call) Ways(booking Bookings) (ways []command.Way, topics []string) {
	way, topics := c.way()
	if c.StillThere { // no command follows from a yes
		topics = append(topics, "whether they are still living "+c.Where(booking))
	}
	if len(c.Homes) == 0 {
		return []command.Way{way}, topics
	}
	for i, name := range c.HomeNames(booking) {
		way, _ = c.Homes[i].way()
		way.Label += " (" + name + ")"
		ways = append(ways, way)
	}
	return ways, append([]string{"whose home they are in", "their stay"}, topics...)
}

// way returns the commands for a completed call in which everything went as planned, and names what they are about.
// Safety comes first, a check comes before the departure that would refuse it, and the call itself comes last.
func (c *Call) way() (way command.Way, topics []string) {
	var all command.Batch
	ask := func(open bool, topic string, commands ...command.Command) {
		if open {
			topics = append(topics, topic)
			all.Commands = append(all.Commands, commands...)
		}
	}
	j, stay := c.Journey, c.Stay
	ask(c.Feelings, "their stay", c.BlankAnswers())
	ask(c.MovingIn, "moving in", bookings.MarkArrived{Booking: stay.Booking, On: c.FirstNight})
	ask(!c.Pickup.Pairing.IsZero(), "the pickup", c.PickupEnded(core.PairingDone))
	ask(len(c.Unchecked) > 0, "the right to rent check", c.Checks(c.AtDoor())...)
	ask(!c.Buddy.Pairing.IsZero(), "their buddy", volunteers.LogContact{Pairing: c.Buddy.Pairing, How: core.ContactCall})
	for _, step := range c.Steps {
		ask(true, "starting work", j.Tick(step, core.StepDone, 0))
	}
	ask(c.NextHome, "their next home", arrivals.PlanNextHome{Arrival: j.Arrival})
	ask(c.Leaving, "moving out", bookings.MarkLeft{Booking: stay.Booking, On: stay.Dates.To})
	all.Commands = append(all.Commands, j.Tick(c.Step, core.StepDone, 0))
	return command.Way{Label: Label(c.Step), Do: all, Open: true}, slices.Compact(topics)
}

// In returns the call that a task offers first, if it offers one.
func In(t *command.Task) (tick arrivals.TickStep, ok bool) {
	if len(t.Ways()) == 0 {
		return tick, false
	}
	return RecordedBy(t.Ways()[0])
}

// RecordedBy returns the call that a way records, if it is one of [Call.Ways].
func RecordedBy(way command.Way) (tick arrivals.TickStep, ok bool) {
	all, _ := way.Do.(command.Batch)
	if len(all.Commands) == 0 {
		return tick, false
	}
	tick, _ = all.Commands[len(all.Commands)-1].(arrivals.TickStep)
	return tick, IsCall(tick.Step)
}
