package progress_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress"
)

func answer(item string, rating core.Rating, evidence string) progress.SaveAnswers {
	return progress.SaveAnswers{Org: org, Answers: []progress.Answer{{Item: item, Rating: rating, Evidence: evidence}}}
}

func (w *trusts) standing() progress.Standing {
	return w.progress().Assessment(org, progress.Lists[0])[0]
}

func TestOnlyATrustsLeadsAndCoordinatorsRecordItsProgress(t *testing.T) {
	w := newTrusts(t)
	for _, c := range []command.Command{answer("data", core.RatingRed, ""), figures(t, 2025, "all.headcount=100")} {
		w.refuses(w.host, c, core.NotAllowed, "Only a lead at this organisation")
		w.refuses(w.remote, c, core.NotAllowed, "Only a lead at this organisation")
		expect.Len(t, w.lead.Do(c).Refs, 1)
	}
	other := answer("data", core.RatingRed, "")
	other.Org = "RTP"
	expect.Len(t, w.Founder.Do(other).Refs, 1)
	other.Org = "ZZZ"
	w.refuses(w.Founder, other, core.Invalid, "member of this system")
	expect.Equal(t, []bool{w.progress().Leads(org), w.progress().Leads("RXX"), w.progressOf(w.host).Leads(org)}, []bool{true, false, false})
}

func TestAnswersThatAreRefused(t *testing.T) {
	w := newTrusts(t)
	for words, c := range map[string]progress.SaveAnswers{
		"is not in the self-assessment":     answer("parking", core.RatingRed, ""),
		"Select an answer for “Data”":       answer("data", 0, "We ask everyone."),
		"Select an answer for “Growth”":     answer("growth", core.RatingGreen+1, ""),
		"400 characters or fewer":           answer("data", core.RatingRed, strings.Repeat("é", 401)),
		"characters that Settle cannot use": answer("data", core.RatingRed, "Red\x1b[31m"),
	} {
		w.refuses(w.lead, c, core.Invalid, words)
	}
	_, err := progress.Lists[0].ParseRating("yes")
	expect.Contains(t, core.Sentence(err), "red, amber, green or none")
}

func TestAnswersKeepOneRatingForEachDay(t *testing.T) {
	w := newTrusts(t)
	first := w.Today()
	w.lead.Do(answer("data", core.RatingGreen, ""))
	w.lead.Do(answer(" Data ", core.RatingRed, "No exit\ninterviews."))
	expect.Equal(t, w.standing().History, []progress.Answer{{Item: "data", Rating: core.RatingRed, Evidence: "No exit interviews.", On: first}})
	expect.Len(t, w.lead.Do(answer("data", core.RatingRed, "No exit interviews.")).Refs, 0, "nothing has changed")
	expect.Equal(t, w.progress().HistoryTable(org, progress.Lists[0]) == nil, true)

	w.AdvanceTo(first + 1)
	w.lead.Do(answer("data", core.RatingRed, "No exit interviews."))
	expect.Equal(t, w.standing().Change, "No change since "+first.Long())
	w.AdvanceTo(first + 2)
	w.lead.Do(answer("data", core.RatingAmber, ""))
	expect.Equal(t, w.standing().Change, "Was red on "+(first+1).Long())
	expect.Equal(t, fmt.Sprint(w.progress().HistoryTable(org, progress.Lists[0]).Rows[0]), "[Data Red Red Amber]")

	w.lead.Do(answer("data", 0, ""))
	expect.Equal(t, w.standing().Now.Rating, 0)
	expect.Len(t, w.progress().Suggestions(org), 0)
}

func TestAWeakAnswerSuggestsAPledgeUntilOneIsOpen(t *testing.T) {
	w := newTrusts(t)
	suggested := func() (keys []string) {
		for _, s := range w.progress().Suggestions(org) {
			keys = append(keys, s.Key)
		}
		return keys
	}
	w.lead.Do(answer("data", core.RatingAmber, ""))
	w.lead.Do(answer("contact", core.RatingGreen, ""))
	w.lead.Do(answer("managers", core.RatingRed, ""))
	w.remote.Do(progress.MakePledge{Org: "RXX", Item: "data", Text: "We will ask.", Due: w.Today()})
	expect.Equal(t, suggested(), []string{"managers", "data"})
	pledge := w.lead.Do(progress.MakePledge{Org: org, Item: "data", Text: "We will ask.", Due: w.Today()}).Subjects[0]
	expect.Equal(t, suggested(), []string{"managers"})
	w.lead.Do(progress.ChangePledge{Pledge: pledge, State: core.PledgeDropped})
	expect.Equal(t, suggested(), []string{"managers", "data"})
}
