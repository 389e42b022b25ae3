package intake

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// names find trusts, sites, airports, languages and professions by what people call them.
type names struct {
	ref      *assets.Reference
	trusts   nameIndex
	merged   nameIndex // the system's trusts that have joined another
	boards   nameIndex
	sites    nameIndex // local ones only: many hospitals share a name, so a distant match would be a guess
	airports nameIndex
	towns    map[string][]string // the local sites in each
	areas    map[string]bool     // folded
	found    sync.Map            // nameQuery → code, because lists repeat values
}

type nameQuery struct {
	in             *nameIndex
	text, employer string
}

// Stop words: they occur in many names and distinguish none.
var (
	trustWords   = wordSet("nhs foundation trust trusts ft nhsft hospital hospitals hosp university the of and at ltd")
	boardWords   = wordSet("nhs integrated care board system icb ics the of and")
	siteWords    = wordSet("nhs hospital hospitals hosp community site the of and at main")
	airportWords = wordSet("airport london international intl terminal north south uk the at")
)

var builtinNames = sync.OnceValue(func() *names {
	ref, err := assets.Builtin()
	if err != nil {
		return &names{}
	}
	return indexNames(ref)
})

// namesIn indexes reference data; nil means the built-in data.
func namesIn(ref *assets.Reference) *names {
	if ref == nil {
		return builtinNames()
	}
	n := lastNames.Load()
	if n == nil || n.ref != ref {
		n = indexNames(ref)
		lastNames.Store(n)
	}
	return n
}

// lastNames is kept because an import reads its headings several times.
var lastNames atomic.Pointer[names]

func indexNames(ref *assets.Reference) *names {
	n := &names{ref: ref, towns: map[string][]string{}, merged: nameIndex{stopWords: trustWords}}
	n.trusts.stopWords, n.boards.stopWords, n.sites.stopWords, n.airports.stopWords = trustWords, boardWords, siteWords, airportWords
	for _, o := range n.ref.Organisations() {
		switch {
		case !o.Until.IsZero():
			if n.ref.InSystem(o.Code) && len(o.Successors) == 1 && !strings.Contains(o.Type, "ICB") {
				n.trusts.add(o.Successors[0].Code, o.Name)
				n.merged.add(o.Code, o.Name)
			}
		case strings.Contains(o.Type, "ICB"):
			n.boards.add(o.Code, o.Name)
		default:
			n.trusts.add(o.Code, append([]string{o.Name}, o.OtherNames...)...)
		}
	}
	sites, local := n.ref.SitesLocalFirst("")
	for _, s := range sites[:local] {
		n.sites.add(s.Code, s.Name)
		town, _ := n.ref.OutcodeTown(s.Postcode)
		n.towns[written.Fold(town)] = append(n.towns[written.Fold(town)], s.Code)
	}
	n.areas = map[string]bool{}
	for _, area := range n.ref.Areas() {
		n.areas[written.Fold(area)] = true
	}
	for _, a := range n.ref.Airports() {
		n.airports.add(a.Code, a.Name)
	}
	return n
}

func (n *names) lookUp(q nameQuery, candidates func(string) []string) (code string, ok bool) {
	if n.ref == nil || len(q.text) > spreadsheet.MaxHeading {
		return "", false
	}
	known, ok := n.found.Load(q)
	if !ok {
		known = onlyCandidate(q.text, candidates)
		n.found.Store(q, known)
	}
	code, _ = known.(string)
	return code, code != ""
}

// trust finds an organisation's code by its code, name, distinctive words or initials, or by the name of a site that it
// runs. The system's own organisations come first.
func (n *names) trust(text string) (string, bool) {
	return n.lookUp(nameQuery{in: &n.trusts, text: text}, func(part string) []string {
		if o, ok := n.ref.Organisation(part); ok {
			return []string{o.Code}
		}
		exact, partial := n.trusts.matches(part)
		exact = firstFound(codesWhere(exact, func(code string) bool { // trusts can share a short name
			return written.Fold(n.ref.OrganisationName(code)) == written.Fold(part)
		}), exact)
		if local := codesWhere(n.trusts.withInitials(part), n.ref.InSystem); len(local) > 0 {
			exact = codesWhere(exact, n.ref.InSystem) // BTHFT is Bolton's short name, but not in Bradford
		}
		board, partBoard := n.boards.matches(part)
		if len(board) > 0 { // "West Yorkshire" is the board, not South West Yorkshire Partnership
			partial = codesWhere(partial, func(code string) bool {
				return strings.HasPrefix(written.Fold(n.ref.OrganisationName(code)), written.Fold(part))
			})
		}
		var operators []string
		for _, code := range firstFound(n.sites.matches(part)) {
			if operator := n.operatorOf(code); n.ref.InSystem(operator) {
				operators = appendOnce(operators, operator)
			}
		}
		if part != text { // the town in "Royal Surrey, Guildford" must not name a distant trust
			exact, partial, board, partBoard = codesWhere(exact, n.ref.InSystem), codesWhere(partial, n.ref.InSystem), nil, nil
		}
		return firstFound(codesWhere(exact, n.ref.InSystem), exact, codesWhere(partial, n.ref.InSystem), board, operators, partial, partBoard)
	})
}

func (n *names) operatorOf(site string) string {
	s, _ := n.ref.Site(site)
	return s.Operator
}

