package launch

import (
	"net/url"

	"golang.org/x/sys/windows"
)

// open avoids Fyne, which uses rundll32. That reports no failure, and does not decode the spaces in OneDrive's paths.
func open(to *url.URL) error {
	target := to.String()
	if to.Scheme == "file" {
		target = to.Path
	}
	name, err := windows.UTF16PtrFromString(target)
	if err != nil {
		return err
	}
	return windows.ShellExecute(0, nil, name, nil, nil, windows.SW_SHOWNORMAL)
}
