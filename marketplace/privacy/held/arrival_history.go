package held

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// readHistory lists every entry about the person with what it added, so that earlier values and messages are included.
func (g *gatherer) readHistory(v command.View) error {
	entries, err := amend.EntriesAbout(v, g.records)
	if err != nil {
		return err
	}
	unreadable := map[core.Ref]bool{}
	for _, e := range entries {
		fields, err := v.Opened(e.Ref)
		if err != nil {
			return err
		}
		if copied, ok := e.Fact.(*core.JourneyCopied); !ok {
			unreadable[e.Ref] = len(fields) == 0 && g.mayCount(e)
		} else if len(fields) > 0 {
			unreadable[copied.Of] = false
		}
		if _, ok := e.Fact.(*core.LeadsNoted); ok { // either side's answers; see readAnswers
			continue
		}
		if g.byHost && arrivals.IsAnswerAboutRoom(fields) {
			continue
		}
		what, pairs := g.describeEntry(e, fields)
		_, author := v.System().StandingOf(e.Ref)
		g.add(what+", "+e.Clock.Instant().String()+", by "+g.nameOf(author.Person), pairs...)
	}
	maps.DeleteFunc(unreadable, func(_ core.Ref, closed bool) bool { return !closed })
	g.Unreadable = len(unreadable)
	return nil
}

func (g *gatherer) describeEntry(e *core.Entry, fields map[core.Field]string) (what string, pairs []string) {
	pairs = g.describe(fields)
	switch fact := e.Fact.(type) {
	case *core.ArrivalRecorded:
		return "Recorded", g.firstMentions(append(pairs, g.describeFacts(fact.Facts, false)...))
	case *core.ArrivalChanged:
		return "Changed", g.firstMentions(append(pairs, g.describeFacts(fact.Facts, g.records[0].Resident)...))
	case *core.TeamNamed:
		return fact.Role.Label() + " assigned", g.firstMentions(pairs)
	case *core.LetterWritten:
		return "Message", pairs
	case *core.BookingRequested, *core.BookingDrafted, *core.StayNoted:
		return "Details recorded for a host to see", g.describe(withoutOtherGuests(fields))
	case *core.ContactShared:
		return "Details shared with a host or volunteer", pairs
	case *core.PairingAskedFor:
		return "Details recorded for a volunteer to see", pairs
	case *core.PartyBriefed:
		return "Updated details for a host or volunteer to see", g.describe(withoutOtherGuests(fields))
	}
	return "Details added", g.firstMentions(pairs)
}

// withoutOtherGuests leaves out the names and needs in a shared booking.
func withoutOtherGuests(fields map[core.Field]string) map[core.Field]string {
	if strings.Contains(fields[core.FieldName], "\n") {
		return map[core.Field]string{core.FieldNote: fields[core.FieldNote]}
	}
	return fields
}

// firstMentions drops the values that the history already lists, because every change repeats the whole record.
func (g *gatherer) firstMentions(pairs []string) (news []string) {
	for pair := range slices.Chunk(pairs, 2) {
		if item := (Item{pair[0], pair[1]}); !g.listed[item] {
			g.listed[item], news = true, append(news, pair...)
		}
	}
	return news
}

func (g *gatherer) describe(fields map[core.Field]string) (pairs []string) {
	for _, field := range slices.SortedFunc(maps.Keys(fields), namesFirst) {
		label, text := arrivals.DescribeField(field, fields[field])
		if field == core.FieldLanguages {
			text = g.ref.LanguageNames(strings.FieldsFunc(text, func(r rune) bool { return r == ',' })...)
		}
		pairs = append(pairs, label, text)
	}
	return pairs
}

func namesFirst(a, b core.Field) int {
	rank := func(f core.Field) int {
		if f == core.FieldGivenName || f == core.FieldFamilyName {
			return 0
		}
		return 1
	}
	return cmp.Or(rank(a)-rank(b), cmp.Compare(a, b))
}

func (g *gatherer) nameOf(person core.ID) string {
	for i := range g.members {
		if m := &g.members[i]; m.Person.ID == person && m.Name != "" {
			return m.Name
		}
	}
	return "a former member"
}
