package scheme

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/query"
)

// The topics of pack text that the page asks for.
const (
	topicOutOfHours = "out_of_hours"
	topicMailbox    = "mailbox"
)

const visaPromise = "Speaking up will not affect your visa or our sponsorship of it."

// question is one line of text. It is only saved if it was edited, so that a colleague's newer answer survives.
type question struct {
	*xwidget.Field
	input *xwidget.TextField
	was   string
	save  func(answer string) (command.Command, error) // nil for the guardian's details
}

func (q *question) answer() string { return strings.TrimSpace(q.input.Text()) }
func (q *question) edited() bool   { return q.answer() != q.was }

type form struct {
	desk     ui.Desk
	stored   details
	saving   bool
	goesBack bool // after saving, instead of to Home

	questions                   []*question
	guardianName, guardianPhone *question // nil if not asked
	visa                        *xwidget.CheckBox
	terms                       func() (core.PaymentTerms, bool)

	whoPays *fyne.Container
	errors  *xwidget.ErrorSummary
	content fyne.CanvasObject
}

func newForm(desk ui.Desk, stored details) *form {
	f := &form{desk: desk, stored: stored, whoPays: xwidget.VBox(look.Space8)}
	calls, emails := f.askWhoToCall(), f.askAboutEmails()
	pays := xwidget.VBox(look.Space16, f.whoPays, f.askWhenPaid())
	f.showWhoPays()
	var fields []*xwidget.Field
	for _, q := range f.questions {
		fields = append(fields, q.Field)
	}
	f.errors = xwidget.NewErrorSummary(fields...)
	f.content = xwidget.NewForm(f.save, xwidget.VBox(look.PageGap, f.errors, xwidget.Columns(2, 380, look.PageGap,
		xwidget.NewTitledCard("Who guests can call", calls),
		xwidget.VBox(look.PageGap, xwidget.NewTitledCard("Emails", emails), xwidget.NewTitledCard("Who usually pays", pays)))))
	return f
}

// refill brings the answers that have not been edited up to date.
func (f *form) refill(stored details) {
	f.stored = stored
	f.showWhoPays()
	for _, newer := range newForm(f.desk, stored).questions {
		for _, q := range f.questions {
			if q.Label == newer.Label && q.was != newer.was && !q.edited() {
				q.input.SetText(newer.was)
				q.was = newer.was
			}
		}
	}
}

func (f *form) ask(label, hint, was string, save func(string) (command.Command, error)) *question {
	q := &question{input: xwidget.NewTextField(""), save: save}
	q.input.SetText(strings.Join(strings.Fields(was), " "))
	q.Field, q.was = xwidget.NewField(label, hint, q.input), q.answer()
	f.questions = append(f.questions, q)
	return q
}

func (f *form) packText(topic, text string) command.Command {
	return pack.SetWords{Org: f.desk.Me().Org, Topic: topic, Text: text}
}

// checkNumber accepts nothing, or a number that can be dialled from outside a hospital.
func checkNumber(text string) error {
	if (pack.Topic{Key: topicOutOfHours}).Warning(text) != "" {
		return core.Errorf(core.Invalid, "Enter the full number with its area code, starting with 0 or +44.")
	}
	return nil
}

func (f *form) askWhoToCall() fyne.CanvasObject {
	org, number := f.desk.Me().Org, ""
	if found := f.stored.words.For(org, topicOutOfHours, command.English); found != nil {
		number = found[0].Text
	}
	box := xwidget.VBox(look.Space16, f.ask("Out-of-hours number", "For a guest who does not feel safe at night. Include +44 and who answers.",
		number, func(text string) (command.Command, error) {
			return f.packText(topicOutOfHours, text), checkNumber(text)
		}).Field)
	if f.stored.contact.PhoneIn.IsZero() {
		box.Add(f.ask("Your work phone number", "Your arrivals, their hosts and their drivers will see this.", "",
			func(text string) (command.Command, error) {
				return amend.SetContact{Phone: &text}, checkNumber(text)
			}).Field)
	}
	if f.desk.Me().Roles.Has(core.RoleRegistrar) && len(f.stored.guardians) == 0 {
		f.guardianName = f.ask("Freedom to Speak Up guardian’s name", "They do not need to use Settle.", "", nil)
		f.guardianPhone = f.ask("Guardian’s phone number", "", "", nil)
		for _, q := range []*question{f.guardianName, f.guardianPhone} {
			q.input.MaxLength = core.MaxName
			box.Add(q.Field)
		}
	}
	f.visa = xwidget.NewCheckBox("Tell guests: “"+visaPromise+"”", nil)
	f.visa.Hint = "Only select this if your trust can promise it."
	if f.stored.words.For(org, arrivals.TopicVisa, command.English) == nil {
		box.Add(f.visa)
	}
	return box
}

