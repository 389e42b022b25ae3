package firstrun

import (
	"net/url"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup"
)

// Offering knows where offers from people without an invitation go.
type Offering interface {
	Scheme() signup.Scheme
	Now() time.Time
	// OpenLink opens a web page, or a new email in the user's mail program.
	OpenLink(*url.URL) error
}

// offer is the pages on which someone who is not a member offers a room or help. They save nothing.
type offer struct {
	p        *page
	outside  Offering
	scheme   signup.Scheme
	member   bool // see [NewMemberOffer]
	postcode string
	form     *offerForm // kept, so that going back loses no answers
}

// offerInstead is for someone who has started to join without an invitation.
func (p *page) offerInstead() fyne.CanvasObject {
	if p.reference == nil { // a member who is joining again has no use for it
		return xwidget.VBox(0)
	}
	o := &offer{p: p, outside: p.backend, scheme: p.backend.Scheme()}
	return xwidget.NewButton(xwidget.Secondary, "Offer a room or help without an invitation", o.introduce)
}

func (o *offer) today() core.Date { return core.DateOf(o.outside.Now()) }

// put shows a page from its top. A dropped invitation must not replace it.
func (o *offer) put(width float32, parts ...fyne.CanvasObject) {
	o.p.joinable = false
	o.p.put(width, parts...)
	if o.p.scroll != nil {
		o.p.scroll.ScrollToOffset(0)
	}
}

// introduce shows what a room could earn and what hosting involves.
func (o *offer) introduce() {
	postcode, result := xwidget.NewTextField(""), xwidget.VBox(look.Space8)
	postcode.MaxLength = 10
	postcode.SetText(o.postcode)
	field := xwidget.NewField("Your home postcode", "The first part is enough, like GU2", postcode)
	estimate := func(finished bool) {
		o.postcode, result.Objects = postcode.Text(), nil
		e, err := signup.EstimateFor(o.p.reference, o.postcode, o.today())
		_, _, isPostcode := written.Postcode(o.postcode)
		field.SetError("")
		switch {
		case err == nil:
			result.Objects = estimateParts(e)
		case isPostcode:
			result.Add(xwidget.NewText(xwidget.Body, core.Sentence(err)))
		case finished:
			field.SetError(core.Sentence(err))
		}
		o.p.scroll.Refresh()
	}
	postcode.OnChanged = func(string) { estimate(false) }
	postcode.OnSubmitted = func(string) { estimate(true) }
	next, line := xwidget.NewButton(xwidget.Primary, "Continue", o.ask), "It takes about 3 minutes to send an offer"
	if o.scheme.Form != "" {
		next, line = xwidget.NewButton(xwidget.Primary, "Open the sign-up form", o.openForm), "You can use a sign-up form to send an offer"
	}
	to := " to your trust. "
	if o.scheme.Name != "" {
		to = " to " + o.scheme.Name + ". "
	}
	title, otherwise := "Offer a room or help", "If you have no room, you can meet someone at the airport or be a buddy."
	if o.member {
		title, otherwise = "Offer a room", "They will then make you a host in Settle."
	}
	o.put(1040,
		xwidget.VBox(look.Space8, xwidget.NewTitle(title), xwidget.NewText(xwidget.Muted, line+to+otherwise)),
		xwidget.Columns(2, 380, look.PageGap,
			xwidget.NewTitledCard("What a room could earn", xwidget.VBox(look.Space16, field, result)),
			xwidget.NewTitledCard("What hosting involves", o.hosting())),
		xwidget.Row(look.Space16, next, xwidget.NewButton(xwidget.Secondary, "Back", o.p.start)))
	estimate(false)
	o.p.window.Canvas().Focus(postcode.FocusTarget())
}

func estimateParts(e signup.Estimate) []fyne.CanvasObject {
	basis := e.Basis()
	if e.Doubt != "" {
		basis += " " + e.Doubt
	}
	return []fyne.CanvasObject{
		xwidget.NewText(xwidget.Heading, e.Headline()), xwidget.NewText(xwidget.Strong, e.Caution()),
		xwidget.NewText(xwidget.Body, e.Meaning()), xwidget.NewDetails("How this is worked out", xwidget.NewText(xwidget.Body, basis)),
	}
}

