package arrival

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers/match"
)

// recordActions returns what the More menu offers.
func (s *screen) recordActions(d arrivals.ArrivalDetail) (all []*xwidget.Button) {
	add := func(text string, do func()) { all = append(all, xwidget.NewButton(xwidget.Quiet, text, do)) }
	for _, home := range s.homesToChooseFrom() {
		add("Report a problem (staying with "+home.name+")", func() { forms.ReportProblem(s.desk, s.data, s.problem(home.booking), nil) })
	}
	if all == nil {
		add("Report a problem", func() { forms.ReportProblem(s.desk, s.data, s.problem(cmp.Or(s.stay.latest, d.Booking)), nil) })
	}
	if d.Flight != "" || d.Airport != "" {
		add("Copy flight details", s.copyFlight)
	}
	if !d.Closed {
		add("Find a volunteer", s.findVolunteer)
		add(forms.HelperLabel, func() { forms.AskForHelper(s.desk, match.NoteHelper{Guest: d.Arrival, Kind: core.OfferBuddy}, nil) })
		if s.journey.Home.State < core.HomeFound || s.needsRoom() {
			add("Has their own home", s.askOwnHome)
		}
		add(forms.AddOwnColumnLabel, s.addOwnColumn)
		add("Save letter for an agent or bank", s.createLetter)
		add("Merge with a duplicate record", s.chooseDuplicate)
		add("Move to another trust", s.chooseTrust)
		add("Close arrival", s.closeArrival)
	} else if !d.JoinedTo.IsZero() {
		add("Reopen", s.reopen)
	}
	add("Save a copy of their data", func() { ui.SaveHeld(s.desk, s.data, d.Arrival) })
	add("Erase personal details", s.erase)
	return all
}

// erase confirms the erasure of an arrival's name and contacts.
func (s *screen) erase() {
	d, note := s.detail, ""
	if !s.desk.Me().Roles.Has(core.RoleCoordinator) {
		note = "Any details entered by a colleague will be erased when that colleague’s computer next connects. " +
			"If you need them erased urgently, ask a coordinator to open Settle."
	}
	ui.Erasing{
		Note:  note,
		Title: "Erase the personal details of " + name(d) + "?", Verb: "Erase their details",
		Goes: []string{
			"their name, contact details, flight, notes, reminders, reference and your own columns, including in merged records",
			"their accommodation needs, languages, recruitment route, questionnaire answers, private steps and " +
				"team contacts",
			"their details and messages in any bookings or volunteer requests",
			"what they and their hosts said about each stay",
		},
		Stays: []string{
			"their trust, workplace, staff group, arrival and leaving dates, airport, length of stay and budget, without their name",
			"their bookings and volunteer matches, which are not cancelled unless you close the arrival",
			"any incidents that involve them, until each incident’s own deletion date",
			diary.LeftAfterErasing,
			"a short encrypted code that stops the person being added again if someone imports an old list",
			"any needs, languages or recruitment route that an older version of Settle saved without encryption",
		},
		Command: amend.EraseSubject{Subject: d.Arrival},
	}.Ask(s.desk, s.load)
}

// chooseDuplicate asks which other record is the same person.
func (s *screen) chooseDuplicate() {
	d := s.detail
	const half = 180 // days; a visa can delay a landing by this much
	filter := guests.ArrivalFilter{Org: d.Org, From: d.At.Date() - half, To: d.At.Date() + half, Sort: "name"}
	if s.desk.Me().Roles.Has(core.RoleCoordinator) {
		filter.Org = "" // two trusts may each have added the person
	}
	ui.LoadOrFail(s.desk, &s.asking, func(ctx context.Context) ([]guests.ArrivalRow, error) { return s.data.Arrivals(ctx, filter) },
		func(rows []guests.ArrivalRow) {
			var options []xwidget.Option
			for i := range rows {
				if r := &rows[i]; r.Arrival != d.Arrival {
					note := r.At.Date().Short() + ", " + assets.ShortOrgName(s.desk.Reference().OrganisationName(r.Org))
					options = append(options, xwidget.Option{Value: r.Arrival.String(), Label: r.Name, Note: note})
				}
			}
			s.askToJoin(options)
		})
}

