package mailfile

import (
	"bytes"
	"cmp"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/emersion/go-message"
	_ "github.com/emersion/go-message/charset" // the character sets that mail programs use
	"github.com/emersion/go-message/mail"
	"golang.org/x/net/html"

	"settle.example/settle/internal/disk"
)

func (r *reader) mime(data []byte, depth int) error {
	if hasLongHeader(data) {
		return longHeaders
	}
	entity, whole := readEntity(data)
	hasBody := bytes.Contains(data, []byte("\n\n")) || bytes.Contains(data, []byte("\n\r\n"))
	if entity == nil || depth == 0 && (!hasBody || !entity.Header.Has("From") && !entity.Header.Has("Mime-Version")) {
		return damaged
	}
	e := fromHeader(entity.Header)
	e.Partial, r.emails = !whole, append(r.emails, e)
	text, err := r.part(e, entity, depth)
	e.Body = text
	return err
}

// readEntity returns nil for damaged headers, and false for an unknown encoding.
func readEntity(data []byte) (_ *message.Entity, whole bool) {
	entity, err := message.Read(bytes.NewReader(data))
	return entity, err == nil
}

// hasLongHeader measures from the start, and from each boundary, to the next empty line. The library does not limit
// the headers of parts.
func hasLongHeader(data []byte) bool {
	size, inHeader := 0, true
	for line := range bytes.Lines(data) {
		if string(line) == "\n" || string(line) == "\r\n" {
			size, inHeader = 0, false
		} else if inHeader = inHeader || bytes.HasPrefix(line, []byte("--")); inHeader {
			if size += len(line); size > maxHeaderBytes {
				return true
			}
		}
	}
	return false
}

func fromHeader(h message.Header) *Email {
	header := mail.Header{Header: h}
	e := &Email{Automatic: isAutomatic(header), Failed: h.Get("X-Failed-Recipients")}
	e.Subject, _ = header.Subject() // an unknown character set leaves it encoded, and it then has no reference
	e.Sent, _ = header.Date()
	if from, err := header.AddressList("From"); err == nil && len(from) == 1 && len(header.Values("From")) == 1 {
		e.Name, e.Address = from[0].Name, from[0].Address
	} else if text, _ := header.Text("From"); strings.Count(text, "@") <= 1 && len(header.Values("From")) == 1 {
		e.Name, e.Address = SplitSender(text) // copied from the screen, so not quoted
	}
	_, params, _ := header.ContentType()
	e.Bounced = strings.EqualFold(params["report-type"], "delivery-status") || e.Failed != ""
	return e
}

// isAutomatic follows RFC 3834 and older practice. X-Auto-Response-Suppress is no sign: people's own emails have it too.
func isAutomatic(h mail.Header) bool {
	word := func(key string) string {
		first, _, _ := strings.Cut(h.Get(key), ";")
		return strings.ToLower(strings.TrimSpace(first))
	}
	return !slices.Contains([]string{"", "no"}, word("Auto-Submitted")) || h.Has("X-Autoreply") || h.Has("X-Autorespond") ||
		slices.Contains([]string{"auto_reply", "bulk", "junk"}, word("Precedence")) || word("Content-Type") == "multipart/report"
}

// part returns the text of an entity. Of several alternatives it takes the first that has any, which is the plainest.
func (r *reader) part(e *Email, entity *message.Entity, depth int) (text string, _ error) {
	if r.headers += entity.Header.Len(); r.headers > maxHeaders {
		return "", longHeaders
	} else if err := r.countPart(depth); err != nil {
		return "", err
	}
	kind, _, _ := entity.Header.ContentType()
	parts := entity.MultipartReader()
	if parts == nil {
		return r.leaf(e, entity, depth)
	}
	for {
		part, err := parts.NextPart()
		if err == io.EOF { //nolint:errorlint // a wrapped EOF means that the closing boundary is missing
			return text, nil
		} else if part == nil {
			return "", damaged
		}
		e.Partial = e.Partial || err != nil
		more, err := r.part(e, part, depth+1)
		if err != nil {
			return "", err
		}
		if len(text) <= MaxText && (kind != "multipart/alternative" || strings.TrimSpace(text) == "") {
			text += more + "\n"
		}
	}
}

// Fields of a delivery report (RFC 3464).
var (
	recipient = regexp.MustCompile(`(?im)^(final|original)-recipient:\s*.*`)
	delivered = regexp.MustCompile(`(?im)^action:\s*(delivered|relayed|expanded)`)
	failed    = regexp.MustCompile(`(?im)^action:\s*(failed|delayed)`)
)

func (r *reader) leaf(e *Email, entity *message.Entity, depth int) (string, error) {
	kind, params, _ := entity.Header.ContentType()
	how, file, _ := entity.Header.ContentDisposition()
	name := cmp.Or(file["filename"], params["name"])
	isStatus := strings.HasSuffix(kind, "delivery-status")
	isEmail := !e.Bounced && (kind == "message/rfc822" || savedEmail.MatchString(name))
	if !isStatus && !isEmail && (how == "attachment" || kind != "text/plain" && kind != "text/html") {
		// It may hold a condition. Pictures are mostly logos, and Gmail also gives a reaction in the text.
		e.Partial = e.Partial || !strings.HasPrefix(kind, "image/") && kind != "text/vnd.google.email-reaction+json"
		r.keep(e, name, entity.Body)
		return "", nil
	}
	data, err := io.ReadAll(entity.Body)
	if err != nil {
		return "", damaged
	} else if isEmail {
		e.Partial = true
		return "", r.file(data, depth+1)
	}
	text := disk.DecodeText([]byte(r.limited(e, string(data))))
	if isStatus {
		e.Failed += " " + strings.Join(recipient.FindAllString(text, maxParts), " ")
		e.Bounced, text = failed.MatchString(text) || !delivered.MatchString(text), ""
	} else if kind == "text/html" {
		text = textOfHTML(text)
	}
	return text, nil
}

// keep decodes an attachment, if they are wanted.
func (r *reader) keep(e *Email, name string, content io.Reader) {
	if !r.keepsAttachments {
		return
	}
	data, err := io.ReadAll(content)
	if err != nil {
		data = nil
	}
	r.attachments = append(r.attachments, Attachment{e, name, data})
}

// limited returns as much of a text as the file has room left for.
func (r *reader) limited(e *Email, text string) string {
	if left := maxMarkup - r.markup; len(text) > left {
		text, e.Partial = strings.ToValidUTF8(text[:left], ""), true
	}
	r.markup += len(text)
	return text
}

var lineBreaks = []string{"br", "p", "div", "tr", "td", "li", "hr", "blockquote", "h1", "h2", "h3"}

// textOfHTML returns the words of a page, with "> " before quoted lines.
func textOfHTML(page string) string {
	var text strings.Builder
	quoted, hidden := 0, false
	for tokens := html.NewTokenizer(strings.NewReader(page)); tokens.Next() != html.ErrorToken; {
		switch t := tokens.Token(); {
		case t.Type == html.TextToken && !hidden:
			text.WriteString(strings.ReplaceAll(t.Data, "\n", " "))
		case t.Type == html.TextToken, t.Type == html.CommentToken:
		case t.Data == "style", t.Data == "script", t.Data == "title":
			hidden = t.Type == html.StartTagToken
		case slices.Contains(lineBreaks, t.Data):
			if t.Data == "blockquote" && t.Type == html.StartTagToken {
				quoted++
			} else if t.Data == "blockquote" {
				quoted = max(quoted-1, 0)
			}
			text.WriteString("\n" + strings.Repeat("> ", min(quoted, 1)))
		}
	}
	return text.String()
}