func (f *form) askAboutEmails() fyne.CanvasObject {
	mailbox := f.ask("Your team’s mailbox", "For guests’ questions, hosts’ replies and offers of rooms or help.",
		f.stored.words.Current(f.desk.Me().Org, topicMailbox, command.English).Text, func(text string) (command.Command, error) {
			address, err := members.CheckEmail(text)
			return f.packText(topicMailbox, address), err
		})
	domains := f.ask("Work email domains that can receive guests’ details (optional)",
		"For example, nhs.net. Confirmed hosts and volunteers there can be emailed a guest’s name, and drivers the flight. "+
			"A request to a host can include the lead’s note. "+
			"Ask your data protection officer first, because Settle cannot erase an email.",
		strings.Join(f.stored.domains.Domains, ", "), func(text string) (command.Command, error) {
			_, err := members.ParseMailDomains(text)
			return members.SetMailDomains{Domains: text}, err
		})
	return xwidget.VBox(look.Space16, mailbox.Field, domains.Field)
}

func (f *form) askWhenPaid() fyne.CanvasObject {
	topic, _ := pack.TopicOf(command.TopicWhenPaid)
	was := f.stored.words.Current(f.desk.Me().Org, topic.Key, command.English).Text
	q := f.ask(topic.Heading+" (optional)", topic.Hint, was, func(text string) (command.Command, error) {
		return f.packText(topic.Key, text), nil
	})
	return q.Field
}

// showWhoPays asks for the first default on the page. A change needs a date, so it has its own dialog.
func (f *form) showWhoPays() {
	defaults := payment.Defaults(f.stored.pays)
	if len(defaults) == 0 {
		if f.terms == nil {
			var questions fyne.CanvasObject
			questions, f.terms = forms.FirstPaymentTerms()
			f.whoPays.Objects = []fyne.CanvasObject{questions}
		}
		return
	}
	f.terms, f.whoPays.Objects = nil, nil
	for _, d := range defaults {
		f.whoPays.Add(xwidget.NewText(xwidget.Body, payment.DescribeDefault(d)))
	}
	f.whoPays.Add(xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Change who usually pays", func() {
		forms.EditPaymentDefault(f.desk, f.stored.pays)
	})))
}

// chosenTerms returns no payer if the question is unanswered, or not asked.
func (f *form) chosenTerms() (_ core.PaymentTerms, ok bool) {
	if f.terms == nil {
		return core.PaymentTerms{}, true
	}
	return f.terms()
}

func (f *form) unsaved() bool {
	terms, _ := f.chosenTerms()
	return !f.saving && (f.visa.Checked || terms.Payer != core.PayerUnset || slices.ContainsFunc(f.questions, (*question).edited))
}

// commands marks the fields that need correcting, and returns false if there are any.
func (f *form) commands() (all []command.Command, ok bool) {
	for _, q := range f.questions {
		if q.SetError(""); q.save == nil || !q.edited() {
			continue
		}
		c, err := q.save(q.answer())
		if all = append(all, c); err != nil {
			q.SetError(core.Sentence(err))
		}
	}
	if f.visa.Checked {
		all = append(all, f.packText(arrivals.TopicVisa, visaPromise))
	}
	terms, ok := f.chosenTerms()
	if terms.Payer != core.PayerUnset {
		all = append(all, payment.SetDefault{Org: f.desk.Me().Org, Terms: terms})
	}
	if f.addsGuardian() {
		f.checkGuardian()
	}
	return all, f.errors.Update() && ok
}

func (f *form) addsGuardian() bool {
	return f.guardianName != nil && (f.guardianName.edited() || f.guardianPhone.edited())
}

func (f *form) checkGuardian() {
	switch name := f.guardianName.answer(); {
	case len(f.stored.guardians) > 0:
		f.guardianName.SetError("Your trust now has a guardian. Clear the name and number here, and check them on the Speak up page.")
	case name == "":
		f.guardianName.SetError("Enter the guardian’s name.")
	case slices.ContainsFunc(f.stored.members, func(m query.MemberRow) bool { return strings.EqualFold(m.Name, name) }):
		f.guardianName.SetError(name + " is already a member. Clear the name and number here, and change their roles on the People page.")
	}
	if phone := f.guardianPhone.answer(); phone == "" || checkNumber(phone) != nil {
		f.guardianPhone.SetError("Enter the guardian’s full phone number, starting with 0 or +44.")
	}
}

func (f *form) save() {
	if f.saving {
		return
	}
	commands, ok := f.commands()
	if f.saving = ok; !ok {
		return
	}
	try := func(c command.Command, then func(command.Receipt)) {
		f.desk.Try(c, "", then, func(err error) {
			f.saving = false
			f.errors.Update(core.Sentence(err))
		})
	}
	saved := func(command.Receipt) {
		f.desk.Toast("Your scheme’s details have been saved.", nil)
		if f.goesBack {
			f.desk.Back()
			return
		}
		f.desk.Go(ui.To(ui.PageHome))
	}
	if !f.addsGuardian() {
		try(command.Batch{Commands: commands}, saved)
		return
	}
	// The guardian's number follows, because it needs the ID that their first entry gives them.
	org, phone := f.desk.Me().Org, f.guardianPhone.answer()
	guardian := members.InvitePerson{Name: f.guardianName.answer(), Org: org, Roles: core.RoleGuardian}
	try(command.Batch{Commands: commands}, func(command.Receipt) {
		try(guardian, func(r command.Receipt) {
			try(members.NameGuardian{GuardianNamed: core.GuardianNamed{Org: org, Person: core.PersonOf(r.Refs[0])}, Phone: phone}, saved)
		})
	})
}
