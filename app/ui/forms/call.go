package forms

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
)

// CallSource is what the form of a call reads. The store is one.
type CallSource interface {
	safety.Source
	Journey(context.Context, core.ID) (arrivals.Journey, error)
	ArrivalDetail(context.Context, core.ID) (arrivals.ArrivalDetail, error)
}

// callForm is the one dialog for a call with a guest. It asks whatever package catchup finds still open.
type callForm struct {
	desk  ui.Desk
	src   CallSource
	call  *catchup.Call
	guest arrivals.ArrivalDetail
	notes diary.Form

	rows    []fyne.CanvasObject
	choices []*xwidget.RadioGroup
	answers []*callAnswer // in the order in which they are saved
	dismiss func()

	whose *callQuestion[*catchup.Call] // nil unless they could be in more than one place
	home  *callForm                    // the part that is about the place where they are

	unsafe      bool // they have said so, and the user has yet to be told what to do
	stillComing bool // they have not moved in, and the booking needs new dates
	stopped     bool // this call has stopped placements with the host
	movedIn     bool // it records their arrival
	hasLeft     bool // they no longer live there

	reword func(hasLeft bool) // puts the questions about the stay in the past; nil if they are not asked
}

// OpenGuestCall reads what is still open for a call, which is one of the guest's steps, and asks about it.
func OpenGuestCall(desk ui.Desk, src CallSource, guest core.ID, step string) {
	read := func(ctx context.Context) (*callForm, error) {
		journey, err := src.Journey(ctx, guest)
		if err != nil {
			return nil, err
		}
		detail, err := src.ArrivalDetail(ctx, guest)
		if err != nil {
			return nil, err
		}
		f := &callForm{desk: desk, src: src, guest: detail}
		return f, src.WithView(ctx, func(v command.View) error {
			f.notes, err = diary.FormFor(v, guest)
			if err != nil {
				return err
			}
			f.call = catchup.Of(&journey, step, v.Actor().Person)
			return f.call.Complete(v)
		})
	}
	ui.LoadOrFail(desk, new(ui.Latest), read, (*callForm).show)
}

var callTitles = map[string]string{catchup.First: "First call", catchup.FourWeeks: "4-week call", catchup.SixMonths: "6-month call"}

func (f *callForm) show() {
	f.rows = append(f.rows, f.heading())
	f.askHome()
	f.askPickup()
	f.askBuddy()
	f.askSteps()
	f.askNextHome()
	f.askNote()
	f.dismiss = ui.ActForm{
		Title: cmp.Or(callTitles[f.call.Step], "Call") + " with " + f.guest.Name, Verb: "Save", Cancel: "Cancel", Run: f.save,
		Box:     xwidget.WideBox(look.Space8),
		Content: []fyne.CanvasObject{xwidget.Inset(0, look.Space16, 0, 0, xwidget.VBox(look.Space4, xwidget.Ruled(f.rows...).Objects...))},
	}.ShowClosable(f.desk)
}

func (f *callForm) heading() fyne.CanvasObject {
	j := f.call.Journey
	advice := "Speak to them in private. You can leave any question for later."
	if len(f.call.Homes) > 0 || f.call.StillThere {
		advice = "Speak to them where their host cannot hear."
	}
	buttons := []fyne.CanvasObject{
		ui.CompactButton(xwidget.Quiet, "Clear answers", f.clear), ui.CompactButton(xwidget.Secondary, "No answer", f.noAnswer),
	}
	words := xwidget.VBox(0,
		xwidget.NewText(xwidget.Strong, cmp.Or(f.guest.Phone, f.guest.Email, "No phone number is recorded")),
		xwidget.NewText(xwidget.Muted, strings.TrimSpace(advice+" "+j.Tries.Words(j.Today))))
	const leastWords = 320
	return xwidget.WithActions(leastWords, words, buttons...)
}

// clear undoes a slip of the mouse, because a radio button cannot be unselected.
func (f *callForm) clear() {
	for _, choice := range slices.Concat(f.home.choices, f.choices) {
		if choice.Disabled() {
			continue
		}
		choice.SetValue("")
		if choice.OnChanged != nil {
			choice.OnChanged(xwidget.Option{})
		}
	}
}

func (f *callForm) noAnswer() {
	record := func() {
		f.dismiss()
		ui.WayButton(f.desk, f.call.Journey.NoAnswerWays()[0]).OnTapped()
	}
	if canvas := f.desk.Window().Canvas(); xwidget.HasTyping(canvas) {
		xwidget.AskToDiscard(canvas, record)
		return
	}
	record()
}
