package notice_test

import (
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

const hour = 3600

var asked = core.InstantOf(time.Date(2027, time.June, 7, 10, 2, 0, 0, core.London))

func request() notice.Agreement {
	a := notice.Agreement{
		ID: core.ID{1}, Room: core.ID{2}, Person: core.ID{3}, Stage: notice.Asked, Since: asked, AnswerBy: asked + 24*hour,
		Deadline: asked + 500*hour, Dates: core.Range{From: asked.Date() + 30, To: asked.Date() + 58}, Week: 9500,
	}
	a.Node.Active, a.Contact.EmailIn.Seq = true, 1
	return a
}

func given(outcome core.NoticeOutcome, after core.Instant) func(*notice.Agreement) {
	return func(a *notice.Agreement) {
		a.Given = []notice.Given{{Key: a.Told(asked)[0].Key, Outcome: outcome, At: asked + after*hour}}
	}
}

func TestWhatTheLeadReads(t *testing.T) {
	for name, c := range map[string]struct {
		edit  func(*notice.Agreement)
		hours core.Instant
		want  string
	}{
		"emailed, in summer time":   {given(core.NoticeMailed, 0), 11, "Emailed at 10:02"},
		"halfway through the turn":  {given(core.NoticeMailed, 0), 12, "Emailed at 10:02, Email waiting to be sent"},
		"a late email is enough":    {given(core.NoticeMailed, 13), 15, "Emailed on 7 June at 23:02"},
		"after the turn":            {given(core.NoticeMailed, 0), 25, "Please phone"},
		"phoned":                    {given(core.NoticePhoned, 0), 12, "Phoned at 10:02"},
		"phoned, and still silent":  {given(core.NoticePhoned, 0), 16, "Please phone"},
		"no node":                   {func(a *notice.Agreement) { a.Node.Active = false }, 0, "Please phone"},
		"a trust's own room":        {func(a *notice.Agreement) { a.OfTrust = true }, 20, "A lead needs to answer"},
		"confirmed before the node": {func(a *notice.Agreement) { a.Stage, a.BeforeNode, a.UsesSettle = notice.Confirmed, true, true }, 0, "Not emailed"},
		"cancelled, and now past": {func(a *notice.Agreement) {
			a.Stage, a.Dates = notice.Cancelled, core.Range{From: asked.Date(), To: asked.Date() + 1}
		}, 24, ""},
		"cancelled, and still untold after 20 days": {func(a *notice.Agreement) {
			given(core.NoticePhoned, 0)(a)
			a.Stage = notice.Cancelled
		}, 20 * 24, "Phoned on 7 June at 10:02, Please phone"},
	} {
		t.Run(name, func(t *testing.T) {
			a, now := request(), asked+c.hours*hour
			c.edit(&a)
			var got []string
			for _, n := range notice.Of([]notice.Agreement{a}, now) {
				got = append(got, n.Status(now))
			}
			expect.Equal(t, strings.Join(got, ", "), c.want)
		})
	}
}

func TestWhatACallHasAlreadyCovered(t *testing.T) {
	callsAfter := func(a notice.Agreement, kind core.TaskKind) (calls []core.TaskKind) {
		a.Given = []notice.Given{{Key: core.NoticeKey{Person: a.Person, Kind: kind, About: a.ID, Cause: 1}, Outcome: core.NoticePhoned, At: asked}}
		for _, n := range notice.Of([]notice.Agreement{a}, asked+hour) {
			if n.Current {
				calls = append(calls, n.Key.Kind)
			}
		}
		return calls
	}
	removed, restored := request(), request()
	removed.Stage, removed.ImportUndone = notice.Cancelled, true
	expect.Len(t, callsAfter(removed, "stay_corrected"), 0)
	restored.Stage, restored.Introduction.Version, restored.NumberAt = notice.Confirmed, "1", asked+hour
	expect.Equal(t, callsAfter(restored, "confirmed")[0], "number_changed")
}

func TestAHostHearsANewNumberWhenNobodyHasRecordedTheArrival(t *testing.T) {
	for name, c := range map[string]struct {
		changed core.Instant
		want    bool
	}{"after the first night": {asked + 48*hour, true}, "before it, when the introduction had it": {asked + hour, false}} {
		a := request()
		a.Stage, a.Introduction.Version, a.NumberAt = notice.Confirmed, "stay", c.changed
		a.Dates.From = asked.Date()
		isCall := func(n notice.Notice) bool { return n.Key.Kind == "number_changed" && n.Call != "" }
		expect.Equal(t, slices.ContainsFunc(notice.Of([]notice.Agreement{a}, asked+50*hour), isCall), c.want, name)
	}
}

func FuzzTypedTextStaysText(f *testing.F) {
	for _, seed := range []string{"a@example.org?bcc=b@example.org", "x\r\nBcc: b@example.org", "see https://example.org", strings.Repeat("ഒ", 300)} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		a := request()
		a.Details = notice.Details{Name: typed, RoomTitle: typed, LeadName: typed, Email: typed}
		link, text := notice.Of([]notice.Agreement{a}, asked)[0].Mailto(asked)
		parsed, err := url.Parse(link)
		expect.NoError(t, err)
		expect.Equal(t, len(parsed.Query()), 2)
		expect.AtMost(t, len(link), 1999)
		expect.Equal(t, strings.Count(text, "\n"), 15)
		expect.Lacks(t, text, "://")
	})
}

func TestHelpWithoutADateIsSummarisedInASentence(t *testing.T) {
	for stage, want := range map[notice.Stage]string{
		notice.Asked: "They have been asked to be a buddy.", notice.Confirmed: "They have agreed to be a buddy.",
		notice.Cancelled: "They are no longer expected to be a buddy.", notice.Withdrawn: "The request to be a buddy has been withdrawn.",
	} {
		n := notice.Notice{Agreement: &notice.Agreement{Help: core.OfferBuddy, Stage: stage}}
		expect.Equal(t, n.Summary(), want)
	}
}
