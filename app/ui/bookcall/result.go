package bookcall

import (
	"context"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/volunteers/match"
)

// showResult reads what was saved, so that it never says "Booked" early.
func (c *call) showResult(read func(context.Context) (phonecall.Result, error)) {
	ui.Load(c.desk.Work(), &c.latest, read, func(r phonecall.Result, err error) {
		c.isWide = false
		switch {
		case err != nil:
			c.showOutcome(look.Neutral, "Saved", "Their answer has been saved. Check the Requests page before you give them any details. "+
				core.Sentence(err))
		case r.ToTell != nil:
			c.showDetails(r.ToTell)
		case r.State == phonecall.Booked:
			c.showOutcome(look.Success, "Booked", phonecall.NothingToTell)
		case r.State == phonecall.Waiting:
			c.showOutcome(look.Warning, "Waiting", r.Words)
		default:
			c.showOutcome(look.Warning, "Not confirmed", r.Words)
		}
	})
}

func (c *call) showOutcome(tone look.Tone, tag, words string) {
	done := xwidget.NewButton(xwidget.Primary, "Done", c.finish)
	c.present("You have recorded that "+c.who+" said yes", xwidget.Foot(xwidget.ButtonRow(done)),
		c.heading(xwidget.NewTag(tone, tag)), xwidget.NewText(xwidget.Body, words))
}

// showDetails records only the notices on show, so any later news still needs a call.
func (c *call) showDetails(n *notice.Notice) {
	told := xwidget.NewButton(xwidget.Primary, Told, func() {
		c.save(n.Told(c.now()), phonecall.NotRecorded, func(command.Receipt) {
			c.finish()
			c.desk.Toast("It is booked, and "+c.who+" has been told.", nil)
		})
	})
	email := xwidget.NewButton(xwidget.Secondary, "Email the details", func() { c.emailDetails(n) })
	if _, suits := n.WithAgreement(); suits {
		email.Text = "Email the agreement"
	}
	email.Hidden = !canEmail(n.Agreement)
	c.script = xwidget.VBox(look.Space8, Script(n.ScriptAfterYes(c.now())))
	buttons := xwidget.Foot(c.problem, xwidget.ButtonRow(told, email, c.closeButton("Later")), c.nextForGuest())
	c.present("Tell "+givenName(n.Name, c.who)+" who is coming", buttons, c.heading(xwidget.NewTag(look.Success, "Booked")), c.script)
}

// nextForGuest leads to the pickup, if that is still to be arranged.
func (c *call) nextForGuest() fyne.CanvasObject {
	next, g := xwidget.VBox(look.Space8), c.guest
	if g == nil || g.Airport == "" || g.At < c.now() || g.HasPickup || g.PickupArranged {
		next.Hide()
		return next
	}
	name := givenName(g.Name, "the guest")
	pickup := forms.Pickup{Arrival: g.Arrival, Saved: next.Hide, FindVolunteer: func() {
		c.desk.Go(ui.FindVolunteer(match.Need{Arrival: g.Arrival, Kind: core.OfferPickup}))
	}}
	meet := quiet(forms.PickupLabel, func() { pickup.Open(c.desk, c.source) })
	next.Objects = nextFor(name, meet)
	return next
}

func nextFor(guest string, button fyne.CanvasObject) []fyne.CanvasObject {
	return []fyne.CanvasObject{
		xwidget.Inset(look.Space8, 0, 0, 0, xwidget.NewRule()),
		xwidget.Row(look.Space8, xwidget.Grow(xwidget.NewText(xwidget.Muted, "Next for "+guest)), button),
	}
}

// emailDetails leaves the call open, because no email has the guest's number.
func (c *call) emailDetails(n *notice.Notice) {
	now := c.desk.Now()
	ui.SaveEmails(c.desk, n.ID.String(), func(ctx context.Context, folder string, _ func(int, int)) error {
		return SaveEmails(ctx, c.desk, c.source, folder, []notice.Notice{*n}, now)
	}, func(saved ui.Outbox) {
		c.script.Objects = []fyne.CanvasObject{saved.Banner(c.desk, n.Draft(c.now()).Caution()), Script(n.ScriptAfterYes(c.now()))}
		refresh(c.desk, c.content)
	})
}

// SaveEmails writes the drafts for some calls, with any lodger agreements. It must not be called on the UI goroutine.
func SaveEmails(ctx context.Context, desk ui.Desk, data savefile.AgreementSource, folder string, calls []notice.Notice, now time.Time) error {
	all, agreements, err := savefile.DraftsWithAgreements(ctx, data, calls, now)
	if err != nil {
		return err
	}
	if err := desk.RecordExport(ctx, accesslog.Of(accesslog.DraftEmails, len(all))); err != nil {
		return err
	}
	return savefile.WriteDrafts(ctx, folder, all, agreements...)
}
