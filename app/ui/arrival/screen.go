package arrival

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/internal/historycard"
	"settle.example/settle/app/internal/notecard"
	"settle.example/settle/app/internal/rolehelp"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/correction"
	"settle.example/settle/internal/feature/history"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/travel"
)

// Data is what the page reads.
type Data interface {
	ArrivalDetail(ctx context.Context, id marketplace.ID) (marketplace.ArrivalDetail, error)
	Journey(ctx context.Context, id marketplace.ID) (marketplace.Journey, error)
	Arrivals(ctx context.Context, f marketplace.ArrivalFilter) ([]marketplace.ArrivalRow, error)
	Members(ctx context.Context) ([]marketplace.MemberRow, error)
	Organisations(ctx context.Context) ([]marketplace.OrgRow, error)
}

// record is what the page has read.
type record struct {
	detail  marketplace.ArrivalDetail
	journey marketplace.Journey
	stay    stayRecord
	travel  travel.Check
	notes   notecard.Notes
	history []history.Line
}

type screen struct {
	desk  ui.Desk
	data  Data
	route ui.Route

	latest, asking ui.Latest
	record
	questions *questionnaire // while it is filled in
	form      *form          // while the arrival is being recorded or changed

	phase    marketplace.Phase // the open one
	showAll  bool
	seenOpen map[string]bool           // steps, during this visit
	targets  map[string]fyne.Focusable // by step
	focus    string                    // the target that gets the keyboard when the page is built again

	header           *xwidget.PageHeader
	root, page, body *fyne.Container
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Leaver   = (*screen)(nil)
	_ ui.Shower   = (*screen)(nil)
)

// New makes the page for a route: with an ID that arrival's, without one a form to record one.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	return &screen{desk: desk, data: data, route: r, seenOpen: map[string]bool{}}
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.root = container.NewStack()
	if s.route.ID.IsZero() {
		s.edit(marketplace.ArrivalDetail{})
		return s.root
	}
	s.put(xwidget.NewPage(xwidget.NewPageHeader("Arrival", ""), xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading…"))))
	s.load()
	return s.root
}

// Reload reloads the page, unless the form is open.
func (s *screen) Reload(marketplace.Change) {
	if s.form == nil && s.questions == nil {
		s.load()
	}
}

// Leave warns of unsaved input.
func (s *screen) Leave() string {
	if s.form != nil && s.form.changed() || s.questions != nil && s.questions.touched() {
		return "You have not saved your changes to this arrival."
	}
	return ""
}

func (s *screen) load() {
	id, now, ref := s.route.ID, s.desk.Now(), s.desk.Reference()
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (r record, err error) {
		if r.detail, err = s.data.ArrivalDetail(ctx, id); err == nil {
			r.journey, err = s.data.Journey(ctx, id)
		}
		if err == nil {
			r.stay, err = readStay(ctx, s.data, &r.detail)
		}
		if err == nil {
			r.travel, err = readTravel(ctx, s.data, &r.detail, now)
		}
		if err == nil {
			r.notes, err = notecard.Read(ctx, s.data, id)
		}
		if source, ok := s.data.(history.Source); ok && err == nil {
			r.history, err = history.OfGuest(ctx, source, ref, id)
		}
		return r, err
	},
		func(r record, err error) {
			if s.form != nil || s.questions != nil {
				return
			}
			if err != nil {
				s.put(xwidget.NewPage(xwidget.NewPageHeader("Arrival", ""),
					ui.Failure(err, s.load)))
				return
			}
			s.record, s.phase = r, cmp.Or(s.phase, r.journey.Pressing())
			s.show()
			s.begin()
		})
}

func (s *screen) put(o fyne.CanvasObject) {
	s.root.Objects = []fyne.CanvasObject{o}
	s.root.Refresh()
}

// show builds the page from what was read.
func (s *screen) show() {
	d := s.detail
	if s.page == nil { // made once, so that a tick keeps the scroll position
		s.header, s.body = xwidget.NewPageHeader("", ""), xwidget.VBox(look.PageGap)
		s.page, s.focus = xwidget.NewPage(s.header, s.body), mainAction
	}
	s.header.SetTitle(name(d), s.job(d))
	s.targets = map[string]fyne.Focusable{}
	actions := s.actions(d)
	if s.header.SetActions(actions...); d.Mine && !d.Closed {
		s.targets[mainAction], _ = actions[len(actions)-1].(fyne.Focusable)
	}
	parts := append(s.stoppedBeds(d), s.wishesToMove(d)...)
	parts = append(parts, s.moveBanners(d)...)
	if !d.JoinedTo.IsZero() {
		parts = append(parts, xwidget.NewBanner(xwidget.BannerInfo, "", "This is a duplicate record. "+
			"It has been merged with another record for the same person."))
	} else if d.Closed {
		parts = append(parts, xwidget.NewBanner(xwidget.BannerInfo, "", cmp.Or(s.journey.LeavingWords(),
			"This arrival has been closed. You can reopen it if the person’s plans change.")))
	}
	parts = append(parts, notecard.New(s.desk, s.notes))
	cards := s.plan(d)
	if len(d.Bookings) > 0 {
		cards = append(cards, s.beds(d))
	}
	main := xwidget.VBox(look.PageGap, append(cards, s.volunteers(d), historycard.New(s.desk, s.history))...)
	s.body.Objects = append(parts, s.summary(d), s.strip(), xwidget.MainAside(480, 340, look.PageGap, main, xwidget.VBox(look.PageGap, append(s.asides(), s.known(d))...)))
	s.put(s.page)
	if target := s.targets[s.focus]; target != nil {
		s.desk.Window().Canvas().Focus(target)
	}
	s.focus = ""
}

