package capscreen

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
)

// form is the change of the cap, while it is filled in.
type form struct {
	s         *screen
	percent   *xwidget.NumberField
	from      *xwidget.DateField
	averages  *averagesPart
	bills     *xwidget.MoneyField
	homesOnly *xwidget.CheckBox
	preview   *xwidget.Text
	content   *fyne.Container

	percentField, fromField, billsField *xwidget.Field
	wrong                               *xwidget.ErrorSummary

	generation   int // counts preview requests
	reviewing    ui.Latest
	percentTyped bool
	scopeChosen  bool
	busy         bool
	close        func()
}

// change shows the form, with the policy in force filled in.
func (s *screen) change() { s.openForm() }

func (s *screen) openForm() *form {
	base, _ := s.inForce()
	f := &form{s: s, percent: xwidget.NewNumberField(1, 100), preview: xwidget.NewText(xwidget.Body, "")}
	f.percent.Suffix = "%"
	f.percent.SetValue(cmp.Or(base.Percent, int(command.RuleOn("cap_percent", s.today()).Number)))
	f.percent.OnChanged = func(string) {
		f.percentTyped = true
		f.updatePreview()
	}
	f.from = xwidget.NewDateField(func(time.Time) { f.dateChanged() })
	f.from.Now, f.from.Min = s.desk.Now, s.today().Time()
	f.from.SetValue(s.today().Time())
	f.percentField = xwidget.NewField("Percentage", "Enter the cap as a percentage of each area’s average rent", f.percent)
	f.fromField = xwidget.NewField("Start date", "Enter today’s date or a later one", f.from)
	f.averages = newAveragesPart(f, &base.Cap)
	f.bills = xwidget.NewMoneyField("a week")
	f.bills.OnChanged = func(string) { f.updatePreview() }
	f.billsField = xwidget.NewField("New amount for bills (optional)", fmt.Sprintf("Currently %s. Settle’s own estimate is %s.",
		base.Services.Bills, rooms.PublishedServices(s.today()).Bills), f.bills)
	f.homesOnly = xwidget.NewCheckBox("Cap homes only, and allow any rent for university and trust rooms", func(bool) {
		f.scopeChosen = true
		f.updatePreview()
	})
	f.homesOnly.Checked = base.HomesOnly
	f.wrong = xwidget.NewErrorSummary(f.percentField, f.fromField, f.billsField, f.averages.sourceField)
	ground := xwidget.NewSurface(look.ColorInset)
	ground.Radius = look.CardRadius
	f.content = xwidget.VBox(look.Space16, f.wrong, xwidget.Columns(2, 220, look.Space16, f.percentField, f.fromField),
		f.averages.box, f.billsField, f.homesOnly, xwidget.Stack(ground, xwidget.Pad(12, f.preview)))
	f.updatePreview()
	f.close = s.desk.Dialog("Change the cap", f.content,
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary}, ui.Verb{Text: "Review changes", Kind: xwidget.Primary, Do: f.review})
	return f
}

// reviewNewer previews the newer built-in averages, if there are any.
func (s *screen) reviewNewer() {
	newer := s.newer()
	if newer.From.IsZero() {
		return
	}
	f := s.openForm()
	f.from.SetValue(newer.From.Time())
	f.averages.how.SetValue(newerAverages)
	f.dateChanged()
	f.review()
}

func (s *screen) newer() rentcap.Newer {
	if !s.mayChange() {
		return rentcap.Newer{}
	}
	return rentcap.NewerThan(s.desk.Reference(), s.versions(), s.today())
}

// versions returns the caps, oldest first.
func (s *screen) versions() (all []core.Cap) {
	for _, p := range slices.Backward(s.policies) {
		all = append(all, p.Cap)
	}
	return all
}

