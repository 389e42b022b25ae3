package intake

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// Text that is not encrypted, and claims that a guest relies on, need a heading that plainly says so, or the user's choice.

var (
	// These match folded headings.
	saysDescription = regexp.MustCompile(`^((room|property|listing|offer|short|public) )?description( of (the|your) \w+)?$|` +
		`^(please )?(describe|(tell us )?about) (the|your) (room|home)$`)
	saysOnlyWomenLive = regexp.MustCompile(`^(only women live there|all female( household)?|(female|women)( only)? household)$`)

	hostWords     = wordSet("host hosts landlord name email phone mobile lives household adults")
	questionWords = wordSet("have has there it own home house household room anyone y n yes")
)

// isPlain reports whether a column can be read as a field without asking.
func (v *vocabulary) isPlain(t *Table, column int, field string) bool {
	if v.list != "rooms" && v.list != "offers" || t.emailed && field != "women_only" || isOwnHeading(t.Header, column, field) {
		return true
	}
	heading := written.Fold(unbracketed(t.Header[column]))
	words := strings.Fields(heading)
	switch field {
	case "description", "note":
		return saysDescription.MatchString(heading)
	case "women_only": // in a list of hosts, "Women only" may just be who they take
		ofHosts := slices.ContainsFunc(t.Header, func(h string) bool {
			return hasWord(foldedWords(h), hostWords) && !v.meanings(h)["host_org"].whole
		})
		return saysOnlyWomenLive.MatchString(heading) || !ofHosts && onlyWomen.MatchString(heading) && len(words) == 2
	case "house_rules":
		return slices.Contains(words, "rules")
	case "title", "pets_in_home", "smoking_in_home", "step_free", "lock": // unlike "Property notes" or "Pets allowed"
		return !slices.ContainsFunc(words, func(w string) bool {
			return w == "allowed" || !v.words[field][w] && !fillers[w] && !littleWords[w] && !questionWords[w]
		})
	}
	return true
}

// cautionUnread explains the columns that were not plain enough to read.
func (p *Plan) cautionUnread(v *vocabulary) {
	for i, c := range p.Reading.Columns {
		if c.Field != "" || !p.Reading.samples[i].filled || p.table.NeverKept(i) != "" {
			continue
		}
		meanings, name := v.meanings(c.Heading), p.table.columnName(i)
		withheld := func(field string) bool { return meanings[field].sure > 0 && !v.isPlain(p.table, i, field) }
		switch {
		case meanings["description"].whole && withheld("description"), meanings["note"].whole && withheld("note"):
			p.unpublished = append(p.unpublished, i)
			p.caution("Settle has left out %s, because it may be private. To show it to everyone, "+
				"change its heading to “Description”.", name)
		case withheld("women_only") && hasWord(foldedWords(c.Heading), wordSet("women female females ladies gender")):
			p.caution("Settle has left out %s. If it says which hosts only take women, "+
				"change its heading to “Women guests only”.", name)
		case withheld("pets_in_home") && hasWord(foldedWords(c.Heading), wordSet("pet pets")),
			withheld("smoking_in_home") && hasWord(foldedWords(c.Heading), wordSet("smoking smokers")):
			p.caution("Settle has left out %s, because it may be a rule for guests. If it describes the home, "+
				"change its heading to “Pets” or “Smoking”.", name)
		}
	}
}

// caution adds a sentence for the top of the preview, once.
func (p *Plan) caution(format string, args ...any) {
	p.Cautions = appendOnce(p.Cautions, fmt.Sprintf(format, args...))
}

// cautionPublished points out a note that an earlier import made the description of a row's room.
func (p *Plan) cautionPublished(row *Row, title, description string) {
	for _, i := range p.unpublished {
		if note := row.Cells[i]; !saysNothing(note) && strings.Contains(description, note) {
			p.caution("The people who run the scheme can already read the text under %s in some rooms’ descriptions. "+
				"Edit those listings to remove anything private.", p.table.columnName(i))
			p.Remarks = append(p.Remarks, Remark{Text: fmt.Sprintf("Check the description of “%s” (line %d).", title, row.Line)})
		}
	}
}