func (s *screen) askToJoin(others []xwidget.Option) {
	choice := xwidget.NewSelect("Select a record", others, nil)
	field := xwidget.NewField("Which record is for the same person?", "", choice)
	about := xwidget.NewText(xwidget.Body, "Settle will keep one record. "+
		"If one of them has a bed booked, Settle will keep that one. "+
		"The other record will be closed, and its details, volunteers and steps will be moved to the kept record. "+
		"If a detail such as the arrival date is different, you will be asked which to keep. "+
		"You cannot undo this.")
	ui.ActForm{
		Title: "Merge " + name(s.detail) + " with another record", Verb: "Merge records", Cancel: "Cancel",
		Toast: "The records have been merged.", Content: []fyne.CanvasObject{about, field},
		Command: func() command.Command {
			other, err := core.ParseID(choice.Value())
			if err != nil {
				field.SetError("Select the duplicate record")
			}
			return amend.SamePerson{Arrival: s.detail.Arrival, Other: other}
		},
		Done: func(r command.Receipt) {
			if len(r.Subjects) > 0 && r.Subjects[0] != s.detail.Arrival {
				s.desk.Go(ui.ToID(ui.PageArrival, r.Subjects[0]))
			}
		},
	}.Show(s.desk)
}

func (s *screen) askLeaving() {
	field, day := s.dateField("Leaving date", "This is counted on the Progress page, and is not encrypted", s.journey.Today)
	const readers = "Only the trust’s leads can see this, and their pastoral contact if that person is a coordinator"
	var reasons []xwidget.Option
	for _, reason := range append(slices.Clip(arrivals.LeavingReasons), "") {
		reasons = append(reasons, xwidget.Option{Value: string(reason), Label: reason.Label()})
	}
	because, why := xwidget.NewSelect("Select a reason", reasons, nil), textOf("")
	example, _ := s.detail.Closing(core.ReasonLeft)
	ui.ActForm{
		Example: example,
		Title:   "When did " + name(s.detail) + " leave?", Verb: "Save and close arrival", Toast: "The arrival has been closed.",
		Body: strings.Join(s.detail.ClosingWarnings(), " "),
		Fields: []*xwidget.Field{
			field,
			xwidget.NewField("Main reason (optional)", "The trust’s leads can count these reasons in an internal board paper, without names", because),
			xwidget.NewField("Why they left (optional)", readers, why),
		},
		Command: func() command.Command {
			closing, _ := s.detail.Closing(core.ReasonLeft)
			return arrivals.RecordLeaving{
				Arrival: closing.Arrival, On: day(), Because: arrivals.LeavingReason(because.Value()), Why: why.Text(), Open: closing.Open,
			}
		},
	}.Show(s.desk)
}

func (s *screen) askOwnHome() {
	body := "Settle will stop asking for a bed or a next home. Any volunteers and steps will continue."
	for _, b := range s.detail.Bookings {
		if b.State.In(core.StateConfirmed, core.StateArrived) && b.Dates.To > core.DateOf(s.desk.Now()) {
			body = "Their booking will continue until " + b.Dates.To.Long() + ", and so will its rent. " +
				"If they are moving out sooner, open the booking and change or end it.\n\n" + body
			break
		}
	}
	s.desk.Ask(ui.Question{
		Title: "Does " + name(s.detail) + " have their own home?", Verb: "Record own home", Keep: "Not now", Body: body,
	}, func() {
		s.desk.Act(arrivals.RecordOwnHome{Arrival: s.detail.Arrival}, "Their own home has been recorded.", nil)
	})
}
