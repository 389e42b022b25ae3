package xwidget

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
)

// appTheme delegates to the app's current theme. Theme overrides embed it. They cannot use theme.Current: while an
// overridden part is drawn, that returns the override itself.
type appTheme struct{}

func (appTheme) now() fyne.Theme {
	if th := fyne.CurrentApp().Settings().Theme(); th != nil {
		return th
	}
	return theme.DefaultTheme()
}

// Color asks the app's theme.
func (t appTheme) Color(n fyne.ThemeColorName, v fyne.ThemeVariant) color.Color {
	return t.now().Color(n, v)
}

// Font asks the app's theme.
func (t appTheme) Font(s fyne.TextStyle) fyne.Resource { return t.now().Font(s) }

// Icon asks the app's theme.
func (t appTheme) Icon(n fyne.ThemeIconName) fyne.Resource { return t.now().Icon(n) }

// Size asks the app's theme.
func (t appTheme) Size(n fyne.ThemeSizeName) float32 { return t.now().Size(n) }

// fieldTheme hides the border and background of Fyne's entry, because the text field draws both. It also leaves space
// before the text.
type fieldTheme struct {
	appTheme
	field *TextField
}

// Color returns none for the border and the background.
func (t *fieldTheme) Color(n fyne.ThemeColorName, v fyne.ThemeVariant) color.Color {
	if n == theme.ColorNameInputBorder || n == theme.ColorNameInputBackground {
		return noColour
	}
	return t.appTheme.Color(n, v)
}

// Size makes the icon as wide as the field's prefix.
func (t *fieldTheme) Size(n fyne.ThemeSizeName) float32 {
	if left := t.field.sides().left; n == theme.SizeNameInlineIcon && left > 0 {
		return left - t.appTheme.Size(theme.SizeNameLineSpacing)
	}
	return t.appTheme.Size(n)
}

// noPicture is a transparent icon.
var noPicture = fyne.NewStaticResource("settle-nothing.svg",
	[]byte(`<svg xmlns="http://www.w3.org/2000/svg" width="24" height="24" viewBox="0 0 24 24"><path d="M0 0h24v24H0z" fill="none"/></svg>`))
