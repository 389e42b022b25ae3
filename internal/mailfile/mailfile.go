// Package mailfile reads saved emails: MIME (.eml) and classic Outlook's .msg. Replies and offers both come through it.
package mailfile

import (
	"bytes"
	"regexp"
	"strings"
	"time"
)

// Limits on one file, including the emails that are attached to it.
const (
	MaxBytes       = 25 << 20
	MaxText        = 256 << 10 // of each email; one with more is partial
	maxMarkup      = 4 << 20   // of all text, before HTML is removed
	maxParts       = 200
	maxDepth       = 10
	maxHeaders     = 10000
	maxHeaderBytes = 256 << 10 // of each part
)

// Refusal is the rest of a sentence that starts with a file's name.
type Refusal string

func (r Refusal) Error() string { return string(r) }

const (
	pasteInstead         = " Open the email, then copy its text and paste it instead."
	tooLarge     Refusal = "is larger than 25 MB." + pasteInstead
	tooManyParts Refusal = "has more than 200 parts or attachments." + pasteInstead
	tooDeep      Refusal = "has parts or attached emails more than 10 levels deep." + pasteInstead
	longHeaders  Refusal = "has too many headers, or headers that are too long." + pasteInstead
	damaged      Refusal = "is damaged or incomplete. Save the email again."
	notOutlook   Refusal = "is a damaged or very complex Outlook .msg file, or another type of Office file. " +
		"Save the email again, or copy its text and paste it."
)

// Email is one message.
type Email struct {
	Name, Address string // of the sender
	Subject, Body string
	Sent          time.Time // zero if it is not known

	Automatic bool
	Partial   bool // it has text or an attachment that is not in Body
	Bounced   bool
	Failed    string // a bounce's recipients, if it names them
}

// IsOutlook reports whether data is an Office compound file, as a .msg file is.
func IsOutlook(data []byte) bool { return bytes.HasPrefix(data, []byte("\xd0\xcf\x11\xe0")) }

// Read returns an email, followed by any that are attached to it. Its errors are of type [Refusal].
func Read(data []byte) ([]*Email, error) { return new(reader).read(data) }

// Attachment is a file in an email, including a picture inside its text.
type Attachment struct {
	Of   *Email
	Name string // as the sender gave it; may be empty
	Data []byte // empty if it is damaged
}

// ReadAttachments is [Read], and also returns the attachments that are not emails.
func ReadAttachments(data []byte) ([]*Email, []Attachment, error) {
	r := reader{keepsAttachments: true}
	emails, err := r.read(data)
	return emails, r.attachments, err
}

func (r *reader) read(data []byte) ([]*Email, error) {
	if len(data) > MaxBytes {
		return nil, tooLarge
	}
	if err := r.file(data, 0); err != nil {
		return nil, err
	}
	for _, e := range r.emails {
		if len(e.Body) > MaxText {
			e.Body, e.Partial = strings.ToValidUTF8(strings.Clone(e.Body[:MaxText]), ""), true
		}
	}
	return r.emails, nil
}

// reader counts what a file has used of each limit.
type reader struct {
	emails                           []*Email
	parts, headers, markup, unpacked int

	keepsAttachments bool
	attachments      []Attachment
}

func (r *reader) file(data []byte, depth int) error {
	if r.unpacked += len(data); r.unpacked > 3*MaxBytes { // each level of attachment is another copy
		return tooLarge
	}
	if IsOutlook(data) {
		return r.outlook(data, depth)
	}
	return r.mime(data, depth)
}

func (r *reader) countPart(depth int) error {
	if r.parts++; r.parts > maxParts {
		return tooManyParts
	} else if depth > maxDepth {
		return tooDeep
	}
	return nil
}

var savedEmail = regexp.MustCompile(`(?i)\.(eml|msg)$`)

// Text returns the text of all the emails in a file.
func Text(data []byte) (string, error) {
	emails, err := Read(data)
	var texts []string
	for _, e := range emails {
		texts = append(texts, Closed(e.Body, e.Address))
	}
	return strings.Join(texts, "\n"), err
}

var anAddress = regexp.MustCompile(`(?:mailto:)?([^\s<>\[\]()",;:]+@[^\s<>\[\]()",;]+)`)

// SplitSender reads "Nora Field <nora@example.org>", or either part alone. The last address is the real one.
func SplitSender(text string) (name, address string) {
	if all := anAddress.FindAllStringSubmatchIndex(text, -1); all != nil {
		at := all[len(all)-1]
		text, address = text[:at[0]], strings.Trim(text[at[2]:at[3]], "'")
		text = strings.TrimRight(text, " <[(")
	}
	return strings.Trim(strings.TrimSpace(text), `"'`), address
}

// EndOfEmail starts the line that [Closed] adds.
const EndOfEmail = "End of email from:"

// Closed ends an email's text with its sender, so that joined emails can be told apart. A heading would renumber its lines.
func Closed(body, sender string) string {
	return strings.TrimSuffix(body, "\n") + "\n" + EndOfEmail + " " + sender
}
