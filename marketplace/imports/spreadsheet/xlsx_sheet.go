package spreadsheet

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	"settle.example/settle/internal/plural"
)

// cellText is a cell's text without the words that are crossed out, unless all are.
type cellText struct {
	text      string
	strike    Strike
	inherited int32 // bytes at the start that have the cell's font
}

// Strike is how much of a cell is crossed out.
type Strike uint8

// The degrees of a Strike.
const (
	NotStruck Strike = iota
	PartlyStruck
	WhollyStruck
)

// richText gathers the runs of a text. Runs without a font have that of their cell.
type richText struct {
	kept, struck                 []byte
	inherited                    int // bytes at the start of kept that have the cell's font
	hasFont, striking, inReading bool
}

func (r *richText) read(t *tag) {
	switch t.name {
	case "r":
		r.hasFont, r.striking = false, false
	case "rPr":
		r.hasFont = true
	case "strike":
		r.striking = r.striking || strikes(t)
	case "rPh": // a guide to pronunciation
		r.inReading = t.opens
	case "t", "v":
		switch {
		case r.inReading || len(r.kept)+len(r.struck) > maxTag:
		case r.striking:
			r.struck = append(r.struck, t.text...)
		default:
			leading := !r.hasFont && r.inherited == len(r.kept)
			if r.kept = append(r.kept, t.text...); leading {
				r.inherited = len(r.kept)
			}
		}
	}
}

var escapedCharacter = regexp.MustCompile(`_x[0-9A-Fa-f]{4}_`)

// take returns the text and starts the next.
func (r *richText) take() cellText {
	c := cellText{text: string(r.kept), inherited: int32(r.inherited)}
	if len(r.struck) > 0 {
		c.strike = PartlyStruck
		if strings.TrimSpace(c.text) == "" {
			c = cellText{text: string(r.struck), strike: WhollyStruck}
		}
	}
	*r = richText{kept: r.kept[:0], struck: r.struck[:0]}
	return c
}

// in returns the text as a cell of this style shows it.
func (c cellText) in(style cellStyle) (string, Strike) {
	if style.struck && c.inherited > 0 {
		c.strike = WhollyStruck
		if rest := c.text[c.inherited:]; strings.TrimSpace(rest) != "" {
			c.text, c.strike = rest, PartlyStruck
		}
	}
	if strings.Contains(c.text, "_x") {
		c.text = escapedCharacter.ReplaceAllStringFunc(c.text, func(s string) string {
			n, _ := strconv.ParseUint(s[2:6], 16, 16) // the pattern has checked it
			return string(rune(n))
		})
	}
	return strings.TrimSpace(strings.ReplaceAll(c.text, "\r\n", "\n")), c.strike
}

// A sheetReader turns the tags of a sheet into lines.
type sheetReader struct {
	grid
	book    *Workbook
	preview int // if not 0, only this many lines are read
	merged  []mergedCell
	links   sheetLinks
	hidden  [MaxColumns]bool

	row      Line
	column   int // from 1
	cellType string
	style    cellStyle
	content  richText // the cell's own text
	value    richText // its number, its formula's result or the index of a shared text
	link     string   // in its formula
	formula  bool     // in this cell
	entered  bool     // this row has more than formulas that give 0 or an error

	filledDown   int // rows without more
	uncalculated bool
}

// mergedCell is a cell that spans rows.
type mergedCell struct{ column, first, last int }

var errPreviewed = errors.New("enough of the sheet was read")

func (s *sheetReader) visit(t *tag) error {
	switch t.name {
	case "c":
		if !t.opens {
			return s.endCell()
		}
		s.startCell(t)
	case "row":
		if !t.opens {
			return s.endRow()
		}
		s.row = Line{Number: max(t.number("r"), s.row.Number+1), Cells: s.row.Cells[:0]}
		s.row.Hidden, s.column = t.flag("hidden") || t.attr("ht") == "0", 0
	case "f":
		if s.formula = true; t.opens {
			s.link = s.links.inFormula(t)
		}
	case "v":
		s.value.read(t)
	case "hyperlink":
		s.links.read(t)
	case "col":
		if t.flag("hidden") {
			for i, last := max(t.number("min"), 1), min(t.number("max"), MaxColumns); i <= last; i++ {
				s.hidden[i-1] = true
			}
		}
	case "mergeCell":
		from, to, _ := strings.Cut(t.attr("ref"), ":")
		column, first := coordinates(from)
		if _, last := coordinates(to); last > first && column > 0 {
			s.merged = append(s.merged, mergedCell{column - 1, first, last})
			return s.spend(4 * CellBytes)
		}
	default:
		s.content.read(t)
	}
	return nil
}

