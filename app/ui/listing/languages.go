package listing

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
)

// maxLanguages is how many languages are offered at a time.
const maxLanguages = 8

// Languages offers the languages that match a text, without those that are chosen.
func Languages(ref *assets.Reference, typed string, chosen []string) []xwidget.Option {
	var all []xwidget.Option
	for _, l := range ref.FindLanguages(typed) {
		if len(all) < maxLanguages && !slices.Contains(chosen, l.Code) {
			all = append(all, xwidget.Option{Value: l.Code, Label: l.Name})
		}
	}
	return all
}

// ChosenLanguages shows each language with a button that removes it. set receives a new list of those that are left.
func ChosenLanguages(ref *assets.Reference, codes []string, set func([]string)) (all []fyne.CanvasObject) {
	for i, code := range codes {
		name := ref.LanguageNames(code)
		remove := xwidget.NewGlyphButton(look.IconClose, "Remove "+name, func() { set(slices.Concat(codes[:i], codes[i+1:])) })
		all = append(all, xwidget.Row(0, xwidget.NewLine(xwidget.Body, name), remove))
	}
	return all
}

// LanguagesField edits a list of language codes. It replaces the list and never changes it in place.
func LanguagesField(ref *assets.Reference, label string, codes *[]string) fyne.CanvasObject {
	chosen, box := xwidget.Flow(look.Space16), xwidget.VBox(look.Space8)
	var set func([]string)
	set = func(to []string) {
		*codes, chosen.Objects, chosen.Hidden = to, ChosenLanguages(ref, to, set), len(to) == 0
		box.Refresh()
	}
	var input *xwidget.Lookup
	input = xwidget.NewLookup("Add a language", func(typed string) []xwidget.Option { return Languages(ref, typed, *codes) }, func(o xwidget.Option) {
		if o.Value != "" && !slices.Contains(*codes, o.Value) {
			input.SetChosen(xwidget.Option{})
			set(append(slices.Clone(*codes), o.Value))
		}
	})
	box.Objects = []fyne.CanvasObject{xwidget.NewField(label, "", input), chosen}
	set(*codes)
	return box
}
