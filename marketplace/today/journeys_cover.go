package today

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// No guest's safety depends on one person. This file passes on what her own lead or pastoral contact has not done.

// coverDays is how many working days a call stays with the person whose turn it is.
const coverDays = 3

func afterWorkingDays(day core.Date, n int) core.Date {
	for n > 0 {
		if day++; day.IsWorkingDay() {
			n--
		}
	}
	return day
}

// needsCover reports whether the reader gets a colleague's unsent pack, unsent update or unmade first call.
func (r *reader) needsCover(j *arrivals.Journey, s *arrivals.PlannedStep) bool {
	switch {
	case !j.MayCover || !j.HasStarted(s.Key) || s.Chased.IsZero() || s.Chased > r.today:
	case s.Key == core.StepPack:
		return r.fliesSoon(j) && r.now < core.LandedBy(j.Lands) || j.StayUpdate != "" && r.movesSoon(j)
	case s.Key == catchup.First:
		return r.today >= afterWorkingDays(j.Lands.Date(), coverDays) && r.quietOfStep(j, s) == ""
	}
	return false
}

// movesSoon is true from the last working day before the guest moves into a room.
func (r *reader) movesSoon(j *arrivals.Journey) bool {
	return slices.ContainsFunc(j.Stays(), func(b arrivals.JourneyBed) bool {
		return b.ArrivedOn.IsZero() && r.today <= b.Dates.From && b.Dates.From <= afterWorkingDays(r.today, 1)
	})
}

// isTheirLead includes whoever stands in for a lead who is missing, or is the guest's host.
func (r *reader) isTheirLead(j *arrivals.Journey) bool {
	lead := j.TurnOf("lead")
	return lead == r.me.Person || (lead.IsZero() || j.IsHost(lead)) && r.responsibleFor(j.Org)
}

// whoseGuest is empty unless the guest has another lead.
func (r *reader) whoseGuest(j *arrivals.Journey) string {
	lead := j.TurnOf("lead")
	if lead.IsZero() || lead == r.me.Person || !j.Leads {
		return ""
	}
	return "Their lead is " + r.nameOf(lead) + "."
}

// stepAskAboutStay is on no list of steps. Its task ends when the answers are recorded.
const stepAskAboutStay = "ask_about_stay"

// findUnaskedStays has a lead put the 3 questions that a call could not.
func (r *reader) findUnaskedStays(j *arrivals.Journey) {
	if !j.Leads || j.IsHost(r.me.Person) {
		return
	}
	asked := map[core.ID]bool{}
	for i := range j.Steps {
		call := &j.Steps[i]
		isFirst := call.Key == catchup.First && (r.today > j.Lands.Date() || call.Answered())
		if isFirst || call.IsCheckIn() && call.Status == arrivals.StatusDone {
			r.askAfterCall(j, call, asked)
		}
	}
}

// askAfterCall adds a task for each stay that is not in asked.
func (r *reader) askAfterCall(j *arrivals.Journey, call *arrivals.PlannedStep, asked map[core.ID]bool) {
	for _, stay := range r.unaskedStays(j, call) {
		since := max(j.Lands.Date(), stay.LeftOn)
		if stay.LeftOn.IsZero() || call.Answered() && stay.LeftOn > call.On {
			since = call.On
		}
		isMine := r.isTheirLead(j) || j.MayCover && r.today >= afterWorkingDays(since, coverDays)
		if !isMine || asked[stay.Booking] || since < r.rows.AskedFrom || r.isOld(max(since, call.On)) || !r.lacksAnswers(j, stay.Booking) {
			continue
		}
		asked[stay.Booking] = true
		r.add(task{
			kind: arrivals.TaskJourneySteps, about: j.Arrival, arrival: j.Arrival, person: j.Arrival, apart: true,
			due: startOf(since+2) - 60, owed: r.now, step: &arrivals.PlannedStep{JourneyStep: arrivals.JourneyStep{Key: stepAskAboutStay}},
		}, func() text { return r.askAboutStayText(j, stay, call) })
	}
}

// unaskedStays returns each home that the guest left before the call, and her current one if the caller was not a lead.
func (r *reader) unaskedStays(j *arrivals.Journey, call *arrivals.PlannedStep) (all []arrivals.JourneyBed) {
	isMade := call.Status == arrivals.StatusDone
	if isMade && r.isOld(call.On) {
		return nil
	}
	day, stays := r.today, j.Stays()
	if isMade {
		day = call.On
	}
	caller := r.sys.Persons[call.By]
	couldNotAsk := isMade && caller != nil && !caller.Roles.Has(core.RoleLead|core.RoleCoordinator)
	for i, b := range stays {
		staysOn := slices.ContainsFunc(stays[i+1:], func(next arrivals.JourneyBed) bool {
			return cmp.Or(next.Home, next.Room) == cmp.Or(b.Home, b.Room) && next.Dates.From <= day
		})
		hadLeft := b.LeftOn > b.ArrivedOn && b.LeftOn <= day
		wasThere := cmp.Or(b.ArrivedOn, b.Dates.From) <= day && day < cmp.Or(b.LeftOn, b.Dates.To) && (!b.ArrivedOn.IsZero() || !j.HasBedOutside())
		switch {
		case staysOn || b.Stopped: // a coordinator is already dealing with a stopped host
		case hadLeft && b.LeftOn < j.Inherited: // they may have been asked before Settle
		case hadLeft && (isMade || catchup.Of(j, catchup.First, r.me.Person).Stay.Booking != b.Booking), wasThere && couldNotAsk:
			all = append(all, b)
		}
	}
	return all
}

func (r *reader) lacksAnswers(j *arrivals.Journey, booking core.ID) bool {
	said, err := safety.FeedbackOn(r.View(), booking) // one unreadable booking must not hide every task
	return err == nil && said.ForGuest && !slices.ContainsFunc(said.Given, func(a safety.GivenAnswers) bool {
		return a.From == core.SideGuest && a.Guest == j.Arrival && !a.Misfiled && a.At >= j.AnswersFrom
	})
}

func (r *reader) askAboutStayText(j *arrivals.Journey, stay arrivals.JourneyBed, call *arrivals.PlannedStep) text {
	row := r.BookingRow(stay.Booking)
	why := r.nameOf(call.By) + " called them, but only a lead can record whether they feel safe."
	if !stay.LeftOn.IsZero() {
		why = "They left on " + stay.LeftOn.Long() + ", and nobody has recorded whether they felt safe there."
	}
	if phone := r.ArrivalRow(j.Arrival).Personal.Phone; phone != "" {
		why += " Phone them on " + phone + "."
	}
	answers := safety.Answers{Booking: stay.Booking, From: core.SideGuest, Guest: j.Arrival}
	return text{
		title:  "Ask " + r.ArrivalName(j.Arrival) + " about their stay " + catchup.Where(row),
		detail: sentences(r.whoseGuest(j), why),
		ways:   []command.Way{{Label: "Record answers", Do: answers, Open: true}},
	}
}
