package held

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace"
)

// readHistory lists every entry about the person with what it added, so that earlier values and messages are included.
func (g *gatherer) readHistory(v marketplace.View) error {
	entries, err := marketplace.EntriesAbout(v, g.records)
	if err != nil {
		return err
	}
	unreadable := map[marketplace.Ref]bool{}
	for _, e := range entries {
		fields, err := v.Opened(e.Ref)
		if err != nil {
			return err
		}
		if copied, ok := e.Fact.(*marketplace.JourneyCopied); !ok {
			unreadable[e.Ref] = len(fields) == 0 && g.mayCount(e)
		} else if len(fields) > 0 {
			unreadable[copied.Of] = false
		}
		if _, ok := e.Fact.(*marketplace.LeadsNoted); ok { // either side's answers; see readAnswers
			continue
		}
		if g.byHost && marketplace.IsAnswerAboutRoom(fields) {
			continue
		}
		what, pairs := g.describeEntry(e, fields)
		_, author := v.System().StandingOf(e.Ref)
		g.add(what+", "+e.Clock.Instant().String()+", by "+g.nameOf(author.Person), pairs...)
	}
	maps.DeleteFunc(unreadable, func(_ marketplace.Ref, closed bool) bool { return !closed })
	g.Unreadable = len(unreadable)
	return nil
}

func (g *gatherer) describeEntry(e *marketplace.Entry, fields map[marketplace.Field]string) (what string, pairs []string) {
	pairs = g.describe(fields)
	switch fact := e.Fact.(type) {
	case *marketplace.ArrivalRecorded:
		return "Recorded", g.firstMentions(append(pairs, g.describeFacts(fact.Facts, false)...))
	case *marketplace.ArrivalChanged:
		return "Changed", g.firstMentions(append(pairs, g.describeFacts(fact.Facts, g.records[0].Resident)...))
	case *marketplace.TeamNamed:
		return fact.Role.Label() + " assigned", g.firstMentions(pairs)
	case *marketplace.LetterWritten:
		return "Message", pairs
	case *marketplace.BookingRequested, *marketplace.BookingDrafted, *marketplace.StayNoted:
		return "Details recorded for a host to see", g.describe(withoutOtherGuests(fields))
	case *marketplace.ContactShared:
		return "Details shared with a host or volunteer", pairs
	case *marketplace.PairingAskedFor:
		return "Details recorded for a volunteer to see", pairs
	case *marketplace.PartyBriefed:
		return "Updated details for a host or volunteer to see", g.describe(withoutOtherGuests(fields))
	}
	return "Details added", g.firstMentions(pairs)
}

// withoutOtherGuests leaves out the names and needs in a shared booking.
func withoutOtherGuests(fields map[marketplace.Field]string) map[marketplace.Field]string {
	if strings.Contains(fields[marketplace.FieldName], "\n") {
		return map[marketplace.Field]string{marketplace.FieldNote: fields[marketplace.FieldNote]}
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

func (g *gatherer) describe(fields map[marketplace.Field]string) (pairs []string) {
	for _, field := range slices.SortedFunc(maps.Keys(fields), namesFirst) {
		label, text := field.Describe(fields[field])
		if field == marketplace.FieldLanguages {
			text = g.ref.LanguageNames(strings.FieldsFunc(text, func(r rune) bool { return r == ',' })...)
		}
		pairs = append(pairs, label, text)
	}
	return pairs
}

func namesFirst(a, b marketplace.Field) int {
	rank := func(f marketplace.Field) int {
		if f == marketplace.FieldGivenName || f == marketplace.FieldFamilyName {
			return 0
		}
		return 1
	}
	return cmp.Or(rank(a)-rank(b), cmp.Compare(a, b))
}

func (g *gatherer) nameOf(person marketplace.ID) string {
	for i := range g.members {
		if m := &g.members[i]; m.Person.ID == person && m.Name != "" {
			return m.Name
		}
	}
	return "a former member"
}
