package intake

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/marketplace/imports/spreadsheet"
)

// A text file that is not Unicode is read as Windows-1252. This file tells the user when that may be wrong.

func isNotASCII(r rune) bool { return r > unicode.MaxASCII }

// spellingToCheck quotes the first words whose spelling depends on the code page.
func spellingToCheck(text string) []string {
	var words []string
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !isNotASCII(r) && !unicode.IsLetter(r) }) {
		isAccented := strings.ContainsFunc(word, isNotASCII) && strings.ContainsFunc(word, unicode.IsLetter)
		if isAccented && !strings.HasPrefix(word, "£p") { // "£pcm" is a rent
			words = appendOnce(words, spreadsheet.Short(word))
		}
		if len(words) == 3 {
			break
		}
	}
	if len(words) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("Settle has assumed that this is a Windows text file. Check the spelling of “%s”. "+
		"If any letters are wrong, save the file as .xlsx or “CSV UTF-8”.", strings.Join(words, "”, “"))}
}

// symbol is a character of Windows-1252 that is neither a letter nor punctuation that people type in names.
const symbol = `[^\x00-\x7f\x{a0}À-ÖØ-öø-ÿŠšŽžŒœŸ‘’“”´«»–—®™]`

// garbled matches what other code pages make of names. Many letters of Mac Roman become other letters or punctuation.
var garbled = regexp.MustCompile(strings.Join([]string{
	symbol + `\pL|\pL` + symbol,                 // £ukasz, Si‰n, JosÃ©
	`\pL[–—“”®™]\p{Ll}`,                         // Pe–a, Ram—n, Beno”t
	`\p{Ll}[ŽŠŒŸÊÕ]|\pL[ŽŠŒŸÊÕ]\pL?\p{Ll}`,      // JosŽ, MŸller, OÕBrien
	`\p{Ll}‘(l|\PL|$)|œ[^iu]`,                   // Zo‘, No‘l, Raœl
	`[cfrt]’(a\b|[gn])`,                         // Garc’a, Mart’nez
	`(?i:[b-df-hj-npqstv-z]š[b-df-hj-np-tv-z])`, // Bjšrn
	`\pL\x{a0}\p{Ll}`,                           // González from MS-DOS, with a no-break space for its á
	`[À-ÿ]{4}`,                                  // another alphabet
}, "|"))

// rejectGarbledNames gives a problem to each row with an accented name, once one name shows that the code page is wrong.
// The others cannot be judged alone: D’az, which was Díaz, looks like D’souza.
func (p *Plan) rejectGarbledNames(rows []*Row) {
	if !p.table.assumedWindows {
		return
	}
	var columns []int
	for key, column := range p.Reading.Mapping {
		if p.isName(fieldOf(key)) {
			columns = append(columns, column)
		}
	}
	slices.Sort(columns)
	accented, isWrong := map[int]string{}, false // by row
	for i, r := range rows {
		for _, column := range columns {
			if name := r.Cells[column]; strings.ContainsFunc(name, isNotASCII) {
				accented[i], isWrong = name, isWrong || garbled.MatchString(name)
			}
		}
	}
	if !isWrong {
		return
	}
	for i, name := range accented {
		rows[i] = new(*rows[i]) // the table may be planned again with other columns
		rows[i].Problem = fmt.Sprintf("The name “%s” may be wrong, because Settle cannot read all the letters in this file. "+
			"Save the original list as .xlsx or “CSV UTF-8”, and import it again.", spreadsheet.Short(name))
	}
}

// otherNames are the fields for people whom a row is not about.
var otherNames = wordSet("host host_name lead pastoral manager supervisor")

func (p *Plan) isName(field string) bool {
	return kindOfKey[field] == isPerson || otherNames[field] || p.one == directoryEntry && field == "title"
}
