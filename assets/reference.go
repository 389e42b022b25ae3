package assets

import (
	"io/fs"
	"slices"
	"sync"
)

// The files in reference/.
const (
	organisationsFile = "organisations.csv"
	sitesFile         = "sites.csv"
	airportsFile      = "airports.csv"
	outcodesFile      = "outcodes.csv"
	rentalAreasFile   = "rental_areas.csv"
	outcodeAreaFile   = "outcode_area.csv"
	rulesFile         = "uk_rules.csv"
	staffGroupsFile   = "staff_groups.csv"
	languagesFile     = "languages.csv"
)

// Reference is a validated set of reference tables with their indexes. It
// never changes after it is built and may be used from several goroutines.
// Slices that its methods return belong to the caller.
type Reference struct {
	notes map[string][]string // by file

	organisations []Organisation
	sites         []Site
	airports      []Airport
	outcodes      []outcodeCentre
	rents         []AreaRent           // by area, then by date
	guesses       map[string]AreaGuess // by outcode
	areas         []string             // sorted
	rules         []Rule
	groups        []StaffGroup
	languages     []Language

	organisationAt map[string]int
	siteAt         map[string]int
	outcodeAt      map[string]int
	areaRents      map[string][]AreaRent // by folded area name
	languageAt     map[string]int
	languageNamed  map[string]Language
	staffWords     []staffWord

	local    Local // see With
	ownSites func() []Site
	places   func() *placeIndex
}

var builtin = sync.OnceValues(func() (*Reference, error) {
	files, err := builtinFiles()
	if err != nil {
		return nil, err
	}
	return load(files)
})

// Builtin returns the reference data that the product carries. It is read
// once; every call returns the same Reference. Surrey counts as local in it, and
// [Reference.With] gives another system its view.
func Builtin() (*Reference, error) { return builtin() }

// load reads and checks every table, and builds the indexes.
func load(files fs.FS) (*Reference, error) {
	p := &Problems{}
	r := &Reference{notes: map[string][]string{}}
	for _, t := range []struct {
		file    string
		columns []string
		read    func(*table)
	}{
		{organisationsFile, organisationColumns, r.readOrganisations},
		{sitesFile, siteColumns, r.readSites},
		{airportsFile, airportColumns, r.readAirports},
		{outcodesFile, outcodeColumns, r.readOutcodes},
		{rentalAreasFile, rentColumns, r.readRents},
		{outcodeAreaFile, guessColumns, r.readGuesses},
		{rulesFile, ruleColumns, r.readRules},
		{staffGroupsFile, staffColumns, r.readStaffGroups},
		{languagesFile, languageColumns, r.readLanguages},
	} {
		parsed := readTable(files, t.file, t.columns, p)
		if parsed == nil {
			continue
		}
		if len(parsed.rows) == 0 {
			p.add(t.file, 0, "", "The file has headings but no rows. Add some rows")
			continue
		}
		r.notes[t.file] = parsed.notes
		t.read(parsed)
	}
	if err := p.err(); err != nil {
		return nil, err
	}
	r.local.Organisations = r.SystemOf(SurreyBoard)
	r.indexOnDemand()
	return r, nil
}

// Notes returns what the head of a table's file says of its source and
// quality, one sentence or paragraph a line; none for a file without notes.
func (r *Reference) Notes(file string) []string { return slices.Clone(r.notes[file]) }
