package rentcap

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rooms"
)

// Change is what a coordinator wants to change about the cap. The fields apply in this order.
type Change struct {
	From    core.Date
	Percent int // zero keeps it

	AllAreas bool  // add or restore the areas that the cap lacks
	BuiltIn  bool  // go back to the built-in estimates, replacing entered averages too
	Newer    bool  // replace older estimates with the built-in ones, and keep entered averages
	File     *File // published rates or local averages
	// ReplaceEntered lets published rates replace averages that a coordinator entered or raised.
	ReplaceEntered bool
	Raise          float64 // every average, in per cent
	Averages       []Average

	Bills     *core.Pence // added to the average for a rent with bills; nil keeps it
	HomesOnly *bool       // nil keeps it

	Source string // of the new figures; needed unless they are from an official file
}

// Average is a weekly rent without bills, entered by a coordinator.
type Average struct {
	Area string
	Week core.Pence
	New  bool // add the area if the cap lacks it; otherwise an unknown name is a typing mistake
}

// Difference is an area whose weekly cap would change. Old is zero for a new area.
type Difference struct {
	Area     string
	Old, New core.Pence
}

// Proposal is a new version of the cap, and how it differs from the version that it follows.
type Proposal struct {
	Cap         rooms.SetCap
	Differences []Difference // local areas first
	Skipped     []string     // why rows of the file were not used
	Notes       []string
	Older       string // warns that the file is older than the figures in use
	NeedsSource bool   // it cannot be saved until [Change.Source] is given

	ref   *assets.Reference
	areas map[string]core.CapArea
}

// CheckSource refuses new figures that have no source.
func (p *Proposal) CheckSource() error {
	if p.NeedsSource {
		return invalid("source", "Enter the source of the new figures. Hosts will see this next to the rent cap.")
	}
	return nil
}

// Decide implements [command.Command].
func (p *Proposal) Decide(v command.View) ([]core.Draft, error) {
	if err := p.CheckSource(); err != nil {
		return nil, err
	}
	return p.Cap.Decide(v)
}

// Propose works out a change. The versions are in the order of [query.Queries.CapPolicies], latest first.
func Propose(ref *assets.Reference, versions []rooms.CapPolicy, c Change) (*Proposal, error) {
	p := &Proposal{Cap: FirstCap(ref, c.From), ref: ref, areas: map[string]core.CapArea{}}
	var base rooms.CapPolicy
	if later := slices.IndexFunc(versions, func(v rooms.CapPolicy) bool { return v.From <= c.From }); later >= 0 {
		if later > 0 {
			p.note("Another rent cap is due to start on %s. It will not include this change. "+
				"To include it, make the same change again with that start date.",
				versions[later-1].From.Long())
		}
		base, versions = versions[later], versions[later+1:]
		maps.Copy(p.areas, base.Areas)
	}
	p.Cap.Percent, p.Cap.Source = cmp.Or(c.Percent, base.Percent, p.Cap.Percent), cmp.Or(base.Source, builtinSource)
	if c.AllAreas {
		p.restoreAreas(&base.Cap, versions)
	}
	p.takeBuiltIn(c, len(base.Areas) == 0)
	if err := p.applyFile(c); err != nil {
		return nil, err
	}
	if err := p.raiseAll(c); err != nil {
		return nil, err
	}
	if err := p.enterAverages(c); err != nil {
		return nil, err
	}
	if err := p.setServices(c, &base.Cap); err != nil {
		return nil, err
	}
	p.Cap.Areas = sortedAreas(p.areas)
	p.setScope(c, &base.Cap)
	next := p.Policy()
	names, _ := ref.AreasLocalFirst(p.areaNames())
	for _, name := range names {
		old, _, _ := base.Limit(name)
		if limit, _, _ := next.Limit(name); limit != old {
			p.Differences = append(p.Differences, Difference{name, old, limit})
		}
	}
	return p, nil
}

// Policy returns the new version as it would be shown.
func (p *Proposal) Policy() rooms.CapPolicy {
	next := core.Cap{Percent: p.Cap.Percent, From: p.Cap.From, Areas: p.areas, Services: p.Cap.Services, HomesOnly: p.Cap.HomesOnly}
	return rooms.CapPolicy{Cap: next, Source: p.Cap.Source}
}

func (p *Proposal) areaNames() []string { return slices.Sorted(maps.Keys(p.areas)) }

func (p *Proposal) note(format string, args ...any) {
	p.Notes = append(p.Notes, fmt.Sprintf(format, args...))
}

