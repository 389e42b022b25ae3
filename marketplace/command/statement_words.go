package command

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// English is the code of the language that Settle is written in.
const English = "en"

// Paragraph is one version of what was written on a topic.
type Paragraph struct {
	core.WordsSet
	Text  string
	Clock core.Clock
}

// Words is every version of one organisation's paragraphs and of the whole system's, oldest first.
type Words []Paragraph

// WordsOf returns the words of org from the statements of kind words.set.
func WordsOf(sys *core.System, all []Statement, org string, on core.Date) Words {
	var words Words
	for _, s := range all {
		f, ok := s.Fact.(*core.WordsSet)
		if !ok || f.Org != "" && !sys.StatesFor(f.Org, org, on) {
			continue
		}
		p := Paragraph{*f, s.Text, s.Clock}
		if p.Org != "" {
			p.Org = org
		}
		words = append(words, p)
	}
	return words
}

// Current returns the newest version of a paragraph. Its text is empty where there is none.
func (w Words) Current(org, topic, language string) Paragraph {
	key := core.WordsSet{Org: org, Topic: topic, Language: language}
	for _, p := range slices.Backward(w) {
		if p.WordsSet == key {
			return p
		}
	}
	return Paragraph{WordsSet: key}
}

// For returns what a reader of a language gets on a topic: the organisation's paragraph, else the system's. English stands
// in for a missing translation, and follows one that is older than it.
func (w Words) For(org, topic, language string) []Paragraph {
	for _, owner := range []string{org, ""} {
		translated, english := w.Current(owner, topic, language), w.Current(owner, topic, English)
		var found []Paragraph
		if translated.Text != "" {
			found = append(found, translated)
		}
		if english.Text != "" && (found == nil || english.Clock > translated.Clock) {
			found = append(found, english)
		}
		if found != nil {
			return found
		}
	}
	return nil
}

// Languages returns English and every other language that has a paragraph.
func (w Words) Languages() []string {
	all := []string{English}
	for _, p := range w {
		if !slices.Contains(all, p.Language) && w.Current(p.Org, p.Topic, p.Language).Text != "" {
			all = append(all, p.Language)
		}
	}
	return all
}

// TopicWhenPaid is a trust's sentence on when it pays hosts. Versions before 0.11.0 keep it, but do not show it.
const TopicWhenPaid = "when_paid"
