package demo

import (
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// unsafeGuest is the guest who needs another room.
const unsafeGuest = "Miriam Lungu"

// unsafeCohort comes after the others, so that their references do not depend on it.
func unsafeCohort() cohort {
	return cohort{-12, 9, "LHR", "RA2", "RA201", "nurse", abroad, 35, 12500, 0, []string{unsafeGuest + " ny"}, 45}
}

// approvals schedules the checks. Most people are approved, and approval only warns.
func (s *stage) approvals() {
	const twoYears = 730
	usual := safety.UsualPolicy()
	all := usual.Host | usual.Driver
	approve := func(day int, by string, checks safety.Checks, on int, names ...string) {
		s.act(day, 14, by, func() command.Command {
			c := safety.Approve{Checks: checks, On: s.date(on), AllHomes: true}
			for _, name := range names {
				c.People = append(c.People, s.persons[name])
			}
			return c
		}, nil)
	}
	const start = firstDay + 3
	approve(start, shownCoordinator, all, start, founderName) // who cannot approve herself
	approve(start, founderName, usual.Host, start-20, "Joan Whitfield", "Imran Siddiqui", "Beth Carver", "Hazel Trent")
	approve(start, founderName, usual.Host, start-6, "Lucy Amankwah")
	for _, h := range briefHosts() {
		approve(start, founderName, usual.Host, start-6, h.name)
	}
	approve(start, founderName, all, start-6, "Ruth Hanley")
	approve(start, founderName, usual.Volunteer, start, otherLead)
	// These two were checked before the scheme moved to Settle.
	approve(start, founderName, all, 35-twoYears, "Daniel Osei")
	approve(start, founderName, usual.Host, -12-twoYears, "Carol Deakin")

	approve(-70, founderName, usual.Driver, -135, "Colin Ashby", "Dev Malhotra")
	approve(-70, founderName, usual.Driver, -80, "Nora Quinlan", "Sunil Rao")
	approve(-70, founderName, usual.Volunteer, -78, "Abigail Nkosi", "Marites Villanueva")
	approve(-35, founderName, usual.Volunteer, -60, "Peter Lindqvist", "Ravi Chandran", "Frances Doyle", "Samira Karim")
	approve(-35, founderName, usual.Volunteer, -36, "Bindu Mathai")
	approve(-35, founderName, usual.Driver, -36, "Graham Tull")

	// Still waiting: a driver for his licence, a new host for her home visit, and a new volunteer for everything.
	approve(-35, founderName, usual.Volunteer, -36, "Emeka Nwosu")
	s.on(-9, 9, func() error { return s.member("Alison Reeve", founderOrg, core.RoleHost) })
	approve(-5, founderName, usual.Host&^safety.CheckHome, -5, "Alison Reeve")
	s.on(-3, 9, func() error { return s.volunteer("Owen Pritchard", founderOrg) })
}

// answers schedules what guests and hosts say a week into each stay. The founder asks them by phone.
func (s *stage) answers() {
	const yes, no = core.WishYes, core.WishNo
	for i, guest := range slices.Sorted(maps.Keys(s.booked)) {
		p := s.booked[guest]
		day, host := p.from+7, s.rooms[p.room].host
		stayed := p.until == toTheEnd || p.until == arriveOnly || p.until == leavesEarly
		if !stayed || day >= 0 || guest == unsafeGuest {
			continue
		}
		say := func(from core.Side, going safety.Going, again core.Wish) {
			s.founderActs(day, 16, func() command.Command {
				return safety.Answers{Booking: p.booking, From: from, Safe: yes, Going: going, Again: again}
			}, nil)
		}
		switch {
		case host == founderName:
		case p.then == core.ReasonTooFar:
			say(core.SideGuest, safety.GoingOK, no)
		case i%5 == 0:
			say(core.SideGuest, safety.GoingOK, yes)
		default:
			say(core.SideGuest, safety.GoingWell, yes)
		}
		if host != "" && day > firstDay/4 {
			say(core.SideHost, safety.GoingWell, yes)
		}
	}
	s.founderActs(-1, 16, func() command.Command {
		return safety.RecordChoice{Booking: s.booked["Adaeze Obi"].booking, Agreed: true}
	}, nil)
}

// incidents schedules a closed incident, an open one with an owner, and a safety incident that nobody has taken.
func (s *stage) incidents() {
	report := func(day int, by, guest string, kind safety.Kind, text string) *core.ID {
		var id core.ID
		s.act(day, 11, by, func() command.Command {
			return safety.Report{Booking: s.booked[guest].booking, Kind: kind, Text: text}
		}, func(began core.ID) { id = began })
		return &id
	}
	note := func(day int, incident *core.ID, text string) {
		s.founderActs(day, 15, func() command.Command { return safety.AddNote{Incident: *incident, Text: text} }, nil)
	}

	boiler := report(-46, founderName, "Ngozi Umeh", safety.KindHome,
		"Ngozi says that there has been no heating or hot water for 3 days. She did not want to trouble Joan about it.")
	note(-45, boiler, "I phoned Joan. An engineer is coming in 2 days. She has put an electric heater in the room.")
	note(-42, boiler, "The boiler has been repaired. Joan has sent me the engineer’s gas safety record.")
	s.founderActs(-40, 15, func() command.Command {
		return safety.CloseIncident{Incident: *boiler, Outcome: "The heating and hot water are working again. Ngozi is happy to stay."}
	}, nil)

	bills := report(-4, founderName, "Samuel Addo", safety.KindMoney,
		"Samuel has been asked for an extra £15 a week for electricity. His booking says that bills are included.")
	s.founderActs(-4, 12, func() command.Command {
		return safety.TakeIncident{Incident: *bills, Owner: s.persons[shownLead]}
	}, nil)
	note(-2, bills, "I have told Samuel that he does not need to pay this. Helen will go through the agreement with Imran.")

	// A safety incident stops placements with the host, so the guest needs another room.
	report(-1, founderName, unsafeGuest, safety.KindSafety,
		"Miriam says that a visitor to the house has twice let himself into her room with a spare key. "+
			"She is not hurt, but she is frightened and wants to move. She has asked us not to tell her host until she has left.")
	s.founderActs(-1, 12, func() command.Command {
		return safety.Answers{
			Booking: s.booked[unsafeGuest].booking, From: core.SideGuest,
			Safe: core.WishNo, Going: safety.GoingBadly, Again: core.WishNo,
		}
	}, nil)
}
