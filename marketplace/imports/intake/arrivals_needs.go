package intake

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// needWords maps phrases to needs. The whole phrase must occur in the text.
var needWords = []struct {
	words string
	need  core.Needs
}{
	{"step free", core.NeedStepFree},
	{"wheelchair", core.NeedStepFree},
	{"ground floor", core.NeedStepFree},
	{"no stairs", core.NeedStepFree},
	{"no steps", core.NeedStepFree},
	{"vegetarian", core.NeedVegetarianKitchen},
	{"vegan", core.NeedVegetarianKitchen},
	{"halal", core.NeedHalalKitchen},
	{"women only", core.NeedWomenOnly},
	{"female only", core.NeedWomenOnly},
	{"all female", core.NeedWomenOnly},
	{"females only", core.NeedWomenOnly},
	{"ladies only", core.NeedWomenOnly},
	{"all women", core.NeedWomenOnly},
	{"female household", core.NeedWomenOnly},
	{"partner", core.NeedCouple},
	{"spouse", core.NeedCouple},
	{"husband", core.NeedCouple},
	{"wife", core.NeedCouple},
	{"couple", core.NeedCouple},
	{"child", core.NeedChildren},
	{"children", core.NeedChildren},
	{"kids", core.NeedChildren},
	{"baby", core.NeedChildren},
	{"parking", core.NeedParking},
	{"own bathroom", core.NeedOwnBathroom},
	{"private bathroom", core.NeedOwnBathroom},
	{"ensuite", core.NeedOwnBathroom},
	{"en suite", core.NeedOwnBathroom},
	{"quiet", core.NeedQuiet},
}

var (
	// negations are words that negate a need.
	negations = wordSet("no not non none without nil zero 0 isnt doesnt dont never neither nor")
	// doubts are words with which a need is not certain.
	doubts = wordSet("later maybe may might possibly perhaps unless unsure if tbc tbd stay stays staying remain remains home yet but except")
	// joins may occur between a negation and the need.
	joins = wordSet("or nor any a an the need needs needed required requires require for with have has does is are of own and")
)

const (
	animals = `(?:pet|cat|dog|animal)s?(?: (?:hair|fur|dander))?(?: (?:and |or )?(?:pet|cat|dog|animal)s?)*`
	smoke   = `(?:cigarette |tobacco )?smok(?:e|ing|ers?)`
	avoids  = `(?:(?:allergic|allergy|allergies|sensitive|afraid|scared|frightened|fear|phobia)(?: to| of)?|(?:cannot|cant|can t) (?:live|stay) with)`
	several = `(\d{1,2}|one|two|three|four|five|six|seven|eight)`
	countOf = `(?: how many| total| number| no)?(?: of)?` // from a heading: "2 Number of children"
)

// avoidances find what a home must not have. They are read first, because their "no" does not negate the need.
var avoidances = []struct {
	words *regexp.Regexp
	need  core.Needs
}{
	{
		regexp.MustCompile(`\bno (?:` + animals + ` (?:or|and) ` + smoke + `|` + smoke + ` (?:or|and) ` + animals + `)\b`),
		core.NeedNoPets | core.NeedNoSmoking,
	},
	{avoiding(animals), core.NeedNoPets},
	{avoiding(smoke), core.NeedNoSmoking},
}

func avoiding(what string) *regexp.Regexp {
	return regexp.MustCompile(`\b(?:` + what + ` (?:free|allergy|allergies|phobia)|(?:` + avoids + `|no|non|without|nobody) ?` + what + `s?)\b`)
}

var (
	// noAllergy finds "no pet allergies" and "not allergic to cats".
	noAllergy = regexp.MustCompile(`^(no|not|nil)( known)?( pet| cat| dog| animal| food)? (allerg(y|ies)|(allergic to|afraid of) \w+)$|^nkd?a$`)
	// The numbers in a family: its children, its other dependants, and all of its people.
	childCount     = regexp.MustCompile(`\b(?:` + several + countOf + `(?: young| small)? (?:child|children|kids?|sons?|daughters?|baby|babies)|(?:children|kids) x ?(\d)|twins)\b`)
	dependantCount = regexp.MustCompile(`\b` + several + countOf + ` depend[ae]nts?\b`)
	adultCount     = regexp.MustCompile(`\b` + several + ` adults?\b`)
	familyCount    = regexp.MustCompile(`\b(?:(?:family|party) of ` + several + `|` + several + countOf + ` (?:people|persons|(?:family|party) size))\b`)
	numberWords    = []string{"zero", "one", "two", "three", "four", "five", "six", "seven", "eight"}

	// aroundNeeds are the words that add nothing to a need. Any other word may be a further need.
	aroundNeeds = wordSet("a an the and or with for of by to in is are has have her his their my yes y true please only plus also " +
		"need needs needed require requires required prefer prefers preferred preference would like wants must be will " +
		"arrives arriving coming comes travelling traveling accompanied accompanying bringing brings " +
		"kitchen food diet meals home house household accommodation room flat access user space car day environment")
)

// family is the numbers of people that a text gives. Each is zero if it is not given.
type family struct{ children, dependants, adults, everyone int }