// dateChanged shows the percentage and scope that are already planned for that day, unless the user has changed them.
func (f *form) dateChanged() {
	i := slices.IndexFunc(f.s.policies, func(p rooms.CapPolicy) bool { return p.From <= ui.DateIn(f.from) })
	if i >= 0 && !f.percentTyped {
		f.percent.SetValue(f.s.policies[i].Percent)
		f.percentTyped = false
	}
	if i >= 0 && !f.scopeChosen {
		f.homesOnly.Checked = f.s.policies[i].HomesOnly
	}
	f.updatePreview()
}

func incomplete(field, message string) error {
	return core.Errorf(core.Invalid, "%s", message).On(field)
}

// propose works out the new cap from the form.
func (f *form) propose() (*rentcap.Proposal, error) {
	percent, err := f.percent.Value()
	if err != nil {
		return nil, incomplete("percent", "Enter a percentage from 1 to 100.")
	}
	change := rentcap.Change{Percent: percent, From: ui.DateIn(f.from)}
	if change.From.IsZero() {
		return nil, incomplete("from", "Enter a start date. It must be today or later.")
	}
	if f.scopeChosen {
		change.HomesOnly = &f.homesOnly.Checked
	}
	if strings.TrimSpace(f.bills.Text()) != "" {
		bills, err := f.bills.Pence()
		if err != nil {
			return nil, incomplete("bills", "Enter the amount for bills in pounds, like 17.50.")
		}
		change.Bills = new(core.Pence(bills))
	}
	if err := f.averages.read(&change); err != nil {
		return nil, err
	}
	return rentcap.Propose(f.s.desk.Reference(), f.s.policies, change)
}

// review shows what would change, and saves it if the user agrees. A refusal goes back to the form.
func (f *form) review() bool {
	proposal, err := f.propose()
	if err == nil {
		err = proposal.CheckSource()
	}
	if err != nil {
		f.refuse(err)
	}
	if err != nil || f.busy {
		return false
	}
	desk, from := f.s.desk, proposal.Cap.From.Long()
	rooms := xwidget.NewText(xwidget.Body, "Checking listed rooms…")
	heading := xwidget.NewText(xwidget.Strong, fmt.Sprintf("From %s, the cap will be %d%% of the average rent.", from, proposal.Cap.Percent))
	content := xwidget.VBox(12, heading, rooms, changesOf(proposal))
	f.countRooms(proposal, &f.reviewing, rooms, content)
	desk.Dialog("Check the new cap", content, ui.Verb{Text: "Back", Kind: xwidget.Secondary},
		ui.Verb{Text: "Save the cap", Kind: xwidget.Primary, Do: func() bool {
			f.busy = true
			desk.Try(proposal, "The new cap has been saved and applies from "+from+".", func(command.Receipt) { f.close() }, f.refuse)
			return true
		}})
	return false
}

func (f *form) refuse(err error) {
	f.busy = false
	showRefusal(err, f.wrong, map[string]*xwidget.Field{
		"percent": f.percentField, "from": f.fromField, "bills": f.billsField, "source": f.averages.sourceField,
	})
}

// showRefusal puts an error at the field that it names, or else in the summary.
func showRefusal(err error, summary *xwidget.ErrorSummary, fields map[string]*xwidget.Field) {
	for _, field := range fields {
		field.SetError("")
	}
	if named, ok := errors.AsType[*core.Error](err); ok && fields[named.Field] != nil {
		fields[named.Field].SetError(named.Message)
		summary.Update()
		return
	}
	summary.Update(core.Sentence(err))
}

// shortfallBanner offers to add the areas that the current cap, or one to come, is missing. It is nil if none are.
func (s *screen) shortfallBanner() fyne.CanvasObject {
	shortfall := rentcap.ShortfallOf(s.desk.Reference(), s.versions(), s.today())
	if shortfall.From.IsZero() || !s.mayChange() {
		return nil
	}
	title, detail, action := shortfall.Words()
	return xwidget.NewBanner(xwidget.BannerWarning, title, detail, xwidget.NewButton(xwidget.Secondary, action, func() {
		s.desk.Act(shortfall, "The cap now covers all of England, starting on "+shortfall.From.Long()+".", nil)
	}))
}
