package intake

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// hostName is a name as a lead may shorten it.
type hostName struct {
	words    []string // folded, without titles
	hasTitle bool
}

var nameTitles = wordSet("mr mrs ms miss mx dr prof sister rev the family")

func hostNameOf(name string) hostName {
	var n hostName
	for word := range strings.FieldsSeq(written.Fold(name)) {
		if nameTitles[word] {
			n.hasTitle = true
		} else if word != "and" {
			n.words = append(n.words, word)
		}
	}
	return n
}

// isShort is true of "Frances", "Mrs Hill" and "Margaret H".
func (n hostName) isShort() bool {
	return len(n.words) < 2 || len(n.words[0]) == 1 || len(n.words[len(n.words)-1]) == 1
}

// nameFit is how well 2 names match, from worst to best.
type nameFit uint8

const (
	otherName   nameFit = iota
	similarName         // a slip or a pet name apart
	shortName
	sameName
)

func (n hostName) fit(o hostName) nameFit {
	if len(n.words) == 0 || len(o.words) == 0 {
		return otherName
	}
	if slices.Equal(slices.Sorted(slices.Values(n.words)), slices.Sorted(slices.Values(o.words))) {
		return sameName
	}
	if n.abbreviates(o) || o.abbreviates(n) {
		return shortName
	}
	if n.isShort() || o.isShort() {
		return otherName
	}

	given, family := n.words[0], n.words[len(n.words)-1]
	otherGiven, otherFamily := o.words[0], o.words[len(o.words)-1]
	hasSimilarGiven := family == otherFamily && (nearly(given, otherGiven) || slices.Contains(o.words, given) || slices.Contains(n.words, otherGiven))
	hasSimilarFamily := given == otherGiven && written.AtMostSlip(family, otherFamily)
	if hasSimilarGiven || hasSimilarFamily {
		return similarName
	}
	return otherName
}

func (n hostName) abbreviates(full hostName) bool {
	if !n.isShort() || len(full.words) < 2 {
		return false
	}
	given, family := full.words[0], full.words[len(full.words)-1]
	if len(n.words) == 1 {
		return n.words[0] == family || n.words[0] == given && !n.hasTitle
	}
	starts := func(word, short string) bool {
		return word == short || len(short) == 1 && strings.HasPrefix(word, short)
	}
	return starts(given, n.words[0]) && starts(family, n.words[len(n.words)-1])
}

// likeness is how one row's host compares with a known one.
type likeness struct {
	name             nameFit
	email            agreement
	contact, address agreement
}

func (h *trackedHost) likeness(d hostDetails) likeness {
	var l likeness
	name := hostNameOf(d.name)
	for _, known := range h.names {
		l.name = max(l.name, name.fit(known))
	}

	l.email = compareDetail(h.email, d.email)
	phone := compareDetail(lastDigits(h.phone), lastDigits(d.phone))
	l.contact = max(l.email, phone)
	if l.email == agrees || phone == agrees {
		l.contact = agrees
	}
	for _, home := range h.homes {
		if l.address != agrees {
			l.address = cmp.Or(home.compare(d.home), l.address)
		}
	}
	return l
}

// isSame and isInDoubt decide who is who. One name is 2 hosts if both contact and address differ.
func (l likeness) isSame() bool {
	hasProof := l.contact == agrees || l.address == agrees
	hasConflict := l.contact == differs || l.address == differs
	return !hasConflict && (l.name >= shortName || l.name == similarName && hasProof)
}

func (l likeness) isInDoubt() bool {
	areBothOther := l.contact == differs && l.address == differs
	isOtherSpelling := l.name == similarName && (l.contact == differs || l.address == differs)
	return l.email == agrees || l.name != otherName && !areBothOther && !isOtherSpelling
}

// resembles is wider, because a new spelling must not escape a stop.
func (l likeness) resembles() bool {
	return l.name != otherName || l.contact == agrees || l.address == agrees
}
