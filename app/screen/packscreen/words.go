package packscreen

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
)

// WordsData is what the page of paragraphs reads.
type WordsData interface {
	Words(ctx context.Context, org string) (command.Words, error)
	Organisations(ctx context.Context) ([]members.OrgRow, error)
}

type wordsScreen struct {
	desk          ui.Desk
	data          WordsData
	route         ui.Route
	org, language string
	latest        ui.Latest
	words         command.Words
	body, page    *fyne.Container
}

// NewWords makes the page of a trust's paragraphs. The route's choices are org and language.
func NewWords(desk ui.Desk, data WordsData, r ui.Route) ui.Screen {
	return &wordsScreen{desk: desk, data: data, route: r, org: r.Owner(desk.Me()), language: cmp.Or(r.Get("language"), command.English)}
}

// Content builds the page and begins to load it.
func (s *wordsScreen) Content() fyne.CanvasObject {
	s.body = xwidget.VBox(look.PageGap, xwidget.NewText(xwidget.Muted, "Loading…"))
	s.page = xwidget.NewPage(xwidget.NewPageHeader("Pack text", "Write your trust’s own text to include in every arrival pack."),
		s.body)
	s.load()
	return s.page
}

// Reload reads the paragraphs again if any may have changed.
func (s *wordsScreen) Reload(c core.Change) {
	if c.Members() || slices.Contains(c.Kinds, core.AggregateStatement) {
		s.load()
	}
}

func (s *wordsScreen) load() {
	var orgs []members.OrgRow
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (_ command.Words, err error) {
		if orgs, err = s.data.Organisations(ctx); err != nil {
			return nil, err
		}
		return s.data.Words(ctx, s.org)
	}, func(words command.Words, err error) {
		defer s.page.Refresh()
		if err != nil {
			s.body.Objects = []fyne.CanvasObject{ui.Failure(err, s.load)}
			return
		}
		s.words = words
		s.body.Objects = []fyne.CanvasObject{xwidget.Columns(2, 240, look.PageGap, ui.OwnerField(s.desk, s.route, orgs), s.languages())}
		var rows []fyne.CanvasObject
		for i, t := range pack.Topics {
			if rows = append(rows, s.row(t)); i+1 == len(pack.Topics) || pack.Topics[i+1].Page != t.Page {
				s.body.Objects, rows = append(s.body.Objects, xwidget.NewTitledCard(t.Page, xwidget.Ruled(rows...))), nil
			}
		}
	})
}

// languages offers every language, those in use first.
func (s *wordsScreen) languages() fyne.CanvasObject {
	var used, others []xwidget.Option
	written := s.words.Languages()
	for _, l := range s.desk.Reference().Languages() {
		if slices.Contains(written, l.Code) {
			used = append(used, xwidget.Option{Value: l.Code, Label: l.Name, Note: "has pack text"})
		} else {
			others = append(others, xwidget.Option{Value: l.Code, Label: l.Name})
		}
	}
	choice := xwidget.NewSelect("", append(used, others...), func(o xwidget.Option) { s.desk.Go(s.route.Set("language", o.Value)) })
	choice.SetValue(s.language)
	return xwidget.NewField("Language", "", choice)
}

// reads returns what a pack in a language says first on a topic.
func (s *wordsScreen) reads(t pack.Topic, language string) string {
	if found := s.words.For(s.org, t.Key, language); found != nil {
		return found[0].Text
	}
	return t.Default(core.DateOf(s.desk.Now()))
}

func (s *wordsScreen) row(t pack.Topic) fyne.CanvasObject {
	text := xwidget.NewText(xwidget.Body, s.reads(t, s.language))
	text.MaxLines = 3
	tone, tag := look.Neutral, "Default text"
	switch found := s.words.For(s.org, t.Key, s.language); {
	case text.Content == "":
		text, tag = xwidget.NewText(xwidget.Muted, t.Hint), "Not included"
	case t.Warning(text.Content) != "":
		text, tone, tag = xwidget.NewText(xwidget.Body, text.Content+"\n"+t.Warning(text.Content)), look.Warning, "No phone number"
	case len(found) > 1:
		tone, tag = look.Warning, "Translation out of date"
	case s.language != command.English && (found == nil || found[0].Language != s.language):
		tag = "Not translated"
	case found == nil:
	case found[0].Org != s.org:
		tone, tag = look.Info, "Text for all trusts"
	default:
		tone, tag = look.Success, "Your trust’s text"
	}
	write := ui.CompactButton(xwidget.Secondary, "Edit", func() { s.edit(t) })
	return xwidget.Row(look.Space16, xwidget.Grow(xwidget.VBox(2, xwidget.NewText(xwidget.Strong, t.Heading), text)), xwidget.NewTag(tone, tag), write)
}

func (s *wordsScreen) edit(t pack.Topic) {
	current, english := s.words.Current(s.org, t.Key, s.language), s.reads(t, command.English)
	area := xwidget.NewTextArea(6, core.MaxProse)
	area.SetText(current.Text)
	field := xwidget.NewField("In "+s.desk.Reference().LanguageNames(s.language), t.Hint+" All staff can read this text.", area).WithKey("text")
	content := xwidget.VBox(look.Space16, field)
	if s.language == command.English {
		area.SetText(english)
	} else if english != "" {
		content.Add(xwidget.NewInsetText(english))
	}
	var earlier []xwidget.Option
	for _, p := range slices.Backward(s.words) {
		if p.WordsSet == current.WordsSet && p.Text != current.Text && p.Text != "" {
			earlier = append(earlier, xwidget.Option{Value: p.Text, Label: p.Clock.Instant().String()})
		}
	}
	if earlier != nil {
		content.Add(xwidget.Named("Earlier versions", xwidget.NewSelect("Restore an earlier version", earlier, func(o xwidget.Option) { area.SetText(o.Value) })))
	}
	ui.ActForm{
		Title: t.Heading, Verb: "Save text", Cancel: "Cancel", Content: []fyne.CanvasObject{content},
		Run: func(done func(command.Receipt), failed func(error)) {
			saved := cmp.Or(t.Warning(strings.TrimSpace(area.Text())), "Saved. Settle will use this text from now on.")
			s.desk.Try(pack.SetWords{Org: s.org, Topic: t.Key, Language: s.language, Text: area.Text()}, saved, done, failed)
		},
	}.Show(s.desk)
}

// Help explains the page.
func (s *wordsScreen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Which text is used", Body: "Packs use your trust’s text. If your trust has not added any, packs use the " +
			"text that a coordinator wrote for all trusts. If there is none, they use Settle’s default text. " +
			"To remove your trust’s text, delete it and select “Save text”."},
		{Heading: "Languages", Body: "Select a language, then type or paste your text. " +
			"Settle does not translate text, so packs use English where there is no translation. " +
			"If the English text changes, packs show both languages until you save the translation again. " +
			"Your text will be saved even if this computer cannot display the language correctly."},
		{Heading: "Who can read the text", Body: "All staff can read this text and its earlier versions. " +
			"Only include work phone numbers. Do not include details about individual arrivals."},
	}
}
