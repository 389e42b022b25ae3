package ui

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

// Preferences reads and changes the preferences of this computer.
type Preferences interface {
	Setting(key string) string
	SetSetting(key, value string)
}

// AppearanceCard offers the theme, contrast and text size.
func AppearanceCard(p Preferences) fyne.CanvasObject {
	choice := func(question, key string, options ...xwidget.Option) fyne.CanvasObject {
		group := xwidget.NewRadioGroup(options, func(o xwidget.Option) { p.SetSetting(key, o.Value) })
		group.SetValue(p.Setting(key))
		return xwidget.NewField(question, "", group)
	}
	option := func(value, label string) xwidget.Option { return xwidget.Option{Value: value, Label: label} }
	system := option("", "Use my computer’s setting")
	return xwidget.NewTitledCard("Appearance", xwidget.Columns(3, 260, look.Space16,
		choice("Light or dark", SettingTheme, system, option("light", "Light"), option("dark", "Dark")),
		choice("Contrast", SettingContrast, system, option("standard", "Standard"), option("high", "High contrast")),
		choice("Text size", SettingTextSize, option("", "Standard"), option("120", "120%"), option("150", "150%"),
			option("200", "200%"))))
}
