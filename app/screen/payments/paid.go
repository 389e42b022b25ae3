package payments

import (
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// monthActions returns what can be done with one month, with the next step last. A list that has not changed cannot be
// exported again, so that saving it for the files changes nothing.
func (s *screen) monthActions() (actions []fyne.CanvasObject) {
	m, progress := s.got.month, s.got.month.Progress()
	offer := func(isNext bool, label string, pressed func()) {
		kind := xwidget.Secondary
		if isNext {
			kind = xwidget.Primary
		}
		actions = append(actions, xwidget.NewButton(kind, label, pressed))
	}
	var hosts payment.Balances
	if recorded, err := m.Copy(); err == nil {
		hosts = recorded.Balances()
		offer(false, "Save a copy", func() { s.export(recorded, true, "") })
	}
	if statements, _ := m.Statements(); len(statements) > 0 { // a month that has not been exported has none
		offer(false, "Rent emails", func() { s.offerEmails(m, nil) })
	}
	actions = append(actions, forms.ThankPaidHostsButtons(s.desk, s.data, hosts)...)
	sum := hosts.Total()
	allSent := len(hosts) > 0 && progress.IsAsListed()
	if slices.ContainsFunc(hosts, func(b payment.Balance) bool { return len(b.Payments) > 0 }) {
		offer(false, "Mark as not paid", func() { s.askUnpaid(hosts) })
	}
	if sum.ToRecover > 0 {
		offer(allSent && sum.ToPay == 0, "Mark as recovered", func() { s.askRecovered(hosts) })
	}
	if sum.ToPay > 0 || progress.Twice || progress.Unmarked && sum.ToRecover == 0 {
		offer(allSent, "Mark as paid", func() { s.askPaid(hosts) })
	}
	if m.MayBePaidOutside() {
		offer(false, "Paid outside Settle", s.askPaidOutside)
	}
	if changeCanWait(progress) {
		offer(false, "Export the change now", s.checkAndExport)
	} else if !allSent {
		offer(true, "Export "+m.Name(), s.checkAndExport)
	} else if len(m.Additions) > 0 {
		offer(false, "Check and export", s.checkAndExport)
	}
	return actions
}

// changeCanWait reports whether a paid month only has a difference, which the next list will include.
func changeCanWait(m payment.MonthProgress) bool {
	if slices.ContainsFunc(m.Balances, func(b payment.Balance) bool { return b.Lowered > 0 }) {
		return false
	}
	return m.State == payment.Changed && m.Ended && !m.Due && !m.Unmarked && m.Paid != 0 && m.NotSent != 0
}

// answers is the options of a question, each with its command.
type answers struct {
	options  []xwidget.Option
	commands map[string]func(on core.Date) command.Command
}

func (a *answers) add(label string, commandFor func(on core.Date) command.Command) {
	if a.commands == nil {
		a.commands = map[string]func(core.Date) command.Command{}
	}
	value := strconv.Itoa(len(a.options))
	a.options = append(a.options, xwidget.Option{Value: value, Label: label})
	a.commands[value] = commandFor
}

// nameOf adds the reference if 2 hosts have the same name.
func nameOf(host payment.Balance, all payment.Balances) string {
	if slices.ContainsFunc(all, func(b payment.Balance) bool { return b.Name == host.Name && b.Payee != host.Payee }) {
		return host.Name + ", " + host.Reference()
	}
	return host.Name
}

func (s *screen) askUnpaid(hosts payment.Balances) {
	m := s.got.month
	var whose answers
	for _, host := range hosts {
		for _, paid := range host.Payments {
			only := host
			only.Payments = payment.Amounts{paid}
			label := nameOf(host, hosts) + ": " + max(paid.Pence, -paid.Pence).String() + " " + paid.Status()
			whose.add(label, func(on core.Date) command.Command { return m.MarkPayee(only, on) })
		}
	}
	whose.add("The latest payment of the whole list", m.MarkPaid)
	s.askToMark(marking{
		title: "Undo a payment for " + m.Name(), as: "not paid", question: "Which payment?", answers: whose,
		about: "Use this if a bank returned a payment, or it was recorded by mistake. The host will no longer see it as paid.",
	})
}

func (s *screen) askRecovered(hosts payment.Balances) {
	m := s.got.month
	var who answers
	for _, host := range hosts.Where(func(b payment.Balance) bool { return b.ToRecover > 0 }) {
		label := nameOf(host, hosts) + " (" + host.ToRecover.String() + ")"
		who.add(label, func(on core.Date) command.Command { return m.MarkPayee(host, on) })
	}
	s.askToMark(marking{
		title: "Mark rent as recovered", as: "recovered", question: "Which host?", when: "When was it recovered?",
		about:   "Use this once your finance team confirms that the money has been recovered.",
		answers: who, suggestFirst: len(who.options) == 1,
	})
}

func (s *screen) askPaid(hosts payment.Balances) {
	m, progress, months := s.got.month, s.got.month.Progress(), s.got.month.EarlierUnpaid()
	wholeList := progress.Unmarked || progress.Twice
	earlier := xwidget.NewCheckBox("Also mark "+months.Names()+" as paid ("+months.Sent().String()+"), without a date", nil)
	earlier.Hidden = len(months) == 0 || !wholeList
	allExcept := func(except ...payment.Payee) func(core.Date) command.Command {
		return func(on core.Date) command.Command {
			if earlier.Checked {
				return m.MarkPaidExcept(on, months, except...)
			}
			return m.MarkPaidExcept(on, nil, except...)
		}
	}
	var who answers
	unpaid := hosts.Where(func(b payment.Balance) bool { return b.ToPay > 0 })
	if wholeList {
		who.add("Every host", allExcept())
	}
	if wholeList && len(unpaid) > 1 {
		for _, host := range unpaid {
			who.add("Every host except "+nameOf(host, hosts), allExcept(host.Payee))
		}
	}
	forWholeList := len(who.options)
	for _, host := range unpaid {
		label := "Only " + nameOf(host, hosts) + " (" + host.ToPay.String() + ")"
		who.add(label, func(on core.Date) command.Command { return m.MarkPayee(host, on) })
	}
	about := "The list from " + m.List.Before.Long() + " has " + hosts.Total().ToPay.String() + " to pay."
	if progress.Twice {
		about = progress.TwiceAdvice()
	}
	s.askToMark(marking{
		title: "Mark " + m.Name() + " as paid", about: about, as: "paid", question: "Who was paid?", when: "When were they paid?",
		answers: who, suggestFirst: wholeList || len(unpaid) == 1,
		chosen: func(o xwidget.Option) {
			if len(months) > 0 && slices.ContainsFunc(who.options[:forWholeList], func(p xwidget.Option) bool { return p.Value == o.Value }) {
				earlier.Show()
			} else {
				earlier.Hide()
			}
		},
	}, earlier)
}

// marking is a form that records or undoes a payment.
type marking struct {
	answers
	title, about string
	as           string // follows "Mark as"
	question     string
	when         string // the question about the date, if there is one
	suggestFirst bool
	chosen       func(xwidget.Option)
}

func (s *screen) askToMark(m marking, more ...fyne.CanvasObject) {
	choice, date := xwidget.NewSelect("", m.options, m.chosen), xwidget.NewDateField(nil)
	if m.suggestFirst {
		choice.SetValue(m.options[0].Value)
	}
	question := xwidget.NewField(m.question, "", choice)
	form, last := []fyne.CanvasObject{xwidget.NewText(xwidget.Body, m.about), question}, question
	if m.when != "" {
		date.Max = ui.DayOf(core.DateOf(s.desk.Now()))
		date.SetValue(date.Max)
		last = xwidget.NewField(m.when, "Hosts who use Settle will see this date.", date)
		form = append(form, last)
	}
	ui.ActForm{
		Title: m.title, Verb: "Mark as " + m.as, Cancel: "Cancel", Toast: "The rent has been marked as " + m.as + ".",
		Content: append(form, more...),
		Command: func() command.Command {
			command, on := m.commands[choice.Value()], ui.DateIn(date)
			switch {
			case command == nil:
				question.SetError("Select an answer from the list.")
			case m.when != "" && on.IsZero():
				last.SetError("Enter today’s date or an earlier one.")
			default:
				return command(on)
			}
			return nil
		},
	}.Show(s.desk)
}
