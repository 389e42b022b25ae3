package pack

import (
	"bytes"
	"io"
	"path/filepath"
	"slices"

	"settle.example/settle/internal/email"
	"settle.example/settle/marketplace/members"
)

// DraftAdvice says how to send the draft emails in a folder.
const DraftAdvice = "Open each .eml file, check it and send it. Classic Outlook for Windows should open it as a draft. " +
	"For new Outlook or Outlook on the web, open " + emailsName + " and drag the files that it lists into the email. " + SecureAdvice

// SecureAdvice goes with every pack's email.
const SecureAdvice = "If you use NHSmail, add [secure] to the subject to encrypt the email."

const emailsName = "emails-to-send.html"

// writeEmails writes a page with the drafts that have just been saved.
func writeEmails(w io.Writer, saved []Saved) error {
	var all []email.WebmailMessage
	for _, s := range saved {
		e := email.WebmailMessage{Who: s.Arrival.Name, Caution: SecureAdvice}
		e.To, _ = members.CheckEmail(s.Arrival.Email) // empty unless it is one address
		subject, body := s.coveringNote()
		e.Subject, e.Body = subject, body.Text()
		e.Files = s.attached()
		all = append(all, e)
	}
	return email.WriteWebmailPage(w, all)
}

// attached names the files to email. A guest who has arrived gets no calendar, which could open as an invitation to land.
func (s *Saved) attached() []string {
	return slices.DeleteFunc([]string{s.File, s.Guide, s.Calendar}, func(name string) bool {
		return name == "" || name == s.Calendar && s.hasArrived() && !s.Arrival.Closed
	})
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
	var draft email.Draft
	draft.To, _ = members.CheckEmail(p.Arrival.Email) // empty unless it is one address
	subject, body := p.coveringNote()
	draft.Subject, draft.Body, draft.HTML = subject, body.Text()+"\n", body.HTML()
	for _, f := range files {
		ext := filepath.Ext(f.name)
		draft.Files = append(draft.Files, email.Attachment{Name: p.FileName() + ext, MediaType: mediaTypes[ext], Content: f.content.Bytes()})
	}
	return draft.Write(w)
}