// read removes the numbers of people from a folded text, and adds them up.
func (f *family) read(said string) string {
	for _, c := range []struct {
		words *regexp.Regexp
		sum   *int
	}{{childCount, &f.children}, {dependantCount, &f.dependants}, {adultCount, &f.adults}, {familyCount, &f.everyone}} {
		for _, found := range c.words.FindAllStringSubmatch(said, -1) {
			number := cmp.Or(strings.Join(found[1:], ""), "two") // twins
			n, err := strconv.Atoi(number)
			if err != nil {
				n = slices.Index(numberWords, number)
			}
			*c.sum += n
		}
		said = c.words.ReplaceAllString(said, "")
	}
	return said
}

// size returns how many people need a bed, including the recruit.
func (f *family) size(needs core.Needs) int {
	adults := (needs & core.NeedCouple).Heads(max(f.adults, 1))
	if needs&core.NeedChildren != 0 {
		adults += max(f.children, 1)
	}
	return max(adults, 1+f.dependants, f.everyone)
}

// needs parses an arrival's needs. It returns unknown or uncertain parts unchanged, so that nothing is lost. "No
// partner" gives no need.
func needs(text string) (all core.Needs, unknown []string) {
	var people family
	for part := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(",;\n/|", r) }) {
		part = strings.TrimSpace(part)
		found, understood := readNeed(part, &people)
		if all |= found; !understood {
			unknown = append(unknown, part)
		}
	}
	if people.children > 0 {
		all |= core.NeedChildren
	}
	size := people.size(all)
	if size > core.MaxFamily {
		unknown = append(unknown, "room for "+strconv.Itoa(size)+" people")
	}
	return all.WithFamily(size), unknown
}

// readNeed reads one item of a list of needs. It can find a need and still not understand all of the item.
func readNeed(part string, people *family) (all core.Needs, understood bool) {
	said := written.Fold(part)
	switch {
	case said == "", written.NoName(part), said == "none required", said == "none known", noAllergy.MatchString(said):
		return 0, true
	case core.IsVolunteerWish(part) && needsIn(said) == core.NeedWomenOnly && !strings.Contains(said, " and "):
		return 0, false // "female only buddy" says nothing about a home
	case hasWord(strings.Fields(said), doubts) && !certainWithHome.MatchString(said):
		return 0, false
	}
	rest := people.read(said)
	for _, a := range avoidances {
		if a.words.MatchString(rest) && affirms(part, a.words) {
			all, rest = all|a.need, a.words.ReplaceAllString(rest, "")
		}
	}
	words := strings.Fields(rest)
	found, turned := needsIn(strings.Join(words, " ")), hasWord(words, negations)
	switch {
	case found == 0:
		return all, turned && len(words) == 1 || rest != said && onlyNeeds(words)
	case !turned || found == core.NeedStepFree && strings.HasPrefix(said, "no st"):
		return all | found, onlyNeeds(words)
	case negatesOther(words):
		return all | found, false
	}
	return all, negatesAll(words)
}

// certainWithHome finds the phrases in which "home" is the one wanted, and not the one where somebody stays behind.
var certainWithHome = regexp.MustCompile(`^(needs? |prefers? |wants )?(a )?((\w+ (free|only)|(no|non) ?smoking|quiet) home|home with(out| no) \w+)( preferred| needed| required| please)?$`)

// onlyNeeds reports whether some words say nothing but known needs.
func onlyNeeds(words []string) bool {
	rest := " " + strings.Join(words, " ") + " "
	for _, w := range needWords {
		rest = strings.ReplaceAll(rest, " "+w.words+" ", " ")
	}
	return !slices.ContainsFunc(strings.Fields(rest), func(w string) bool { return !aroundNeeds[w] })
}

// needsIn returns the needs whose phrases occur in a folded text.
func needsIn(said string) (found core.Needs) {
	for _, w := range needWords {
		if strings.Contains(" "+said+" ", " "+w.words+" ") {
			found |= w.need
		}
	}
	return found
}

// negatesOther reports whether a negation comes after the needs and applies to something else: "vegetarian, no beef".
func negatesOther(words []string) bool {
	i := slices.IndexFunc(words, func(w string) bool { return negations[w] })
	return i > 0 && i+1 < len(words) && needsIn(strings.Join(words[i+1:], " ")) == 0
}

// negatesAll reports whether a text certainly negates all its needs: "no partner or children", "children: none". "no
// partner and two children" is ambiguous.
func negatesAll(words []string) bool {
	if negations[words[len(words)-1]] && !slices.ContainsFunc(words[:len(words)-1], func(w string) bool { return negations[w] || w == "and" }) {
		return true
	}
	if !negations[words[0]] {
		return false
	}
	and, turned := false, true
	for _, w := range words[1:] {
		switch {
		case w == "and":
			and, turned = true, false
		case negations[w]:
			turned = true
		case and && !turned && !joins[w] && needsIn(w) != 0:
			return false
		case w != "" && w[0] >= '1' && w[0] <= '9':
			return false
		}
	}
	return true
}
