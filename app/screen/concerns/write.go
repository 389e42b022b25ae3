package concerns

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup"
)

const (
	clears  = "This page will be cleared if you stop typing for 10 minutes."
	noTrace = "Settle does not keep a draft or any history on this computer. " + clears
)

// readerChoice is the list of guardians that a writer selects from.
type readerChoice struct {
	list     *fyne.Container
	offered  []members.Guardian
	selected []members.Guardian // as they were when selected, so that nobody is added while the writer types
}

func (r *readerChoice) offer(all []members.Guardian) {
	if len(r.list.Objects) > 0 && reflect.DeepEqual(all, r.offered) {
		return
	}
	r.offered, r.list.Objects = all, nil
	r.selected = slices.DeleteFunc(r.selected, func(g members.Guardian) bool { return !slices.ContainsFunc(all, samePerson(g)) })
	if len(speakup.Local(all)) == 0 {
		r.list.Add(paragraph("You cannot use Settle to write to a guardian at your own organisation."))
	}
	others := slices.DeleteFunc(slices.Clone(all), func(g members.Guardian) bool { return g.Local })
	org := ""
	for _, g := range append(speakup.Local(all), others...) {
		if !g.Local && g.Org != org { // a heading can wrap, unlike the label of a box
			org = g.Org
			r.list.Add(xwidget.NewText(xwidget.Strong, g.OrgName))
		}
		box := xwidget.NewCheckBox(g.Label(), func(on bool) {
			if r.selected = slices.DeleteFunc(r.selected, samePerson(g)); on {
				r.selected = append(r.selected, g)
			}
		})
		box.Hint, box.Checked = speakup.ReadsSince(g), slices.ContainsFunc(r.selected, samePerson(g))
		r.list.Add(box)
	}
}

func samePerson(g members.Guardian) func(members.Guardian) bool {
	return func(other members.Guardian) bool { return other.Person == g.Person }
}

func (s *screen) showForm() {
	box, v := s.messageBox(9)
	field := xwidget.NewField("What would you like to tell the guardian?",
		"Say what happened, where and when. Your English does not need to be perfect. Do not include patients’ names.", box)
	named := xwidget.NewCheckBox("The guardian can give my name to others", nil)
	named.Hint = "If you do not select this, the guardian will be asked not to give your name to anyone."
	readers := &readerChoice{list: xwidget.VBox(look.Space8), selected: speakup.Local(speakup.Reading(s.guardians))}
	v.update = func() { readers.offer(speakup.Reading(s.guardians)) }
	send := xwidget.NewButton(xwidget.Primary, "Send concern", func() {
		var raised speakup.Raised
		draft := speakup.Draft{Text: box.Text(), Named: named.Checked, To: slices.Clone(readers.selected)}
		s.submit(field, func(ctx context.Context) (err error) {
			raised, err = speakup.Raise(ctx, s.data, draft)
			return err
		}, func() { s.showCode(raised, draft.To) })
	})
	about := column(paragraph("Only the guardians you select can read your concern. "+
		"You can untick a guardian, or choose one at another organisation."),
		xwidget.NewInsetText(speakup.NotAnonymous), paragraph(speakup.OthersMayInfer))
	if s.desk.Me().Rehearsal {
		about.Add(xwidget.NewText(xwidget.Strong, "This is a practice system. Do not use it for a real concern."))
	}
	about.Add(readers.list) // last, because a large system has many guardians
	// The readers come first, so that they are above the button in a narrow window.
	s.showView(v, xwidget.NewPageHeader("Write to a guardian", noTrace, s.leaveButton("Cancel", s.showStart)), emergency(),
		xwidget.Columns(2, 360, look.Space16,
			xwidget.NewTitledCard("Who can read your concern", about),
			xwidget.NewCard(column(field, named, xwidget.ButtonRow(send)))))
}

func (s *screen) deliveryBanner(entry core.Ref) fyne.CanvasObject {
	left, sentence := speakup.Delivery(entry, s.shared)
	if !left {
		return xwidget.NewBanner(xwidget.BannerOffline, "", cmp.Or(s.desk.Sharing().Route.UnsentConcern(), sentence))
	}
	return xwidget.NewBanner(xwidget.BannerSuccess, "", sentence)
}

func (s *screen) showCode(raised speakup.Raised, to []members.Guardian) {
	delivery, due := column(), members.GuardianReplyDue(core.DateOf(s.desk.Now()))
	s.showView(&view{
		private: true,
		update:  func() { delivery.Objects = []fyne.CanvasObject{s.deliveryBanner(raised.Entry)} },
		unsaved: func() string { return "Write your code down first. It cannot be shown again." },
	}, xwidget.NewPageHeader("Thank you for speaking up", "This page will be cleared after 10 minutes"), delivery,
		xwidget.NewTitledCard("Your code", column(xwidget.NewCode(xwidget.Figure, raised.Code), xwidget.NewLiveText(xwidget.Body, speakup.KeepCode))),
		xwidget.NewTitledCard("What happens next", column(
			paragraph("Only "+speakup.Names(to)+" can read your concern. You will not get a notification. "+
				"To check for a reply, open Speak up and enter your code."),
			xwidget.NewText(xwidget.Strong, speakup.IfNoReply(due, to)))),
		xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "I have written down my code", s.finish),
			s.leaveButton("Add another message", func() { s.showCodeEntry(raised.Code) })))
}

// showCodeEntry asks for the code, or opens the concern straight away if the code is known.
func (s *screen) showCodeEntry(known string) {
	code := xwidget.NewTextField("")
	field := xwidget.NewField("Your code", "Enter the 20 letters you were given when you sent your concern.", code)
	open := func() {
		var in *speakup.Inbox
		var c speakup.Concern
		typed := code.Text()
		s.submit(field, func(ctx context.Context) (err error) {
			if in, err = speakup.ForCode(s.data, typed); err == nil {
				c, err = in.Concern(ctx, core.ID{})
			}
			return err
		}, func() { s.showConcern(in, c) })
	}
	code.OnSubmitted = func(string) { open() }
	s.showView(&view{private: true}, xwidget.NewPageHeader("Read replies", noTrace, s.leaveButton("Cancel", s.showStart)),
		xwidget.FormColumn(640, xwidget.NewCard(column(field, xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "Open my concern", open))))))
	if field.Focus(); known != "" {
		code.SetText(known)
		open()
	}
}