func name(d marketplace.ArrivalDetail) string {
	if d.Name != "" {
		return d.Name
	}
	return d.Alias
}

// mainAction is the key of the header's last button among the focus targets.
const mainAction = "main action"

// job says what they will do, and where.
func (s *screen) job(d marketplace.ArrivalDetail) string {
	ref := s.desk.Reference()
	place := ref.OrganisationName(d.Org)
	if site, ok := ref.Workplace(d.Site); ok {
		place = site.Name
	}
	return commas(ref.StaffGroupLabel(d.Group), place)
}

// actions returns the header's buttons. The primary one is the next step.
func (s *screen) actions(d marketplace.ArrivalDetail) []fyne.CanvasObject {
	if !d.Mine {
		return s.safetyAction()
	}
	if d.Closed {
		return []fyne.CanvasObject{xwidget.NewButton(xwidget.Primary, "Reopen", func() {
			s.desk.Act(marketplace.ReopenArrival{Arrival: d.Arrival}, "The arrival has been reopened.", nil)
		})}
	}
	out := []fyne.CanvasObject{
		xwidget.NewIconButton(xwidget.Secondary, look.IconEdit, "Edit details", func() { s.edit(d) }),
		xwidget.NewButton(xwidget.Secondary, "Create pack", func() { s.desk.Go(ui.ToID(ui.PagePack, d.Arrival)) }),
	}
	switch {
	case s.needsRoom():
		out = append(out, xwidget.NewIconButton(xwidget.Primary, look.IconFind, "Find a room", s.findRoom))
	case (!d.HasPickup || !d.HasBuddy && s.journey.Answers.Buddy != marketplace.WishNo) && !over(d.BedState):
		out = append(out, xwidget.NewIconButton(xwidget.Primary, look.IconWelcome, "Find a volunteer", s.findVolunteer))
	}
	return out
}

// needsRoom reports whether the page's main button is "Find a room".
func (s *screen) needsRoom() bool {
	d := &s.detail
	return d.Mine && !d.Closed &&
		(d.Booking.IsZero() && (!d.BedArranged || d.BedGap.Kind != 0) || d.BedGap.Cause == marketplace.CauseUnavailable)
}

// repeatsMainButton reports whether a way is a plain search for the nights that the main button searches for.
func (s *screen) repeatsMainButton(w marketplace.Way) bool {
	c, ok := w.Do.(marketplace.RequestBooking)
	return ok && s.needsRoom() && c.Room.IsZero() && c.Booking.IsZero() && c.Instead.IsZero() && c.Dates.Overlaps(s.nightsToFind())
}

// over reports whether the stay has ended.
func over(bed marketplace.BookingState) bool {
	return bed.In(marketplace.StateCompleted, marketplace.StateEndedEarly, marketplace.StateNoShow)
}

func (s *screen) nightsToFind() marketplace.Range {
	d := &s.detail
	nights := marketplace.NightsToSearch(d.At, cmp.Or(d.Nights, marketplace.UsualNights))
	if d.BedGap.Kind == marketplace.GapBed && !d.BedGap.All {
		nights = d.BedGap.Nights
	}
	return (&marketplace.Gap{Nights: nights}).Ahead(marketplace.DateOf(s.desk.Now()))
}

func (s *screen) findRoom() {
	d, nights := &s.detail, s.nightsToFind()
	s.desk.Go(ui.To(ui.PageFind).Set("arrival", d.Arrival.String()).Set("arrive", nights.From.String()).
		Set("leave", nights.To.String()).Set("near", d.Site))
}

