package bookcall

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// hostCall asks a host for a room. Nothing is saved until the call has an outcome.
type hostCall struct {
	*call
	s        *booking
	form     *stayForm
	question ui.Latest
	stop     string // why a yes will not confirm the booking
	first    phonecall.Departure

	subtitle             *xwidget.Text
	details              *fyne.Container
	yes, askFirst, email *xwidget.Button
}

func (s *booking) openCall() {
	h := &hostCall{call: newCall(s.desk, s.data, s.host.Who()), s: s, subtitle: xwidget.NewText(xwidget.Muted, "")}
	h.form = newStayForm(s)
	h.details = xwidget.VBox(look.Space8, h.form.guestsAndDates, h.form.noted)
	h.details.Hidden = true
	h.yes = xwidget.NewButton(xwidget.Primary, SaidYes, func() { h.accept(h.stop == "") })
	h.askFirst = quiet("", func() { h.accept(false) })
	h.email = quiet(EmailInstead, func() { h.request(h.emailInstead) })
	h.readQuestion(h.open)
}

func (h *hostCall) open() {
	h.form.changed = func() { h.readQuestion(func() { refresh(h.desk, h.content) }) }
	h.s.changed = h.form.changed
	change := xwidget.NewLink("Change", func() {
		h.details.Show()
		h.open()
		h.form.fields[0].Focus()
	})
	no := xwidget.NewButton(xwidget.Secondary, SaidNo, h.decline)
	missed := xwidget.NewButton(xwidget.Secondary, NoAnswer, h.missed)
	buttons := xwidget.Foot(h.problem, h.otherWays("Cancel", h.alreadyHere(), h.askFirst, h.email), xwidget.ButtonRow(h.yes, no, missed))
	if h.details.Hidden {
		h.present(phoneTitle(h.s.host), buttons, xwidget.Row(look.Space8, xwidget.Grow(h.subtitle), change), h.details, h.script)
		return
	}
	// Under the form, the warnings and the rent would be out of view.
	h.presentIn(xwidget.WideBox(look.Space8), phoneTitle(h.s.host), h.subtitle, xwidget.Columns(2, 400, look.Space24, h.details, h.script), buttons)
}

// readQuestion follows the form, which stays out of sight unless something is missing or refused.
func (h *hostCall) readQuestion(then func()) {
	request, whole := h.form.value()
	if _, begun := h.form.begun(); begun && whole { // there is no call to make
		h.close()
		h.s.reopen(request.Arrivals[0], request.Dates)
		return
	}
	ui.Load(h.desk.Work(), &h.question, func(ctx context.Context) (phonecall.Question, error) {
		if !whole {
			return phonecall.Question{}, nil
		}
		return phonecall.Ask(ctx, h.source, request)
	}, func(q phonecall.Question, err error) {
		if h.busy || !h.page.ID.IsZero() { // it would find this call's own booking in the way
			return
		}
		h.script.Objects, h.shown = nil, nil
		h.stop, h.first = q.Stop, q.First
		h.problem.Hide()
		if err != nil {
			h.showProblem(err)
		}
		if whole && err == nil {
			h.showTerms(q)
		} else {
			h.details.Show()
		}
		h.label()
		then()
	})
}

func (h *hostCall) showTerms(q phonecall.Question) {
	q.Notice.OnlyRoom = true // the subtitle names it
	h.showQuestion(&q.Notice, q.Cautions)
	if q.First.Told != nil {
		first := xwidget.NewBanner(xwidget.BannerWarning, "Tell the host first", notice.CheckSafeToTell+"\n"+q.First.Say)
		h.script.Objects = slices.Insert(h.script.Objects, 0, fyne.CanvasObject(first))
	}
	if h.form.isShortNotice() {
		h.script.Add(xwidget.NewText(xwidget.Body, h.s.usualNotice()+" Check that they can be ready sooner."))
	}
	if q.Wait != "" {
		h.script.Add(xwidget.NewBanner(xwidget.BannerInfo, "", q.Wait))
	}
	if q.Stop != "" {
		h.script.Add(xwidget.NewBanner(xwidget.BannerInfo, "This will not confirm the booking", q.Stop))
	}
}

func (h *hostCall) label() {
	var names []string
	guests := h.form.guests()
	for _, guest := range guests {
		names = append(names, guest.Name)
	}
	h.about = h.s.name()
	h.askFirst.SetText(AskFirst(""))
	if len(guests) > 0 {
		h.guest = guests[0]
		h.about += ", for " + plural.And(names)
		h.askFirst.SetText(AskFirst(h.guest.Name))
	}
	h.subtitle.SetContent(h.about)
	h.yes.SetText(SaidYes)
	if h.stop != "" {
		h.yes.SetText(SaidYesHold)
	}
	h.askFirst.Hidden = h.stop != ""
	h.email.Hidden = !canEmail(h.s.host) || h.form.isShortNotice() || h.first.Told != nil
}

// send saves the command that goes with the form's request.
func (h *hostCall) send(commandFor func(bookings.RequestBooking) command.Command, then func(core.ID)) {
	request, ok := h.form.command()
	if !ok {
		refresh(h.desk, h.content)
		return
	}
	h.save(commandFor(request), notSaved, func(r command.Receipt) {
		h.page = ui.ToID(ui.PageBooking, r.Began[0])
		h.s.finish(r)
		then(r.Began[0])
	})
}

func (h *hostCall) answer(answer bookings.PhoneAnswer, then func(core.ID)) {
	h.send(func(r bookings.RequestBooking) command.Command {
		r.Told = h.first.Told
		return bookings.BookByPhone{Request: &r, Answer: answer}
	}, then)
}

func (h *hostCall) request(then func(core.ID)) {
	h.send(func(r bookings.RequestBooking) command.Command { return r }, then)
}

func (h *hostCall) accept(confirm bool) {
	answer, stop := bookings.PhoneHold, h.stop
	if confirm {
		answer = bookings.PhoneBook
	} else if stop == "" {
		stop = "When the guest agrees, confirm it on the Requests page."
	}
	h.answer(answer, func(id core.ID) {
		if h.stop != "" && !h.s.stay.Instead.IsZero() { // the next step of a move is on its page
			h.end("You have recorded that " + h.who + " said yes.")
			h.desk.Go(h.page)
			return
		}
		h.showResult(func(ctx context.Context) (phonecall.Result, error) {
			return phonecall.AfterHost(ctx, h.source, id, stop)
		})
	})
}

const leftNoTrace = "Nothing from this call has been saved, because a request could be used to trace the guest."

func (h *hostCall) decline() {
	if h.form.isTraceable() {
		h.end(leftNoTrace)
		return
	}
	h.answer(bookings.PhoneDecline, func(core.ID) { h.declined() })
}

// missed leaves an ordinary request, unless it could be traced or the host has to be spoken to first.
func (h *hostCall) missed() {
	if h.form.isTraceable() {
		h.end(leftNoTrace)
		return
	}
	if h.form.isShortNotice() {
		h.end("No request has been saved, because the host has not agreed to less notice. Phone again or choose another room.")
		return
	}
	if h.first.Told != nil {
		h.end("No request has been saved, because the host has not been told that a guest left. Phone again or choose another room.")
		return
	}
	h.request(h.noAnswer)
}
