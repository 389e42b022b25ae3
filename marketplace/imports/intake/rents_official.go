package intake

import (
	"bufio"
	"cmp"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/rentcap"
)

// Words in the Valuation Office Agency's files and their names, folded.
var (
	percentileTitle = regexp.MustCompile(`\b30 ?th percentiles?\b`)
	collectedTo     = regexp.MustCompile(`\bseptember (20\d\d)\b`)
	aprilEdition    = regexp.MustCompile(`\bapr(?:il)? ?(20\d\d)\b`)
)

// ReadRents reads rents by rental area. It recognises the Valuation Office Agency's workbook and its Shadow List of Rents.
// Any other file holds Local Housing Allowance if rates is set, otherwise local averages.
func ReadRents(path, sheet string, rates bool) (*rentcap.File, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, cannotOpen(path, err)
	}
	defer func() { _ = file.Close() }() // it was only read
	stream := bufio.NewReaderSize(file, MaxShadowLine)
	if start, _ := stream.Peek(MaxShadowLine); startsShadowList(start) {
		f, err := ReadShadowList(filepath.Base(path), stream)
		if err == nil {
			f.RentsTo = rentsToIn(f.Name)
		}
		return f, err
	}
	data, err := io.ReadAll(io.LimitReader(stream, spreadsheet.MaxBytes+1))
	if err != nil {
		return nil, cannotOpen(path, err)
	}
	f, err := readRentTable(path, data, sheet, rates)
	if core.CodeOf(err) == core.Invalid {
		return nil, invalid("%s %s", core.Sentence(err), rentcap.FilesThatWork)
	}
	return f, err
}

// percentiles is where a workbook has its 30th percentiles, and what its notes say of their period.
type percentiles struct {
	sheet   string
	rentsTo core.Date
}

// findPercentiles finds nothing in any other file. Reading the table then reports what is wrong with it.
func findPercentiles(path string, data []byte) (found percentiles) {
	w, err := spreadsheet.OpenWorkbook(path, data)
	if err != nil || w.ReadTexts(zoneName.FindString) != nil {
		return found
	}
	for _, sheet := range w.Sheets[:min(len(w.Sheets), maxSheets)] {
		lines, err := w.Preview(sheet, headerWithin)
		if err != nil || sheet.Hidden {
			continue
		}
		titled := percentileTitle.MatchString(written.Fold(sheet.Name))
		for _, line := range lines {
			switch text := written.Fold(strings.Join(line.Cells, " ")); {
			case percentileTitle.MatchString(text):
				titled, found.rentsTo = true, cmp.Or(found.rentsTo, septemberIn(text))
			case titled && weeklyHeading.MatchString(text) && strings.Contains(text, "brma"):
				found.sheet = cmp.Or(found.sheet, sheet.Name)
			}
		}
	}
	return found
}

func septemberIn(folded string) core.Date {
	m := collectedTo.FindStringSubmatch(folded)
	if m == nil {
		return 0
	}
	year, _ := strconv.Atoi(m[1]) // four digits
	return core.NewDate(year, time.September, 30)
}

// rentsToIn reads the period from a title. Each April's edition has the rents of the year to the September before.
func rentsToIn(title string) core.Date {
	var edition int
	if m := aprilEdition.FindStringSubmatch(written.Fold(title)); m != nil {
		edition, _ = strconv.Atoi(m[1]) // four digits
	} else if april := aprilIn(title); !april.IsZero() && strings.Contains(title, "LHA") { // elsewhere, 2024-25 may be the period
		edition = april.Time().Year()
	} else {
		return septemberIn(written.Fold(title))
	}
	return core.NewDate(edition-1, time.September, 30)
}
