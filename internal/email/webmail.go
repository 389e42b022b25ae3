package email

import (
	"html/template"
	"io"
	"net/url"
	"strings"
)

// WebmailMessage is one message on the page.
type WebmailMessage struct {
	Who, To, Subject, Body string
	Caution                string   // for the sender
	Files                  []string // for the sender to attach, because a link cannot
}

// WriteWebmailPage writes a page of emails to send from Outlook on the web, which cannot open a saved draft.
func WriteWebmailPage(w io.Writer, all []WebmailMessage) error {
	return template.Must(template.New("").Funcs(template.FuncMap{"web": webmailLink}).Parse(webmailPage)).Execute(w, all)
}

// webmailLink leaves out the text, because browsers and proxies keep a history of links.
func webmailLink(e WebmailMessage) string {
	query := url.Values{"to": {e.To}, "subject": {e.Subject}}.Encode()
	return "https://outlook.office.com/mail/deeplink/compose?" + strings.ReplaceAll(query, "+", "%20")
}

const webmailPage = `<!DOCTYPE html>
<html lang="en-GB"><meta charset="utf-8"><title>Emails to send</title>
<style>body{font-family:Arial,sans-serif;max-width:50em;margin:2em auto}textarea{width:100%;font:inherit}</style>
<main><h1>Emails to send</h1>
<p>Sign in to Outlook on the web first. Otherwise it may change the subjects, and Settle may not recognise the replies.</p>
<p>Select each link, paste the text into the email that opens, and send it. Then mark them as sent in Settle.</p>
<p>If a link does not work, copy the address, subject and text into a new email. Do not send this page to anyone.</p>
{{range .}}<section><h2>{{.Who}}</h2>
<p>To: {{or .To "No email address is recorded"}}<br>Subject: {{.Subject}}</p>
<p>{{.Caution}}</p>
{{with .Files}}<p>Drag these files from this folder into the email:</p><ul>{{range .}}<li>{{.}}</li>{{end}}</ul>{{end}}
<p><a href="{{web .}}" target="_blank" rel="noreferrer"
onclick="this.closest('section').querySelector('textarea').select();return document.execCommand('copy')"
>Copy the text and open Outlook on the web</a></p>
<textarea readonly rows="16" aria-label="Email to {{.Who}}">{{.Body}}</textarea></section>
{{end}}</main></html>
`
