package marketplace

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/internal/mailto"
)

// Statement is a statement in effect, with its text. The text is empty while it has not arrived.
type Statement struct {
	*Entry
	Text    string
	LastDay string // see [FieldLastDay]
}

// statementsFor checks that the actor may make a statement, and returns those of its kind so far.
func statementsFor(v View, f statementFact) ([]Statement, error) {
	if err := v.System().mayState(v.Actor(), f.owner(), DateOf(v.Now())); err != nil {
		return nil, err
	}
	return v.Statements(f.Kind())
}

// mayState refuses an actor who may not make statements for an organisation, or for the whole system if org is empty.
func (s *System) mayState(a Actor, org string, on Date) error {
	who := "a coordinator"
	if org != "" {
		if err := s.knownOrg(org); err != nil {
			return err
		}
		who = "a lead at " + OrgLabel(org) + " or a coordinator"
	}
	if !s.actsFor(a, org, on) {
		return Errorf(NotAllowed, "Only %s can change this. Ask them to make the change.", who)
	}
	return nil
}

// English is the code of the language that Settle is written in.
const English = "en"

// Paragraph is one version of what was written on a topic.
type Paragraph struct {
	WordsSet
	Text  string
	Clock Clock
}

// Words is every version of one organisation's paragraphs and of the whole system's, oldest first.
type Words []Paragraph

// WordsOf returns the words of org from the statements of kind words.set.
func WordsOf(sys *System, all []Statement, org string, on Date) Words {
	var words Words
	for _, s := range all {
		f, ok := s.Fact.(*WordsSet)
		if !ok || f.Org != "" && !sys.statesFor(f.Org, org, on) {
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
	key := WordsSet{org, topic, language}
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

// MaxWhenPaid is its most characters.
const MaxWhenPaid = 160

// SetWords writes a paragraph of the arrival pack.
type SetWords struct {
	Org      string // empty is the whole system
	Topic    string
	Language string // empty is English
	Text     string // empty withdraws it
}

// Decide implements [Command].
func (c SetWords) Decide(v View) ([]Draft, error) {
	fact, today := &WordsSet{c.Org, c.Topic, cmp.Or(c.Language, English)}, DateOf(v.Now())
	all, err := statementsFor(v, fact)
	if err != nil {
		return nil, err
	}
	if !fact.valid(today) {
		return nil, Errorf(Invalid, "Select a topic and a language from the lists.")
	}
	text, err := tidy("paragraph", strings.ReplaceAll(c.Text, "\r\n", "\n"), MaxProse)
	if err != nil {
		return nil, err
	}
	if c.Topic == TopicWhenPaid && len([]rune(text)) > MaxWhenPaid {
		return nil, Errorf(Invalid, "Say when hosts are paid in one sentence, of %d characters or fewer.", MaxWhenPaid)
	}
	if c.Topic == "mailbox" { // the buttons in a pack write to it
		text = mailto.Plain(text)
		if _, err := CheckEmail(cmp.Or(mailto.Address(text), text)); err != nil {
			return nil, err
		}
	}
	words := WordsOf(v.System(), all, c.Org, today)
	if err := CheckNumbers("paragraph", text, words.Current(c.Org, c.Topic, fact.Language).Text); err != nil {
		return nil, err
	}
	// Saving an unchanged translation confirms it against newer English.
	if words.Current(c.Org, c.Topic, fact.Language).Text == text && (text == "" || len(words.For(c.Org, c.Topic, fact.Language)) == 1) {
		return nil, nil
	}
	return statementDraft(fact, text), nil
}

func statementDraft(fact statementFact, text string) []Draft {
	d := Draft{Fact: fact}
	if text != "" {
		d.Private.Text = map[Field]string{FieldDescription: text}
	}
	return []Draft{d}
}

// StepPack is the step that sending the arrival pack ticks.
const StepPack = "pack_sent"

// PackFacts is what an arrival pack needs beside the arrival's page and journey.
type PackFacts struct {
	OrgName   string
	Guardians []string
	SpeakUp   []Guardian // the guardians with their details
	KeptDays  int        // see [System.Retention]
	Words     Words
	History   []*Entry // of the arrival, its volunteers' offers and the templates, oldest first
	Listings  []*Entry // each version of the rooms that were booked for the arrival, oldest first

	// When the number in [SettingLeadPhone] was last entered where there was none, and last replaced or removed.
	PhoneAdded, PhoneReplaced Instant

	OwnContact ContactHistory // the user's, which that number follows
}

// SettingLeadPhone is the key under which a computer keeps the number that its user gives to guests.
const SettingLeadPhone = "lead.phone"
