package ui

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

const sendTheLog = "If this happens again, select Save the log in Settings and send the file to your IT team."

// attempt turns a job's panic into an error, so that the page stops waiting for the job.
func attempt(job func() error) (err error) {
	if p := fault.Catch(func() { err = job() }); p != nil {
		e := core.Errorf(core.Unavailable, "Sorry, there is a problem with Settle. %s", sendTheLog)
		e.Err = p
		return e
	}
	return err
}

// brokenPage takes the place of a page that panicked while it was being built.
type brokenPage struct{ retry func() }

// Content apologises.
func (p brokenPage) Content() fyne.CanvasObject {
	return xwidget.Middle(xwidget.NewEmptyState(look.IconWarning, "Sorry, Settle cannot show this page",
		"Your saved work is safe, and you can use the other pages. "+sendTheLog,
		xwidget.NewButton(xwidget.Primary, "Try again", p.retry)))
}
