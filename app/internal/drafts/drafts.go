// Package drafts saves the emails that hosts and volunteers are waiting for, for a lead to send from their own mailbox.
package drafts

import (
	"context"
	"crypto/sha256"
	"fmt"
	"html/template"
	"io"
	"mime"
	"mime/quotedprintable"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"unicode"

	"settle.example/settle/app/internal/wholefile"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
)

const pageName = "all-emails.html"

// Advice says how to send the emails in a folder.
const Advice = "In classic Outlook, open each .eml file and send it. For new Outlook or Outlook on the web, open " + pageName + ". " +
	"If an email has details about a guest, add [secure] to its subject in NHSmail. " +
	"The files are not encrypted, so delete them when you have finished."

// FileName changes with what the draft says, so that an old file cannot stand for newer news.
func FileName(d notice.Draft) string {
	words := strings.FieldsFunc(strings.ToLower(d.Who), func(r rune) bool { return !unicode.IsLetter(r) })
	return fmt.Sprintf("%.40s-%.4x.eml", strings.Join(words, "-"), sha256.Sum256(fmt.Append(nil, d.To, d.Subject, d.Sent)))
}

// Save writes a file for each draft, and a page with all of them. It refuses a folder that has other files, which could
// be out-of-date drafts.
func Save(ctx context.Context, folder string, all []notice.Draft) error {
	if files, _ := os.ReadDir(folder); len(files) > 0 {
		return marketplace.Errorf(marketplace.Invalid, "The folder %s is not empty. Choose a new folder.", folder)
	}
	if os.MkdirAll(folder, 0o700) != nil {
		return marketplace.Errorf(marketplace.Unavailable, "The folder %s could not be created. Choose a different name or location.", folder)
	}
	for _, d := range all {
		err := wholefile.Write(ctx, filepath.Join(folder, FileName(d)), "The email", func(w io.Writer) error { return write(w, d) })
		if err != nil {
			return err
		}
	}
	return wholefile.Write(ctx, filepath.Join(folder, pageName), "The list of emails", func(w io.Writer) error {
		return template.Must(template.New("").Funcs(template.FuncMap{"web": webLink}).Parse(page)).Execute(w, all)
	})
}

// In returns the drafts that have a file in a folder.
func In(folder string, all []notice.Draft) (saved []notice.Draft) {
	for _, d := range all {
		if _, err := os.Stat(filepath.Join(folder, FileName(d))); err == nil {
			saved = append(saved, d)
		}
	}
	return saved
}

// Sent returns the command that records that the drafts have been sent.
func Sent(all []notice.Draft) (c marketplace.RecordNotices) {
	for _, d := range all {
		c = append(c, d.Sent...)
	}
	return c
}

// write gives no sender, date or ID, so that the lead's program adds its own.
func write(w io.Writer, d notice.Draft) error {
	_, err := fmt.Fprintf(w, "X-Unsent: 1\r\nTo: %s\r\nSubject: %s\r\nMIME-Version: 1.0\r\n"+
		"Content-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n",
		d.To, mime.QEncoding.Encode("utf-8", d.Subject))
	if err != nil {
		return err
	}
	body := quotedprintable.NewWriter(w)
	if _, err := io.WriteString(body, d.Body+"\n"); err != nil {
		return err
	}
	return body.Close()
}

// webLink leaves out the text, because browsers and proxies keep a history of links.
func webLink(d notice.Draft) string {
	query := url.Values{"to": {d.To}, "subject": {d.Subject}}.Encode()
	return "https://outlook.office.com/mail/deeplink/compose?" + strings.ReplaceAll(query, "+", "%20")
}

const page = `<!DOCTYPE html>
<html lang="en-GB"><meta charset="utf-8"><title>Emails to send</title>
<style>body{font-family:Arial,sans-serif;max-width:50em;margin:2em auto}textarea{width:100%;font:inherit}</style>
<main><h1>Emails to send</h1>
<p>Select each link, paste the text into the email that opens, and send it. Then mark the emails as sent in Settle.</p>
<p>If a link does not work, copy the address, subject and text into a new email. Do not send this page to anyone.</p>
{{range .}}<section><h2>{{.Who}}</h2>
<p>To: {{.To}}<br>Subject: {{.Subject}}</p>
<p>{{.Caution}}</p>
<p><a href="{{web .}}" target="_blank" rel="noreferrer"
onclick="this.closest('section').querySelector('textarea').select();return document.execCommand('copy')"
>Copy the text and open Outlook on the web</a></p>
<textarea readonly rows="16" aria-label="Email to {{.Who}}">{{.Body}}</textarea></section>
{{end}}</main></html>
`
