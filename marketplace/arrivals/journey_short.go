package arrivals

import (
	"slices"
	"sync"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// shortList is the built-in steps that the short list tracks. The others stay in each plan as optional steps, so packs
// keep their advice and no tick is lost when the list changes.
var shortList = slices.Concat(
	// Settle sees these for itself.
	[]string{"named_pastoral", "bed_confirmed", "pickup_arranged", "buddy_named", "right_to_rent", "next_home", "guarantor"},
	[]string{"welcome_call", core.StepPack, "checkin_1", "induction", "guardian_met", "checkin_28", "checkin_182"},
	// A visa or a registration depends on these.
	[]string{"osce_sat", "osce_passed", "msw_plan", "refugee_case"},
	[]string{"supervisor_named", "supervisor_met", "shadowing"}, inductionParts,
)

var shortSteps = sync.OnceValue(func() Template {
	t := BuiltinTemplate()
	for i := range t {
		t[i].Optional = !t[i].Off && !slices.Contains(shortList, t[i].Key)
		if stepWants[t[i].Key] == WantNextHome { // or they would be late from the first day of most stays
			t[i].Days = -MoveOnAhead
		}
		if t[i].Key == "next_home" {
			t[i].Title = "Plan their next home 2 weeks before the stay ends"
		}
	}
	return t
})

// IsShort reports whether the template is based on the short list.
func (t Template) IsShort() bool {
	for i := range t {
		if t[i].Optional {
			return true
		}
	}
	return false
}

// chosenSteps returns the built-in steps as the system last chose them. Without a choice it has the full list.
func chosenSteps(all []command.Statement) Template {
	for _, s := range slices.Backward(all) {
		if f, ok := s.Fact.(*core.StepsChosen); ok && f.Short {
			return shortSteps()
		} else if ok {
			break
		}
	}
	return builtinSteps()
}

// ChooseSteps chooses the short or the full list of steps for the whole system. It applies to every arrival at once.
type ChooseSteps struct{ Short bool }

// Decide implements [command.Command].
func (c ChooseSteps) Decide(v command.View) ([]core.Draft, error) {
	fact := &core.StepsChosen{Short: c.Short}
	all, err := command.StatementsFor(v, fact)
	if err != nil || chosenSteps(all).IsShort() == c.Short {
		return nil, err
	}
	return command.StatementDraft(fact, ""), nil
}

// tracks reports whether a step counts for this person. An optional one does once somebody records it or asks for its help.
func (p *planner) tracks(s *JourneyStep) bool {
	if !s.Optional {
		return true
	}
	return p.tick(s.Key).Fact.State != core.StepOpen || s.Key == "named_lead" && !p.knownDone(s) ||
		s.Helper != "" && slices.Contains(p.Answers.Help(), s.Helper)
}
