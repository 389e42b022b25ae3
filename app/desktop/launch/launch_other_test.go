//go:build !windows

package launch_test

import (
	"net/url"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/desktop/launch"
	"settle.example/settle/internal/test/expect"
)

type recorder struct {
	fyne.App
	opened string
}

func (r *recorder) OpenURL(to *url.URL) error {
	r.opened = to.String()
	return nil
}

func TestAFileNameIsNotReadAsALink(t *testing.T) {
	app := &recorder{App: test.NewTempApp(t)}
	fyne.SetCurrentApp(app)
	expect.NoError(t, launch.File("/packs/100% ready #2.pdf"))
	expect.Equal(t, app.opened, "file:///packs/100%25%20ready%20%232.pdf")
}
