package bookcall

import (
	"cmp"
	"context"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/volunteers"
)

// Volunteer opens the call about a request for help that has been saved. It calls otherwise instead if the volunteer
// uses Settle, or the user cannot answer for them.
func Volunteer(desk ui.Desk, data Data, pairing core.ID, otherwise func()) {
	read := func(ctx context.Context) (*phonecall.Question, error) {
		return phonecall.AskVolunteer(ctx, data, pairing)
	}
	ui.LoadOrFail(desk, new(ui.Latest), read, func(q *phonecall.Question) {
		if q == nil || !phonecall.IsUsual(q.Notice.Agreement, desk.Me().Person) {
			otherwise()
			return
		}
		newCall(desk, data, q.Notice.Who()).askVolunteer(&q.Notice, q.Cautions)
	})
}

func (c *call) askVolunteer(n *notice.Notice, cautions caution.List) {
	c.about = n.Help.Label() + ", for " + cmp.Or(n.Guest, "a new colleague")
	c.page = ui.ToID(ui.PageWelcome, n.ID).Set("view", "asked")
	c.showQuestion(n, cautions)
	phone := xwidget.NewTextField("")
	if n.AsksDriver() {
		phone.SetText(n.Phone)
		c.script.Add(xwidget.NewField("Driver’s phone number (optional)", "Check that they are happy for it to be printed in the arrival pack.", phone))
	}
	yes := xwidget.NewButton(xwidget.Primary, SaidYes, func() {
		c.save(volunteers.AcceptPairing{Pairing: n.ID, Phone: phone.Text(), NoPhone: phone.Text() == ""}, onlyRequested, func(command.Receipt) {
			c.showResult(func(ctx context.Context) (phonecall.Result, error) {
				return phonecall.AfterVolunteer(ctx, c.source, n.ID)
			})
		})
	})
	no := xwidget.NewButton(xwidget.Secondary, SaidNo, func() {
		c.save(n.Answer(false), onlyRequested, func(command.Receipt) { c.declined() })
	})
	missed := xwidget.NewButton(xwidget.Secondary, NoAnswer, func() { c.noAnswer(n.ID) })
	email := quiet(EmailInstead, func() { c.emailInstead(n.ID) })
	email.Hidden = !canEmail(n.Agreement)
	c.present(phoneTitle(n.Agreement), xwidget.Foot(c.problem, c.otherWays("Later", email), xwidget.ButtonRow(yes, no, missed)), c.heading(), c.script)
}

func onlyRequested(err error) error {
	return core.Errorf(core.CodeOf(err), "The request has been saved, but their answer has not. %s", core.Sentence(err))
}
