package booking

import (
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// rightToRent is a card while a check is due. After the stay it says until when the copies are kept.
func (s *screen) rightToRent() section {
	st, b := s.b.State, &s.b.Fold
	agreed := st == core.StateAccepted || st == core.StateConfirmed || st == core.StateArrived
	check := bookings.RightToRentOf(&s.b.room.Room, b, s.now())
	if s.b.room.ID.IsZero() || !agreed && (!check.Seen || b.ArrivedOn.IsZero()) {
		return section{}
	}
	x := section{title: "Right to rent", urgent: check.Due, build: func() fyne.CanvasObject { return s.checks(check) }}
	switch {
	case isCheckLate(check, s.today(), st == core.StateArrived):
		x.tag = xwidget.NewTag(look.Danger, "Late")
	case check.Due:
		x.tag = xwidget.NewTag(look.Warning, "Due")
	case check.Seen:
		x.status = ": checked"
	case check.Needed:
		x.status = ": not due yet"
		x.urgent = slices.ContainsFunc(bookings.AdultChecks(b, s.today()), func(c bookings.AdultCheck) bool {
			return !c.On.IsZero() && !c.Counts // the host may think that it is done
		})
	default:
		x.status = ": no check needed"
	}
	return x
}

func (s *screen) checks(check bookings.RightToRent) fyne.CanvasObject {
	st, b := s.b.State, &s.b.Fold
	words := bookings.RightToRentNote(&s.b.room.Room, b, s.now())
	if check.Due && !check.Seen && (s.isOnlooker() || s.hasHost() && !s.isOwnRoom()) {
		words = "The host is responsible for this check, which is needed before the first night (" + check.By.Long() + ")."
		if s.b.Clearance.Stopped {
			words += " " + command.AskBeforeContact
		} else if !s.isOnlooker() {
			words += " Ask them to do it now. A check by a lead does not count."
		}
	}
	if check.Needed && !check.Seen && s.isOwnRoom() {
		words += " Your guest’s arrival pack asks them to give you their share code and date of birth, which you need first."
	}
	parts := xwidget.VBox(12, paragraph(words))
	if check.Needed {
		for _, note := range bookings.AdultNotes(b, s.b.Names, s.today()) {
			parts.Add(xwidget.NewText(xwidget.Strong, note))
		}
	}
	buttons := xwidget.Flow(look.Space8)
	if s.can(core.ActRTR) && check.Needed {
		label := "Record a check"
		if check.Seen {
			label = "Record another check"
		}
		buttons.Add(compact(label, s.recordCheck))
		buttons.Add(compact("Add other adults", s.adults))
	}
	if host, guest := s.sides(); (host || guest) && len(b.Checks)+len(b.RightToRent) > 0 {
		buttons.Add(compact("Mark a check as a mistake", s.misfileCheck))
	}
	if len(buttons.Objects) > 0 {
		parts.Add(buttons)
	}
	if st == core.StateAccepted && check.Needed && !s.isOnlooker() {
		parts.Add(paragraph("You can record the check here once the booking is confirmed."))
	}
	if check.Needed && !check.Seen {
		parts.Add(s.folds.New("how to check", "How to do the check", func() fyne.CanvasObject {
			return paragraph(rooms.RuleText(s.today(), "right_to_rent_who", "right_to_rent_how"))
		}))
	}
	return parts
}

// isCheckLate allows the first check on the day of arrival, until the guest moves in. A follow-up is due before its day.
func isCheckLate(check bookings.RightToRent, today core.Date, movedIn bool) bool {
	if today == check.By && check.DueBy == check.By {
		return check.Due && movedIn
	}
	return check.Due && today >= check.DueBy
}

func compact(label string, do func()) *xwidget.Button {
	return ui.CompactButton(xwidget.Secondary, label, do)
}

// recordCheck records one adult's check. It never stores a document.
func (s *screen) recordCheck() {
	b := &s.b.Fold
	var names []xwidget.Option
	for i := range b.Adults() {
		names = append(names, xwidget.Option{Value: strconv.Itoa(i + 1), Label: b.AdultName(i+1, s.b.Names)})
	}
	adult := xwidget.NewSelect("Select a person", names, nil)
	adult.SetValue(strconv.Itoa(bookings.NextAdult(b, s.today())))
	who := xwidget.NewRadioGroup([]xwidget.Option{{Value: "host", Label: s.host()}, {Value: "agent", Label: "An agent", Note: "Someone who has agreed in writing to do the check"}}, nil)
	if s.isHost() {
		who.SetValue("host")
	}
	ends := xwidget.NewDateField(nil)
	ends.Ahead = true
	ends.Now = s.desk.Now
	unlimited := xwidget.NewCheckGroup([]xwidget.Option{{Value: "yes", Label: "Their right to rent has no time limit"}}, false, nil)
	d, on := s.dayField("Date of the check", "", s.today()-400, s.today(), s.today())
	whose, by := xwidget.NewField("Who was checked?", "", adult), xwidget.NewField("Who did the check?", "The host or their "+
		"agent must do the check. A check by a lead does not count.", who)
	until := xwidget.NewField("Right to rent end date (optional)", "", ends)
	whose.Hidden = len(names) == 1
	keeper := "The host"
	if s.isHost() {
		keeper = "You"
	}
	ui.ActForm{
		Title: "Right to rent check", Verb: "Record check", Cancel: "Not yet", Toast: "The check has been " +
			"recorded. " + keeper + " must keep a dated copy of the document or online check.",
		Content: []fyne.CanvasObject{
			whose.WithKey("adult"), by.WithKey("by"), xwidget.Columns(2, 200, look.Space16, on, until.WithKey("until")), unlimited,
			listing.Law("What the host must keep", s.today(), "right_to_rent_copy"),
		},
		Command: func() command.Command {
			last, err := ends.Value()
			until.Check(err)
			if who.Value() == "" {
				by.SetError("Select who did the check. If someone other than the host or their agent did it, ask the host " +
					"to do a new check.")
			}
			n, _ := strconv.Atoi(adult.Value()) // zero is the next
			return bookings.RecordRightToRent{
				Booking: s.b.Booking, On: dayIn(d, on), Adult: n, ByHost: who.Value() == "host", ByAgent: who.Value() == "agent",
				Unlimited: len(unlimited.Values()) > 0, Until: ui.DateOf(last),
			}
		},
	}.Show(s.desk)
}

// adults asks how many adults move in.
func (s *screen) adults() {
	n := xwidget.NewNumberField(1, 20)
	n.SetValue(s.b.Fold.Adults())
	f := xwidget.NewField("Number of adults moving in", "Include everyone aged 18 or over, even a partner who is not on "+
		"the booking. Each adult needs a check.", n)
	body := []fyne.CanvasObject{f.WithKey("adults")}
	if s.b.room.Facts.Supply == core.SupplyHome {
		body = append(body, listing.Law("The law on having several lodgers", s.today(), "hmo"))
	}
	ui.ActForm{
		Title: "Add other adults", Verb: "Save", Cancel: "Go back", Toast: "Saved.", Content: body,
		Command: func() command.Command {
			adults, err := n.Value()
			f.Check(err)
			return bookings.CountAdults{Booking: s.b.Booking, Adults: adults}
		},
	}.Show(s.desk)
}
