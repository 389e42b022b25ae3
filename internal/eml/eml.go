// Package eml writes an unsent email as a file, for someone to open and send from their own mailbox.
package eml

import (
	"encoding/base64"
	"fmt"
	"io"
	"mime"
	"mime/quotedprintable"
	"slices"
	"strings"
)

// Draft has no sender, date or ID, so that the mail program adds its own.
type Draft struct {
	To, ReplyTo   string // either may be empty
	Subject, Body string
	HTML          string // the same as Body, if it is not empty
	Files         []File
}

// File is an attachment.
type File struct {
	Name, MediaType string
	Content         []byte
}

const plainText = "text/plain; charset=utf-8"

// Write writes the draft as an .eml file.
func (d Draft) Write(w io.Writer) error {
	head := header("X-Unsent", "1") + header("To", d.To) + header("Reply-To", d.ReplyTo) +
		header("Subject", mime.QEncoding.Encode("utf-8", d.Subject)) + header("MIME-Version", "1.0")
	_, err := io.WriteString(w, head+d.content())
	return err
}

func (d Draft) content() string {
	text := readablePart(d.Body)
	if d.HTML != "" {
		text = multipart("alternative", "=_settle-text", text, encodedPart("text/html; charset=utf-8", []byte(d.HTML)))
	}
	if len(d.Files) == 0 {
		return text
	}
	parts := []string{text}
	for _, f := range d.Files {
		disposition := mime.FormatMediaType("attachment", map[string]string{"filename": f.Name})
		parts = append(parts, header("Content-Disposition", disposition)+encodedPart(f.MediaType, f.Content))
	}
	return multipart("mixed", "=_settle-pack", parts...)
}

var oneLine = strings.NewReplacer("\r", " ", "\n", " ")

func header(name, value string) string {
	if value == "" {
		return ""
	}
	return name + ": " + oneLine.Replace(value) + "\r\n"
}

// readablePart cannot contain a boundary, because it never has "=_".
func readablePart(text string) string {
	var out strings.Builder
	body := quotedprintable.NewWriter(&out)
	_, _ = io.WriteString(body, text) // a Builder cannot fail
	_ = body.Close()
	return header("Content-Type", plainText) + header("Content-Transfer-Encoding", "quoted-printable") + "\r\n" + out.String()
}

// encodedPart cannot contain a boundary, because base64 has no hyphen.
func encodedPart(mediaType string, content []byte) string {
	const lineBytes = 57
	var out strings.Builder
	for line := range slices.Chunk(content, lineBytes) {
		out.WriteString(base64.StdEncoding.EncodeToString(line) + "\r\n")
	}
	return header("Content-Type", mediaType) + header("Content-Transfer-Encoding", "base64") + "\r\n" + out.String()
}

func multipart(kind, boundary string, parts ...string) string {
	divider := "\r\n--" + boundary + "\r\n"
	return fmt.Sprintf("Content-Type: multipart/%s; boundary=%q\r\n%s%s\r\n--%[2]s--\r\n", kind, boundary, divider, strings.Join(parts, divider))
}
