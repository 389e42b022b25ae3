package importer

import (
	"context"
	"path/filepath"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/notice/thanks"
)

// origin is what a table was read from, which may also have photos.
type origin struct {
	paths  []string
	pasted []byte
}

func (o origin) name() string {
	if len(o.paths) == 0 {
		return "Clipboard"
	}
	return plural.Count(len(o.paths), "saved email", "saved emails")
}

func isSavedEmail(path string) bool {
	ext := strings.ToLower(filepath.Ext(path))
	return ext == ".eml" || ext == ".msg"
}

// readEmails reads the offers in several files as one list. It names the first file that has no offer to read.
func (s *screen) readEmails(paths []string) {
	if !s.importing {
		s.kind = peopleKind
	}
	from := origin{paths: paths}
	s.read("", from, func(string) (*intake.Table, error) {
		var mail reply.Mail
		for _, path := range paths {
			if _, err := intake.ReadListFile(path, "", intake.PeopleColumns); err != nil {
				return nil, core.Errorf(core.Invalid, "Try again without %s. %s", filepath.Base(path), core.Sentence(err))
			}
			mail.AddFile(path)
		}
		if len(mail.Problems) > 0 {
			return nil, core.Errorf(core.Invalid, "%s", mail.Problems[0])
		}
		var text []byte
		for _, m := range mail.Messages {
			text = append(text, m.AsOffer()+"\n"...)
		}
		return intake.ReadList(from.name(), text, "", intake.PeopleColumns)
	})
}

// photoCard asks which photos to keep, and names what is left out. It is nil if there are no attachments.
func (s *screen) photoCard() fyne.CanvasObject {
	if s.signUps == nil || len(s.photos.Photos)+len(s.photos.Unusable) == 0 {
		return nil
	}
	title, notes := "Attachments", s.photos.Unusable
	content := xwidget.VBox(look.Space8)
	if s.result != nil {
		notes = s.photos.Outcome()
	} else if len(s.photos.Photos) > 0 {
		title = "Choose the photos to keep"
		content.Add(xwidget.NewText(xwidget.Body, intake.PhotoWarning))
		tiles := s.photoTiles()
		content.Add(xwidget.FormColumn(float32(len(tiles))*220, xwidget.Columns(5, 170, look.Space16, tiles...)))
	}
	for _, note := range notes {
		content.Add(xwidget.NewText(xwidget.Body, note))
	}
	return xwidget.NewTitledCard(title, content)
}

func (s *screen) photoTiles() (tiles []fyne.CanvasObject) {
	files := map[core.BlobID][]byte{}
	for _, p := range s.photos.Photos {
		files[p.Photo] = p.JPEG
	}
	pictures := listing.Photos(s.desk.Work(), len(files), func(_ context.Context, id core.BlobID) ([]byte, error) {
		return files[id], nil
	})
	for _, p := range s.photos.Photos {
		keep := xwidget.NewCheckBox(p.Name, func(on bool) { p.Keep = on })
		keep.Checked, keep.Hint = p.Keep, "From "+p.From
		picture := xwidget.NewPicture(pictures, listing.PhotoKey(p.Photo), p.Name)
		picture.Proportion = max(float32(p.Width)/float32(p.Height), 0.5) // cropping could hide something private
		tiles = append(tiles, xwidget.VBox(look.Space4, keep, picture))
	}
	return tiles
}

// thank drafts replies to the people whose offers have been imported.
func (s *screen) thank() {
	plan := s.plan
	read := func(ctx context.Context) ([]members.KnownMember, error) { return plan.Members(ctx, s.store) }
	ui.LoadOrFail(s.desk, new(ui.Latest), read, func(people []members.KnownMember) {
		var all []forms.ThanksEmail
		for _, m := range people {
			all = append(all, forms.ThanksEmail{To: m.ID, Name: m.Name, Draft: thanks.Offered})
		}
		forms.DraftThanks(s.desk, s.store, all...)
	})
}

// mayHaveNote reports whether an email that changes no record may still have words to save.
func (s *screen) mayHaveNote() bool {
	return s.signUps != nil && s.b.table.FromEmail() && len(s.plan.Cautions) > 0 && len(s.plan.Rejected) < len(s.b.table.Rows)
}
