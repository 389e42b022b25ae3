package packscreen

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/pack"
)

// CohortData is what the page of many packs reads.
type CohortData interface {
	Data
	Arrivals(ctx context.Context, f guests.ArrivalFilter) ([]guests.ArrivalRow, error)
}

type cohortScreen struct {
	desk   ui.Desk
	data   CohortData
	route  ui.Route
	latest ui.Latest
	cohort *pack.Cohort
	sent   map[core.ID]bool // who is left out; nil until the first reading

	leftOut []guests.ArrivalRow // those whom the Requests page did not pass on, because they have no bed

	outbox ui.Outbox // where saved are
	saved  []pack.Saved

	choices      *choices
	onlyComplete *xwidget.CheckBox
	header       *xwidget.PageHeader
	notices      *fyne.Container
	grid         *xwidget.Grid
	rows         []pack.Member
	page         fyne.CanvasObject
}

var (
	_ ui.Reloader = (*cohortScreen)(nil)
	_ ui.Helper   = (*cohortScreen)(nil)
)

// NewCohort makes the page of the packs of [ui.PacksFor]. Without a list, it shows everyone who is due at the user's trust.
// With unsent=yes, it leaves out those whose packs had been sent when it opened.
func NewCohort(desk ui.Desk, data CohortData, r ui.Route) ui.Screen {
	return &cohortScreen{desk: desk, data: data, route: r}
}

// Content builds the page and begins to load it.
func (s *cohortScreen) Content() fyne.CanvasObject {
	s.choices = newChoices(s.desk, s.load)
	s.onlyComplete = xwidget.NewCheckBox("Only save complete packs", func(bool) { s.show() })
	s.header = xwidget.NewPageHeader("Arrival packs", "")
	s.notices = xwidget.VBox(2)
	s.grid = xwidget.NewTwoLineGrid(memberColumns, xwidget.RowsOf(&s.rows))
	s.grid.OnActivated = func(row int) { s.desk.Go(ui.ToID(ui.PagePack, s.rows[row].Arrival.Arrival)) }
	s.grid.Empty = xwidget.NewText(xwidget.Muted, "Checking the packs…")
	s.page = xwidget.NewTablePage(s.header, nil, xwidget.NewPlainCard(s.grid), s.choices.bar(s.onlyComplete), s.notices)
	s.load()
	return s.page
}

// Reload reads the packs again.
func (s *cohortScreen) Reload(core.Change) { s.load() }

func (s *cohortScreen) load() {
	now, org, chosen := s.desk.Now(), s.desk.Me().Org, s.choices.chosen()
	var leftOut []guests.ArrivalRow
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (*pack.Cohort, error) {
		var arrivals []core.ID
		for text := range strings.SplitSeq(s.route.Get("arrivals"), ",") {
			if id, err := core.ParseID(text); err == nil {
				arrivals = append(arrivals, id)
			}
		}
		if s.route.Get("arrivals") == "" {
			rows, err := s.data.Arrivals(ctx, guests.ArrivalFilter{Org: org, From: core.DateOf(now)})
			if err != nil {
				return nil, err
			}
			for _, row := range rows {
				arrivals = append(arrivals, row.Arrival)
			}
		}
		if s.route.Get("unsent") == "yes" {
			rows, err := s.data.Arrivals(ctx, guests.ArrivalFilter{Org: org, From: core.DateOf(now), WithoutBed: true})
			if err != nil {
				return nil, err
			}
			leftOut = slices.DeleteFunc(rows, func(r guests.ArrivalRow) bool { return slices.Contains(arrivals, r.Arrival) })
		}
		return pack.ReadCohort(ctx, s.data, arrivals, chosen, now)
	}, func(c *pack.Cohort, err error) {
		if s.cohort, s.leftOut = c, leftOut; err != nil {
			s.rows, s.grid.Empty = nil, nil
			s.notices.Objects, s.notices.Hidden = []fyne.CanvasObject{ui.Failure(err, s.load)}, false
			s.header.SetActions()
			s.page.Refresh()
			return
		}
		if s.leaveOutSent(); len(c.Members) > 0 {
			s.choices.offer(c.Members[0].Facts.Words)
		}
		var packs []*pack.Pack
		for _, m := range c.Members {
			packs = append(packs, m.Pack)
		}
		s.choices.showSavedPhone(packs...)
		s.show()
	})
}

