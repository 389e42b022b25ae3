package reply

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/disk"
	"settle.example/settle/internal/mailfile"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup"
)

const maxMessages = 2000

// Message is one email, or as much of it as a row shows.
type Message struct {
	Source        string // the file, and the line of a row
	Name, Address string // of the sender; a row may have no address
	Subject, Body string

	sent      time.Time // zero if it is not known
	path      string    // of the file that an offer came from
	automatic bool
	bounced   bool
	failed    string // a bounce's recipients
	attached  bool   // to another email
	unsorted  bool   // it is pasted text that may be several emails
	partial   bool   // some of its text could not be read
	unseen    bool   // the row does not include the text
}

// Sender returns the name and address, as far as they are known.
func (m *Message) Sender() string {
	switch {
	case m.Name != "" && m.Address != "":
		return m.Name + " <" + m.Address + ">"
	case m.Name == "" && m.Address == "":
		return "Unknown sender"
	}
	return m.Name + m.Address
}

// Mail is the messages read so far. A file or row that cannot be read adds a problem, and does not stop the others.
type Mail struct {
	Messages []Message
	Problems []string

	// Columns gives the heading for "from", "address", "subject" or "body", where a table has unusual ones.
	Columns map[string]string
}

// AddFile reads a file, or the saved messages in a folder.
func (m *Mail) AddFile(path string) {
	entries, err := os.ReadDir(path)
	if err != nil {
		m.addFile(path)
		return
	}
	found := false
	for _, entry := range entries {
		if ext := strings.ToLower(filepath.Ext(entry.Name())); ext == ".eml" || ext == ".msg" {
			m.addFile(filepath.Join(path, entry.Name()))
			found = true
		}
	}
	if !found {
		m.refuse(filepath.Base(path), "does not contain any saved emails. Save them as .eml or .msg files.")
	}
}

const cannotOpen = "cannot be opened. Check that the file exists and is not open in another program."

func (m *Mail) addFile(path string) {
	f, err := os.Open(path)
	if err != nil {
		m.refuse(filepath.Base(path), cannotOpen)
		return
	}
	defer func() { _ = f.Close() }() // it was only read
	before := len(m.Messages)
	m.Add(filepath.Base(path), f)
	for i := before; i < len(m.Messages); i++ {
		if signup.IsEmail(m.Messages[i].Body) { // a reply that is saved in 2 folders must still count once
			m.Messages[i].path = path
		}
	}
}

// Add reads a saved message, a CSV export or copied rows. The content shows which it is.
func (m *Mail) Add(name string, r io.Reader) {
	data, err := io.ReadAll(io.LimitReader(r, mailfile.MaxBytes+1))
	if err != nil {
		m.refuse(name, cannotOpen)
		return
	}
	found, problems, err := m.parse(name, data)
	switch {
	case err != nil:
		m.refuse(name, core.Sentence(err))
	case len(m.Messages)+len(found) > maxMessages:
		m.refuse(name, "was not read, because you can only import "+plural.Number(maxMessages)+" emails at a time. Import fewer emails.")
	default:
		m.Messages, m.Problems = append(m.Messages, found...), append(m.Problems, problems...)
	}
}

func (m *Mail) refuse(name, why string) {
	m.Problems = append(m.Problems, oneLine(name, maxShown)+" "+why)
}

// refusal is the rest of a sentence that starts with a file's name.
func refusal(why string) error { return core.Errorf(core.Invalid, "%s", why) }

// mboxStart comes before each email in a mailbox. Some programs also save a single email with it.
const mboxStart = `From \S+ +(Mon|Tue|Wed|Thu|Fri|Sat|Sun) `

var (
	headerLine = regexp.MustCompile(`^[A-Za-z][\w.-]*:`)
	fromHeader = regexp.MustCompile(`(?im)^from:[^\t]`)
	mboxLine   = regexp.MustCompile(`^` + mboxStart)
	nextInMbox = regexp.MustCompile(`\n` + mboxStart)
)

