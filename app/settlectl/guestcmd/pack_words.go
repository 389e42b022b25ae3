package guestcmd

import (
	"cmp"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
)

// WordsCmd shows or writes the paragraphs of the pack.
type WordsCmd struct {
	Topic string `arg:"" optional:"" help:"The topic to show or change. Default: list all topics."`
	cli.OwnerFlag
	Language string  `placeholder:"L" help:"The language, by name or code. Default: English."`
	Set      *string `placeholder:"TEXT" help:"The new text for this topic. Leave it empty to remove your text."`
}

type paragraphOut struct {
	Topic    string `json:"topic"`
	Heading  string `json:"heading"`
	Language string `json:"language"`
	By       string `json:"by"` // an organisation's code, "system" or "settle"
	Text     string `json:"text"`
}

// Run shows or writes them.
func (c *WordsCmd) Run(e *cli.Env) error {
	topics := pack.Topics
	if t, ok := pack.TopicOf(c.Topic); ok {
		topics = []pack.Topic{t}
	} else if c.Topic != "" || c.Set != nil {
		return core.Errorf(core.Invalid, "Enter a topic, such as welcome or shops. "+
			"To see all topics, run settlectl words.")
	}
	language, err := e.Languages(cmp.Or(c.Language, command.English))
	if err != nil {
		return err
	}
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	return c.WithOwner(e, func(s *sqlite.Store, org string) error {
		if c.Set != nil {
			if _, err := e.Do(s, pack.SetWords{Org: org, Topic: c.Topic, Language: cli.Only(language), Text: *c.Set}); err != nil {
				return err
			}
			e.Warn(topics[0].Warning(strings.TrimSpace(*c.Set)))
		}
		words, err := s.Words(e.Ctx, org)
		if err != nil {
			return err
		}
		var all []paragraphOut
		for _, t := range topics {
			found := words.For(org, t.Key, cli.Only(language))
			if found == nil {
				all = append(all, paragraphOut{t.Key, t.Heading, command.English, "settle", t.Default(core.DateOf(e.Time()))})
			}
			for _, p := range found {
				all = append(all, paragraphOut{t.Key, t.Heading, p.Language, cmp.Or(p.Org, "system"), p.Text})
			}
		}
		return e.Answer(all, func(out *cli.Paper) {
			for _, p := range all {
				t, _ := pack.TopicOf(p.Topic)
				by := cmp.Or(map[string]string{"settle": "Settle", "system": "your coordinator"}[p.By], ref.OrganisationName(p.By))
				out.Printf("%s: %s (%s, from %s)\n    %s\n", p.Topic, p.Heading, ref.LanguageNames(p.Language), by, cli.OneLine(cmp.Or(p.Text, "No text yet. "+t.Hint)))
			}
		})
	})
}