// coordinates reads a cell's name, such as B7. Both numbers count from 1.
func coordinates(name string) (column, row int) {
	for _, c := range name[:min(len(name), 12)] {
		if c >= '0' && c <= '9' {
			row = row*10 + int(c-'0')
		} else if c |= ' '; c >= 'a' && c <= 'z' {
			column = column*26 + int(c-'a') + 1
		}
	}
	return column, row
}

func (s *sheetReader) startCell(t *tag) {
	s.column++
	if column, _ := coordinates(t.attr("r")); column > 0 {
		s.column = column
	}
	s.cellType, s.style, s.formula, s.link = t.attr("t"), cellStyle{}, false, ""
	if i := t.number("s"); i < len(s.book.styles) {
		s.style = s.book.styles[i]
	}
}

func (s *sheetReader) endCell() error {
	c, inline := s.value.take(), s.content.take()
	if c.text == "" || s.cellType == "inlineStr" && inline.text != "" { // some exports write both
		c = inline
	}
	s.uncalculated = s.uncalculated || s.formula && c.text == "" && s.cellType != "str"
	if s.cellType == "s" && c.text != "" {
		i, err := strconv.Atoi(strings.TrimSpace(c.text))
		if err != nil || i < 0 || i >= len(s.book.shared) {
			return errXML
		}
		c = s.book.shared[i]
	}
	if err := s.spend(len(c.text)); err != nil || c.text == "" {
		return err
	}
	text, struck := c.in(s.style)
	switch {
	case text == "" || s.column < 1 || s.column > MaxColumns && s.preview > 0:
		return nil
	case s.column > MaxColumns:
		return tooManyColumns(s.name, s.row.Number)
	}
	shown, cell := s.show(text)
	cell.Strike, cell.Link = struck, s.link
	s.entered = s.entered || !s.formula || c.text != "0" && c.text != "0.0" && s.cellType != "e"
	s.row.set(s.column-1, shown, cell)
	return s.spend(max(0, len(shown)-len(c.text)) + cell.extraBytes())
}

// show returns what the current cell shows for its value.
func (s *sheetReader) show(value string) (string, CellMarkup) {
	switch {
	case s.cellType == "d":
		return s.style.format.showISO(value)
	case s.cellType == "" || s.cellType == "n":
		return s.style.format.show(value, s.book.From1904)
	case s.cellType == "b" && value == "1":
		value = "TRUE"
	case s.cellType == "b" && value == "0":
		value = "FALSE"
	}
	return value, CellMarkup{}
}

func (s *sheetReader) endRow() error {
	if s.preview > 0 && len(s.lines) == s.preview {
		return errPreviewed
	}
	row, entered := s.row, s.entered
	s.row.Cells, s.row.Markup, s.entered = row.Cells[:0], Markup{}, false
	if entered {
		return s.add(row)
	}
	s.filledDown += min(len(row.Cells), 1)
	return nil
}

// warnings describes the formulas that gave nothing to read.
func (s *sheetReader) warnings() (all []string) {
	if s.filledDown > 0 {
		all = append(all, "Some rows only contain formulas that show 0 or an error. Settle has left out "+
			plural.Count(s.filledDown, "row", "rows")+" for this reason.")
	}
	if s.uncalculated {
		all = append(all, "Some formulas have not been calculated, so Settle has treated those cells as empty. "+
			"Open the file in Excel and save it again.")
	}
	return all
}

// fillMerged copies the value of a merged cell into each of its rows.
func (s *sheetReader) fillMerged() error {
	for _, m := range s.merged {
		top, ok := s.lineAt(m.first)
		if !ok || s.lines[top].Cell(m.column) == "" {
			continue
		}
		text, cell := s.lines[top].Cell(m.column), s.lines[top].Markup.Of(m.column)
		for i := top + 1; i < len(s.lines) && s.lines[i].Number <= m.last; i++ {
			if s.lines[i].Cell(m.column) == "" {
				s.lines[i].set(m.column, text, cell)
			}
			if err := s.spend(len(text) + cell.extraBytes()); err != nil {
				return err
			}
		}
	}
	return nil
}
