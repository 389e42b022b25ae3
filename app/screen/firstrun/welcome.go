package firstrun

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
)

// What Settle is for.
const (
	purpose    = "A room and a welcome for every colleague from overseas"
	howItWorks = "Staff offer spare rooms at a capped rent. Leads book them before the flight. It all works offline."
)

// choose shows the ways to begin.
func (p *page) choose() {
	p.joinable = true
	ways := xwidget.VBox(look.Space8,
		xwidget.NewTitle("How would you like to start?"),
		startWay("Look around", "Try it with made-up people.", xwidget.NewButton(xwidget.Primary, "Open the demo", p.chooseDemoRole)),
		startWay("I have an invitation", "Use the file or code that you were sent.", xwidget.NewButton(xwidget.Secondary, "Join", p.join)))
	o := &offer{p: p, outside: p.backend, scheme: p.backend.Scheme()}
	ways.Add(startWay("I have a spare room or some time", "See what you could earn. You do not need an invitation.",
		xwidget.NewButton(xwidget.Secondary, "Offer a room or help", o.introduce)))
	ways.Add(startWay("I am starting a scheme", "For the first person in your area.",
		xwidget.NewButton(xwidget.Secondary, "Set up a new system", p.found)))
	ways.Add(xwidget.Flow(look.Space8,
		xwidget.NewButton(xwidget.Quiet, "Add this computer", p.another),
		xwidget.NewButton(xwidget.Quiet, "Restore a backup", p.restore)))
	ways.Add(xwidget.NewText(xwidget.Caption, "Your data will be saved in "+p.backend.Folder()+"."))

	w := newWelcome(p)
	p.put(waysWidth, xwidget.VBox(0, w.gap, w.brief, ways))
	p.body.Objects = []fyne.CanvasObject{container.New(w, p.scroll, w.poster)} // readers get the choices first
	p.body.Refresh()
}

// startWay puts its button beside the words, or under them in a narrow window.
func startWay(title, sentence string, button fyne.CanvasObject) fyne.CanvasObject {
	const leastWords, buttonWidth = 240, 196
	words := xwidget.VBox(0, xwidget.NewText(xwidget.Strong, title), xwidget.NewText(xwidget.Muted, sentence))
	return xwidget.NewCard(xwidget.MainAside(leastWords, buttonWidth, look.Space16, words, button))
}

// The width of the ways to begin, and of a window that has room for the poster beside them.
const (
	waysWidth   = 660
	posterFrom  = 1200
	posterShare = 0.45
)

// welcome says what Settle is for. It lays out a poster beside the page or, without room for that, shows a brief above
// the ways to begin.
type welcome struct {
	page               *page
	poster, gap, brief fyne.CanvasObject
}

func newWelcome(p *page) *welcome {
	brief := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Value, "Welcome to Settle"), xwidget.NewText(xwidget.Muted, howItWorks))
	return &welcome{
		page: p, poster: poster(),
		gap: xwidget.Inset(look.Space64, 0, 0, 0, xwidget.VBox(0)), brief: xwidget.Inset(0, 0, look.Space16, 0, brief),
	}
}

// MinSize leaves out the poster, which gives way.
func (w *welcome) MinSize([]fyne.CanvasObject) fyne.Size { return w.page.scroll.MinSize() }

// Layout implements [fyne.Layout].
func (w *welcome) Layout(_ []fyne.CanvasObject, size fyne.Size) {
	left := float32(int(size.Width * posterShare))
	fits := size.Width >= posterFrom && xwidget.HeightFor(w.poster, left) <= size.Height
	if fits && !w.hasLargeText() {
		w.poster.Resize(fyne.NewSize(left, size.Height))
		w.poster.Show()
		w.gap.Show()
		w.brief.Hide()
	} else {
		left = 0
		w.poster.Hide()
		w.gap.Hide()
		w.brief.Show()
	}
	w.page.scroll.Move(fyne.NewPos(left, 0))
	w.page.scroll.Resize(size.SubtractWidthHeight(left, 0))
}

func (w *welcome) hasLargeText() bool {
	return w.page.backend.Setting(ui.SettingTextSize) != ""
}

func poster() fyne.CanvasObject {
	words := func(style xwidget.TextStyle, colour fyne.ThemeColorName, content string) fyne.CanvasObject {
		text := xwidget.NewText(style, content)
		text.Color = colour
		return text
	}
	content := xwidget.VBox(look.Space32,
		words(xwidget.Figure, look.ColorSidebarText, "Settle"),
		xwidget.VBox(look.Space8, words(xwidget.Title, look.ColorSidebarText, purpose), words(xwidget.Body, look.ColorSidebarMuted, howItWorks)),
		chartPicture())
	return xwidget.Stack(xwidget.NewSurface(look.ColorSidebar),
		xwidget.Inset(look.Space56, look.Space48, look.Space24, look.Space48, xwidget.CentreColumn(look.ReadableWidth, content)))
}

// chartPicture is the booking chart as a lead sees it when choosing a room.
func chartPicture() fyne.CanvasObject {
	const weeks, lands, leaves = 6, 7, 35
	wanted := func(tone look.Tone, text string) xwidget.TimelineBar {
		return xwidget.TimelineBar{From: lands, To: leaves, Text: text, Tone: tone, Dashed: true}
	}
	type bars = []xwidget.TimelineBar
	return xwidget.NewTimelinePicture(weeks, []xwidget.TimelineRow{
		{Title: "Needs a bed", Heading: true},
		{Title: "Ancy Cherian", Bars: bars{wanted(look.Danger, "12 Dec to 9 Jan")}},
		{Title: "Suits Ancy", Heading: true},
		{Title: "Double room", Bars: bars{wanted(look.Success, "Book for £120 a week")}},
		{Title: "Attic room", Bars: bars{{To: 5, Tone: look.Info}, wanted(look.Success, "Book for £119 a week")}},
		{Title: "Other rooms", Heading: true},
		{Title: "Room by the river", Bars: bars{
			{To: 18, Text: "Samuel Addo", Tone: look.Info},
			{From: 22, To: 7 * weeks, Text: "Sindhu Nair", Tone: look.Success},
		}},
	})
}
