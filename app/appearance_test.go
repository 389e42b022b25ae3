package app

import (
	"os"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
)

func TestContrastFollowsTheSystemUnlessItIsChosen(t *testing.T) {
	with := func(theme, contrast string) appearance {
		return appearance{theme: theme, settings: map[string]string{ui.SettingContrast: contrast}}
	}
	expect.Equal(t, *with("", "").colours(false, look.System), *look.New(look.System))
	expect.Equal(t, *with("", "").colours(true, look.Dark), *look.NewHighContrast(look.Dark))
	expect.Equal(t, *with("light", "standard").colours(true, look.Dark), *look.New(look.Light))
	expect.Equal(t, *with("dark", "high").colours(false, look.System), *look.NewHighContrast(look.Dark))
}

func TestTextIsNeverTooLargeForTheScreen(t *testing.T) {
	for percent, want := range map[string]float32{"": 1, "x": 1, "-5": 1, "150": 1.5, "200": 2, "9000": 2} {
		expect.Equal(t, zoomFor(percent, fyne.NewSize(1280, 690)), want, percent)
	}
	expect.Equal(t, zoomFor("200", fyne.NewSize(800, 450)), 1.25)
}

func TestLargerTextDoesNotEnlargeTheWindow(t *testing.T) {
	t.Setenv(scaleVariable, "2")
	a := New(test.NewTempApp(t), Options{Size: fyne.NewSize(1200, 750)})
	a.appearance.settings = map[string]string{ui.SettingTextSize: "150"}
	a.setTheme("")
	expect.Equal(t, os.Getenv(scaleVariable), "3.00")
	expect.Equal(t, a.window.Canvas().Size(), fyne.NewSize(800, 500))
	clear(a.appearance.settings)
	a.setTheme("")
	expect.Equal(t, os.Getenv(scaleVariable), "2.00")
}

func TestAppearanceAppliesAndCanBeChangedWhileLocked(t *testing.T) {
	t.Setenv("SETTLE_KEYRING", "off")
	t.Setenv(scaleVariable, "1")
	d := newDesktop(t)
	first := &firstRun{a: d.App}
	d.restoreAppearance(nil)
	first.SetSetting(ui.SettingTextSize, "150")
	expect.NoError(t, d.store.SetPassphrase(t.Context(), "four words that last"))
	expect.NoError(t, d.outside.Close())
	expect.NoError(t, first.release())
	d.appearance = appearance{}
	t.Setenv(scaleVariable, "1")

	first.Open()
	d.untilItSays("Text size and contrast")
	expect.Equal(t, os.Getenv(scaleVariable), "1.50")
	first.SetSetting(ui.SettingTextSize, "")
	d.restoreAppearance(map[string]string{ui.SettingTextSize: "150"})
	expect.Equal(t, os.Getenv(scaleVariable), "1.00", "the later choice wins over the database")
}
