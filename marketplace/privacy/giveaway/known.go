package giveaway

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// Known is what a host has told Settle in private. It finds what no pattern can, such as the name of a house.
type Known struct{ Address, DoorNotes string }

// KnownOf returns as much as this computer can decrypt.
func KnownOf(v command.View, room *core.Room) (Known, error) {
	listed, err := room.Opened(v.Opened)
	if err != nil {
		return Known{}, err
	}
	known := Known{DoorNotes: listed[core.FieldDoorNotes]}
	home, err := v.Home(room.Facts.Home)
	if core.CodeOf(err) == core.NotFound {
		return known, nil
	}
	if err != nil {
		return Known{}, err
	}
	opened, err := v.Opened(home.Last)
	if err != nil {
		return Known{}, err
	}
	known.Address = opened[core.FieldAddress]
	return known, nil
}

// A phrase is found as whole words, whatever their case and punctuation.
type phrase struct {
	text  string
	least int // how many of its first words are enough; 0 means all
}

// doorPhrases leaves out a note such as "bell" or "N/A", which tells nobody how to get in.
func (k Known) doorPhrases() []phrase {
	notes := strings.TrimSpace(k.DoorNotes)
	if len(notes) <= len("N/A") || !strings.ContainsAny(notes, " "+digits) {
		return nil
	}
	return []phrase{{text: notes}}
}

var (
	partOfBuilding = regexp.MustCompile(`(?i)^(\w+ floor )?(` + flats + `|room)( \w?\d+\w?| \w)?(, *|\s+|$)|^(the )?annexe? *(, *|$)`)
	numberAlone    = regexp.MustCompile(`(?i)(^|, *)(?:no\.? )?(\d+[a-h]?)[, ]+`)
)

// addressPhrases returns the lines that tell a house from its neighbours.
func (k Known) addressPhrases() (all []phrase) {
	if k.Address == "" {
		return nil
	}
	address := partOfBuilding.ReplaceAllString(strings.ReplaceAll(k.Address, "\n", ","), "")
	lines := strings.Split(numberAlone.ReplaceAllString(address, "$1$2 "), ",")
	for i, line := range lines {
		words := strings.Fields(written.Fold(line))
		isNumbered := len(words) > 1 && isDigit(words[0][0])
		aboveStreet := i+1 < len(lines) && namesRoad(lines[i+1])
		switch {
		case isNumbered: // the town may follow without a comma
			name := slices.IndexFunc(words[1:], func(word string) bool { return len(word) > len("the") })
			if name < 0 {
				name = len(words) - 2
			}
			all = append(all, phrase{line, name + 2})
		case i == 0 && (len(words) > 1 || aboveStreet): // any other single word may be a town
			all = append(all, phrase{text: line})
		}
	}
	return all
}

// word is a folded word, and its place in a text.
type word struct {
	folded   string
	from, to int
}

func wordsIn(text string) (all []word) {
	isGap := func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) && c != '\'' && c != '’' }
	end := 0
	for typed := range strings.FieldsFuncSeq(text, isGap) {
		from := end + strings.Index(text[end:], typed)
		end = from + len(typed)
		all = append(all, word{written.Fold(typed), from, end})
	}
	return all
}

// hide replaces the phrase in a text, and appends what it replaced to found.
func (p phrase) hide(text string, found []string) (string, []string) {
	wanted, words := wordsIn(p.text), wordsIn(text)
	var out strings.Builder
	done := 0
	for i, first := range words {
		n := commonStart(words[i:], wanted)
		isEnough := n == len(wanted) || p.least > 0 && n >= p.least
		if n == 0 || !isEnough || first.from < done {
			continue
		}
		detail := text[first.from:words[i+n-1].to]
		if strings.Contains(detail, "\n") && !strings.Contains(p.text, "\n") {
			continue
		}
		if strings.Contains(detail, "(") && strings.HasPrefix(text[first.from:], detail+")") {
			detail += ")"
		}
		out.WriteString(text[done:first.from] + guests.RemovedMark)
		done, found = first.from+len(detail), append(found, detail)
	}
	return out.String() + text[done:], found
}

func commonStart(a, b []word) (n int) {
	for n < min(len(a), len(b)) && a[n].folded == b[n].folded {
		n++
	}
	return n
}

// MayNumberHouse reports whether a text has a number before a name, as in "22 Kingsway". Only [Known] can confirm it.
func MayNumberHouse(text string) bool {
	afterNumber := false
	for word := range strings.FieldsSeq(text) {
		if afterNumber && 'A' <= word[0] && word[0] <= 'Z' && !notAName.MatchString(" "+word+" ") {
			return true
		}
		afterNumber = isDigit(word[0]) && len(strings.Trim(word, digits+",")) <= 1 && !strings.HasSuffix(word, ".")
	}
	return false
}

// InReference reports whether a room's sealed reference is its private title, and so gives away the home.
func InReference(sealed map[core.Field]string) bool {
	reference := sealed[core.FieldReference]
	return reference != "" && reference == sealed[rooms.FieldPrivateTitle]
}
