package progress

import (
	"context"
	"fmt"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
)

const safetyHeading = "Guest safety"

const safetyNote = "Numbers of approved hosts and incidents are rounded to the nearest 5, and a star (*) means 1 to 7. " +
	"A guest counts as feeling safe if they answered in the period and never said in it that they felt unsafe. " +
	"If 1 to 7 guests felt unsafe, the paper gives only a minimum percentage, or a star."

// meetInPrivate is needed however many guests there were, because papers whose dates overlap can be compared.
const meetInPrivate = "Keep this paper to a private meeting, because a host could work out who was reported."

// guestSafety is what the paper's author may know: the whole system for a coordinator, and their own trust for a lead.
type guestSafety struct {
	allowed       bool
	org           string // empty for the whole system
	now, previous safety.Figures
}

func (p *Progress) readSafety(ctx context.Context, c periods) (s guestSafety, err error) {
	s = guestSafety{allowed: true}
	switch {
	case p.me.Roles.Has(core.RoleCoordinator):
	case p.me.Roles.Has(core.RoleLead):
		s.org = p.System.OrgOn(p.me.Org, p.Today)
	default:
		return guestSafety{}, nil
	}
	if s.now, err = safety.Read(ctx, p.src, safety.FiguresOf, safety.Period{Org: s.org, Days: c.now.Range, FirstDays: p.FirstDays}); err != nil {
		return s, err
	}
	s.previous, err = safety.Read(ctx, p.src, safety.FiguresOf, safety.Period{Org: s.org, Days: c.previous.Range, FirstDays: p.FirstDays})
	if c.hidesAnswers {
		s.now, s.previous = withoutAnswers(s.now), withoutAnswers(s.previous)
	}
	return s, err
}

func withoutAnswers(f safety.Figures) safety.Figures {
	f.Guests, f.FeltSafe, f.Unread, f.Unanswered = 0, 0, 0, 0
	return f
}

func (b *paper) safetyTopic() topic {
	s, t := b.safety, topic{name: "guest safety"}
	recorded := func(f safety.Figures) bool {
		return f.ApprovedHosts > 0 || hasSafetyRecords(f)
	}
	switch {
	case !s.allowed:
		t.why = notAllowed
	case recorded(s.now) || recorded(s.previous):
		scope := "These figures cover every organisation."
		if s.org != "" {
			scope = "These figures only cover " + b.Name(s.org) + ". A coordinator can create a paper with figures for every organisation."
		}
		if !b.printed { // without the number of all hosts, it can reassure wrongly
			scope += " " + b.approvedHostsSentence(s.now.ApprovedHosts)
		}
		section := safetySection(scope, s.now, s.previous, b.periods.hidesAnswers)
		if s.now.StillOpen > 0 && !b.printed { // a sheet of the workbook is read without the paragraphs
			section.Table.Rows = append(section.Table.Rows, textCells("Incidents still open on "+b.Today.Long(), "At least one", ""))
		}
		b.dropEmptyPrevious(section.Table, 2)
		t.sections, t.notes = []report.Section{section}, []string{safetyNote}
	case b.periods.hidesAnswers && s.now.Stayed > 0:
		t.why = tooFewPeople
	case s.org != "":
		t.name += " at " + b.Name(s.org)
	}
	return t
}

func hasSafetyRecords(f safety.Figures) bool {
	return f.Opened+f.Closed+f.Guests+f.Unread+f.StillOpen+f.UnreadIncidents > 0
}

// safetySection has no number of all hosts, open incidents or guests who answered, so nothing can be subtracted.
func safetySection(scope string, now, previous safety.Figures, hidesAnswers bool) report.Section {
	t := tableOf(report.AlignRight, "Figure", "This period", "Previous period")
	row := func(label string, cells ...report.Cell) { t.Rows = append(t.Rows, append(textCells(label), cells...)) }
	row("Incidents opened", report.PublishPeople(now.Opened), report.PublishPeople(previous.Opened))
	row("Incidents closed", report.PublishPeople(now.Closed), report.PublishPeople(previous.Closed))
	felt := []report.Cell{feltSafe(now), feltSafe(previous)}
	if hidesAnswers {
		felt = []report.Cell{report.Suppressed(), report.Suppressed()}
	}
	row("Guests who felt safe", felt...)
	paragraphs := []string{
		scope,
		"Incidents of every type are counted, including problems with the home or money. " +
			"The figures never include incidents about the person who created this paper, or answers from their own guests.",
	}
	if now.StillOpen > 0 {
		paragraphs = append(paragraphs, "At least one incident is still open. It may have been opened outside these periods.")
	}
	if now.StillOpen+now.Opened+now.Closed+previous.Opened+previous.Closed > 0 {
		paragraphs = append(paragraphs, meetInPrivate)
	}
	if now.Unread+previous.Unread > 0 {
		paragraphs = append(paragraphs, "Some answers could not be read by the person who created this paper, so the "+
			"percentages may be incomplete. Those answers were recorded before that person, or their computer, had access.")
	}
	return report.Section{Heading: safetyHeading, Paragraphs: paragraphs, Table: t}
}

func (p *Progress) approvedHostsSentence(approved int) string {
	hosts := "about " + report.PublishPeople(approved).String()
	if approved == 0 {
		hosts = "no"
	} else if isSmall(approved) {
		hosts = "fewer than 8"
	}
	return fmt.Sprintf("On %s, there were %s approved hosts.", p.Today.Long(), hosts)
}

// feltSafe returns the share of guests who felt safe. A rounded share would narrow down a small number who did not, so
// then it gives a minimum that holds for any small number and depends only on the rounded number of guests.
func feltSafe(f safety.Figures) report.Cell {
	switch unsafe := f.Guests - f.FeltSafe; {
	case f.Guests == 0:
		return report.Text("No answers")
	case isSmall(f.Guests), isSmall(f.FeltSafe):
		return report.Suppressed()
	case unsafe == 0:
		return report.Percent(100)
	case !isSmall(unsafe):
		return Share{due: f.Guests, received: f.FeltSafe}.strictCell()
	}
	fewest := spanOf(publishCount(f.Guests)).low
	safe := fewest - spanOf(core.FigureWithheld).high
	if isSmall(safe) {
		return report.Suppressed()
	}
	return report.Text(fmt.Sprintf("%d%% or more", 10*safe/fewest*10))
}
