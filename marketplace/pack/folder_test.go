package pack_test

import (
	"bytes"
	"context"
	"encoding/csv"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/emersion/go-message/mail"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
)

func writeFile(_ context.Context, path, _ string, write func(io.Writer) error) error {
	var file bytes.Buffer
	if err := write(&file); err != nil {
		return err
	}
	return os.WriteFile(path, file.Bytes(), 0o600)
}

// save saves some people's packs, and returns the rows of the folder's index.
func (w *world) save(folder pack.Folder, arrivals ...core.ID) [][]string {
	cohort, err := pack.ReadCohort(w.t.Context(), w.store, arrivals, pack.Choices{}, now)
	expect.NoError(w.t, err)
	_, err = folder.Save(w.t.Context(), cohort.Members)
	expect.NoError(w.t, err)
	index, err := os.ReadFile(filepath.Join(folder.Path, pack.IndexName))
	expect.NoError(w.t, err)
	rows, err := csv.NewReader(bytes.NewReader(index)).ReadAll()
	expect.NoError(w.t, err)
	return rows[1:]
}

func TestAFolderHasOneCurrentPackForEachPerson(t *testing.T) {
	w := newWorld(t, landing(1, 14, 9))
	other := w.do(arrivals.RecordArrival{Facts: nurse(landing(1, 14, 10)), Personal: core.Personal{Given: "=Bea", Family: "../Second", Email: "bea@example.org"}}).Began[0]
	folder := pack.Folder{Path: t.TempDir(), Web: true, Write: writeFile}
	first := w.save(folder, other, w.arrival, other)
	expect.Len(t, first, 2)
	bea := "arrival-pack-2027-01-14-bea-second-" + other.String()[:6]
	expect.Equal(t, first[1][:5], []string{bea + ".html", bea + ".ics", "'=Bea ../Second", "bea@example.org", "2027-01-14"})
	page, err := os.ReadFile(filepath.Join(folder.Path, bea+".html"))
	expect.NoError(t, err)
	expect.Contains(t, string(page), "Bea")
	expect.Lacks(t, string(page), "Anju")

	w.land(landing(2, 2, 9))
	second := w.save(folder, w.arrival)
	expect.Len(t, second, 2)
	expect.Equal(t, second[0], first[1], "the other person's row")
	expect.Contains(t, second[1][0], "2027-02-02-anju-kurian")
	files, err := os.ReadDir(folder.Path)
	expect.NoError(t, err)
	expect.Len(t, files, 5, "2 packs, 2 calendars and the index")
}

func TestANameThatAPDFCannotShowGetsAWebPage(t *testing.T) {
	w := newWorld(t, landing(1, 14, 9))
	other := w.do(arrivals.RecordArrival{Facts: nurse(landing(1, 14, 10)), Personal: core.Personal{Given: "അഞ്ജലി"}}).Began[0]
	rows := w.save(pack.Folder{Path: t.TempDir(), Write: writeFile}, w.arrival, other)
	expect.Equal(t, []bool{strings.HasSuffix(rows[0][0], ".pdf"), strings.HasSuffix(rows[1][0], ".html")}, []bool{true, true}, rows)
}

func TestADraftHasItsPersonsFilesAndNeverOutlivesThem(t *testing.T) {
	w := newWorld(t, landing(1, 14, 9))
	bea := w.do(arrivals.RecordArrival{Facts: nurse(landing(1, 14, 10)), Personal: core.Personal{Given: "Béa", Email: "bea@example.org"}}).Began[0]
	folder := pack.Folder{Path: t.TempDir(), Web: true, Drafts: true, Write: writeFile}
	row := w.save(folder, w.arrival, bea)[1]
	read := func(name string) string {
		content, _ := os.ReadFile(filepath.Join(folder.Path, name))
		return string(content)
	}
	name := strings.TrimSuffix(row[0], "html") + "eml"
	draft, err := mail.CreateReader(strings.NewReader(read(name)))
	expect.NoError(t, err)
	expect.Equal(t, draft.Header.Get("To")+" "+draft.Header.Get("X-Unsent"), "bea@example.org 1")
	for _, want := range []string{"Hello Béa,", "Hello Béa,</p>", read(row[0]), read(row[1])} {
		part, err := draft.NextPart()
		expect.NoError(t, err)
		content, err := io.ReadAll(part.Body)
		expect.NoError(t, err)
		expect.Contains(t, string(content), want)
		expect.Contains(t, string(content), "Practice only")
	}
	_, hers, _ := strings.Cut(read("emails-to-send.html"), "<h2>Béa")
	for _, want := range []string{"to=bea%40example.org", "Hello Béa,", "<ul><li>" + row[0] + "</li><li>" + row[1] + "</li></ul>"} {
		expect.Contains(t, hers, want)
	}
	folder.Drafts = false
	w.save(folder, bea)
	expect.Equal(t, read(name)+read("emails-to-send.html"), "")
}

func TestAGuestWhoHasArrivedIsSentNoCalendar(t *testing.T) {
	w := newWorld(t, landing(1, 14, 9))
	w.now = w.now.AddDate(0, 3, 0)
	folder := pack.Folder{Path: t.TempDir(), Web: true, Drafts: true, Write: writeFile}
	page := w.save(folder, w.arrival)[0][0]
	for _, name := range []string{strings.TrimSuffix(page, "html") + "eml", "emails-to-send.html"} {
		content, err := os.ReadFile(filepath.Join(folder.Path, name))
		expect.NoError(t, err)
		expect.Contains(t, string(content), ".html")
		expect.Lacks(t, string(content), ".ics")
	}
}