func (s *cohortScreen) leaveOutSent() {
	if s.sent == nil && s.route.Get("unsent") == "yes" {
		s.sent = map[core.ID]bool{}
		for _, m := range s.cohort.Members {
			on, changed := m.Sent()
			s.sent[m.Arrival.Arrival] = !on.IsZero() && changed == ""
		}
	}
	s.cohort.Members = slices.DeleteFunc(s.cohort.Members, func(m pack.Member) bool { return s.sent[m.Arrival.Arrival] })
}

func (s *cohortScreen) toSave() []pack.Member {
	if s.onlyComplete.Checked {
		return s.cohort.Complete()
	}
	return s.cohort.Members
}

func (s *cohortScreen) show() {
	c := s.cohort
	if c == nil {
		return
	}
	complete := len(c.Complete())
	counts := fmt.Sprintf("%s · %d complete", plural.Count(len(c.Members), "person", "people"), complete)
	if n := len(c.Members) - complete; n > 0 {
		counts += fmt.Sprintf(" · %d incomplete", n)
	}
	if n := c.WithoutEmail(); n > 0 {
		counts += fmt.Sprintf(" · %d with no email address", n)
	}
	s.header.SetTitle("Arrival packs", counts)
	kind := saveKind(s.saved != nil && s.changedSinceSaved() == nil)
	save := xwidget.NewButton(kind, "Email "+plural.Of(len(s.toSave()), "pack"), s.save)
	if len(s.toSave()) == 0 {
		save.Disable()
	}
	s.header.SetActions(xwidget.NewIconButton(xwidget.Secondary, look.IconArrowLeft, "Back", s.desk.Back), save)
	s.notices.Objects = s.banners()
	s.notices.Hidden = len(s.notices.Objects) == 0
	s.rows = slices.SortedStableFunc(slices.Values(c.Members), func(a, b pack.Member) int { // incomplete first
		return min(len(b.Gaps), 1) - min(len(a.Gaps), 1)
	})
	advice := "Go to the Arrivals page and select people from your trust."
	if len(s.sent) > 0 {
		advice = "These guests have all been sent their packs. To create a pack again, select the person on the Arrivals page."
	}
	s.grid.Empty = xwidget.NewEmptyState(look.IconArrivals, "There are no packs to create", advice, nil)
	s.grid.Reload()
	s.page.Refresh()
}

func (s *cohortScreen) banners() (all []fyne.CanvasObject) {
	if s.choices.phoneError != "" { // first, so that it is under the box
		text := xwidget.NewText(xwidget.Strong, "Error: "+s.choices.phoneError)
		text.Color = look.ColorError
		all = append(all, text)
	}
	if s.saved != nil {
		all = append(all, s.savedBanner())
	}
	if refused := s.cohort.Refused; refused != nil {
		var reasons []string
		for _, r := range refused {
			if !slices.Contains(reasons, r.Why) {
				reasons = append(reasons, r.Why)
			}
		}
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, plural.Of(len(refused), "pack")+" cannot be created", strings.Join(reasons, "\n")))
	}
	all = append(all, s.sharedFixes()...)
	all = append(all, s.leadPhoneFixes()...)
	shared := s.cohort.Shared
	if members := s.cohort.Members; len(members) > 0 && members[0].LinksWarning() != "" {
		shared = append(slices.Clone(shared), pack.Missing{Text: members[0].LinksWarning()})
	}
	if shared != nil && len(s.cohort.Members) > 0 {
		all = append(all, s.notice(sentences(shared), "Edit pack text", s.choices.textRoute(s.cohort.Members[0].Arrival.Org)))
	}
	return all
}

// changedSinceSaved returns the first saved pack that is out of date, if any.
func (s *cohortScreen) changedSinceSaved() *pack.Pack {
	for _, saved := range s.saved {
		i := slices.IndexFunc(s.cohort.Members, func(m pack.Member) bool { return m.Arrival.Arrival == saved.Arrival.Arrival })
		if i >= 0 && !s.cohort.Members[i].SamePlans(saved.Pack) {
			return saved.Pack
		}
	}
	return nil
}

