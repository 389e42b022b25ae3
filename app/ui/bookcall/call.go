package bookcall

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
)

// call is the dialog of one phone call to a host or volunteer. It has the question, and then what to tell them.
type call struct {
	desk   ui.Desk
	source Data
	latest ui.Latest

	who, about string             // the host or volunteer; the room or help and its guest
	page       ui.Route           // of the booking or match, once there is one
	guest      *guests.ArrivalRow // only for a room
	shown      []string           // the cautions

	content, script *fyne.Container
	problem         *xwidget.Banner
	close           func()
	isWide          bool // the script has 2 columns
	busy            bool // so that a second press saves nothing
}

func newCall(desk ui.Desk, source Data, who string) *call {
	c := &call{desk: desk, source: source, who: who, close: func() {}}
	c.content, c.script = xwidget.VBox(0), xwidget.VBox(look.Space8)
	c.problem = xwidget.NewBanner(xwidget.BannerError, "", "")
	c.problem.Hide()
	return c
}

// present replaces whatever the dialog was showing, so that a screen reader announces the new title.
func (c *call) present(title string, buttons fyne.CanvasObject, parts ...fyne.CanvasObject) {
	box := xwidget.VBox(look.Space8)
	if c.isWide {
		box = xwidget.WideBox(look.Space8)
	}
	c.presentIn(box, title, append(parts, buttons)...)
}

func (c *call) presentIn(box *fyne.Container, title string, parts ...fyne.CanvasObject) {
	c.close()
	c.busy = false
	c.content, box.Objects = box, parts
	c.close = c.desk.Dialog(title, c.content)
}

func phoneTitle(a *notice.Agreement) string {
	if a.Phone == "" {
		return "Ask " + a.Who() + ". " + a.Number()
	}
	return "Phone " + a.Who() + " on " + a.Phone
}

func (c *call) showQuestion(n *notice.Notice, cautions caution.List) {
	c.shown = cautions.Sentences(caution.Read)
	c.showScript(cautions.Warnings().Sentences(caution.Read), n.Script(c.now()))
	c.script.Add(standing.Notes(cautions.Notes()))
}

// showScript has the warnings first, so that they are in view. Several go beside the script, so that it still fits.
func (c *call) showScript(all []string, script notice.Script) {
	c.script.Objects = []fyne.CanvasObject{forYouOnly(all), Script(script)}
	if c.isWide = len(all) > 1; c.isWide {
		c.script.Objects = []fyne.CanvasObject{xwidget.Columns(2, 400, look.Space24, xwidget.VBox(0, forYouOnly(all)), Script(script))}
	}
}

// forYouOnly gives each warning its own paragraph.
func forYouOnly(all []string) fyne.CanvasObject {
	banner := xwidget.NewBanner(xwidget.BannerWarning, "For you only", strings.Join(all, "\n\n"))
	banner.Hidden = len(all) == 0
	return banner
}

// save runs a command. explain adds what is and is not saved to its error.
func (c *call) save(command command.Command, explain func(error) error, done func(command.Receipt)) {
	if c.busy {
		return
	}
	c.busy = true
	c.problem.Hide()
	c.desk.Try(caution.Shown(command, c.shown...), "", done, func(err error) {
		c.busy = false
		c.showProblem(explain(err))
	})
}

func notSaved(err error) error {
	return core.Errorf(core.CodeOf(err), "Nothing from this call has been saved. %s", core.Sentence(err))
}

func (c *call) showProblem(err error) {
	c.problem.Set(xwidget.BannerError, "", core.Sentence(err))
	c.problem.Show()
	refresh(c.desk, c.content)
}

// end closes the dialog with a message.
func (c *call) end(message string) {
	c.close()
	c.desk.Toast(message, nil)
}

// finish closes the dialog once there is a booking, and returns to the page on which the lead began.
func (c *call) finish() {
	c.close()
	ui.Finished(c.desk)
}

func (c *call) declined() { c.end("You have recorded that " + c.who + " declined.") }

const requestWaits = "The request has been saved. You can record their answer on the Requests page."

// withNotice passes on the request or news, if a lead still has to deliver it.
func (c *call) withNotice(id core.ID, then func(*notice.Notice)) {
	read := func(ctx context.Context) (*notice.Notice, error) { return phonecall.OpenNotice(ctx, c.source, id) }
	ui.LoadOrFail(c.desk, &c.latest, read, func(n *notice.Notice) {
		if n != nil && n.NeedsCall() {
			then(n)
		}
	})
}

func (c *call) noAnswer(id core.ID) {
	c.end(requestWaits)
	c.withNotice(id, func(n *notice.Notice) { c.desk.Act(n.NoAnswer(), "", nil) })
}

func (c *call) emailInstead(id core.ID) {
	c.end(requestWaits)
	c.withNotice(id, c.writeEmail)
}

func (c *call) writeEmail(n *notice.Notice) { standing.EmailNotice(c.desk, n, nil) }

func canEmail(a *notice.Agreement) bool { return a.Email != "" && !a.Contact.MailOff }

func (c *call) now() core.Instant { return core.InstantOf(c.desk.Now()) }

// heading starts with a link, so that a second Enter lands there instead of on an answer.
func (c *call) heading(before ...fyne.CanvasObject) fyne.CanvasObject {
	view := xwidget.NewLink("View details", func() { c.desk.Go(c.page) })
	return xwidget.Row(look.Space8, append(before, xwidget.Grow(xwidget.NewText(xwidget.Muted, c.about)), view)...)
}

// otherWays goes above the answers, and ends with the button that closes the dialog.
func (c *call) otherWays(leave string, others ...fyne.CanvasObject) fyne.CanvasObject {
	return xwidget.Row(look.Space8, xwidget.Grow(xwidget.Flow(look.Space8, others...)), c.closeButton(leave))
}

func (c *call) closeButton(label string) *xwidget.Button { return quiet(label, func() { c.close() }) }

func quiet(label string, do func()) *xwidget.Button {
	return ui.CompactButton(xwidget.Quiet, label, do)
}

// refresh lays the dialog out again after its content has changed.
func refresh(desk ui.Desk, content fyne.CanvasObject) {
	content.Refresh()
	if top := desk.Window().Canvas().Overlays().Top(); top != nil {
		top.Refresh()
	}
}
