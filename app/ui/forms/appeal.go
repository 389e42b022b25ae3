package forms

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/signup"
)

// AppealLabel is for the buttons that call [OpenAppeal].
const AppealLabel = "Appeal to staff"

type appealForm struct {
	desk           ui.Desk
	stored         signup.Appeal
	mailbox, phone *xwidget.TextField
	area           string
	fields         map[string]*xwidget.Field // by their names in refusals
}

// OpenAppeal reads the scheme's details, then shows the dialog that saves an appeal to staff.
func OpenAppeal(desk ui.Desk, source signup.AppealSource) {
	me, ref := desk.Me(), desk.Reference()
	ui.LoadOrFail(desk, new(ui.Latest), func(ctx context.Context) (signup.Appeal, error) {
		return signup.ReadAppeal(ctx, source, ref, me)
	}, func(a signup.Appeal) {
		f := &appealForm{desk: desk, stored: a, area: a.Area, mailbox: xwidget.NewTextField(""), phone: xwidget.NewTextField("")}
		f.show()
	})
}

func (f *appealForm) show() {
	f.mailbox.SetText(f.stored.Mailbox)
	f.fields = map[string]*xwidget.Field{
		"mailbox": xwidget.NewField("Your team’s mailbox", "For offers. Guests and hosts will also write to it.", f.mailbox),
		"area":    xwidget.NewField("Rental area", "The appeal shows this area’s rent cap.", f.areas()),
		"phone":   xwidget.NewField("Your phone number (optional)", "Anyone who sees the appeal can read it.", f.phone),
	}
	content := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, "Ask your staff for spare rooms and help. They only need a phone to make an offer."))
	if f.stored.Mailbox == "" {
		content.Add(f.fields["mailbox"])
	}
	content.Add(f.fields["area"])
	content.Add(f.fields["phone"])
	if advice := f.stored.Advice(); advice != "" {
		content.Add(xwidget.NewText(xwidget.Muted, advice))
	}
	f.desk.Dialog(AppealLabel, content, ui.Verb{Text: "Cancel", Kind: xwidget.Secondary},
		ui.Verb{Text: "Open email", Kind: xwidget.Secondary, Do: func() bool { return f.submit(".eml") }},
		ui.Verb{Text: "Save web page", Kind: xwidget.Secondary, Do: func() bool { return f.submit(".html") }},
		ui.Verb{Text: "Save poster", Kind: xwidget.Primary, Do: func() bool { return f.submit(".pdf") }})
}

func (f *appealForm) areas() *xwidget.Select {
	var options []xwidget.Option
	names, _ := f.desk.Reference().AreasLocalFirst(f.stored.Areas())
	for _, name := range names {
		options = append(options, xwidget.Option{Value: name, Label: name})
	}
	choose := xwidget.NewSelect("Select an area", options, func(o xwidget.Option) { f.area = o.Value })
	choose.SetValue(f.area)
	return choose
}

// submit returns false if an answer needs correcting.
func (f *appealForm) submit(extension string) bool {
	for _, field := range f.fields {
		field.SetError("")
	}
	mailbox, err := members.CheckEmail(f.mailbox.Text())
	if err != nil {
		f.fields["mailbox"].SetError(core.Sentence(err))
		return false
	}
	a, name := f.stored, "appeal-to-staff"+extension
	a.Mailbox, a.Area, a.Phone = mailbox, f.area, strings.TrimSpace(f.phone.Text())
	write, err := a.Writer(name)
	refusal, ok := errors.AsType[*core.Error](err)
	switch {
	case ok && f.fields[refusal.Field] != nil:
		f.fields[refusal.Field].SetError(refusal.Message)
	case err != nil:
		f.desk.Fail(err)
	case f.stored.Mailbox == "":
		f.desk.Act(pack.SetWords{Org: f.desk.Me().Org, Topic: "mailbox", Text: mailbox}, "", func(command.Receipt) { f.save(name, write) })
	default:
		f.save(name, write)
	}
	return err == nil
}

func (f *appealForm) save(name string, write func(io.Writer) error) {
	if filepath.Ext(name) == ".eml" {
		f.email(name, write)
		return
	}
	file := ui.FileToSave{
		Title: "Save the appeal", Name: name, What: "The appeal",
		Advice: "When offers arrive, save the emails and drag them onto the Requests page.",
	}
	file.Save(f.desk, func(ctx context.Context, path string) error {
		return savefile.Write(ctx, path, file.What, write)
	})
}

func (f *appealForm) email(name string, write func(io.Writer) error) {
	ui.SaveEmails(f.desk, "appeal", func(ctx context.Context, folder string, _ func(int, int)) error {
		if err := savefile.NewFolder(folder); err != nil {
			return err
		}
		return savefile.Write(ctx, filepath.Join(folder, name), "The appeal", write)
	}, func(saved ui.Outbox) {
		ui.Saved(f.desk, "Check the draft and send it to your staff.", saved.Folder)
	})
}