func (s *cohortScreen) savedBanner() fyne.CanvasObject {
	if changed := s.changedSinceSaved(); changed != nil {
		return xwidget.NewBanner(xwidget.BannerWarning, "Plans have changed since you saved the packs",
			"The plans for "+changed.Arrival.Name+" have changed. Save the packs again.")
	}
	var sent command.Batch
	message := strings.TrimSpace(s.outbox.Advice()+" "+s.cohort.EmailWarning()) + "\n" + pack.SecureAdvice
	for _, saved := range s.saved {
		if !saved.Arrival.Closed {
			sent.Commands = append(sent.Commands, saved.MarkSent())
		}
		message += whyWeb(saved)
	}
	return xwidget.NewBanner(xwidget.BannerSuccess, plural.Of(len(s.saved), "pack")+" saved", message,
		compact("Open folder", func() { ui.OpenSaved(s.desk, s.outbox.Folder) }),
		ui.CompactButton(xwidget.Primary, "Mark as sent", func() {
			s.desk.Act(sent, plural.Of(len(sent.Commands), "pack")+" marked as sent.", func(command.Receipt) {
				ui.DiscardEmails(s.desk, packsTopic)
				s.saved = nil
				s.show()
			})
		}))
}

var memberColumns = []xwidget.Column[pack.Member]{
	{Title: "Name", Flex: 2, Cell: func(m pack.Member) xwidget.Cell {
		return xwidget.Cell{Text: m.Arrival.Name, Bold: true, Secondary: "Arrives " + m.Arrival.At.Date().Long()}
	}},
	{Title: "Status", Width: 110, Cell: func(m pack.Member) xwidget.Cell {
		if m.Labels() != nil {
			return xwidget.TagCell(look.Warning, "Incomplete")
		}
		return xwidget.TagCell(look.Success, "Complete")
	}},
	{Title: "Missing details", Flex: 3.5, Text: func(m pack.Member) string { return strings.Join(m.Labels(), " · ") }},
	{Title: "Sent", Flex: 1.7, HideBelow: 600, Text: func(m pack.Member) string {
		switch on, changed := m.Sent(); {
		case changed != "":
			return "Plans changed after the pack was sent"
		case !on.IsZero():
			return on.Long()
		}
		return ""
	}},
}

// packsTopic names this page's drafts in the outbox.
const packsTopic = "packs"

// save reads the packs again first, to include a phone number that is still being typed.
func (s *cohortScreen) save() {
	if !s.choices.keepPhone() {
		s.show()
		s.desk.Window().Canvas().Focus(s.choices.phone.FocusTarget())
		return
	}
	var arrivals []core.ID
	for _, m := range s.toSave() {
		arrivals = append(arrivals, m.Arrival.Arrival)
	}
	now, chosen := s.desk.Now(), s.choices.chosen()
	read := func(ctx context.Context) ([]pack.Member, error) {
		c, err := pack.ReadCohort(ctx, s.data, arrivals, chosen, now)
		if err != nil {
			return nil, err
		}
		return c.Members, nil
	}
	var saved []pack.Saved
	ui.SaveEmails(s.desk, packsTopic, writePacks(s.desk, read, &saved), func(o ui.Outbox) {
		s.outbox, s.saved = o, saved
		s.show()
	})
}

// Help explains the page.
func (s *cohortScreen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Missing details", Body: "If a detail is missing, the pack says that it has not been arranged yet. " +
			"Select a person to view their pack and find out how to add the detail."},
		{Heading: "Language and phone number", Body: "The language only applies to your trust’s own text. The rest is in English. " +
			"Include the country code (+44) in your phone number. Packs show it, and any contact details entered for the " +
			"arrival’s lead. Without either, they show the lead’s saved number."},
		{Heading: "The folder", Body: "The folder has a draft email, a PDF, a phone guide and a calendar file for each person. " +
			"Each file’s name includes the person’s name. There is also a list of their email addresses. " +
			"Do not send this list."},
		{Heading: "Draft emails", Body: "Each draft is addressed to one person and has their files attached. " + pack.DraftAdvice},
		{Heading: "After you send the packs", Body: "Select “Mark as sent”. If someone’s flight, room or pickup changes " +
			"later, Settle will ask you to send them a new pack."},
	}
}
