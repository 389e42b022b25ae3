package pack

import (
	"cmp"
	"context"
	"encoding/csv"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/disk"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// IndexName is the file that says who each pack in a folder is for, with their email address.
const IndexName = "who-gets-which-pack.csv"

var indexHeadings = []string{"Pack", "Calendar", "Name", "Email", "Arrives", "Missing", "Phone guide"}

// Folder is where the packs of a cohort are saved.
type Folder struct {
	Path   string
	Web    bool // only the web pages, without PDFs
	Drafts bool // also a draft email for each person, with their files attached
	// Write writes one file completely or not at all. what names it in errors.
	Write    func(ctx context.Context, path, what string, write func(io.Writer) error) error
	Progress func(done, total int) // optional
}

// Saved is a pack in a folder. The file names have no folder.
type Saved struct {
	Member
	File, Calendar string
	Guide          string // the web page, unless File is one
	Draft          string // empty unless [Folder.Drafts] is set
	WhyWeb         string // what a PDF could not show, if a web page was saved instead
}

// Save writes each pack, its calendar file and the index. It removes earlier packs for the same people, so that an
// out-of-date one cannot be sent by mistake.
func (f Folder) Save(ctx context.Context, members []Member) ([]Saved, error) {
	if err := os.MkdirAll(f.Path, 0o700); err != nil {
		e := core.Errorf(core.Unavailable, "%s", disk.CannotCreateFolder(f.Path, err))
		e.Err = err
		return nil, e
	}
	var all []Saved
	for i, m := range members {
		if f.Progress != nil {
			f.Progress(i, len(members))
		}
		s, err := f.saveOne(ctx, m, all)
		if err != nil {
			return all, err
		}
		all = append(all, s)
	}
	if err := f.removeEarlier(all); err != nil {
		return all, core.Errorf(core.Unavailable, "An earlier pack in %s could not be removed. "+
			"If the file is open, close it and try again.", f.Path)
	}
	if err := f.writeIndex(ctx, all); err != nil || !f.Drafts {
		return all, err
	}
	return all, f.Write(ctx, filepath.Join(f.Path, emailsName), emailsName, func(w io.Writer) error { return writeEmails(w, all) })
}

func (f Folder) saveOne(ctx context.Context, m Member, before []Saved) (Saved, error) {
	name := m.namedFile()
	if slices.ContainsFunc(before, func(s Saved) bool { return s.Calendar == name+".ics" }) {
		name += m.Arrival.Arrival.String()[fileIDLength:]
	}
	whole, err := m.withPhotos(ctx)
	if err != nil {
		return Saved{}, err
	}
	s, write := Saved{Member: m, File: name + ".pdf", Calendar: name + ".ics"}, whole.WritePDF
	if !f.Web {
		s.WhyWeb = cmp.Or(m.NoPDF(), labelled("the name ", m.unprintableName()))
	}
	if f.Web || s.WhyWeb != "" {
		s.File, write = name+".html", whole.WriteHTML
	}
	var files []*attachment
	save := func(name, what string, write func(io.Writer) error) {
		if err == nil {
			file := &attachment{name: name}
			files = append(files, file)
			err = f.Write(ctx, filepath.Join(f.Path, name), what, file.keeping(write))
		}
	}
	save(s.File, "A pack", write)
	if guide := name + ".html"; guide != s.File {
		s.Guide = guide
		save(guide, "A phone guide", whole.WriteHTML)
	}
	save(s.Calendar, "A calendar file", m.WriteCalendar)
	if err == nil && f.Drafts {
		files = slices.DeleteFunc(files, func(file *attachment) bool { return !slices.Contains(s.attached(), file.name) })
		s.Draft = name + ".eml"
		err = f.Write(ctx, filepath.Join(f.Path, s.Draft), "A draft email", func(w io.Writer) error { return m.writeDraft(w, files...) })
	}
	return s, withoutCause(err)
}

// withoutCause keeps a file's name out of the log, because it has a person's name in it.
func withoutCause(err error) error {
	if e, ok := errors.AsType[*core.Error](err); ok {
		return core.Errorf(e.Code, "%s", e.Message)
	}
	return err
}

var packFile = regexp.MustCompile(`^arrival-pack-\d{4}-\d\d-\d\d-(?:.+-)?([0-9a-f]{6,32})\.(?:pdf|html|ics|eml)$`)

func (f Folder) removeEarlier(saved []Saved) error {
	files, err := os.ReadDir(f.Path)
	for _, file := range files {
		name := file.Name()
		id := packFile.FindStringSubmatch(name)
		earlier := id != nil && slices.ContainsFunc(saved, func(s Saved) bool { return strings.HasPrefix(s.Arrival.Arrival.String(), id[1]) }) &&
			!slices.ContainsFunc(saved, func(s Saved) bool { return s.File == name || s.Guide == name || s.Calendar == name || s.Draft == name })
		if earlier || name == emailsName {
			err = errors.Join(err, os.Remove(filepath.Join(f.Path, name)))
		}
	}
	return err
}

func (f Folder) writeIndex(ctx context.Context, saved []Saved) error {
	earlier := f.otherRows(saved)
	return f.Write(ctx, filepath.Join(f.Path, IndexName), IndexName, func(w io.Writer) error {
		out := written.NewCSV(w, written.CSVForm{Mark: true, CRLF: true})
		out.Row(indexHeadings)
		for _, row := range earlier {
			out.Row(row)
		}
		for _, s := range saved {
			a := s.Arrival
			out.Text([]string{s.File, s.Calendar, a.Name, a.Email, a.At.Date().String(), strings.Join(s.Labels(), "; "), s.Guide})
		}
		return out.Close()
	})
}

const maxIndexBytes = 4 << 20

// otherRows returns the rows of the present index whose packs are still in the folder and were not saved again.
func (f Folder) otherRows(saved []Saved) [][]string {
	file, err := os.Open(filepath.Join(f.Path, IndexName))
	if err != nil {
		return nil
	}
	defer func() { _ = file.Close() }() // it was only read
	r := csv.NewReader(io.LimitReader(file, maxIndexBytes))
	r.LazyQuotes, r.FieldsPerRecord = true, -1
	rows, _ := r.ReadAll() // an index that cannot be read is replaced
	return slices.DeleteFunc(rows, func(row []string) bool {
		if !packFile.MatchString(row[0]) || slices.ContainsFunc(saved, func(s Saved) bool { return s.File == row[0] }) {
			return true
		}
		_, err := os.Stat(filepath.Join(f.Path, row[0]))
		return errors.Is(err, fs.ErrNotExist)
	})
}

// maxFileName limits the part of a file's name that is a person's, in characters.
const maxFileName = 40

// namedFile returns [Pack.FileName] with the person's name before the ID, so that a pack is not sent to the wrong person.
func (p *Pack) namedFile() string {
	name := []rune(strings.Join(fileWord.FindAllString(written.Fold(p.Arrival.Name), -1), "-"))
	return join("-", "arrival-pack", p.Arrival.At.Date().String(), strings.Trim(string(name[:min(len(name), maxFileName)]), "-"),
		p.Arrival.Arrival.String()[:fileIDLength])
}

var fileWord = regexp.MustCompile(`[\p{L}\p{M}\p{N}]+`)

// GuideBeside returns where to save the phone guide that goes with a PDF.
func GuideBeside(pdf string) string {
	return strings.TrimSuffix(pdf, filepath.Ext(pdf)) + "-phone-guide.html"
}
