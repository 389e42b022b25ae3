package progress_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/progress/recorded"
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

// trusts is a system with a lead and two hosts at one trust, and a lead at another.
type trusts struct {
	*markettest.World
	t                             *testing.T
	lead, host, colleague, remote *markettest.Device
}

const org = "RA2"

func newTrusts(t *testing.T) *trusts {
	w := markettest.NewWorld(t)
	return &trusts{
		w, t, w.Join("Lena Ward", org, core.RoleLead), w.Join("Hal Moss", org, core.RoleHost),
		w.Join("Ida Penn", org, core.RoleHost), w.Join("Rob Vale", "RXX", core.RoleLead),
	}
}

// viewSource supplies what [Read] needs from a computer's view.
type viewSource struct {
	progress.Source
	v command.View
}

func (s viewSource) Me(context.Context) (command.Me, error) {
	return command.Me{Actor: s.v.Actor()}, nil
}

func (viewSource) Organisations(context.Context) ([]members.OrgRow, error) { return nil, nil }

func (s viewSource) ProgressFacts(context.Context) (f recorded.Facts, err error) {
	f.System = s.v.System()
	if f.Assessments, err = s.v.Statements(core.AssessmentGiven{}.Kind()); err != nil {
		return f, err
	}
	if f.Figures, err = s.v.Statements(core.FiguresGiven{}.Kind()); err != nil {
		return f, err
	}
	f.Pledges, err = recorded.Pledges(f.System, s.v.Statements, core.DateOf(s.v.Now()))
	return f, err
}

func (w *trusts) progressOf(d *markettest.Device) *progress.Progress {
	w.t.Helper()
	p, err := progress.Read(w.t.Context(), viewSource{v: d.View()}, w.Now())
	expect.NoError(w.t, err)
	return p
}

func (w *trusts) progress() *progress.Progress { return w.progressOf(w.lead) }

func (w *trusts) refuses(d *markettest.Device, c command.Command, code core.Code, words string) {
	w.t.Helper()
	_, err := d.Try(c)
	if err == nil {
		w.t.Fatalf("%+v was not refused, want %q", c, words)
	}
	expect.Equal(w.t, core.CodeOf(err), code, err)
	expect.Contains(w.t, core.Sentence(err), words)
}