func (n *names) site(text string) (string, bool) { return n.siteOf("", text) }

// siteOf finds a site by its code, its postcode or its name. It prefers the employer's sites, then the system's.
func (n *names) siteOf(employer, text string) (string, bool) {
	isEmployers := func(code string) bool { return employer != "" && n.operatorOf(code) == employer }
	isOwn := func(code string) bool { return n.ref.InSystem(n.operatorOf(code)) }
	return n.lookUp(nameQuery{&n.sites, text, employer}, func(part string) []string {
		if s, ok := n.ref.Site(part); ok {
			return []string{s.Code}
		}
		postcode := cmp.Or(postcodeWithin.FindString(text), text)
		var here []string
		for _, s := range n.ref.SitesAt(postcode) {
			here = append(here, s.Code)
		}
		if len(here) > 0 {
			name, _, _ := strings.Cut(strings.Replace(text, postcode, "", 1), ",")
			named := codesWhere(firstFound(n.sites.matches(name)), func(code string) bool { return slices.Contains(here, code) })
			// They are one place, and the tables give a trust's main hospital first.
			return firstFound(codesWhere(named, isEmployers), named, codesWhere(here, isEmployers), here)[:1]
		}
		exact, partial := n.sites.matches(part)
		if part != text && !strings.HasPrefix(text, part) && !strings.Contains(written.Fold(part), " ") {
			return nil // the town in "Oak Surgery, Leeds" is not Leeds General Infirmary
		}
		if len(partial) > 0 { // "Leeds" may mean any hospital there
			partial = append(partial, n.towns[written.Fold(part)]...)
		}
		found := firstFound(codesWhere(exact, isEmployers), codesWhere(exact, isOwn), codesWhere(partial, isEmployers),
			codesWhere(partial, isOwn), exact, partial)
		return n.distinctSites(found, postcode)
	})
}

// isGuess reports whether a text gives only part of the name of a site that the employer does not run.
func (n *names) isGuess(employer, text, code string) bool {
	site, _ := n.ref.Site(code)
	postcode, _ := assets.NormalisePostcode(cmp.Or(postcodeWithin.FindString(text), text))
	if site.Operator == employer || site.Postcode == postcode {
		return false
	}
	said, name := n.sites.distinctive(text), n.sites.distinctive(site.Name)
	return sharedWords(name, said) < len(name) && !slices.Contains(said, strings.ToLower(code))
}

// distinctSites keeps one site for each postcode. If a postcode is given, it drops sites in other districts.
func (n *names) distinctSites(codes []string, postcode string) []string {
	outcode, given := assets.Outcode(postcode)
	seen := map[string]bool{}
	return codesWhere(codes, func(code string) bool {
		s, _ := n.ref.Site(code)
		first := !seen[s.Postcode]
		seen[s.Postcode] = true
		return first && (!given || strings.HasPrefix(s.Postcode, outcode+" "))
	})
}

func (n *names) airport(text string) (string, bool) {
	return n.lookUp(nameQuery{in: &n.airports, text: text}, func(part string) []string { return firstFound(n.airports.matches(part)) })
}

// job reports whether a text names a profession.
func (n *names) job(text string) bool {
	return n.ref != nil && n.ref.StaffGroupOf(text).Code != assets.OtherStaff
}

// language returns the code of a language by its code or its name, with or without how well it is spoken.
func (n *names) language(text string) (string, bool) {
	if n.ref == nil {
		return "", false
	}
	for _, said := range []string{text, unbracketed(text), withoutWords(text, fluency)} {
		said = strings.Trim(said, " -–:.")
		if l, ok := n.ref.Language(said); ok {
			return l.Code, true
		}
		if l, ok := n.ref.LanguageNamed(said); ok {
			return l.Code, true
		}
	}
	return "", false
}

var fluency = wordSet("fluent native basic good some little mother tongue conversational intermediate advanced beginner spoken speaks")

func withoutWords(text string, drop map[string]bool) string {
	var left []string
	for w := range strings.FieldsSeq(text) {
		if !drop[strings.ToLower(strings.Trim(w, "()-–:."))] {
			left = append(left, w)
		}
	}
	return strings.Join(left, " ")
}

func (n *names) speaks(text string) bool {
	for _, part := range listed(text) {
		if _, ok := n.language(part); !ok {
			return false
		}
	}
	return text != ""
}

// listed returns the parts of a cell that lists several things.
func listed(text string) []string {
	var all []string
	for part := range strings.FieldsFuncSeq(text, func(c rune) bool { return strings.ContainsRune(",;/|&\n", c) }) {
		for part := range strings.SplitSeq(part, " and ") {
			if part = strings.TrimSpace(part); part != "" {
				all = append(all, part)
			}
		}
	}
	return all
}

// titleJob returns the staff group that the title of a list names: "Nurses, January".
func titleJob(t *Table, group func(string) (code, label string)) (said string, ok bool) {
	titles := []string{}
	for _, l := range t.LeftOut {
		if l.Line < t.HeaderLine && len(l.Text) <= spreadsheet.MaxHeading {
			titles = append(titles, l.Text)
		}
	}
	for _, title := range append(titles, t.Sheet, strings.NewReplacer("_", " ", "-", " ", ".", " ").Replace(t.Name)) {
		if code, _ := group(title); title != "" && code != assets.OtherStaff {
			return title, true
		}
	}
	return "", false
}
