package signup

import (
	"bytes"
	"embed"
	"fmt"
	"html/template"
	"io"
	"strings"

	"settle.example/settle/internal/email"
)

//go:embed *.tmpl
var templates embed.FS

func writeTemplate(name string, c *appealContent, w io.Writer) error {
	t, err := template.New(name).Funcs(template.FuncMap{
		"street": street,
		"lines":  strings.Lines,
		"link":   func(link string) template.URL { return template.URL(link) }, //nolint:gosec // an escaped mailto or a checked number
	}).ParseFS(templates, "*.tmpl")
	if err != nil {
		return err
	}
	return t.Execute(w, c)
}

func writeAppealPage(c *appealContent, w io.Writer) error {
	return writeTemplate("page.html.tmpl", c, w)
}

// writeAppealEmail has its own layout, because mail programs ignore style sheets and SVG. It attaches the poster.
func writeAppealEmail(c *appealContent, w io.Writer) error {
	var page, poster bytes.Buffer
	if err := writeTemplate("email.html.tmpl", c, &page); err != nil {
		return err
	}
	if err := writePoster(c, &poster); err != nil {
		return err
	}
	return email.Draft{
		ReplyTo: c.Offer.To, Subject: c.subject, Body: c.plainText(), HTML: page.String(),
		Files: []email.Attachment{{Name: "spare-room-poster.pdf", MediaType: "application/pdf", Content: poster.Bytes()}},
	}.Write(w)
}

func (c *appealContent) plainText() string {
	all := []string{
		c.Title, c.Why, fmt.Sprintf("%s %s a week. %s %s", c.Earn, c.Sum, c.Example, c.Basis),
		"To offer a room, reply with these lines filled in, or email them to " + c.Offer.To + ". " + c.Assurance, c.Offer.Body, c.Next,
	}
	for i, s := range c.Steps {
		all = append(all, fmt.Sprintf("%d. %s. %s", i+1, s.Heading, s.Text))
	}
	for _, s := range []section{c.Needs, c.Tax} {
		lines := []string{s.Heading}
		for _, p := range s.Paragraphs {
			lines = append(lines, p.String())
		}
		all = append(all, strings.Join(lines, "\n- "))
	}
	all = append(all, c.Help.String()+" "+helpWithoutLinks(), c.Questions.String(), c.From)
	return strings.Join(append(all, c.SmallPrint...), "\n\n") + "\n"
}

// String returns the words without their styles or links.
func (p paragraph) String() string {
	var text strings.Builder
	for _, s := range p {
		text.WriteString(s.Text)
	}
	return text.String()
}
