package command

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/email"
	"settle.example/settle/marketplace/core"
)

// Statement is a statement in effect, with its text. The text is empty while it has not arrived.
type Statement struct {
	*core.Entry
	Text    string
	LastDay string // see [core.FieldLastDay]
}

// StatementsFor checks that the actor may make a statement, and returns those of its kind so far.
func StatementsFor(v View, f core.StatementFact) ([]Statement, error) {
	if err := MayState(v.System(), v.Actor(), f.OwnerOrg(), core.DateOf(v.Now())); err != nil {
		return nil, err
	}
	return v.Statements(f.Kind())
}

// MayState refuses an actor who may not make statements for an organisation, or for the whole system if org is empty.
func MayState(s *core.System, a core.Actor, org string, on core.Date) error {
	who := "a coordinator"
	if org != "" {
		if err := KnownOrg(s, org); err != nil {
			return err
		}
		who = "a lead at " + OrgLabel(org) + " or a coordinator"
	}
	if !s.ActsFor(a, org, on) {
		return core.Errorf(core.NotAllowed, "Only %s can change this. Ask them to make the change.", who)
	}
	return nil
}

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
	key := core.WordsSet{org, topic, language}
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

// MaxWhenPaid limits the text of [TopicWhenPaid], in characters.
const MaxWhenPaid = 160

// SetWords writes a paragraph of the arrival pack.
type SetWords struct {
	Org      string // empty is the whole system
	Topic    string
	Language string // empty is English
	Text     string // empty withdraws it
}

// Decide implements [Command].
func (c SetWords) Decide(v View) ([]core.Draft, error) {
	fact, today := &core.WordsSet{c.Org, c.Topic, cmp.Or(c.Language, English)}, core.DateOf(v.Now())
	all, err := StatementsFor(v, fact)
	if err != nil {
		return nil, err
	}
	if !fact.Valid(today) {
		return nil, core.Errorf(core.Invalid, "Select a topic and a language from the lists.")
	}
	text, err := Tidy("paragraph", strings.ReplaceAll(c.Text, "\r\n", "\n"), core.MaxProse)
	if err != nil {
		return nil, err
	}
	if c.Topic == TopicWhenPaid && len([]rune(text)) > MaxWhenPaid {
		return nil, core.Errorf(core.Invalid, "Say when hosts are paid in one sentence, of %d characters or fewer.", MaxWhenPaid)
	}
	if c.Topic == "mailbox" { // the buttons in a pack write to it
		text = email.Plain(text)
		if _, err := CheckEmail(cmp.Or(email.Address(text), text)); err != nil {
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
	return StatementDraft(fact, text), nil
}

// StatementDraft drafts a statement with its text, which may be empty.
func StatementDraft(fact core.StatementFact, text string) []core.Draft {
	d := core.Draft{Fact: fact}
	if text != "" {
		d.Private.Text = map[core.Field]string{core.FieldDescription: text}
	}
	return []core.Draft{d}
}

// SettingLeadPhone is the key under which a computer keeps the number that its user gives to guests.
const SettingLeadPhone = "lead.phone"

// emailAddress matches the plain form of RFC 5322, without quotes, comments or a display name.
var emailAddress = regexp.MustCompile(`^[\w#$&'*+/=?^{}~-]+(\.[\w#$&'*+/=?^{}~-]+)*@[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+$`)

var namedAddress = regexp.MustCompile(`^([^<>\r\n]*)<([^<>\s]+@[^<>\s]+)>[; ]*$`)

// BareEmail returns the address in "Nora Field <nora@example.org>", as Outlook copies it. Any other text, such as a
// list of addresses, is only trimmed.
func BareEmail(text string) string {
	text = strings.TrimSpace(text)
	parts := namedAddress.FindStringSubmatch(text)
	if parts == nil {
		return text
	}
	name, address := strings.ToLower(parts[1]), parts[2]
	if strings.Contains(strings.ReplaceAll(name, strings.ToLower(address), ""), "@") {
		return text
	}
	return address
}

// CheckEmail takes spaces and any display name off an email address, and checks that it is exactly one. Empty is allowed.
func CheckEmail(text string) (string, error) {
	text = BareEmail(text)
	if text != "" && (len(text) > core.MaxName || !emailAddress.MatchString(text)) {
		return "", core.Errorf(core.Invalid, "Enter one email address in the correct format, like name@example.org.").On("email")
	}
	return text, nil
}

// KnownOrg returns an error for an organisation that the system does not have.
func KnownOrg(s *core.System, code string) error {
	if _, ok := s.Orgs[code]; ok {
		return nil
	}
	if ref, err := assets.Builtin(); err == nil && ref.OrganisationName(code) != code {
		return core.Errorf(core.NotFound, "%s (%s) is not in this system. Ask your coordinator to add it as an employer.", ref.OrganisationName(code), code).On("org")
	}
	return core.Errorf(core.NotFound, "There is no organisation with the code %q in this system. "+
		"Check the code, or ask your coordinator to add the organisation.", core.Clip(code)).On("org")
}

// OrgLabel names an organisation in a refusal, where only its code is at hand. An employer that a coordinator added keeps its code.
func OrgLabel(code string) string {
	ref, err := assets.Builtin()
	if err != nil {
		return code
	}
	return ref.OrganisationName(code)
}