func (o *offer) hosting() fyne.CanvasObject {
	involves, needs := signup.Hosting(o.today())
	box := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Body, involves), xwidget.NewText(xwidget.Strong, "What you need before your first guest"))
	for _, need := range needs {
		box.Add(xwidget.Row(look.Space8, xwidget.NewGlyph(look.IconCheck, look.ColorLink, 20), xwidget.Grow(xwidget.NewText(xwidget.Body, need))))
	}
	box.Add(xwidget.NewDetails("Council tax and benefits", xwidget.NewText(xwidget.Body, rooms.RuleText(o.today(), "council_tax", "benefits"))))
	return box
}

// openForm opens the trust's own form, and shows its address in case no browser opens.
func (o *offer) openForm() {
	said := xwidget.VBox(0)
	if link, err := url.Parse(o.scheme.Form); err != nil || o.outside.OpenLink(link) != nil {
		o.say(said, xwidget.BannerError, "Settle could not open your web browser. Copy the link instead.")
	}
	o.put(look.ReadableWidth, xwidget.NewTitle("Fill in the sign-up form"),
		xwidget.NewText(xwidget.Body, "If the form has not opened, copy this link into your web browser."),
		xwidget.NewInsetText(o.scheme.Form), said,
		xwidget.Flow(look.Space16, o.copyButton("Copy link", o.scheme.Form, said, "The link has been copied."),
			xwidget.NewButton(xwidget.Secondary, "Back", o.introduce)),
		xwidget.NewTitledCard("What happens next", xwidget.NewText(xwidget.Body, o.nextSteps())),
		xwidget.NewTitledCard("Who can see your details", xwidget.NewText(xwidget.Body, signup.Privacy)))
}

// send shows the email. Settle cannot tell whether it is sent, and never says so.
func (o *offer) send(given signup.Offer) {
	email, said := given.EmailTo(o.scheme, o.outside.Now()), xwidget.VBox(0)
	if e, err := signup.EstimateFor(o.p.reference, given.Postcode, o.today()); err == nil && e.WarningFor(given) != "" {
		o.say(said, xwidget.BannerWarning, e.WarningFor(given))
	}
	open := xwidget.NewIconButton(xwidget.Primary, look.IconMail, "Open in your email program", func() {
		if o.outside.OpenLink(email.Link()) != nil {
			o.say(said, xwidget.BannerError, "Settle could not open your email program. Select “Copy email” and paste it into a new email.")
			return
		}
		o.say(said, xwidget.BannerInfo, "Check the email in your email program, then send it. "+
			"If nothing has opened, select “Copy email” and paste it into a new email.")
	})
	acts := xwidget.Flow(look.Space16, open, o.copyButton("Copy email", email.Body, said, "The text has been copied. Paste it into a new email and send it."))
	if email.To != "" {
		acts.Add(o.copyButton("Copy address", email.To, said, "The email address has been copied."))
	}
	acts.Add(xwidget.NewButton(xwidget.Secondary, "Change your answers", o.ask))
	o.put(1040,
		xwidget.VBox(look.Space8, xwidget.NewTitle("Now send your offer"),
			xwidget.NewText(xwidget.Strong, o.scheme.Recipient()),
			xwidget.NewText(xwidget.Muted, "Settle does not send or save your offer.")),
		xwidget.VBox(look.Space16, acts, said),
		xwidget.Columns(2, 380, look.PageGap,
			xwidget.NewTitledCard("Your email", xwidget.NewText(xwidget.Body, email.Body)),
			xwidget.NewCard(xwidget.VBox(look.Space8,
				xwidget.NewText(xwidget.Heading, "What happens next"), xwidget.NewText(xwidget.Body, o.nextSteps()),
				xwidget.NewText(xwidget.Heading, "Who can see your details"), xwidget.NewText(xwidget.Body, signup.Privacy)))),
		xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Close", o.p.start)))
	o.p.window.Canvas().Focus(open)
}

func (o *offer) copyButton(label, text string, said *fyne.Container, done string) fyne.CanvasObject {
	return xwidget.NewButton(xwidget.Secondary, label, func() {
		fyne.CurrentApp().Clipboard().SetContent(text)
		o.say(said, xwidget.BannerInfo, done)
	})
}

func (o *offer) say(in *fyne.Container, kind xwidget.BannerKind, sentence string) {
	in.Objects = []fyne.CanvasObject{xwidget.NewBanner(kind, "", sentence)}
	o.p.scroll.Refresh()
}
