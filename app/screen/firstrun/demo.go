package firstrun

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// chooseDemoRole asks who to open the demo as.
func (p *page) chooseDemoRole() {
	intro := xwidget.VBox(look.Space8, xwidget.NewTitle("Choose a role in the demo"),
		xwidget.NewText(xwidget.Muted, "To try another role, leave the demo and open it again. Any changes that you have "+
			"made will still be there."))
	afresh := xwidget.NewCheckBox("Start again with today’s dates, and delete my changes to the demo", nil)
	if p.backend.HasDemo() {
		intro.Add(afresh)
	}
	as := func(icon look.Icon, role core.Roles, title, name, sentence string) fyne.CanvasObject {
		return roleCard(icon, title, sentence, xwidget.NewButton(xwidget.Secondary, "Open as a "+name, func() {
			discard := afresh.Checked
			p.run("Preparing the demo", nil, func(ctx context.Context, progress func(done, total int)) (string, error) {
				if discard {
					if err := p.backend.DiscardDemo(ctx); err != nil {
						return "", err
					}
				}
				return "", p.backend.DemoAs(ctx, role, progress)
			})
		}))
	}
	p.put(1040, intro,
		xwidget.Columns(3, 300, look.PageGap,
			as(look.IconRooms, core.RoleHost, "Host", "host", "You have a guest in your spare room, and a new request to answer."),
			as(look.IconWelcome, core.RoleVolunteer, "Volunteer", "volunteer", "You meet new colleagues at Heathrow and drive them to their rooms."),
			as(look.IconArrivals, core.RoleLead, "Recruitment lead", "lead",
				"You find rooms for your trust’s new nurses. Open Bookings to book one in a phone call."),
			as(look.IconReports, core.RoleCoordinator, "Coordinator", "coordinator",
				"You run the scheme for several trusts. The board paper is in Reports, under Progress."),
			as(look.IconLock, core.RoleGuardian, "Guardian", "guardian", "You reply in confidence to colleagues who speak up.")),
		xwidget.Row(0, xwidget.NewIconButton(xwidget.Quiet, look.IconArrowLeft, "Back", p.start)))
}

func roleCard(icon look.Icon, title, sentence string, act fyne.CanvasObject) fyne.CanvasObject {
	heading := xwidget.Row(look.Space8, xwidget.NewGlyph(icon, look.ColorLink, 24), xwidget.Grow(xwidget.NewText(xwidget.Heading, title)))
	return xwidget.NewCard(xwidget.VBox(look.Space16, heading, xwidget.NewText(xwidget.Body, sentence), xwidget.Row(0, act)))
}
