//go:build !windows

package launch

import (
	"net/url"

	"fyne.io/fyne/v2"
)

func open(to *url.URL) error { return fyne.CurrentApp().OpenURL(to) }
