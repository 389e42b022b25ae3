package assets

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

var languageColumns = []string{"code", "name"}

// Language is a language that people speak.
type Language struct {
	Code string // BCP 47 language subtag, lower case, as "ml"
	Name string // in English, as "Malayalam"
}

// Languages returns every language, sorted by name.
func (r *Reference) Languages() []Language { return slices.Clone(r.languages) }

// Language returns the language of a code; of a longer tag as "pt-BR", that of
// its first part. Case does not matter.
func (r *Reference) Language(code string) (Language, bool) {
	code = strings.ToLower(strings.TrimSpace(code))
	if i := strings.IndexAny(code, "-_"); i >= 0 {
		code = code[:i]
	}
	i, ok := r.languageAt[code]
	if !ok {
		return Language{}, false
	}
	return r.languages[i], true
}

// LanguageNamed returns the language with the English name, or one of the
// names in brackets, without regard to case and accents.
func (r *Reference) LanguageNamed(name string) (Language, bool) {
	l, found := r.languageNamed[foldBounded(name)]
	return l, found
}

// byFoldedName gives a name that 2 languages share to the first.
func byFoldedName(languages []Language) map[string]Language {
	named := map[string]Language{}
	for _, l := range slices.Backward(languages) {
		first, second, _ := strings.Cut(strings.TrimSuffix(l.Name, " Chinese"), "(") // people say "Mandarin"
		for _, name := range []string{l.Name, first, second} {
			named[written.Fold(name)] = l
		}
	}
	delete(named, "")
	return named
}

// FindLanguages returns the languages whose name holds the words of a text, or
// whose code it is, those that begin with it first; none for an empty one.
func (r *Reference) FindLanguages(q string) []Language {
	said := foldBounded(q)
	if said == "" {
		return nil
	}
	var first, others []Language
	for _, l := range r.languages {
		switch name := written.Fold(l.Name); {
		case l.Code == said || strings.HasPrefix(name, said):
			first = append(first, l)
		case written.Holds(name, said):
			others = append(others, l)
		}
	}
	return append(first, others...)
}

// readLanguages fills languages and languageAt.
func (r *Reference) readLanguages(t *table) {
	seen := make(map[string]int, len(t.rows))
	for _, x := range t.rows {
		l := Language{Code: strings.ToLower(x.code("code")), Name: x.text("name")}
		if x.unique("code", l.Code, seen) {
			seen[l.Code] = x.line
			r.languages = append(r.languages, l)
		}
	}
	slices.SortStableFunc(r.languages, func(a, b Language) int { return strings.Compare(a.Name, b.Name) })
	r.languageNamed = byFoldedName(r.languages)
	r.languageAt = make(map[string]int, len(r.languages))
	for i, l := range r.languages {
		r.languageAt[l.Code] = i
	}
}
