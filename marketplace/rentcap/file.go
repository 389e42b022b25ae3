package rentcap

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rooms"
)

// File is a table of rents by area. Package intake reads it.
type File struct {
	Name    string
	Rates   bool      // Local Housing Allowance for shared accommodation; otherwise local averages
	Heading string    // of the column that was read
	April   core.Date // the start of the year that the file names; zero if it names none
	Rows    []Row
	Skipped []string // why other rows could not be read

	Sheet       string
	Percentiles bool      // the Rates are 30th percentiles, which are never frozen
	Measured    bool      // the averages are medians of the Shadow List of Rents
	RentsTo     core.Date // for those two, the end of their year of rents; zero if it is not known
}

// FilesThatWork is the advice for any other file.
const FilesThatWork = "Settle can import 2 files from the Valuation Office Agency on GOV.UK: the Shadow List of Rents (CSV) " +
	"and the Local Housing Allowance workbook. It can also import your own table with the columns “Area” and " +
	"“Average rent a week”. It cannot use tables by council, such as those from the ONS."

// leastSample is the fewest rents whose median is used.
const leastSample = 30

// Row is one area's rent as a file gives it.
type Row struct {
	Line   int
	Area   string
	Amount core.Pence
	Unit   written.Unit // Unsaid is a month for rates, as DWP publishes them, and a week for averages
	Sample int          // the rents behind a measured average
}

func (f *File) weekly(row Row) core.Pence {
	if f.Rates && cmp.Or(row.Unit, written.Month) == written.Month {
		return (2*row.Amount*12*7 + 365) / (2 * 365) // DWP's own conversion, to the nearest penny
	}
	return core.Pence(written.PerWeek(int64(row.Amount), cmp.Or(row.Unit, written.Week)))
}

// applyFile changes the areas that the file names. All others keep their averages.
func (p *Proposal) applyFile(c Change) error {
	f := c.File
	if f == nil {
		return nil
	}
	if f.RentsTo > c.From {
		return invalid("file", "%s seems to be for %s, which has not ended. Check the date in the file’s name.", f.Name, yearTo(f.RentsTo))
	}
	p.Skipped = slices.Clone(f.Skipped)
	known := append(p.areaNames(), p.ref.Areas()...)
	seen := map[string]Row{}
	var used, kept, few, frozen, older []string
	var inUse core.Date
	for _, row := range f.Rows {
		name, ok := region.AreaNamed(known, row.Area)
		if !ok {
			p.Skipped = append(p.Skipped, fmt.Sprintf("Line %d: %s", row.Line, core.Sentence(region.UnknownArea(p.areaNames(), name))))
			continue
		}
		if first, twice := seen[name]; twice {
			if f.weekly(first) != f.weekly(row) {
				return invalid("file", "Lines %d and %d give different rents for %s. Remove one of them. %s",
					first.Line, row.Line, name, FilesThatWork)
			}
			continue
		}
		seen[name] = row
		next, problem := p.areaFrom(f, name, row)
		switch now, has := p.areas[name]; {
		case f.Measured && row.Sample < leastSample:
			few = append(few, name)
		case problem != "":
			p.Skipped = append(p.Skipped, fmt.Sprintf("Line %d: %s", row.Line, problem))
		case f.Rates && has && isEntered(now) && !c.ReplaceEntered:
			kept = append(kept, name)
		case f.Rates && !f.Percentiles && next.Base != f.weekly(row):
			p.areas[name], frozen = next, append(frozen, name)
		default:
			if isOlder(next, now) {
				older, inUse = append(older, name), max(inUse, rooms.AverageRentsTo(now))
			}
			p.areas[name], used = next, append(used, name)
		}
	}
	if len(used)+len(kept)+len(frozen) == 0 {
		advice := strings.TrimSpace(cmp.Or(p.Skipped...) + " " + FilesThatWork)
		if len(few) > 0 {
			advice = fmt.Sprintf("An area needs at least %d room rents. Use the whole list, as it is published.", leastSample)
		}
		return invalid("file", "Settle could not use any of the rents in %s. %s", f.Name, advice)
	}
	if older, _ = p.ref.AreasLocalFirst(older); len(older) > 0 {
		p.Older = fmt.Sprintf("This file is older than the figures that it replaces for %s. Those are for %s.", someOf(older), yearTo(inUse))
	}
	p.describeFile(f)
	p.noteAreas("The rates for %s have been frozen since 2024. Settle has newer figures, so it has not used these rates.", frozen)
	p.noteAreas(fmt.Sprintf("The file has fewer than %d room rents for %%s, so the average rent there will not change.", leastSample), few)
	p.noteAreas("A coordinator entered, imported or raised the average rents for %s, so these will not change. "+
		"To use the new rates instead, choose the option to replace those averages.", kept)
	p.noteAreas("The file has no rent for %s, so the average rent there will not change.",
		slices.DeleteFunc(p.areaNames(), func(name string) bool { return seen[name] != Row{} }))
	switch {
	case len(used) == 0:
		return nil
	case f.Measured:
		return p.credit("Medians of the Valuation Office Agency’s Shadow List of Rents", cmp.Or(c.Source, f.Name))
	case f.Percentiles:
		return p.credit("The Valuation Office Agency’s 30th percentile rents", cmp.Or(c.Source, f.Name))
	case f.Rates:
		return p.credit("Local Housing Allowance rates", cmp.Or(c.Source, f.Name))
	}
	return p.credit("Local averages for "+someOf(used), c.Source)
}

