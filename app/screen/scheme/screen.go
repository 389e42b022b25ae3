// Package scheme is the "Scheme details" page, which asks what a trust's hosts and guests need to know. It stores
// nothing of its own: each answer becomes a payment default, pack text, contact detail or list of email domains.
package scheme

import (
	"context"
	"errors"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
)

// Data is what the page reads.
type Data interface {
	PaymentFacts(ctx context.Context, org string) (bookings.PaymentFacts, error)
	Words(ctx context.Context, org string) (command.Words, error)
	Contact(ctx context.Context, person core.ID) (members.ContactDetails, error)
	Guardians(ctx context.Context) ([]members.Guardian, error)
	Members(ctx context.Context) ([]query.MemberRow, error)
	WithView(ctx context.Context, f func(command.View) error) error
}

// details is what has been recorded so far.
type details struct {
	pays      bookings.PaymentFacts
	words     command.Words
	contact   members.ContactDetails
	domains   members.MailDomains
	guardians []members.Guardian // who serve at the trust
	members   []query.MemberRow  // only read if there is no guardian
}

func read(ctx context.Context, data Data, me command.Me) (d details, _ error) {
	if !me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return d, core.Errorf(core.NotAllowed, "Only a lead or a coordinator can change the scheme’s details.")
	}
	var errs [6]error
	d.pays, errs[0] = data.PaymentFacts(ctx, me.Org)
	d.words, errs[1] = data.Words(ctx, me.Org)
	d.contact, errs[2] = data.Contact(ctx, me.Person)
	d.guardians, errs[3] = data.Guardians(ctx)
	d.guardians = slices.DeleteFunc(d.guardians, func(g members.Guardian) bool { return !g.Serving || !g.Local })
	if len(d.guardians) == 0 {
		d.members, errs[4] = data.Members(ctx)
	}
	errs[5] = data.WithView(ctx, func(v command.View) (err error) {
		d.domains, err = members.MailDomainsOf(v, me.Org)
		return err
	})
	return d, errors.Join(errs[:]...)
}

type screen struct {
	desk       ui.Desk
	data       Data
	route      ui.Route
	latest     ui.Latest
	form       *form // nil until the details have been read
	save       *xwidget.Button
	body, page *fyne.Container
}

// New makes the page for the user's own trust. With field=guardian, the cursor starts there.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	return &screen{desk: desk, data: data, route: r}
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	header := xwidget.NewPageHeader("Scheme details", "For your hosts and guests. You can finish this later.")
	s.body = xwidget.VBox(look.PageGap, xwidget.NewText(xwidget.Muted, "Loading…"))
	s.save = xwidget.NewButton(xwidget.Primary, "Save details", func() { s.form.save() })
	s.save.Hidden = true
	s.page = xwidget.WithButtons(xwidget.NewPage(header, s.body), xwidget.ButtonRow(s.save))
	s.load()
	return s.page
}

// Reload implements [ui.Reloader].
func (s *screen) Reload(c core.Change) {
	if c.Members() || slices.Contains(c.Kinds, core.AggregateStatement) {
		s.load()
	}
}

func (s *screen) load() {
	me := s.desk.Me()
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (details, error) { return read(ctx, s.data, me) }, func(d details, err error) {
		switch {
		case s.form == nil && err != nil:
			s.body.Objects = []fyne.CanvasObject{ui.Failure(err, s.load)}
		case s.form == nil:
			s.form = newForm(s.desk, d)
			s.form.goesBack = s.route.Get("then") == "back"
			s.body.Objects = []fyne.CanvasObject{s.form.content}
			s.save.Show()
			defer s.Shown()
		case err == nil: // what has been typed stays
			s.form.refill(d)
		}
		s.page.Refresh()
	})
}

// Shown implements [ui.Shower].
func (s *screen) Shown() {
	switch {
	case s.form == nil:
	case s.route.Get("field") == "guardian" && s.form.guardianName != nil:
		s.form.guardianName.Focus()
	default:
		s.desk.Window().Canvas().Focus(s.form.questions[0].input.FocusTarget())
	}
}

// Leave implements [ui.Leaver].
func (s *screen) Leave() string {
	if s.form != nil && s.form.unsaved() {
		return "Your changes to the scheme’s details have not been saved."
	}
	return ""
}

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Emailing guests’ details", Body: members.MailDomainsAdvice},
		{Heading: "Where offers go", Body: "Staff can offer a room or help without joining. The note for your IT team asks " +
			"them to send these offers to your team’s mailbox. To save the note, go to Sharing and select “Always-on computer”."},
		{Heading: "Changing details later", Body: "Change your own phone number on the People page, and your guardian’s on the " +
			"Speak up page. The text about visas is on the Pack text page."},
	}
}
