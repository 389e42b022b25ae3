package savefile

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"net/mail"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/internal/disk"
	"settle.example/settle/internal/email"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

const draftsPageName = "all-emails.html"

// DraftsAdvice says how to send the emails in a folder.
const DraftsAdvice = "In classic Outlook, open each .eml file and send it. For new Outlook or Outlook on the web, open " + draftsPageName + ". " +
	SecureAdvice + " The files are not encrypted, so delete them when you have finished."

// SecureAdvice is for drafts that may name a guest.
const SecureAdvice = "If an email has details about a guest, make sure that its subject has [secure] in NHSmail."

// DraftName changes with what the draft says, so that an old file cannot stand for newer news.
func DraftName(d notice.Draft) string {
	words := strings.FieldsFunc(strings.ToLower(d.Who), func(r rune) bool { return !unicode.IsLetter(r) })
	says := fmt.Append(nil, d.To, d.Sent)
	if len(d.Sent) == 0 { // it is not a notice
		says = append(says, d.Body...)
	}
	return fmt.Sprintf("%.40s-%.4x.eml", strings.Join(words, "-"), sha256.Sum256(says))
}

// CheckEmptyFolder refuses a folder that has other files, which could be out-of-date drafts.
func CheckEmptyFolder(folder string) error {
	if files, _ := os.ReadDir(folder); len(files) > 0 {
		return core.Errorf(core.Invalid, "The folder %s is not empty. Choose a new folder.", folder)
	}
	return nil
}

// NewFolder makes a private folder, unless it exists and is empty.
func NewFolder(folder string) error {
	if err := CheckEmptyFolder(folder); err != nil {
		return err
	}
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return core.Errorf(core.Unavailable, "%s", disk.CannotCreateFolder(folder, err))
	}
	return nil
}

// Attachment is a file to send with one draft.
type Attachment struct {
	draft string // its [DraftName]
	file  email.Attachment
}

// Attach returns the attachment to [WriteDrafts] with a draft.
func Attach(d notice.Draft, file email.Attachment) Attachment { return Attachment{DraftName(d), file} }

// WriteDrafts writes a file for each draft, and a page with all of them, for a lead to send from their own mailbox.
func WriteDrafts(ctx context.Context, folder string, all []notice.Draft, attachments ...Attachment) error {
	if err := NewFolder(folder); err != nil {
		return err
	}
	var emails []email.WebmailMessage
	for _, d := range all {
		listed := email.WebmailMessage{Who: d.Who, To: d.To, Subject: d.Subject, Body: d.Body, Caution: d.Caution()}
		message, name := email.Draft{To: d.To, Subject: d.Subject, Body: d.Body + "\n", HTML: d.HTML}, DraftName(d)
		if i := slices.IndexFunc(attachments, func(a Attachment) bool { return a.draft == name }); i >= 0 {
			file := attachments[i].file
			beside := strings.TrimSuffix(name, ".eml") + "-" + file.Name // for webmail; it names the host, to prevent a mix-up
			message.Files, listed.Files = []email.Attachment{file}, []string{beside}
			err := Write(ctx, filepath.Join(folder, beside), "The attachment", func(w io.Writer) error {
				_, err := w.Write(file.Content)
				return err
			})
			if err != nil {
				return err
			}
		}
		emails = append(emails, listed)
		err := Write(ctx, filepath.Join(folder, name), "The email", message.Write)
		if err != nil {
			return err
		}
	}
	return Write(ctx, filepath.Join(folder, draftsPageName), "The list of emails", func(w io.Writer) error {
		return email.WriteWebmailPage(w, emails)
	})
}

// DraftsIn returns the drafts that have a file in a folder.
func DraftsIn(folder string, all []notice.Draft) (saved []notice.Draft) {
	for _, d := range all {
		if _, err := os.Stat(filepath.Join(folder, DraftName(d))); err == nil {
			saved = append(saved, d)
		}
	}
	return saved
}

// OutdatedDrafts warns of the emails in a folder that are no longer waiting. It is empty if there are none.
func OutdatedDrafts(folder string, waiting []notice.Draft) (warnings []string) {
	files, _ := os.ReadDir(folder) // a missing folder has none
	for _, f := range files {
		if filepath.Ext(f.Name()) != ".eml" || slices.ContainsFunc(waiting, func(d notice.Draft) bool { return DraftName(d) == f.Name() }) {
			continue
		}
		content, _ := os.ReadFile(filepath.Join(folder, f.Name()))
		if email, err := mail.ReadMessage(bytes.NewReader(content)); err == nil {
			warnings = append(warnings, "The email to "+email.Header.Get("To")+" ("+f.Name()+") is out of date, or already marked as sent. "+
				"If you sent it and the plans have changed, tell them yourself. Settle may not remind you.")
		}
	}
	return warnings
}

// RecordDraftsSent returns the command that records that the drafts have been sent.
func RecordDraftsSent(all []notice.Draft) (c bookings.RecordNotices) {
	for _, d := range all {
		c = append(c, d.Sent...)
	}
	return c
}
