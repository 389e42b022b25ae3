package packscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
)

const phoneHint = "Start with +44"

// choices is the fields that the pages for one pack and for many have in common.
type choices struct {
	desk     ui.Desk
	language *xwidget.Select
	large    *xwidget.CheckBox
	phone    *xwidget.TextField

	phoneField *xwidget.Field // nil in a bar
	phoneError string
}

func newChoices(desk ui.Desk, changed func()) *choices {
	c := &choices{desk: desk, phone: xwidget.NewTextField(phoneHint)}
	c.language = xwidget.Named("Language", xwidget.NewSelect("English", nil, func(xwidget.Option) { changed() }))
	c.large = xwidget.NewCheckBox("Large print (18 point)", func(bool) { changed() })
	c.phone.MaxLength = 40
	c.phone.SetText(desk.Setting(ui.SettingPhone))
	last := c.phone.Text()
	c.phone.OnBlur = func() {
		if c.phone.Text() != last {
			last = c.phone.Text()
			c.keepPhone()
			changed()
		}
	}
	return c
}

// card shows the fields, with more options under the last.
func (c *choices) card(more ...fyne.CanvasObject) fyne.CanvasObject {
	c.phoneField = xwidget.NewField("Your phone number", "Include the country code (+44). The pack lists it under “Who to call”.", c.phone)
	c.checkPhone()
	return xwidget.NewCard(xwidget.Columns(3, 220, look.PageGap,
		xwidget.NewField("Language", "This only applies to your trust’s own text. The rest is in English.", c.language),
		c.phoneField,
		xwidget.VBox(look.Space4, append([]fyne.CanvasObject{c.large}, more...)...)))
}

// bar shows the fields on one line, with more options after them.
func (c *choices) bar(more ...fyne.CanvasObject) fyne.CanvasObject {
	fields := []fyne.CanvasObject{xwidget.Prefixed(280, "Your phone", c.phone), xwidget.Sized(150, c.language), c.large}
	bar := xwidget.NewFilterBar(append(fields, more...)...)
	bar.Noun = "options"
	c.checkPhone()
	return bar
}

// showSavedPhone shows in the empty box the user's saved number, but only if every one of the packs gives it.
func (c *choices) showSavedPhone(packs ...*pack.Pack) {
	c.phone.Placeholder = phoneHint
	if len(packs) > 0 && !slices.ContainsFunc(packs, func(p *pack.Pack) bool { return p.SavedPhone() == "" }) {
		c.phone.Placeholder = "Using " + packs[0].SavedPhone()
	}
	c.phone.Refresh()
}

// checkPhone shows or clears the error, and reports whether there is none. Unlike SetError, it lets the focus leave.
func (c *choices) checkPhone() bool {
	c.phoneError = ""
	if err := pack.CheckPhone(c.phone.Text()); err != nil {
		c.phoneError = core.Sentence(err)
	}
	c.phone.SetInvalid(c.phoneError != "")
	if c.phoneField != nil {
		c.phoneField.Error = c.phoneError
		c.phoneField.Refresh()
	}
	return c.phoneError == ""
}

// keepPhone stores the number unless it is refused, and reports whether packs can be saved.
func (c *choices) keepPhone() bool {
	ok := c.checkPhone()
	if ok && c.desk.Setting(ui.SettingPhone) != c.phone.Text() {
		c.desk.SetSetting(ui.SettingPhone, c.phone.Text())
	}
	return ok
}

// offer lists the languages in which there is some pack text.
func (c *choices) offer(words command.Words) {
	var languages []xwidget.Option
	for _, code := range words.Languages() {
		languages = append(languages, xwidget.Option{Value: code, Label: c.desk.Reference().LanguageNames(code)})
	}
	c.language.SetOptions(languages)
	if c.language.Value() == "" {
		c.language.SetValue(command.English)
	}
}

func (c *choices) chosen() pack.Choices {
	return pack.Choices{Language: c.language.Value(), Phone: c.phone.Text(), Large: c.large.Checked}
}

func (c *choices) textRoute(org string) ui.Route {
	return ui.To(ui.PageWords).Set("org", org).Set("language", c.language.Value())
}

func sentences(missing []pack.Missing) string {
	var all []string
	for _, m := range missing {
		all = append(all, m.Text)
	}
	return strings.Join(all, "\n")
}

func compact(label string, pressed func()) fyne.CanvasObject {
	return ui.CompactButton(xwidget.Secondary, label, pressed)
}
