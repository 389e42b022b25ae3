package export

import (
	"errors"
	"os"
	"path/filepath"

	"settle.example/settle/internal/written"
)

// sheet is a table to be imported elsewhere.
type sheet struct {
	name string
	rows [][]string

	people []string // whose details it contains; may repeat
}

func (s *sheet) add(cells ...string) { s.rows = append(s.rows, cells) }

// extend adds cells to the last row.
func (s *sheet) extend(cells ...string) {
	s.rows[len(s.rows)-1] = append(s.rows[len(s.rows)-1], cells...)
}

// write saves the table as CSV that opens in a spreadsheet and imports again unchanged.
func (s *sheet) write(folder string) (err error) {
	f, err := os.OpenFile(filepath.Join(folder, s.name), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	out := written.NewCSV(f, written.CSVForm{Mark: true})
	for _, row := range s.rows {
		out.Text(row)
	}
	return errors.Join(out.Close(), f.Sync())
}
