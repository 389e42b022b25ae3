package ui

import (
	"cmp"
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/disk"
)

// fileEntry is a file or folder that the chooser offers.
type fileEntry struct {
	name, path string
	folder     bool
	size       int64 // in bytes
	changed    time.Time
}

// maxEntries bounds what is read of one folder.
const maxEntries = 20_000

// readFolder lists subfolders, and files with the extensions unless only folders are wanted. It skips hidden and
// unreadable entries.
func readFolder(folder string, extensions []string, foldersOnly bool) ([]fileEntry, error) {
	f, err := os.Open(folder)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // it was only read
	names, err := f.Readdirnames(maxEntries)
	if err != nil && !errors.Is(err, io.EOF) { // an empty folder ends at once
		return nil, err
	}
	var all []fileEntry
	for _, name := range names {
		if strings.HasPrefix(name, ".") || strings.HasPrefix(name, "$") {
			continue
		}
		path := filepath.Join(folder, name)
		info, err := os.Stat(path)
		if err != nil {
			continue
		}
		e := fileEntry{name: name, path: path, folder: info.IsDir(), size: info.Size(), changed: info.ModTime()}
		if e.folder || disk.IsOrdinaryFile(info.Mode()) && !foldersOnly && hasExtension(extensions, name) {
			all = append(all, e)
		}
	}
	return all, nil
}

// hasExtension reports whether a name has one of the extensions. An empty list matches all.
func hasExtension(extensions []string, name string) bool {
	return len(extensions) == 0 || slices.ContainsFunc(extensions, func(e string) bool { return strings.EqualFold(e, filepath.Ext(name)) })
}

// dotted writes extensions as ".csv", however they were given.
func dotted(extensions []string) []string {
	out := make([]string, len(extensions))
	for i, e := range extensions {
		out[i] = "." + strings.TrimPrefix(e, ".")
	}
	return out
}

// bookmark is a commonly used folder.
type bookmark struct {
	label, path string
	icon        look.Icon
}

// bookmarks returns the common folders that exist here, drives last.
func bookmarks() []bookmark {
	var all []bookmark
	if home, err := os.UserHomeDir(); err == nil {
		all = append(all, bookmark{"Home", home, look.IconHome})
		for _, name := range []string{"Desktop", "Documents", "Downloads"} {
			all = append(all, bookmark{name, usualFolder(home, name), look.Icon{}})
		}
	}
	switch runtime.GOOS {
	case "windows":
		for drive := 'C'; drive <= 'Z'; drive++ {
			all = append(all, bookmark{string(drive) + ":", string(drive) + `:\`, look.Icon{}})
		}
	case "darwin":
		all = append(all, bookmark{"Disks", "/Volumes", look.Icon{}})
	default:
		all = append(all, bookmark{"Disks", filepath.Join("/media", os.Getenv("USER")), look.Icon{}}, bookmark{"Computer", "/", look.Icon{}})
	}
	return slices.DeleteFunc(all, func(p bookmark) bool { return !isFolder(p.path) })
}

// defaultFolder returns the default folder for the user's files.
func defaultFolder() string {
	home, err := os.UserHomeDir()
	if err != nil {
		return "."
	}
	if f := usualFolder(home, "Documents"); isFolder(f) {
		return f
	}
	return home
}

func usualFolder(home, name string) string {
	return cmp.Or(movedFolder(name), filepath.Join(home, name))
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// formatSize formats a size: 812 bytes, 14 kB, 2.5 MB.
func formatSize(n int64) string {
	switch {
	case n < 1000:
		return strconv.FormatInt(n, 10) + " bytes"
	case n < 1_000_000:
		return strconv.FormatInt((n+500)/1000, 10) + " kB"
	case n < 1_000_000_000:
		return strconv.FormatFloat(float64(n)/1e6, 'f', 1, 64) + " MB"
	}
	return strconv.FormatFloat(float64(n)/1e9, 'f', 1, 64) + " GB"
}
