package arrival

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// fix is the button beside a warning.
type fix struct {
	label string
	do    func()
}

// addChecks adds what stops the person from being ready to travel, unless the row already says so.
func (s *screen) addChecks(n *need) {
	for _, m := range s.travel.Missing {
		inTag := slices.Contains([]string{"bed", "pickup", "plans", "pack_not_sent", "pack_out_of_date"}, m.Code)
		switch {
		case m.Want != n.want:
		case m.Code == "bed" && n.searches: // its task gives the nights
		case m.Code == "pack_incomplete":
			s.addPackGaps(n, m)
		case m.Detail != "":
			s.addCheck(n, m.Label+" ("+m.Detail+")", s.fixFor(m.Code))
		case !inTag || n.isMet():
			s.addCheck(n, m.Label, s.fixFor(m.Code))
		}
	}
	isBooked := n.want == arrivals.WantBed && n.status.State == arrivals.ProvisionDone && s.detail.BedState == core.StateConfirmed
	if !isBooked || s.doubtsBed() {
		n.status = s.travel.Need(n.want, n.status)
	}
}

// doubtsBed reports whether a confirmed room may not be the one that they need.
func (s *screen) doubtsBed() bool {
	return slices.ContainsFunc(s.travel.Missing, func(m travel.Missing) bool {
		onlyADetail := slices.Contains([]string{"host_not_told", "safety_dates", "address"}, m.Code)
		return m.Code == "flight_reported" || m.Want == arrivals.WantBed && !onlyADetail
	})
}

// addPackGaps adds what the pack lacks, apart from what the other rows show.
func (s *screen) addPackGaps(n *need, incomplete travel.Missing) {
	if !n.isMet() && slices.Contains(s.travel.Codes(), "bed") { // usual while a bed is being found
		n.say(xwidget.Body, joined(": ", "Incomplete", incomplete.Detail))
		return
	}
	shown := append(s.travel.Codes(), "bed", "pickup", "plans")
	for _, gap := range s.packGaps.Gaps {
		if slices.Contains(shown, gap.Code) {
			continue
		}
		shown = append(shown, gap.Code)
		if f := s.fixFor(gap.Code); f.do != nil {
			s.addCheck(n, "Missing: "+strings.ToLower(gap.Label), f)
		} else {
			n.warn(gap.Text)
		}
	}
}

func (s *screen) addCheck(n *need, words string, f fix) {
	if f.do == nil || !s.mayArrange() {
		n.warn(words)
		return
	}
	button := ui.CompactButton(xwidget.Secondary, f.label, f.do)
	n.next = cmp.Or(n.next, button)
	n.checks = append(n.checks, parts.Line(warning(words), button))
}

func (s *screen) fixFor(code string) fix {
	switch code {
	case "host_not_told":
		if n := s.hostCall(); n != nil {
			return fix{n.ContactLabel(), func() { ui.OpenCall(s.desk, n.ID) }}
		}
		tell := s.opens("Tell the host", ui.HostsAnswers().Set("text", s.detail.Name).Set("then", "back"))
		return fix{tell.label, func() { ui.CallAboutDates(s.desk, s.firstBooking(), tell.do) }}
	case "driver_not_told":
		return s.opens("Tell the driver", ui.VolunteerRequests().Set("text", s.detail.Name).Set("then", "back"))
	case "room_refused":
		return s.opens("Find another room", ui.ToID(ui.PageBooking, s.detail.Booking).Set("do", "rehouse"))
	case "flight_reported":
		return s.flightFix()
	case "bed":
		return s.laterBedFix()
	case "address":
		if way, ok := s.wayToAddress(); ok {
			return fix{way.Label, s.follow(way)}
		}
	}
	if s.packGaps.Pack == nil {
		return fix{}
	}
	found := forms.PackFixFor(s.packGaps.Pack, code, s.desk.Me())
	return s.opens(found.Label, found.To)
}

// opens stays on this page for one of its own forms.
func (s *screen) opens(label string, to ui.Route) fix {
	switch {
	case label == "", to == ui.ToID(ui.PageArrival, s.detail.Arrival):
		return fix{}
	case to.Page == ui.PageArrival:
		return fix{label, func() { s.openForm(to.Get("do")) }}
	}
	return fix{label, func() { s.desk.Go(to) }}
}

func (s *screen) flightFix() fix {
	for _, m := range s.emailsToFollowUp() {
		if m.Topic == arrivals.MessageFlight {
			return fix{"Update flight", func() { s.editWith(s.detail, &m) }}
		}
	}
	return fix{}
}

func (s *screen) laterBedFix() fix {
	for _, run := range s.journey.Plan().Runs() {
		if !run.HasBed() && !s.needsRoom() { // otherwise the row has this button
			return fix{"Find a room", func() { s.findRoomFor(run.Nights) }}
		}
	}
	return fix{}
}

func (s *screen) wayToAddress() (command.Way, bool) {
	way := s.journey.WayTo("bed_confirmed")
	_, ok := way.Do.(rooms.GiveAddress)
	return way, ok
}

// askPickupPhone asks for the number of the volunteer or colleague who will meet them.
func (s *screen) askPickupPhone() {
	for _, p := range s.detail.Pairings {
		if p.Kind == core.OfferPickup && p.State == core.PairingAccepted && !p.Clearance.Stopped {
			s.askDriversPhone(p)
			return
		}
	}
	s.askPickup()
}
