package arrival

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers/match"
)

// Data is what the page reads.
type Data interface {
	forms.CallSource
	held.Source
	history.Source
	notice.Source
	forms.PickupData
	travel.Source
	Arrivals(ctx context.Context, f guests.ArrivalFilter) ([]guests.ArrivalRow, error)
	Organisations(ctx context.Context) ([]members.OrgRow, error)
}

// record is what the page has read.
type record struct {
	detail   arrivals.ArrivalDetail
	journey  arrivals.Journey
	stay     stayRecord
	lodgings lodgings
	calls    []notice.Notice
	travel   travel.Check
	packGaps pack.Member
	notes    cards.Notes
	helpers  []match.Helper
}

type screen struct {
	desk  ui.Desk
	data  Data
	route ui.Route

	latest, asking, readingHistory ui.Latest
	record
	questions *questionnaire // while it is filled in
	form      *form          // while the arrival is being recorded or changed

	folds    parts.Folds
	phase    core.Phase                 // the one that "All steps" shows
	seenOpen map[string]bool            // steps, during this visit
	targets  map[string]*xwidget.Button // by step
	focus    string                     // the target that gets the keyboard when the page is built again

	header           *xwidget.PageHeader
	root, page, body *fyne.Container
	changes          *fyne.Container // the History, once it has been opened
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
		s.edit(arrivals.ArrivalDetail{})
		return s.root
	}
	s.put(xwidget.NewPage(xwidget.NewPageHeader("Arrival", ""), xwidget.VBox(0, xwidget.NewText(xwidget.Muted, "Loading…"))))
	s.load()
	return s.root
}

// Reload reloads the page, unless the form is open.
func (s *screen) Reload(core.Change) {
	if s.form == nil && s.questions == nil {
		s.load()
	}
}

// Resumed brings a kept form up to date.
func (s *screen) Resumed() {
	saving := s.form != nil && s.form.saving || s.questions != nil && s.questions.saving
	if !s.route.ID.IsZero() && !saving {
		s.load()
	}
}

// editable returns all that the form and the questions show.
func (r *record) editable() []any {
	return []any{r.detail.Seen(), r.journey.InUK, r.journey.Days[core.DayStart], r.journey.Answers}
}

// refill builds the open form again if the record has changed.
func (s *screen) refill(r record) {
	if reflect.DeepEqual(r.editable(), s.editable()) {
		return
	}
	s.record = r
	if earlier := s.form; earlier != nil {
		s.editWith(r.detail, earlier.reported)
		for i, fold := range earlier.folds {
			s.form.folds[i].SetOpen(fold.IsOpen())
		}
	} else {
		s.askQuestions()
	}
	s.desk.Toast(parts.RefillNotice, nil)
}

// Leave warns of unsaved input.
func (s *screen) Leave() string {
	if s.form != nil && s.form.inputs.Changed() || s.questions != nil && s.questions.inputs.Changed() {
		return "You have not saved your changes to this arrival."
	}
	return ""
}