// areaFrom returns an area with a row's rent, or why the rent cannot be right.
func (p *Proposal) areaFrom(f *File, name string, row Row) (next core.CapArea, problem string) {
	week, now := f.weekly(row), p.areas[name]
	builtin, _ := builtinArea(p.ref, name, p.Cap.From)
	allowance, _ := builtinArea(p.ref, name, frozenDay)
	if builtin.Base > 0 {
		allowance = builtin
	}
	switch frozen := !f.Percentiles && (week == now.Base || week == allowance.Base); {
	case f.Measured:
		next = core.CapArea{Area: name, Average: week, Percentile: 50, Sample: row.Sample, Effective: f.RentsTo}
	case !f.Rates:
		next = core.CapArea{Area: name, Average: week}
	case frozen && !isEntered(now): // it says nothing new, so the average keeps its true age
		next = now
	case frozen:
		next = builtin
	default:
		next = allowance
		next.Area, next.Base, next.Effective = name, week, cmp.Or(f.April, p.Cap.From)
		if f.Percentiles {
			next.Effective = f.RentsTo
		}
		next.Percentile, next.Factor = cmp.Or(next.Percentile, 30), cmp.Or(next.Factor, factorScale)
		next.Average = (week*core.Pence(next.Factor) + factorScale/2) / factorScale
	}
	// Mistaking a week for a month is wrong by a factor of more than 4.
	usual := cmp.Or(builtin.Average, now.Average)
	if week < leastAverage || week > mostAverage || row.Unit == written.Unsaid && (next.Average > 3*usual || 2*next.Average < usual) {
		return next, fmt.Sprintf("%s seems too high or too low for a room in %s. "+
			"Check the amount, and add “a week” or “a month” to the column heading.",
			week.Week(), name)
	}
	return next, ""
}

func (p *Proposal) describeFile(f *File) {
	column := "the “" + f.Heading + "” column"
	if f.Sheet != "" {
		column += " of the sheet “" + f.Sheet + "”"
	}
	switch {
	case f.Measured:
		p.note("Settle has used the median rent for a room (Cat A) in each area of the Shadow List of Rents.")
	case f.Percentiles:
		p.note("Settle has used the 30th percentile rents in %s.", column)
	default:
		p.note("Settle has used the rents in %s.", column)
	}
	switch {
	case f.Measured && !f.RentsTo.IsZero():
		p.note("The file’s name shows that these rents are for %s.", yearTo(f.RentsTo))
	case !f.RentsTo.IsZero():
		p.note("These rents are for %s.", yearTo(f.RentsTo))
	case f.Measured, f.Percentiles:
		p.note("The file does not say which year its rents are for, so they may be older than the figures in use. " +
			"To record the year, add the edition to the file’s name, like “April 2026”.")
	}
	if slices.ContainsFunc(f.Rows, func(row Row) bool { return row.Unit == written.Unsaid }) {
		period := "weekly"
		if f.Rates {
			period = "monthly"
		}
		p.note("Settle has assumed that amounts are %s unless they say “week” or “month”.", period)
	}
}
