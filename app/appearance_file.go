package app

import (
	"cmp"
	"encoding/json"
	"errors"
	"log/slog"
	"maps"
	"os"
	"path/filepath"

	"settle.example/settle/app/ui"
)

// appearanceFile is outside the database, so that it applies while the data is missing, locked or damaged.
const appearanceFile = "appearance.json"

var appearanceKeys = []string{ui.SettingTheme, ui.SettingContrast, ui.SettingTextSize}

func (a *App) appearancePath() string {
	return filepath.Join(cmp.Or(a.dirAfterDemo, a.dir), appearanceFile)
}

// readAppearance returns nil if the file is missing or damaged.
func readAppearance(path string) (saved map[string]string) {
	if text, err := os.ReadFile(filepath.Clean(path)); err != nil || json.Unmarshal(text, &saved) != nil {
		return nil
	}
	return saved
}

// restoreAppearance applies the file's choices over the database's settings, which are nil if it did not open.
func (a *App) restoreAppearance(settings map[string]string) {
	if settings == nil {
		settings = map[string]string{}
	}
	for _, key := range appearanceKeys {
		if value, ok := a.appearance.saved[key]; ok {
			settings[key] = value
		}
	}
	a.appearance.settings = settings
	a.chooseAppearance(cmp.Or(a.o.Theme, settings[ui.SettingTheme]))
}

// chooseAppearance applies the settings, and saves them if they have changed.
func (a *App) chooseAppearance(theme string) {
	a.setTheme(theme)
	chosen := map[string]string{}
	maps.Copy(chosen, a.appearance.saved)
	for _, key := range appearanceKeys {
		if _, saved := a.appearance.saved[key]; saved || a.appearance.settings[key] != "" {
			chosen[key] = a.appearance.settings[key]
		}
	}
	a.saveAppearance(chosen)
}

func (a *App) saveAppearance(chosen map[string]string) {
	if a.dir == "" || maps.Equal(chosen, a.appearance.saved) {
		return
	}
	a.appearance.saved = chosen
	path := a.appearancePath()
	text, err := json.Marshal(chosen)
	if err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, text, 0o600)); err != nil {
		slog.Error("the appearance could not be saved", slog.Any("error", err))
	}
}

// Setting returns a choice of appearance.
func (f *firstRun) Setting(key string) string { return f.a.appearance.settings[key] }

// SetSetting changes a choice of appearance.
func (f *firstRun) SetSetting(key, value string) {
	f.a.appearance.settings[key] = value
	f.a.chooseAppearance(f.Setting(ui.SettingTheme))
}