// restoreAreas undoes the work of an older program, which keeps 20 areas and resets their averages.
func (p *Proposal) restoreAreas(base *core.Cap, earlier []rooms.CapPolicy) {
	first := true
	for _, version := range earlier {
		if !hasLostAreas(base, &version.Cap) {
			continue
		}
		for name, area := range version.Areas {
			now, ok := p.areas[name]
			wasReset := first && rooms.IsAverageFrozen(now) && (!rooms.IsAverageFrozen(area) || area.Effective > now.Effective)
			if !ok || wasReset {
				p.areas[name] = area
			}
		}
		if first {
			p.addSources(strings.Split(version.Source, "\n")...)
		}
		first = false
	}
}

// takeBuiltIn uses the built-in estimates where the change asks for them, and nowhere else.
func (p *Proposal) takeBuiltIn(c Change, first bool) {
	updated := c.BuiltIn
	for _, builtin := range p.Cap.Areas {
		now, ok := p.areas[builtin.Area]
		if !ok && (first || c.AllAreas) || ok && (c.BuiltIn || c.Newer && !isEntered(now) && isOlder(now, builtin)) {
			p.areas[builtin.Area], updated = builtin, updated || ok
		}
	}
	if updated {
		p.addSources("From " + p.Cap.From.Long() + ", the built-in estimates apply. " + builtinSource)
		if slices.Equal(sortedAreas(p.areas), p.Cap.Areas) {
			p.Cap.Source = builtinSource // no area rests on an earlier source
		}
		p.note("In reports of savings, existing bookings keep their earlier average. So does a listed room, until its rent is changed.")
	}
}

// noteAreas adds a note that names some areas, if there are any.
func (p *Proposal) noteAreas(format string, areas []string) {
	if areas, _ = p.ref.AreasLocalFirst(areas); len(areas) > 0 {
		p.note(format, someOf(areas))
	}
}

func (p *Proposal) raiseAll(c Change) error {
	if c.Raise == 0 {
		return nil
	}
	if !(c.Raise > 0 && c.Raise <= 100) { // also refuses NaN
		return invalid("raise", "The increase must be more than 0%% and no more than 100%%.")
	}
	for name, area := range p.areas {
		raised := math.Round(float64(area.Average) * (100 + c.Raise) / 100)
		p.areas[name] = core.CapArea{Area: name, Average: core.Pence(raised)}
	}
	return p.credit(fmt.Sprintf("All averages raised by %g%%", c.Raise), c.Source)
}

// Weekly rents outside this range are typing mistakes, such as pounds given as pence.
const leastAverage, mostAverage = core.Pence(20_00), core.Pence(1000_00)

func (p *Proposal) enterAverages(c Change) error {
	if len(c.Averages) == 0 {
		return nil
	}
	known := append(p.areaNames(), p.ref.Areas()...)
	var entered []string
	for _, average := range c.Averages {
		name, ok := region.AreaNamed(known, average.Area)
		switch {
		case written.Fold(name) == "" || !utf8.ValidString(name) || strings.ContainsFunc(name, unicode.IsControl):
			return invalid("area", "Enter the name of the rental area on one line.")
		case !ok && !average.New:
			return region.UnknownArea(p.areaNames(), name)
		case average.Week < leastAverage || average.Week > mostAverage:
			return invalid("average", "The average rent for %.80s must be between %s and %s a week. You entered %s.", name, leastAverage, mostAverage, average.Week)
		}
		p.areas[name], entered, known = core.CapArea{Area: name, Average: average.Week}, append(entered, name), append(known, name)
	}
	return p.credit("Local averages for "+someOf(entered), c.Source)
}

// credit adds the source of new figures. Earlier sources stay, because other areas still rest on them.
func (p *Proposal) credit(figures, source string) error {
	source = strings.Join(strings.Fields(source), " ")
	if utf8.RuneCountInString(source) > core.MaxLine {
		return invalid("source", "The source must be %d characters or fewer.", core.MaxLine)
	}
	p.NeedsSource = p.NeedsSource || source == ""
	p.addSources(fmt.Sprintf("%s from %s: %s.", figures, p.Cap.From.Long(), strings.TrimSuffix(source, ".")))
	return nil
}

// addSources drops the oldest lines when the text is full. Earlier versions of the cap still show them.
func (p *Proposal) addSources(added ...string) {
	lines := slices.DeleteFunc(strings.Split(p.Cap.Source, "\n"), func(line string) bool { return slices.Contains(added, line) })
	lines = append(lines, added...)
	for utf8.RuneCountInString(strings.Join(lines, "\n")) > core.MaxProse {
		lines = lines[1:]
	}
	p.Cap.Source = strings.Join(lines, "\n")
}

// someOf names the first few areas and counts the rest.
func someOf(areas []string) string {
	const named = 5
	if len(areas) <= named {
		return strings.Join(areas, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(areas[:named], ", "), len(areas)-named)
}

func invalid(field, format string, args ...any) error {
	return core.Errorf(core.Invalid, format, args...).On(field)
}
