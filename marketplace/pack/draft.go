package pack

import (
	"bytes"
	"io"
	"path/filepath"
	"slices"

	"settle.example/settle/internal/eml"
	"settle.example/settle/internal/webmail"
	"settle.example/settle/marketplace"
)

// DraftAdvice says how to send the draft emails in a folder.
const DraftAdvice = "Open each .eml file, check it and send it. Classic Outlook for Windows should open it as a draft. " +
	"For new Outlook or Outlook on the web, open " + emailsName + " and attach the files that it lists. " + secureAdvice

const (
	emailsName   = "emails-to-send.html"
	secureAdvice = "If you use NHSmail, add [secure] to the subject to encrypt the email."
)

// writeEmails writes a page with the drafts that have just been saved.
func writeEmails(w io.Writer, saved []Saved) error {
	var all []webmail.Email
	for _, s := range saved {
		e := webmail.Email{Who: s.Arrival.Name, Caution: secureAdvice}
		e.To, _ = marketplace.CheckEmail(s.Arrival.Email) // empty unless it is one address
		e.Subject, e.Body = s.coveringNote()
		e.Files = slices.DeleteFunc([]string{s.File, s.Guide, s.Calendar}, func(name string) bool { return name == "" })
		all = append(all, e)
	}
	return webmail.Write(w, all)
}

// attachment is a file in a draft.
type attachment struct {
	name    string
	content bytes.Buffer
}

// keeping returns a writer of a file that also keeps its content.
func (a *attachment) keeping(write func(io.Writer) error) func(io.Writer) error {
	return func(w io.Writer) error { return write(io.MultiWriter(w, &a.content)) }
}

var mediaTypes = map[string]string{
	".pdf": "application/pdf", ".html": "text/html; charset=utf-8",
	".ics": "application/octet-stream", // mail programs turn text/calendar into a meeting request
}

// writeDraft writes an unsent email.
func (p *Pack) writeDraft(w io.Writer, files ...*attachment) error {
	var draft eml.Draft
	draft.To, _ = marketplace.CheckEmail(p.Arrival.Email) // empty unless it is one address
	draft.Subject, draft.Body = p.coveringNote()
	for _, f := range files {
		ext := filepath.Ext(f.name)
		draft.Files = append(draft.Files, eml.File{Name: p.FileName() + ext, MediaType: mediaTypes[ext], Content: f.content.Bytes()})
	}
	return draft.Write(w)
}

func (p *Pack) coveringNote() (subject, body string) {
	subject = "Your arrival pack from " + p.Facts.OrgName
	body = "Your arrival pack is attached. Please save it on your phone before you travel. " +
		"The web page (.html) is made for your phone. The .ics file adds your key dates to your calendar."
	if p.hasArrived() {
		body = "Your pack is attached. The web page (.html) is made for your phone."
	}
	if on, changed := p.Sent(); p.Arrival.Closed {
		body = "Your plans with us no longer apply. Do not use any pack that we sent you before."
	} else if !on.IsZero() {
		body += " This pack replaces the one that we sent on " + on.Long() + "."
		if changed != "" {
			subject, body = "Your updated arrival pack from "+p.Facts.OrgName, join("\n\n", p.whatChanged(), body)
		}
	}
	body = join(" ", "Hello", p.greetedAs()) + ",\n\n" + body + "\n\n" + join("\n", p.me.Name, p.Facts.OrgName) + "\n"
	if p.me.Rehearsal {
		return practiceTag + subject, practiceWarning + "\n\n" + body
	}
	return subject, body
}
