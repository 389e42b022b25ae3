package demo

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// leadPhones is the number that each lead gives to guests.
var leadPhones = map[string]string{founderName: "07700 900800", otherLead: "07700 900803", shownLead: "07700 900804"}

// journeys plans teams, answers and ticks for those who landed lately or land soon. A few are left with a gap.
func (s *stage) journeys() {
	for _, c := range demoCohorts() {
		for _, person := range c.people {
			if name := nameIn(person); c.day >= -60 && c.day <= 53 {
				s.act(-6, 10, leadOf(c.org), func() command.Command { return s.welcomeCall(name, c) }, nil)
				s.act(-1, 20, leadOf(c.org), func() command.Command { return s.ticksOf(name, c) }, nil)
			}
		}
	}
}

func (s *stage) welcomeCall(name string, c cohort) command.Command {
	id, buddy, matchBy := s.arrivals[name], core.WishNo, ""
	if c.day == 18 || c.day == 53 || slices.Contains([]string{"Asha Varghese", "Kareena Joseph", "Ifeoma Okeke", "Liezl Garcia", "Cherry Bautista", "Meera Krishnan", "Rosalie Tan"}, name) {
		buddy, matchBy = core.WishYes, byLanguageAndOrigin
	}
	lead := leadOf(c.org)
	if c.org == "RTP" {
		lead = otherLead
	}
	all := []command.Command{
		arrivals.RecordAnswers{Arrival: id, Buddy: buddy, Texts: map[core.Field]string{
			core.FieldContactBy: "Please text first, then call after 6pm", core.FieldHelp: "bank,gp",
			core.FieldMatchBy: matchBy,
			core.FieldMotives: "To train in critical care and be closer to family in Leeds.", core.FieldWorries: "Having enough money " +
				"until the first payday, and the cold weather.",
		}},
		arrivals.NameTeam{Arrival: id, Role: core.TeamLead, Person: s.persons[lead], Contact: leadPhones[lead]},
		arrivals.NameTeam{Arrival: id, Role: core.TeamManager, Name: "Claire Denholm", Contact: "07700 900801"},
		arrivals.TickStep{Arrival: id, Step: core.DayStart, State: core.StepPlanned, On: s.date(c.day + 6)},
	}
	if name == "Ngozi Umeh" { // her buddy has finished, and she wants no other
		all = append(all, arrivals.TickStep{Arrival: id, Step: "buddy_named", State: core.StepDone})
	}
	if name != "Kofi Ansah" && name != "Elena Petrova" {
		pastoral := map[string]string{"RA2": "Frances Doyle", "RTP": "Ruth Hanley", "RTK": "Beth Carver"}[c.org]
		all = append(all, arrivals.NameTeam{Arrival: id, Role: core.TeamPastoral, Person: s.persons[pastoral], Contact: "07700 900802"})
	}
	if c.day < 0 {
		home := core.NextHome{State: core.HomeFound, From: s.date(s.booked[name].leaves()), Guarantor: core.GuarantorAgreed, Org: c.org}
		if name == "Harpreet Sandhu" {
			home = core.NextHome{State: core.HomeLooking, Guarantor: core.GuarantorAsked, Org: c.org}
			hotel := core.Range{From: s.date(c.day), To: s.date(-1)}
			all = append(all, arrivals.Arrange{Arrival: id, Gap: core.GapBed, Nights: hotel, Place: guests.OtherPlace{Address: "Example Hotel, Guildford"}})
		}
		all = append(all, arrivals.PlanNextHome{Arrival: id, Home: home})
	}
	return command.Batch{Commands: all}
}

// ticksOf ticks what was due by today.
func (s *stage) ticksOf(name string, c cohort) command.Command {
	j, err := s.players[leadOf(c.org)].store.Journey(s.ctx, s.arrivals[name])
	if err != nil {
		return failed{err}
	}
	var all command.Batch
	for _, step := range j.Steps {
		_, byHand := j.WayTo(step.Key).Do.(arrivals.TickStep)
		left := name == "Rosalie Tan" && step.Days > -22
		if byHand && !left && !step.Answered() && !step.Due.IsZero() && step.Due <= s.today {
			all.Commands = append(all.Commands, j.Tick(step.Key, core.StepDone, min(step.Due, j.Today)))
		}
	}
	return all
}

// failed is a command that could not be made.
type failed struct{ err error }

func (f failed) Decide(command.View) ([]core.Draft, error) { return nil, f.err }
