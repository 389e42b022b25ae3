package firstrun

import (
	"context"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// foundForm is the form that founds a system.
type foundForm struct {
	system, person, pass, again *xwidget.TextField
	org                         *organisationPart
	roles                       *xwidget.CheckGroup
	kind                        *xwidget.RadioGroup
	more                        *xwidget.Details
	approval                    *xwidget.CheckBox

	systemField, personField, passField, againField *xwidget.Field
}

// found shows the form.
func (p *page) found() {
	f := &foundForm{
		system: xwidget.NewTextField(""), person: xwidget.NewTextField(""), pass: xwidget.NewPasswordField(), again: xwidget.NewPasswordField(),
		org: newOrganisationPart(p.reference, func() { p.window.Content().Refresh() }),
		roles: xwidget.NewCheckGroup([]xwidget.Option{
			{Value: "lead", Label: "Recruitment lead", Note: "books rooms for colleagues from overseas"},
			{Value: "host", Label: "Host", Note: "offers a room in their home"},
			{Value: "volunteer", Label: "Volunteer", Note: "helps new colleagues settle in"},
			{Value: "guardian", Label: "Freedom to Speak Up guardian"},
		}, false, nil),
		kind: xwidget.NewRadioGroup([]xwidget.Option{
			{Value: "real", Label: "Real bookings and people"},
			{Value: "rehearsal", Label: "Practice or training", Note: "the system will always be labelled “Practice”"},
		}, nil),
	}
	f.system.MaxLength, f.person.MaxLength = 80, 80
	f.roles.SetValues("lead")
	f.kind.SetValue("real")
	f.approval = xwidget.NewCheckBox("Require approval", nil)
	f.approval.Checked = true
	f.systemField = xwidget.NewField("What do you want to call the system?", "For example, the name of your integrated care system", f.system)
	f.personField = xwidget.NewField("Your name", "Enter the name that your colleagues know you by", f.person)
	f.passField = xwidget.NewField("Passphrase for the recovery file (optional)", "The file unlocks your data if this computer "+
		"is lost. Use at least 12 characters, for example 4 words that you will remember", f.pass)
	f.againField = xwidget.NewField("Confirm the passphrase", "", f.again)
	f.approval.Hint = "Nobody is placed with a host or volunteer until someone else has recorded their checks. Otherwise Settle only warns"
	f.more = xwidget.NewDetails("Your roles, approval of hosts and a recovery passphrase", xwidget.VBox(look.Space24,
		xwidget.NewField("What other roles do you have?", "You can change this later", f.roles), f.approval, f.passField, f.againField))
	summary := xwidget.NewErrorSummary(f.systemField, f.personField, f.org.orgField, f.org.nameField, f.org.postcodeField, f.org.boardField, f.passField, f.againField)
	submit := func() {
		if given, ok := f.read(summary); ok {
			p.run("Setting up "+given.System, nil, func(ctx context.Context, _ func(int, int)) (string, error) {
				return "", p.backend.Found(ctx, given)
			})
		}
	}
	p.put(look.ReadableWidth, xwidget.NewForm(submit, xwidget.VBox(look.Space24,
		xwidget.NewTitle("Set up a new system"),
		xwidget.NewText(xwidget.Muted, "You will be the coordinator. You can start on your own and invite colleagues later."),
		xwidget.NewBanner(xwidget.BannerInfo, "Does a nearby trust already use Settle?", "If so, ask them for an invitation. Separate systems cannot share rooms.",
			xwidget.NewButton(xwidget.Secondary, "Join instead", p.join)),
		summary,
		xwidget.NewCard(xwidget.VBox(look.Space24, f.systemField, f.personField, f.org.orgField, f.org.nameField, f.org.postcodeField, f.org.boardField,
			xwidget.NewField("What will you use the system for?", "", f.kind), f.more)),
		xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "Set up the system", submit), xwidget.NewButton(xwidget.Secondary, "Back", p.start)))))
	p.window.Canvas().Focus(f.system.FocusTarget())
}

// read checks the form and returns what was given.
func (f *foundForm) read(summary *xwidget.ErrorSummary) (Founding, bool) {
	given := Founding{
		System: strings.TrimSpace(f.system.Text()), Person: strings.TrimSpace(f.person.Text()),
		Rehearsal: f.kind.Value() == "rehearsal", Passphrase: f.pass.Text(), RequireApproval: f.approval.Checked,
	}
	f.systemField.SetError(needed(given.System, "Enter a name for the system"))
	f.personField.SetError(needed(given.Person, "Enter your name"))
	f.org.read(&given)
	short, differ := "", ""
	if n := len([]rune(given.Passphrase)); n > 0 && n < 12 {
		short = "Enter a passphrase of at least 12 characters, or leave it blank"
	}
	if given.Passphrase != f.again.Text() {
		differ = "Enter the same passphrase in both boxes"
	}
	f.passField.SetError(short)
	f.againField.SetError(differ)
	if short+differ != "" {
		f.more.SetOpen(true)
	}
	if !summary.Update() {
		return Founding{}, false
	}
	roles, err := core.ParseRoles(strings.Join(f.roles.Values(), ","))
	if err != nil {
		return Founding{}, false
	}
	given.Roles = roles
	return given, true
}

func needed(value, sentence string) string {
	if value == "" {
		return sentence
	}
	return ""
}
