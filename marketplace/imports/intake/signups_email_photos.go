package intake

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/rooms/photo"
	"settle.example/settle/marketplace/signup"
)

// The photos in offer emails are added to their rooms. A lead chooses each one, because a picture may be a logo or a
// passport. Every attachment that is left out is named.

// PhotoWarning is for whoever chooses the photos.
const PhotoWarning = "Only keep photos of the room or home, because leads at every trust can see them. Settle removes their location data."

// maxOpenedAttachments limits the attachments that are decoded for one offer, because each can take seconds.
const maxOpenedAttachments = 3 * core.MaxPhotos

// PhotoStore keeps the offers and their photos.
type PhotoStore interface {
	Store
	PutPhoto(ctx context.Context, jpeg []byte) (core.BlobID, error)
	Blob(ctx context.Context, id core.BlobID) (jpeg []byte, shown bool, err error)
}

// Photo is a picture that is ready to be stored.
type Photo struct {
	core.RoomPhotoAdded
	Name, From string
	JPEG       []byte
	Keep       bool

	line  int // of its offer
	saved bool
}

// PhotoSet is the attachments of the emails in one import.
type PhotoSet struct {
	Photos   []*Photo
	Unusable []string // names each other attachment, and says why

	opened map[int]int // by line
}

// ReadPhotos prepares the attachments of the offers in a table. They come from files, or from one pasted email.
func ReadPhotos(ctx context.Context, t *Table, paths []string, pasted []byte) (PhotoSet, error) {
	s := PhotoSet{opened: map[int]int{}}
	if !t.FromEmail() {
		return s, nil
	}
	s.addEmail(ctx, t, pasted)
	for _, path := range paths {
		data, err := readEmailFile(path)
		if err != nil {
			s.Unusable = append(s.Unusable, "Any photos in "+path+" have been left out, because the file can no longer be opened.")
		}
		s.addEmail(ctx, t, data)
	}
	return s, ctx.Err()
}

func readEmailFile(path string) ([]byte, error) {
	about, err := os.Stat(path)
	if err != nil || about.Mode()&os.ModeNamedPipe != 0 { // a pipe has already been read
		return nil, err
	}
	f, err := os.Open(path) //nolint:gosec // the person chose this file
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // it was only read
	return io.ReadAll(io.LimitReader(f, spreadsheet.MaxBytes))
}

func (s *PhotoSet) addEmail(ctx context.Context, t *Table, email []byte) {
	for i, a := range signup.Attachments(email) {
		if ctx.Err() != nil {
			return
		}
		a.Name = attachmentName(a.Name, i+1)
		if why := s.add(t, a); why != "" {
			s.Unusable = append(s.Unusable, attachmentLeftOut(a.Name, a.From, why))
		}
	}
}

// add returns the reason if an attachment cannot be used.
func (s *PhotoSet) add(t *Table, a signup.Attachment) (why string) {
	at := slices.IndexFunc(t.Rows, func(r Row) bool { return hasAnswer(r, a.From) && hasAnswer(r, a.Email) && t.OffersRoom(r) })
	switch {
	case a.From == "":
		return "Settle cannot tell whose offer it belongs to."
	case at < 0:
		return "The email does not offer a room."
	}
	p := &Photo{Name: a.Name, From: a.From, line: t.Rows[at].Line}
	s.opened[p.line]++
	if s.opened[p.line] > maxOpenedAttachments {
		return fmt.Sprintf("Settle only opens the first %d attachments.", maxOpenedAttachments)
	}
	var err error
	p.JPEG, p.Width, p.Height, err = photo.Prepare(bytes.NewReader(a.Data))
	if err != nil {
		problem, _, _ := strings.Cut(core.Sentence(err), ". ") // the advice is for someone who is choosing a file
		return problem + ". If you need it for the listing, ask them to send it as a small JPEG."
	}
	p.Photo, p.Size = sha256.Sum256(p.JPEG), len(p.JPEG)
	if !slices.ContainsFunc(s.Photos, func(other *Photo) bool { return other.Photo == p.Photo && other.line == p.line }) {
		s.Photos = append(s.Photos, p)
	}
	return ""
}

func hasAnswer(r Row, answer string) bool {
	return answer == "" || slices.ContainsFunc(r.Cells, func(cell string) bool { return strings.EqualFold(cell, answer) })
}

// attachmentName makes a sender's name for a file safe to print.
func attachmentName(name string, number int) string {
	words := strings.FieldsFunc(name, func(c rune) bool { return !unicode.IsPrint(c) })
	if len(words) == 0 {
		return fmt.Sprint("Attachment ", number)
	}
	return fmt.Sprintf("%.80s", strings.Join(words, " "))
}

func attachmentLeftOut(name, from, why string) string {
	if from != "" {
		from = " from " + from
	}
	return "“" + name + "”" + from + " has been left out. " + why
}

// Import applies the offers together with the chosen photos, so that one undo reverts both.
func (s *PhotoSet) Import(ctx context.Context, store PhotoStore, offers *SignUps, progress func(int, int)) (Result, error) {
	chosen := slices.DeleteFunc(slices.Clone(s.Photos), func(p *Photo) bool { return !p.Keep })
	offers.Photos = map[int][]core.RoomPhotoAdded{}
	for _, p := range chosen {
		if _, err := store.PutPhoto(ctx, p.JPEG); err != nil {
			return Result{}, err
		}
		offers.Photos[p.line] = append(offers.Photos[p.line], p.RoomPhotoAdded)
	}
	result, err := offers.Apply(ctx, store, progress)
	if err != nil {
		return result, err
	}
	for _, p := range chosen {
		_, shown, err := store.Blob(ctx, p.Photo)
		if err != nil {
			return result, err
		}
		p.saved = shown
	}
	return result, nil
}

// Outcome says what an import did with the attachments.
func (s *PhotoSet) Outcome() (said []string) {
	saved := 0
	for _, p := range s.Photos {
		switch {
		case p.saved:
			saved++
		case p.Keep:
			why := fmt.Sprintf("The room was not imported, already has %d photos or is managed by its host.", core.MaxPhotos)
			said = append(said, attachmentLeftOut(p.Name, p.From, why))
		default:
			said = append(said, attachmentLeftOut(p.Name, p.From, "To add it, import the email again and choose it."))
		}
	}
	if saved > 0 {
		said = slices.Insert(said, 0, plural.Count(saved, "photo has", "photos have")+" been saved without location data.")
	}
	return append(said, s.Unusable...)
}
