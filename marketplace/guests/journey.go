package guests

import (
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// HelpLabel names one of [arrivals.HelpKinds].
func HelpLabel(kind string) string {
	if k, err := core.ParseOfferKind(kind); err == nil {
		return k.Label()
	}
	return kind
}

// Answers is the questionnaire, as far as it can be read here.
type Answers struct {
	Given bool
	Buddy core.Wish
	Texts map[core.Field]string
}

// Help returns the kinds of help wanted.
func (a Answers) Help() []string {
	return strings.Fields(strings.ReplaceAll(a.Texts[core.FieldHelp], ",", " "))
}

// MatchesBy reports whether the newcomer asked for [MatchByLanguage] or [MatchByOrigin].
func (a Answers) MatchesBy(wish string) bool {
	return slices.Contains(strings.Split(a.Texts[core.FieldMatchBy], ","), wish)
}

// HelpWords names the kinds of help wanted.
func (a Answers) HelpWords() string {
	help := a.Help()
	for i, kind := range help {
		help[i] = HelpLabel(kind)
	}
	return strings.Join(help, ", ")
}

// MatchByWords turns the text of [core.FieldMatchBy] into words that follow "a volunteer who".
var MatchByWords = strings.NewReplacer(",", " and ", MatchByLanguage, "speaks their language", MatchByOrigin, "also moved to the UK")

// Pairs is each question's label followed by its answer, which may be empty.
func (a Answers) Pairs() []string {
	return []string{
		"Wants a buddy", a.Buddy.Label(), "How to get in touch", a.Texts[core.FieldContactBy], "Help wanted", a.HelpWords(),
		"Who is coming with them", a.Texts[core.FieldCompanions], "Reasons for coming", a.Texts[core.FieldMotives], "Worries", a.Texts[core.FieldWorries],
		"Would like a volunteer who", MatchByWords.Replace(a.Texts[core.FieldMatchBy]),
	}
}

// ReadAnswers merges the answers. The later one counts, question by question.
func ReadAnswers(l *core.JourneyLog, open core.Opener) (Answers, error) {
	all := Answers{Given: len(l.Answers) > 0, Buddy: l.Buddy, Texts: map[core.Field]string{}}
	for _, o := range l.Answers {
		fields, err := l.Read(open, o.Ref)
		if err != nil {
			return all, err
		}
		maps.Copy(all.Texts, fields)
	}
	return all, nil
}

// What a newcomer can ask Settle to take into account when it suggests volunteers.
const (
	MatchByLanguage = "language"
	MatchByOrigin   = "abroad"
)

// JourneyLasts is how many days after the landing a journey stops.
const JourneyLasts = 366

// OpenNothing is a [core.Opener] that decrypts nothing.
func OpenNothing(core.Ref) (map[core.Field]string, error) { return nil, nil }
