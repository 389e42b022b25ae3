package email

import (
	"bytes"
	"io"
	"mime"
	"strings"

	"github.com/emersion/go-message"
)

// Draft is an unsent email. It has no sender, date or ID, so that the mail program adds its own.
type Draft struct {
	To, ReplyTo   string // either may be empty
	Subject, Body string
	HTML          string // the same as Body, if it is not empty
	Files         []Attachment
}

// Attachment is a file that goes with a draft.
type Attachment struct {
	Name, MediaType string
	Content         []byte
}

// asHeaderText stops typed text from starting another header, or from being decoded as an encoded word.
var asHeaderText = strings.NewReplacer("\r", " ", "\n", " ", "=?", "= ?")

// Write writes the draft as an .eml file.
func (d Draft) Write(w io.Writer) error {
	email := d.content()
	email.Header.Set("MIME-Version", "1.0")
	email.Header.SetText("Subject", asHeaderText.Replace(d.Subject))
	if d.ReplyTo != "" {
		email.Header.Set("Reply-To", asHeaderText.Replace(d.ReplyTo))
	}
	if d.To != "" {
		email.Header.Set("To", asHeaderText.Replace(d.To))
	}
	email.Header.Set("X-Unsent", "1") // it must be the first line, and headers are written in reverse order
	return email.WriteTo(w)
}

func (d Draft) content() *message.Entity {
	text := part("text/plain; charset=utf-8", "quoted-printable", []byte(d.Body))
	if d.HTML != "" {
		text = multipart("alternative", text, part("text/html; charset=utf-8", "base64", []byte(d.HTML)))
	}
	if len(d.Files) == 0 {
		return text
	}
	parts := []*message.Entity{text}
	for _, f := range d.Files {
		file := part(f.MediaType, "base64", f.Content)
		file.Header.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": asHeaderText.Replace(f.Name)}))
		parts = append(parts, file)
	}
	return multipart("mixed", parts...)
}

func part(mediaType, encoding string, content []byte) *message.Entity {
	p := &message.Entity{Body: bytes.NewReader(content)}
	p.Header.Set("Content-Transfer-Encoding", encoding)
	p.Header.Set("Content-Type", mediaType)
	return p
}

// multipart names its boundary, or the library would add one above X-Unsent. Encoded content never contains "=_".
func multipart(kind string, parts ...*message.Entity) *message.Entity {
	var header message.Header
	header.SetContentType("multipart/"+kind, map[string]string{"boundary": "=_settle-" + kind})
	whole, _ := message.NewMultipart(header, parts) // only a single part can have an unknown encoding
	return whole
}
