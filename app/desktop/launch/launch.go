// Package launch hands a file or link to the program that the computer uses for it.
package launch

import (
	"net/url"
	"path/filepath"
)

// File opens a file or folder.
func File(path string) error {
	path, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	return open(&url.URL{Scheme: "file", Path: path})
}

// Link opens a web address, or starts an email.
func Link(link string) error {
	to, err := url.Parse(link)
	if err != nil {
		return err
	}
	return open(to)
}