// closeArrival asks why. Someone who has moved in cannot be "no longer coming", and would not be counted as a leaver.
func (s *screen) closeArrival() {
	reason := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: marketplace.ReasonArrivalCancelled.String(), Label: marketplace.ReasonArrivalCancelled.Label()},
		{Value: marketplace.ReasonLeft.String(), Label: "Has left the trust"},
		{Value: marketplace.ReasonAddedByMistake.String(), Label: marketplace.ReasonAddedByMistake.Label()},
		{Value: marketplace.ReasonOther.String(), Label: marketplace.ReasonOther.Label()},
	}, nil)
	likeliest := marketplace.ReasonArrivalCancelled
	if slices.ContainsFunc(s.detail.Bookings, func(b marketplace.BookingRow) bool { return !b.ArrivedOn.IsZero() }) {
		likeliest = marketplace.ReasonLeft
	}
	reason.SetValue(likeliest.String())
	var dismiss func()
	effect := xwidget.NewText(xwidget.Body, "Their requests and future bookings will be cancelled, and their volunteer matches will end. "+
		"Hosts and volunteers who still expect to help will be told. "+
		"Do not close the record of someone who has found a home, because their support would end.")
	dismiss = s.desk.Dialog("Close this arrival?", xwidget.VBox(look.Space16, xwidget.NewField("Reason", "", reason), effect),
		ui.Verb{Text: "Close arrival", Kind: xwidget.Primary, Do: func() bool {
			why, err := marketplace.ParseReason(reason.Value())
			if err != nil {
				return false
			}
			if why == marketplace.ReasonLeft {
				dismiss()
				s.askLeaving()
				return false
			}
			close, told := s.detail.Closing(why)
			done := "The arrival has been closed."
			if len(told) > 0 {
				done += " Settle will notify " + strings.Join(told, ", ") + "."
			}
			if stays := correction.StaysOf(&s.detail); why == marketplace.ReasonAddedByMistake && len(stays) > 0 {
				dismiss()
				s.closeWithStays(close, stays, done)
				return false
			}
			s.desk.Act(close, done, nil)
			return true
		}},
		ui.Verb{Text: "Go back", Kind: xwidget.Secondary})
}

// closeWithStays offers to remove the stays of a record that was added by mistake.
func (s *screen) closeWithStays(closing marketplace.CloseArrival, stays []correction.Stay, toast string) {
	var all []marketplace.Command
	body := "These stays would still count in reports and rent owed, so closing the record will remove them:\n"
	for _, stay := range stays {
		all, body = append(all, stay.Remove), body+"\n"+stay.Words
	}
	body += "\n\nIf someone did stay, go back and choose another reason."
	q := ui.Question{Title: "Remove their stays too?", Body: body, Verb: "Remove stays and close", Keep: "Go back", Destructive: true}
	s.desk.Ask(q, func() { s.desk.Act(marketplace.Batch{Commands: append(all, closing)}, toast, nil) })
}

// Help says what the page is for.
func (s *screen) Help() []ui.HelpSection {
	everyone := []ui.HelpSection{
		{Heading: "The journey", Body: "The journey has 4 phases, from the job offer to 6 months after landing. " +
			"The phase that needs attention is shown first. Settle automatically marks some steps as done, such as " +
			"arranging a bed, pickup or buddy. Leads and the person giving pastoral support mark the other steps as done. " +
			"If the flight changes, the due dates change too."},
		{Heading: "Updating a step", Body: "Select “More” to record that a step was done on an earlier date, or to plan it " +
			"for later. You can also mark it as “Not needed”, or reopen it. " +
			"You can apply the same change to other people who are arriving at about the same time."},
		{Heading: "Catching up with a guest", Body: "Once a stay has begun, ask the “3 questions about their stay” at each " +
			"catch-up, in private. The host never sees the answers. If the guest says that they do not feel safe, Settle opens " +
			"a safety incident."},
		{Heading: "Private steps", Body: "Steps about exams, registration, health, money, family and wellbeing are " +
			"private. The person’s worries and other personal answers are also private. " +
			"Only the trust’s leads and the person giving pastoral support can see them. Coordinators cannot see them."},
		{Heading: "Who can see personal details", Body: "Names, contact details, flights, notes, needs, languages, " +
			"recruitment routes and refugee status are encrypted. The organisation’s leads and the coordinators can see them. " +
			"The person giving pastoral support can see all of these except notes and “Other needs”. " +
			"Hosts and volunteers see the name when they are asked. Volunteers also see the flight, and get " +
			"contact details once they accept. A confirmed host sees the flight and phone number. " +
			"A host who gets a request also sees what the guest needs from the room."},
		{Heading: "Faith, health and ethnic origin", Body: "Someone’s needs, languages and recruitment route can reveal their " +
			"faith, health or ethnic origin. " + marketplace.RuleText(marketplace.DateOf(s.desk.Now()), "special_category") +
			" Do not include nationality, passport or visa details in a note."},
	}
	return rolehelp.For(s.desk, everyone, []ui.HelpSection{
		{Heading: "When plans change", Body: "The flight, bed or pickup may change after you have sent the pack or briefed " +
			"the manager. If so, that step reopens and shows what has changed."},
		{Heading: "If someone asks about their data", Body: "Select “Save a copy of their data” to create a file of the details " +
			"Settle holds about the person. It leaves out incidents, concerns and other people’s details. " +
			"Select “Erase personal details” to remove their details from every computer. " +
			"The person will not be added again if someone imports an old list. " +
			"Their trust, workplace, landing date and bookings are kept, without their name."},
	})
}
