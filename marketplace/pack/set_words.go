package pack

import (
	"cmp"
	"strings"

	"settle.example/settle/internal/email"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// maxWhenPaid limits the text of [command.TopicWhenPaid], in characters.
const maxWhenPaid = 160

// SetWords writes a paragraph of the arrival pack.
type SetWords struct {
	Org      string // empty is the whole system
	Topic    string
	Language string // empty is English
	Text     string // empty withdraws it
}

// Decide implements [command.Command].
func (c SetWords) Decide(v command.View) ([]core.Draft, error) {
	fact, today := &core.WordsSet{Org: c.Org, Topic: c.Topic, Language: cmp.Or(c.Language, command.English)}, core.DateOf(v.Now())
	all, err := command.StatementsFor(v, fact)
	if err != nil {
		return nil, err
	}
	if !fact.Valid(today) {
		return nil, core.Errorf(core.Invalid, "Select a topic and a language from the lists.")
	}
	text, err := command.Tidy("paragraph", strings.ReplaceAll(c.Text, "\r\n", "\n"), core.MaxProse)
	if err != nil {
		return nil, err
	}
	if c.Topic == command.TopicWhenPaid && len([]rune(text)) > maxWhenPaid {
		return nil, core.Errorf(core.Invalid, "Say when hosts are paid in one sentence, of %d characters or fewer.", maxWhenPaid)
	}
	if c.Topic == "mailbox" { // the buttons in a pack write to it
		text = email.PlainSymbols(text)
		if _, err := members.CheckEmail(cmp.Or(email.FirstAddress(text), text)); err != nil {
			return nil, err
		}
	}
	words := command.WordsOf(v.System(), all, c.Org, today)
	if isForNumber(c.Topic) {
		if err := command.CheckNumbers("paragraph", text, words.Current(c.Org, c.Topic, fact.Language).Text); err != nil {
			return nil, err
		}
	}
	// Saving an unchanged translation confirms it against newer English.
	if words.Current(c.Org, c.Topic, fact.Language).Text == text && (text == "" || len(words.For(c.Org, c.Topic, fact.Language)) == 1) {
		return nil, nil
	}
	return command.StatementDraft(fact, text), nil
}
