package packscreen

import (
	"net/url"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/pack"
)

const phoneHint = "Start with +44"

// choices is the fields that the pages for one pack and for many have in common.
type choices struct {
	desk     ui.Desk
	language *xwidget.Select
	large    *xwidget.CheckBox
	phone    *xwidget.TextField
}

func newChoices(desk ui.Desk, changed func()) *choices {
	c := &choices{desk: desk, phone: xwidget.NewTextField(phoneHint)}
	c.language = xwidget.NewSelect("English", nil, func(xwidget.Option) { changed() })
	c.large = xwidget.NewCheckBox("Large print (18 point)", func(bool) { changed() })
	c.phone.MaxLength = 40
	c.phone.SetText(desk.Setting(ui.SettingPhone))
	c.phone.OnBlur = func() {
		if c.keepPhone() {
			changed()
		}
	}
	return c
}

// card shows the fields, with more options under the last.
func (c *choices) card(more ...fyne.CanvasObject) fyne.CanvasObject {
	return xwidget.NewCard(xwidget.Columns(3, 220, look.PageGap,
		xwidget.NewField("Language", "This only applies to your trust’s own text. The rest is in English.", c.language),
		xwidget.NewField("Your phone number", "Include the country code (+44). If this is empty, packs use the lead’s contact details.", c.phone),
		xwidget.VBox(look.Space4, append([]fyne.CanvasObject{c.large}, more...)...)))
}

// bar shows the fields on one line, with more options after them.
func (c *choices) bar(more ...fyne.CanvasObject) fyne.CanvasObject {
	fields := []fyne.CanvasObject{xwidget.Prefixed(280, "Your phone", c.phone), xwidget.Sized(150, c.language), c.large}
	bar := xwidget.NewFilterBar(append(fields, more...)...)
	bar.Noun = "options"
	return bar
}

// showSavedPhone shows in the empty box the user's number that a pack gives instead, and reports whether there is one.
func (c *choices) showSavedPhone(p *pack.Pack) bool {
	saved := p.SavedPhone()
	if c.phone.Placeholder = phoneHint; saved != "" {
		c.phone.Placeholder = "Using " + saved
	}
	c.phone.Refresh()
	return saved != ""
}

// keepPhone stores the number, and reports whether it has changed.
func (c *choices) keepPhone() bool {
	changed := c.desk.Setting(ui.SettingPhone) != c.phone.Text()
	if changed {
		c.desk.SetSetting(ui.SettingPhone, c.phone.Text())
	}
	return changed
}

// offer lists the languages in which there is some pack text.
func (c *choices) offer(words marketplace.Words) {
	var languages []xwidget.Option
	for _, code := range words.Languages() {
		languages = append(languages, xwidget.Option{Value: code, Label: c.desk.Reference().LanguageNames(code)})
	}
	c.language.SetOptions(languages)
	if c.language.Value() == "" {
		c.language.SetValue(marketplace.English)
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
	b := xwidget.NewButton(xwidget.Secondary, label, pressed)
	b.Compact = true
	return b
}

func open(desk ui.Desk, path string) {
	u, err := url.Parse(storage.NewFileURI(path).String())
	if err != nil || fyne.CurrentApp().OpenURL(u) != nil {
		desk.Fail(marketplace.Errorf(marketplace.Unavailable, "Settle could not open %s. Find it on your computer and open "+
			"it from there.", path))
	}
}
