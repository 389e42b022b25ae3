// Package settings is the "This computer" page, under Settings: data folder, backups, verification, theme and sources.
// It also has "Keep your records safe".
package settings
