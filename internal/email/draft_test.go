package email_test

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/emersion/go-message"

	"settle.example/settle/internal/email"
	"settle.example/settle/internal/test/expect"
)

// reopen writes a draft, and reads it as a mail program would.
func reopen(t *testing.T, d email.Draft) *message.Entity {
	t.Helper()
	var file bytes.Buffer
	expect.NoError(t, d.Write(&file))
	first, _, _ := strings.Cut(file.String(), "\r\n")
	expect.Equal(t, first, "X-Unsent: 1")
	email, err := message.Read(&file)
	expect.NoError(t, err)
	return email
}

func TestADraftHasItsPartsInOrder(t *testing.T) {
	poster := email.Attachment{Name: "Zoë’s room.pdf", MediaType: "application/pdf", Content: []byte(strings.Repeat("%PDF\x00\n", 40))}
	const body = "Dear Zoë,\r\n--=_settle-mixed--\r\n"
	var parts []string
	email := reopen(t, email.Draft{Subject: "Your room", Body: body, HTML: "<p>Dear Zoë,</p>\n", Files: []email.Attachment{poster}})
	expect.NoError(t, email.Walk(func(_ []int, part *message.Entity, err error) error {
		expect.NoError(t, err)
		mediaType, _, err := part.Header.ContentType()
		expect.NoError(t, err)
		if strings.HasPrefix(mediaType, "multipart/") {
			parts = append(parts, mediaType)
			return nil
		}
		_, file, _ := part.Header.ContentDisposition() // only an attachment has one
		content, err := io.ReadAll(part.Body)
		parts = append(parts, mediaType+"|"+file["filename"]+"|"+string(content))
		return err
	}))
	expect.Equal(t, parts, []string{
		"multipart/mixed", "multipart/alternative", "text/plain||" + body, "text/html||<p>Dear Zoë,</p>\n",
		"application/pdf|Zoë’s room.pdf|" + string(poster.Content),
	})
}

func TestTypedTextStaysInItsHeader(t *testing.T) {
	long := strings.Repeat("Zoë O’Brien, ", 20) + "and others"
	for typed, want := range map[string]string{
		"a@example.org\nBcc: b@example.org": "a@example.org Bcc: b@example.org",
		"=?utf-8?q?other?=":                 "= ?utf-8?q?other?=",
		long:                                long,
	} {
		email := reopen(t, email.Draft{To: typed, ReplyTo: typed, Subject: typed, Body: "Hello"})
		for _, name := range []string{"To", "Reply-To", "Subject"} {
			got, err := email.Header.Text(name)
			expect.NoError(t, err)
			expect.Equal(t, got, want, name)
		}
		expect.Equal(t, email.Header.Has("Bcc"), false)
	}
}