func (m *Mail) parse(name string, data []byte) (found []Message, problems []string, err error) {
	switch {
	case len(data) > mailfile.MaxBytes:
		return nil, nil, refusal("is larger than 25 MB. Export fewer emails, or copy the email’s row from your inbox instead.")
	case mailfile.IsOutlook(data):
		found, err = readSaved(name, data)
		return found, nil, err
	case bytes.HasPrefix(data, []byte("PK\x03\x04")):
		return nil, nil, refusal("is a workbook or zip file. Save the workbook as CSV, or extract the emails from the zip file.")
	}
	if data = disk.WithoutByteOrderMark(data); bytes.IndexByte(data, 0) >= 0 { // a saved email names its own character set
		return nil, nil, refusal("is damaged, or is not an email or a CSV file. Save it again.")
	}
	if data = bytes.TrimLeft(data, "\r\n"); len(bytes.TrimSpace(data)) == 0 {
		return nil, nil, refusal("is empty. Save or copy the emails again.")
	}
	if mboxLine.Match(data) {
		if nextInMbox.Match(data) {
			return nil, nil, refusal("is a whole mailbox. Save each reply as an .eml file instead.")
		}
		_, data, _ = bytes.Cut(data, []byte("\n"))
	}
	if bytes.HasPrefix(data, []byte("From:")) && len(data) < maxPasted {
		text := disk.DecodeText(data)
		if at := copiedHeader.FindStringIndex(text); at != nil && at[0] == 0 {
			return readPasted(name, text), nil, nil
		}
	}
	first, _, _ := bytes.Cut(data, []byte("\n"))
	if headerLine.Match(data) && !bytes.Contains(first, []byte(": (")) && fromHeader.Match(data) || strings.EqualFold(filepath.Ext(name), ".eml") {
		found, err = readSaved(name, data)
		return found, nil, err
	}
	text := disk.DecodeText(data)
	if found, problems, err = readRows(name, text, m.Columns); err != nil && len(text) <= mailfile.MaxText && signup.IsEmail(text) {
		return []Message{{Source: name, Body: text}}, nil, nil
	}
	return found, problems, err
}

// readSaved reads a saved email and those that are attached to it.
func readSaved(name string, data []byte) (found []Message, _ error) {
	emails, err := mailfile.Read(data)
	if err != nil {
		return nil, refusal(err.Error())
	}
	for i, e := range emails {
		found = append(found, Message{
			Source: name, Name: e.Name, Address: e.Address, Subject: e.Subject, Body: e.Body,
			sent: e.Sent, automatic: e.Automatic, bounced: e.Bounced, failed: e.Failed, partial: e.Partial, attached: i > 0,
		})
		if i > 0 {
			found[i].Source = fmt.Sprintf("%s, attachment %d", name, i)
		}
	}
	return found, nil
}

const maxPasted = 4 << 20

// copiedHeader is how Outlook starts an email that it copies, saves as text or quotes.
var copiedHeader = regexp.MustCompile(`(?m)^From:(.*)\nSent:(.*)\n(?:\w+:.*\n){0,3}?Subject:(.*)`)

// readPasted reads emails that follow each other. A reply keeps the emails that it quotes.
func readPasted(name, text string) (found []Message) {
	var starts [][]int
	var last subject
	for _, at := range copiedHeader.FindAllStringSubmatchIndex(text, -1) {
		s := readSubject(text[at[6]:at[7]])
		if quoted := last.replied && s.tag == last.tag && (s.tag.Reference != "" || !s.replied && s.words == last.words); !quoted {
			starts, last = append(starts, at), s
		}
	}
	for i, at := range starts {
		m := Message{Source: name, Subject: strings.TrimSpace(text[at[6]:at[7]]), Body: text[at[1]:]}
		if i+1 < len(starts) {
			m.Body = text[at[1]:starts[i+1][0]]
		}
		if i > 0 {
			m.Source = fmt.Sprintf("%s, email %d", name, i+1)
		}
		m.Name, m.Address = mailfile.SplitSender(text[at[2]:at[3]])
		m.sent, _ = time.ParseInLocation("2 January 2006 15:04", strings.TrimSpace(text[at[4]:at[5]]), core.London)
		m.Body, m.partial = m.Body[:min(len(m.Body), mailfile.MaxText)], len(m.Body) > mailfile.MaxText
		found = append(found, m)
	}
	return found
}

// withoutRepeats lists a file or a pasted row once, however often it was added.
func (m Mail) withoutRepeats() (once Mail) {
	seen := map[Message]bool{}
	for _, message := range m.Messages {
		key := message
		if key.sent = key.sent.UTC(); !seen[key] {
			seen[key], once.Messages = true, append(once.Messages, message)
		}
	}
	for _, problem := range m.Problems {
		if !slices.Contains(once.Problems, problem) {
			once.Problems = append(once.Problems, problem)
		}
	}
	return once
}
