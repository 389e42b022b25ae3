// Package reply reads the emails that people send in answer to Settle's, and decides which of them can be saved.
//
// Settle reads no mailbox. A lead hands it saved messages, a CSV export or rows copied from her inbox. Only a clear
// answer from the right person to the current terms is saved. Everything else is left for her to decide. Arrivals'
// emails from the links in their packs come the same way, and become tasks.
package reply

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

// Bounds on what is read.
const (
	maxFileBytes = 25 << 20
	maxTextBytes = 256 << 10 // of one message
	maxMessages  = 2000
)

// Message is one email, or as much of it as a row shows.
type Message struct {
	Source        string // the file, and the line of a row
	Name, Address string // of the sender; a row may have no address
	Subject, Body string

	sent      time.Time // zero if it is not known
	automatic bool
	bounced   bool
	partial   bool // some of its text could not be read
	unseen    bool // the row does not include the text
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
		m.refuse(filepath.Base(path), "does not contain any saved emails. Save them as .eml files.")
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
	m.Add(filepath.Base(path), f)
}

// Add reads a saved message, a CSV export or copied rows. The content shows which it is.
func (m *Mail) Add(name string, r io.Reader) {
	data, err := io.ReadAll(io.LimitReader(r, maxFileBytes+1))
	if err != nil {
		m.refuse(name, cannotOpen)
		return
	}
	found, problems, err := m.parse(name, data)
	switch {
	case err != nil:
		m.refuse(name, marketplace.Sentence(err))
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
func refusal(why string) error { return marketplace.Errorf(marketplace.Invalid, "%s", why) }

var (
	headerLine = regexp.MustCompile(`^[A-Za-z][\w.-]*:`)
	fromHeader = regexp.MustCompile(`(?im)^from:[^\t]`)
	mboxLine   = regexp.MustCompile(`^From \S+ +(Mon|Tue|Wed|Thu|Fri|Sat|Sun) `)
)

func (m *Mail) parse(name string, data []byte) (found []Message, problems []string, err error) {
	switch {
	case len(data) > maxFileBytes:
		return nil, nil, refusal("is larger than 25 MB. Export fewer emails, or copy the email’s row from your inbox instead.")
	case bytes.HasPrefix(data, []byte("\xd0\xcf\x11\xe0")):
		return nil, nil, refusal("is an Outlook .msg file or another Office file, which Settle cannot read. " +
			"In classic Outlook, select the emails in your inbox, copy them and paste them into Settle. " +
			"In new Outlook or on the web, save each email as an .eml file.")
	case bytes.HasPrefix(data, []byte("PK\x03\x04")):
		return nil, nil, refusal("is a workbook or zip file. Save the workbook as CSV, or extract the emails from the zip file.")
	case mboxLine.Match(data):
		return nil, nil, refusal("is a whole mailbox. Save each reply as an .eml file instead.")
	}
	if data, err = withoutMark(data); err != nil {
		return nil, nil, refusal("is damaged, or is not an email or a CSV file. Save it again.")
	}
	if data = bytes.TrimLeft(data, "\r\n"); len(bytes.TrimSpace(data)) == 0 {
		return nil, nil, refusal("is empty. Save or copy the emails again.")
	}
	first, _, _ := bytes.Cut(data, []byte("\n"))
	if headerLine.Match(data) && !bytes.Contains(first, []byte(": (")) && fromHeader.Match(data) || strings.EqualFold(filepath.Ext(name), ".eml") {
		message, err := readEmail(name, data)
		return []Message{message}, nil, err
	}
	return readRows(name, asUTF8(data), m.Columns)
}

// withoutMark removes a byte-order mark, and converts from UTF-16.
func withoutMark(data []byte) (_ []byte, err error) {
	if bytes.HasPrefix(data, []byte("\xff\xfe")) || bytes.HasPrefix(data, []byte("\xfe\xff")) {
		data, err = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder().Bytes(data)
	}
	if bytes.IndexByte(data, 0) >= 0 {
		err = errors.New("not text")
	}
	return bytes.TrimPrefix(data, []byte("\xef\xbb\xbf")), err
}

// asUTF8 treats text that is not UTF-8 as Windows-1252, and makes its line ends alike.
func asUTF8(data []byte) string {
	if !utf8.Valid(data) {
		data, _ = charmap.Windows1252.NewDecoder().Bytes(data) // every byte has a character
	}
	return strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n").Replace(string(data))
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
