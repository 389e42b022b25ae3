package intake

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// The fields of [Answers.All] that only a tracker has. It also asks [AskChecked], [AskReplace] and [AskRentPeriod].
const (
	AskPaidUntil = "paid_until" // a month such as 2037-02, or "none"
	AskPayer     = "payer"      // "trust" or "guest"
	AskOutcode   = "outcode"    // for hosts without a postcode
	AskBills     = "bills"      // whether rents that are over the cap include bills
	AskStillOwed = "still_owed" // whether added stays are owed for months that Settle has exported

	// These are followed by a colon and a row.
	AskWhichHost = "which_host"
	AskWhichRoom = "which_room"
	AskShared    = "shared"
)

// IsTrackerAnswer reports whether a field of [Answers.All] is one that a tracker may ask about.
func IsTrackerAnswer(field string) bool {
	question, _, _ := strings.Cut(field, ":")
	return slices.Contains([]string{
		AskPaidUntil, AskPayer, AskOutcode, AskBills, AskStillOwed, AskWhichHost, AskWhichRoom, AskShared,
		AskChecked, AskReplace, AskRentPeriod, AskDates, AskMarked, AskSamePerson, AskGoBack, AskInUK,
	}, strings.TrimPrefix(question, nextStay))
}

// TrackerQuestion is something that the file cannot say.
type TrackerQuestion struct {
	Field   string // of [Answers.All]
	Text    string
	Hint    string
	Choices []Choice // nil if the answer is typed
	Answer  string   // empty until there is one

	// IsNeeded means that nothing is written without an answer. Otherwise only the rows that it is about wait for one.
	IsNeeded bool
}

// Choice is one answer to a question.
type Choice struct{ Value, Label string }

func yesOrNo(yes, no string) []Choice { return []Choice{{"yes", yes}, {"no", no}} }

// ask lists a question once, and returns its answer or "".
func (t *Tracker) ask(q TrackerQuestion) string {
	if i := slices.IndexFunc(t.Questions, func(asked TrackerQuestion) bool { return asked.Field == q.Field }); i >= 0 {
		return t.Questions[i].Answer
	}

	forAllRows, _, _ := strings.Cut(q.Field, ":")
	q.Answer = cmp.Or(q.Answer, strings.TrimSpace(t.answers.All[q.Field]), t.answers.All[forAllRows])
	var values []string
	for _, choice := range q.Choices {
		values = append(values, choice.Value)
	}
	if q.Answer != "" && values != nil && !slices.Contains(values, q.Answer) {
		if q.IsNeeded {
			t.refuseAnswer(q.Field, q.Answer, "Use "+plural.Or(values)+".")
		}
		q.Answer = ""
	}
	t.Questions = append(t.Questions, q)
	return q.Answer
}

func (t *Tracker) refuseAnswer(field, answer, advice string) {
	refusal := invalidError("You cannot use “%s” for the “%s” setting. %s", spreadsheet.Short(answer), field, advice).On(field)
	t.badAnswer = cmp.Or[error](t.badAnswer, refusal)
}

// Unanswered returns the questions that must be answered before anything is written.
func (t *Tracker) Unanswered() []TrackerQuestion {
	return slices.DeleteFunc(slices.Clone(t.Questions), func(q TrackerQuestion) bool { return !q.IsNeeded || q.Answer != "" })
}

// askAsPlanned passes on the questions of a list of arrivals or stays.
func (t *Tracker) askAsPlanned(p *Plan) {
	for _, other := range p.OtherNames {
		t.ask(TrackerQuestion{
			Field:   fmt.Sprint(AskSamePerson, ":", other.Line),
			Text:    fmt.Sprintf("Is %s, on line %d, the same person as %s?", other.Name, other.Line, other.Known),
			Choices: yesOrNo("Yes, change their name", "No, add a new person"),
		})
	}
	for _, older := range p.OlderValues {
		t.ask(TrackerQuestion{
			Field:   older.Field(),
			Text:    fmt.Sprintf("The tracker has an earlier %s for %s. Go back to it?", older.Details, older.Name),
			Hint:    older.Change,
			Choices: yesOrNo("Yes, use the tracker", "No, keep Settle’s"),
		})
	}
	for _, person := range p.NoFlights {
		t.ask(TrackerQuestion{
			Field:   person.Field(),
			Text:    person.Name + " has no landing date. Are they already in the UK?",
			Choices: yesOrNo("Yes", "No, leave them out for now"),
		})
	}
	if slices.Contains(p.Asks, AskReplace) {
		t.ask(TrackerQuestion{
			Field:   AskReplace,
			Text:    "Some stays have changed since you imported them. Change them in Settle too?",
			Hint:    someOf(p.replacing) + ". Undoing the import will not reverse this.",
			Choices: yesOrNo("Yes, use the tracker", "No, keep Settle’s"),
		})
	}
}

// askAboutChecks is only about hosts whom a tracker adds.
func (t *Tracker) askAboutChecks() {
	var names []string
	for _, h := range t.hostsToCheck() {
		names = append(names, h.name)
	}
	if len(names) == 0 {
		return
	}
	answer := t.ask(TrackerQuestion{
		Field:    AskChecked,
		Text:     "Has your trust checked these hosts?",
		Hint:     fmt.Sprintf("%s. The checks are: %s. Settle records them with today’s date.", someOf(names), t.policy.Host.Words()),
		Choices:  yesOrNo("Yes, all of them", "No, or not all"),
		IsNeeded: true,
	})
	t.areChecked = answer == "yes"
}

func (t *Tracker) hostsToCheck() []*trackedHost {
	return slices.DeleteFunc(t.hostsInUse(), func(h *trackedHost) bool {
		return t.policy.Host == 0 || !t.awaitsChecks(h) || h.inDoubt || h.isStopped
	})
}