func (s *screen) load() {
	id, now := s.route.ID, s.desk.Now()
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (r record, err error) {
		if r.detail, err = s.data.ArrivalDetail(ctx, id); err == nil {
			r.journey, err = s.data.Journey(ctx, id)
		}
		if err == nil {
			r.stay, err = readStay(ctx, s.data, &r.detail)
		}
		if err == nil {
			r.lodgings, err = readLodgings(ctx, s.data, &r, core.DateOf(now))
		}
		if err == nil {
			r.calls, err = readCalls(ctx, s.data, &r.detail)
		}
		if err == nil {
			r.travel, err = readTravel(ctx, s.data, &r.detail, now)
		}
		if err == nil {
			r.packGaps, err = readPackGaps(ctx, s.data, &r, now)
		}
		if err == nil {
			r.notes, err = cards.ReadNotes(ctx, s.data, id)
		}
		if p := r.detail.Personal; err == nil && p.Buddy+p.Mentor != "" {
			r.helpers, err = safety.Read(ctx, s.data, match.HelpersOf, id)
		}
		return r, err
	},
		func(r record, err error) {
			if s.form != nil || s.questions != nil {
				if err == nil {
					s.refill(r)
				}
				return
			}
			if err != nil {
				s.put(xwidget.NewPage(xwidget.NewPageHeader("Arrival", ""),
					xwidget.VBox(0, ui.Failure(err, s.load))))
				return
			}
			s.record, s.phase = r, cmp.Or(s.phase, r.journey.Pressing())
			if s.landed() {
				s.travel = travel.Check{}
			}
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
	s.targets = map[string]*xwidget.Button{}
	s.header.SetActions(s.actions(d)...)
	main := append([]fyne.CanvasObject{s.remarks(), s.otherTasks(), s.firstCall()}, append(s.summary(), s.stayQuestions(), s.steps())...)
	aside := []fyne.CanvasObject{xwidget.Static(s.contact()), xwidget.Static(s.team()), s.ownColumns(), s.folded()}
	banners := slices.Concat(s.stoppedBeds(d), standing.WarningBanners(s.desk, s.stay.warnings, d.Arrival),
		s.wishesToMove(d), s.reportedEmails(), s.moveBanners(d), s.closedBanner(d), s.callBanners())
	s.body.Objects = append(banners, parts.Page(main, aside))
	s.put(s.page)
	s.focusOn(s.focus)
	s.focus = ""
}

// focusOn does not scroll to the main action, because that could hide a warning above it.
func (s *screen) focusOn(key string) {
	target, canvas := s.targets[key], s.desk.Window().Canvas()
	if target == nil {
		return
	}
	bottom := fyne.CurrentApp().Driver().AbsolutePositionForObject(target).Y + target.Size().Height
	if key != mainAction || bottom+look.PageMargin < canvas.Size().Height {
		canvas.Focus(target)
	}
}

func (s *screen) closedBanner(d arrivals.ArrivalDetail) []fyne.CanvasObject {
	var actions []fyne.CanvasObject
	words := cmp.Or(s.journey.LeavingWords(), "This arrival has been closed.")
	switch {
	case !d.JoinedTo.IsZero():
		words = "This is a duplicate record. It has been merged with another record for the same person."
		if d.Mine {
			view := func() { s.desk.Go(ui.ToID(ui.PageArrival, d.JoinedTo)) }
			actions = append(actions, ui.CompactButton(xwidget.Primary, "View the main record", view))
		}
	case !d.Closed:
		return nil
	case d.Mine:
		actions = append(actions, ui.CompactButton(xwidget.Primary, "Reopen", s.reopen))
	}
	return []fyne.CanvasObject{xwidget.NewBanner(xwidget.BannerInfo, "", words, actions...)}
}

func (s *screen) reopen() {
	s.desk.Act(guests.ReopenArrival{Arrival: s.detail.Arrival}, "The arrival has been reopened.", nil)
}

// remarks come first, because one may say "do not book yet".
func (s *screen) remarks() fyne.CanvasObject {
	return parts.Card(s.notes.Latest(s.desk), parts.List(parts.Fact{Label: "General note", Value: s.detail.Note}))
}

func (s *screen) mayArrange() bool { return s.detail.Mine && !s.detail.Closed }

func name(d arrivals.ArrivalDetail) string { return cmp.Or(d.Name, d.Alias) }

// mainAction is the key of the green button among the focus targets.
const mainAction = "main action"

// job says what they will do, where and from when.
func (s *screen) job(d arrivals.ArrivalDetail) string {
	ref := s.desk.Reference()
	place := ref.OrganisationName(d.Org)
	if site, ok := ref.Workplace(d.Site); ok {
		place = site.Name
	}
	job := commas(ref.StaffGroupLabel(d.Group), place)
	if start := s.journey.Days[core.DayStart]; start >= max(s.journey.Today, d.At.Date()) && !d.Closed {
		return dotted(job, "starts work on "+s.day(start))
	}
	return job
}

// actions returns the header's buttons.
func (s *screen) actions(d arrivals.ArrivalDetail) (all []fyne.CanvasObject) {
	if add := s.notes.AddButton(s.desk); add != nil {
		all = append(all, add)
	}
	if !d.Mine {
		return append(all, s.safetyAction()...)
	}
	if !d.Closed {
		all = append(all, xwidget.NewIconButton(xwidget.Quiet, look.IconEdit, "Edit details", func() { s.edit(d) }))
	}
	return append(all, xwidget.NewMoreButton(s.recordActions(d)...))
}

func (s *screen) closeArrival() { s.askToClose(core.ReasonArrivalCancelled) }

// askToClose asks why. Someone who has moved in cannot be "no longer coming", and would not be counted as a leaver.
func (s *screen) askToClose(likeliest core.Reason) {
	reason := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: core.ReasonArrivalCancelled.String(), Label: core.ReasonArrivalCancelled.Label()},
		{Value: core.ReasonArrivalDelayed.String(), Label: "Delayed, with no new date yet"},
		{Value: core.ReasonLeft.String(), Label: "Has left the trust"},
		{Value: core.ReasonAddedByMistake.String(), Label: core.ReasonAddedByMistake.Label()},
		{Value: core.ReasonOther.String(), Label: core.ReasonOther.Label()},
	}, nil)
	if s.movedIn() {
		likeliest = core.ReasonLeft
	}
	reason.SetValue(likeliest.String())
	var dismiss func()
	effect := xwidget.NewText(xwidget.Body, "Their requests and future bookings will be cancelled, and their volunteer matches will end. "+
		"This page will show any hosts or volunteers you need to contact. "+
		"Do not close the record of someone who has found a home, because their support would end.")
	const done = "The arrival has been closed."
	dismiss = ui.ActForm{
		Title: "Close this arrival?", Verb: "Close arrival", Cancel: "Go back", Toast: done, Destructive: true,
		Content: []fyne.CanvasObject{xwidget.NewField("Reason", "", reason), effect},
		Command: func() command.Command {
			why, err := core.ParseReason(reason.Value())
			if err != nil {
				return nil
			}
			if why == core.ReasonLeft {
				dismiss()
				s.askLeaving()
				return nil
			}
			closing, _ := s.detail.Closing(why)
			if stays := phonecall.StaysLeftOnClosing(&s.detail); why == core.ReasonAddedByMistake && len(stays) > 0 {
				dismiss()
				s.closeWithStays(closing, stays, done)
				return nil
			}
			return closing
		},
	}.ShowClosable(s.desk)
}

