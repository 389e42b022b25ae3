package rents

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/written"
)

// File is a table of rents by area. Package intake reads it.
type File struct {
	Name    string
	Rates   bool             // Local Housing Allowance for shared accommodation; otherwise local averages
	Heading string           // of the column that was read
	April   marketplace.Date // the start of the year that the file names; zero if it names none
	Rows    []Row
	Skipped []string // why other rows could not be read
}

// Row is one area's rent as a file gives it.
type Row struct {
	Line   int
	Area   string
	Amount marketplace.Pence
	Unit   written.Unit // Unsaid is a month for rates, as DWP publishes them, and a week for averages
}

func (f *File) weekly(row Row) marketplace.Pence {
	if f.Rates && cmp.Or(row.Unit, written.Month) == written.Month {
		return (2*row.Amount*12*7 + 365) / (2 * 365) // DWP's own conversion, to the nearest penny
	}
	return marketplace.Pence(written.PerWeek(int64(row.Amount), cmp.Or(row.Unit, written.Week)))
}

// applyFile changes the areas that the file names. All others keep their averages.
func (p *Proposal) applyFile(c Change) error {
	f := c.File
	if f == nil {
		return nil
	}
	p.Skipped = slices.Clone(f.Skipped)
	known := append(p.areaNames(), p.ref.Areas()...)
	seen := map[string]Row{}
	var used, kept []string
	for _, row := range f.Rows {
		name, ok := region.AreaNamed(known, row.Area)
		if !ok {
			p.Skipped = append(p.Skipped, fmt.Sprintf("Line %d: %s", row.Line, marketplace.Sentence(region.UnknownArea(p.areaNames(), name))))
			continue
		}
		if first, twice := seen[name]; twice {
			if f.weekly(first) != f.weekly(row) {
				return invalid("file", "Lines %d and %d give different rents for %s. Remove one of them.", first.Line, row.Line, name)
			}
			continue
		}
		seen[name] = row
		next, problem := p.areaFrom(f, name, row)
		switch now, has := p.areas[name]; {
		case problem != "":
			p.Skipped = append(p.Skipped, fmt.Sprintf("Line %d: %s", row.Line, problem))
		case f.Rates && has && isEntered(now) && !c.ReplaceEntered:
			kept = append(kept, name)
		default:
			p.areas[name], used = next, append(used, name)
		}
	}
	if len(used)+len(kept) == 0 {
		return invalid("file", "Settle could not use any of the rents in %s. %s", f.Name, cmp.Or(p.Skipped...))
	}
	p.describeFile(f, kept, slices.DeleteFunc(p.areaNames(), func(name string) bool { return seen[name] != Row{} }))
	switch {
	case len(used) == 0:
		return nil
	case f.Rates:
		return p.credit("Local Housing Allowance rates", cmp.Or(c.Source, f.Name))
	}
	return p.credit("Local averages for "+someOf(used), c.Source)
}

// areaFrom returns an area with a row's rent, or why the rent cannot be right.
func (p *Proposal) areaFrom(f *File, name string, row Row) (next marketplace.CapArea, problem string) {
	week, now := f.weekly(row), p.areas[name]
	builtin, _ := builtinArea(p.ref, name, p.Cap.From)
	switch {
	case !f.Rates:
		next = marketplace.CapArea{Area: name, Average: week}
	case week == now.Base: // a frozen rate keeps its true age
		next = now
	case week == builtin.Base:
		next = builtin
	default:
		next = builtin
		next.Area, next.Base, next.Effective = name, week, cmp.Or(f.April, p.Cap.From)
		next.Percentile, next.Factor = cmp.Or(next.Percentile, 30), cmp.Or(next.Factor, factorScale)
		next.Average = (week*marketplace.Pence(next.Factor) + factorScale/2) / factorScale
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

func (p *Proposal) describeFile(f *File, kept, missing []string) {
	p.note("Settle has used the rents in the “%s” column.", f.Heading)
	if slices.ContainsFunc(f.Rows, func(row Row) bool { return row.Unit == written.Unsaid }) {
		period := "weekly"
		if f.Rates {
			period = "monthly"
		}
		p.note("Settle has assumed that amounts are %s unless they say “week” or “month”.", period)
	}
	if kept, _ = p.ref.AreasLocalFirst(kept); len(kept) > 0 {
		p.note("A coordinator entered or raised the average rents for %s, so these will not change. "+
			"To use the new rates instead, choose the option to replace those averages.", someOf(kept))
	}
	if missing, _ = p.ref.AreasLocalFirst(missing); len(missing) > 0 {
		p.note("The file has no rent for %s, so the average rent there will not change.", someOf(missing))
	}
}
