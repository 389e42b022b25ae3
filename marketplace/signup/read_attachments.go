package signup

import (
	"bytes"
	"slices"
	"strings"

	"settle.example/settle/internal/mailfile"
)

// Attachment is a file that came with an offer.
type Attachment struct {
	Name string // as the sender gave it; may be empty
	Data []byte
	// From and Email are the offer's answers. They are empty if the email has offers from several people.
	From, Email string
}

// Attachments returns the files in a saved email (.eml or .msg). Anything else has none.
func Attachments(file []byte) (all []Attachment) {
	emails, files, err := mailfile.ReadAttachments(bytes.TrimLeft(file, "\ufeff\r\n"))
	if err != nil || len(files) == 0 {
		return nil
	}
	var texts []string
	offers := map[*mailfile.Email]Answers{}
	for _, e := range emails {
		texts = append(texts, e.Body)
		offers[e], _ = ReadOffers(e.Body) // the import reports an offer that cannot be read
	}
	if len(offers[emails[0]].Rows) == 0 { // it forwards the offer
		offers[emails[0]], _ = ReadOffers(strings.Join(texts, "\n"))
	}
	for _, f := range files {
		offer := offers[f.Of]
		all = append(all, Attachment{f.Name, f.Data, offer.onlyAnswer(askName), offer.onlyAnswer(askEmail)})
	}
	return all
}

// onlyAnswer is empty unless there is exactly one offer.
func (a *Answers) onlyAnswer(question string) string {
	column := slices.Index(a.Questions, question)
	if len(a.Rows) != 1 || column < 0 {
		return ""
	}
	return a.Rows[0].Cells[column]
}
