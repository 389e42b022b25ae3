// Package settings is the page about this computer: data folder, backups, verification, theme and sources.
package settings
