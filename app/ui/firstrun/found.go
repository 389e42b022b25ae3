package firstrun

import (
	"context"
	"path/filepath"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// foundForm is the form that founds a system.
type foundForm struct {
	system, person, pass, again *xwidget.TextField
	org                         *organisationPart
	roles                       *xwidget.CheckGroup
	kind                        *xwidget.RadioGroup
	domains                     *xwidget.TextField
	approval                    *xwidget.CheckBox

	systemField, personField, passField, againField, domainsField *xwidget.Field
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
	f.roles.SetValues("lead", "host", "volunteer")
	f.kind.SetValue("real")
	f.approval = xwidget.NewCheckBox("Require approval", nil)
	f.approval.Checked = true
	f.systemField = xwidget.NewField("What do you want to call the system?", "For example, the name of your integrated care system", f.system)
	f.personField = xwidget.NewField("Your name", "Enter the name that your colleagues know you by", f.person)
	f.passField = xwidget.NewField("Passphrase for the recovery file (optional)", "Use at least 12 characters, for example "+
		"4 words that you will remember", f.pass)
	f.againField = xwidget.NewField("Confirm the passphrase", "", f.again)
	f.domains = xwidget.NewTextField("")
	f.domainsField = xwidget.NewField("Work email domains (optional)", "For example, nhs.net. You can change this later on the Requests page", f.domains)
	summary := xwidget.NewErrorSummary(f.systemField, f.personField, f.org.orgField, f.org.nameField, f.org.postcodeField, f.org.boardField, f.domainsField, f.passField, f.againField)
	submit := func() {
		if given, ok := f.read(summary); ok {
			p.run("Setting up "+given.System, p.founded, func(ctx context.Context, _ func(int, int)) (string, error) {
				return filepath.Join(p.backend.Folder(), "recovery-key-keep-apart.txt"), p.backend.Found(ctx, given)
			})
		}
	}
	p.put(look.ReadableWidth, xwidget.NewForm(submit, xwidget.VBox(look.Space24,
		xwidget.NewText(xwidget.Title, "Set up a new system"),
		xwidget.NewText(xwidget.Muted, "You will be the system’s coordinator and registrar (who manages access). "+
			"You can invite colleagues afterwards."),
		xwidget.NewBanner(xwidget.BannerInfo, "Does a nearby trust already use Settle?", "If so, ask them for an invitation. Separate systems cannot share rooms.",
			xwidget.NewButton(xwidget.Secondary, "Join instead", p.join)),
		summary,
		xwidget.NewCard(xwidget.VBox(look.Space24, f.systemField, f.personField, f.org.orgField, f.org.nameField, f.org.postcodeField, f.org.boardField,
			xwidget.NewField("What other roles do you have?", "You can change this later", f.roles), xwidget.NewField("What will you use the system for?", "", f.kind))),
		xwidget.NewTitledCard("Keeping guests safe", xwidget.VBox(look.Space16,
			xwidget.NewText(xwidget.Body, "If you require approval, nobody can be placed with a host or volunteer until a lead "+
				"has recorded their checks. Otherwise Settle only warns. You can change this later on the People page."),
			f.approval,
			xwidget.NewText(xwidget.Muted, "Nobody can approve themselves. If you are also a host or volunteer, "+
				"another lead will need to record your checks."))),
		xwidget.NewTitledCard("Emailing guests’ details", xwidget.VBox(look.Space16,
			xwidget.NewText(xwidget.Body, marketplace.MailDomainsAdvice), f.domainsField)),
		xwidget.NewTitledCard("The recovery file", xwidget.VBox(look.Space16,
			xwidget.NewText(xwidget.Body, "Settle creates a recovery file, which unlocks your data if this computer is "+
				"lost. Move the file to a USB stick or print it, and keep it away from this computer."),
			f.passField, f.againField)),
		xwidget.Row(look.Space16, xwidget.NewButton(xwidget.Primary, "Set up the system", submit), xwidget.NewButton(xwidget.Secondary, "Back", p.start)))))
	p.window.Canvas().Focus(f.system.FocusTarget())
}

// read checks the form and returns what was given.
func (f *foundForm) read(summary *xwidget.ErrorSummary) (Founding, bool) {
	given := Founding{
		System: strings.TrimSpace(f.system.Text()), Person: strings.TrimSpace(f.person.Text()),
		Rehearsal: f.kind.Value() == "rehearsal", Passphrase: f.pass.Text(), RequireApproval: f.approval.Checked,
		MailDomains: f.domains.Text(),
	}
	f.systemField.SetError(needed(given.System, "Enter a name for the system"))
	f.personField.SetError(needed(given.Person, "Enter your name"))
	f.org.read(&given)
	f.domainsField.SetError("")
	if _, err := marketplace.ParseMailDomains(given.MailDomains); err != nil {
		f.domainsField.SetError(marketplace.Sentence(err))
	}
	short, differ := "", ""
	if n := len([]rune(given.Passphrase)); n > 0 && n < 12 {
		short = "Enter a passphrase of at least 12 characters, or leave it blank"
	}
	if given.Passphrase != f.again.Text() {
		differ = "Enter the same passphrase in both boxes"
	}
	f.passField.SetError(short)
	f.againField.SetError(differ)
	if !summary.Update() {
		return Founding{}, false
	}
	roles, err := marketplace.ParseRoles(strings.Join(f.roles.Values(), ","))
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

// founded shows the recovery file and offers to move it off this computer.
func (p *page) founded(file string) {
	const heading, apart = "Your system is ready", "Keep the file somewhere safe, away from this computer. " +
		"You will need it if this computer is lost. Anyone who has the file, and its passphrase if you set one, can unlock your data."
	problem := xwidget.VBox(0)
	p.showNotice(heading, "The recovery file has been saved as "+file+". Move it to a USB stick or print it now. "+apart, problem,
		ui.KeepApart(p.window, p.work, file, func(moved string, err error) {
			if err == nil {
				p.showNotice(heading, "The recovery file has been moved to "+moved+". "+apart)
				return
			}
			problem.Objects = []fyne.CanvasObject{xwidget.NewBanner(xwidget.BannerError, "", marketplace.Sentence(err))}
			p.column.Refresh()
		}))
}
