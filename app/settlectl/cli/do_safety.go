package cli

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// concernIn returns what a command gives a safety concern about, if it gives one.
func concernIn(c command.Command) (about safety.Report, given bool) {
	const unsafe = core.ReasonSafety
	switch c := c.(type) {
	case bookings.DeclineBooking:
		return safety.Report{Booking: c.Booking}, c.Reason == unsafe
	case bookings.CancelBooking:
		return safety.Report{Booking: c.Booking}, c.Reason == unsafe
	case bookings.MarkLeft:
		return safety.Report{Booking: c.Booking}, c.Reason == unsafe
	case volunteers.AnswerPairing:
		return safety.Report{Pairing: c.Pairing, AboutGuest: true}, c.Reason == unsafe
	case volunteers.TakeBackPairing:
		return safety.Report{Pairing: c.Pairing}, c.Reason == unsafe
	case rooms.SetListingState:
		return safety.Report{Person: c.Room}, c.Reason == unsafe
	case arrivals.CloseArrival:
		return safety.Report{Person: c.Arrival}, c.Reason == unsafe
	case safety.Answers:
		return safety.Report{Booking: c.Booking}, c.Safe == core.WishNo
	}
	return about, false
}

// doExplained runs a command. If it gives a safety concern, it says which incidents and stops came of that.
func (e *Env) doExplained(s *sqlite.Store, c command.Command) (command.Receipt, error) {
	about, given := concernIn(c)
	if !given {
		return s.Do(e.Ctx, c)
	}
	// Advice must never get in the way of the command, which makes its own checks.
	briefing, _ := safety.Read(e.Ctx, s, safety.BriefingFor, about)
	before, _ := safety.ReadAll(e.Ctx, s, safetyRecordsOf)
	receipt, err := s.Do(e.Ctx, c)
	if err != nil || len(receipt.Refs) == 0 {
		return receipt, err
	}
	after, _ := safety.ReadAll(e.Ctx, s, safetyRecordsOf)
	e.Warn(briefing.Emergency)
	for _, x := range after.incidents {
		i := slices.IndexFunc(before.incidents, func(was safety.Incident) bool { return was.ID == x.ID })
		if i >= 0 && len(before.incidents[i].History) == len(x.History) {
			continue
		}
		what := cmp.Or(If(i < 0, "A safety incident has been opened"), "This has been added to the open safety incident")
		e.Say("%s about %s. The other side will not be shown the reason. To view the incident, run: %s",
			what, OneLine(x.About), ShellLine("incident show", ShortID(x.ID)))
	}
	e.Warn(briefing.Warning)
	for _, stop := range after.stops {
		if !slices.ContainsFunc(before.stops, func(was safety.Stop) bool { return was.Subject() == stop.Subject() }) {
			e.SayStopped(s, stop.Name)
		}
	}
	return receipt, nil
}

type safetyRecords struct {
	incidents []safety.Incident
	stops     []safety.Stop
}

func safetyRecordsOf(v command.View) (r safetyRecords, err error) {
	if r.incidents, err = safety.Incidents(v); err == nil {
		r.stops, err = safety.Stops(v)
	}
	return r, err
}

// AfterStopping tells the user what they still need to do after stopping placements.
const AfterStopping = "Settle will not tell the host or volunteer, and this does not cancel any bookings or matches. " +
	"To see which of your guests are affected, run settlectl today. Do this before you book another room for them."

// SayStopped confirms that placements are stopped, and warns of computers that may not apply the stop.
func (e *Env) SayStopped(s *sqlite.Store, name string) {
	e.Say("Placements with %s have been stopped. %s", OneLine(name), AfterStopping)
	e.WarnOfLeaks(s)
}

// WarnOfLeaks says whose computers may not apply a stop.
func (e *Env) WarnOfLeaks(s *sqlite.Store) {
	warnings, _ := safety.ReadAll(e.Ctx, s, safety.UnheardWarnings) // the stop is saved, and today would report the error
	e.Warn(warnings...)
	agenda, _ := s.Agenda(e.Ctx, today.Query{Kind: today.TaskPassOnStop, Limit: 10})
	for _, task := range agenda.Tasks {
		e.Warn(task.Title + ". " + task.Detail)
	}
}