// closeWithStays offers to remove the stays of a record that was added by mistake.
func (s *screen) closeWithStays(closing arrivals.CloseArrival, stays []phonecall.CountedStay, toast string) {
	var all []command.Command
	body := "These stays would still count in reports and rent owed, so closing the record will remove them:\n"
	for _, stay := range stays {
		all, body = append(all, stay.Remove), body+"\n"+stay.Words
	}
	body += "\n\nIf someone did stay, go back and choose another reason."
	q := ui.Question{Title: "Remove their stays too?", Body: body, Verb: "Remove stays and close", Keep: "Go back", Destructive: true}
	s.desk.Ask(q, func() { s.desk.Act(command.Batch{Commands: append(all, closing)}, toast, nil) })
}

// Help says what the page is for.
func (s *screen) Help() []ui.HelpSection {
	everyone := []ui.HelpSection{
		{Heading: "Steps", Body: "Steps run from the job offer to 6 months after they arrive. " +
			"Open “All steps” to see those that are finished, optional or due later. Settle automatically marks some steps as done, such as " +
			"arranging a bed, pickup or buddy. Leads and the person giving pastoral support mark the other steps as done. " +
			"If the flight changes, the due dates change too."},
		{Heading: "Updating a step", Body: "Select “Update” to record that a step was done on an earlier date, or to plan it " +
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
			"The person giving pastoral support can see all of these except notes, including the general note. " +
			"Hosts and volunteers see the name when they are asked. Volunteers also see the flight, and get " +
			"contact details once they accept. A confirmed host sees the flight and phone number. " +
			"A host who gets a request also sees what the guest needs from the room."},
		{Heading: "Faith, health and ethnic origin", Body: "Someone’s needs, languages and recruitment route can reveal their " +
			"faith, health or ethnic origin. " + rooms.RuleText(core.DateOf(s.desk.Now()), "special_category") +
			" Do not include nationality, passport or visa details in a note."},
	}
	return ui.HelpFor(s.desk, everyone, []ui.HelpSection{
		{Heading: "Where they are staying", Body: "The page starts with their current stay, or else their next one. " +
			"Select “Change” for new dates or rent. A room that is not available is never shown here."},
		{Heading: "When plans change", Body: "The flight, bed or pickup may change after you have sent the pack or briefed " +
			"the manager. If so, that step reopens and shows what has changed."},
		{Heading: "If someone asks about their data", Body: "Select “More”, then “Save a copy of their data” to create a file of the details " +
			"Settle holds about the person. It leaves out incidents, concerns and other people’s details. " +
			"Select “Erase personal details” to remove their details from every computer. " +
			"The person will not be added again if someone imports an old list. " +
			"Their trust, workplace, arrival date and bookings are kept, without their name."},
	})
}
