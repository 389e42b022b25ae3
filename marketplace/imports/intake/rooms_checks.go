package intake

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup"
)

// roomCheckColumns are what a room needs before its first guest. They are found only by these plain headings, because a
// wrong guess would make a room look safe.
var roomCheckColumns = []Column{
	{Field: "premises", Label: "Type of home", Aliases: []string{"main home"}},
	{Field: "shared_space", Label: "Shared space"},
	{Field: "furnished", Label: "Room is furnished", Aliases: []string{"furnished"}},
	{Field: "consents", Label: "Permission to let"},
	{Field: "smoke_tested", Label: "Last smoke alarm test"},
	{Field: "gas_checked", Label: "Last gas check"},
	{Field: "co_tested", Label: "Last carbon monoxide alarm test"},
	{Field: "wiring_checked", Label: "Last electrical check"},
}

var premisesAnswers = map[string]core.Premises{
	"main home": core.MainHome, "separate flat": core.ConvertedFlat,
	"annexe": core.Annexe, "second home": core.SecondHome,
}

// roomChecks reads those columns. An answer that cannot be used leaves the room incomplete, but does not reject it.
func (r *reader) roomChecks(c *imports.ImportRoom) {
	if answer := r.text("premises"); answer != "" && c.Facts.Supply == core.SupplyHome {
		if c.Declared.Premises = r.premises(answer); c.Declared.Premises == core.PremisesUnknown {
			r.warn("Settle has not recorded the type of home (“%s”). Use Main home, Separate flat, Annexe or Second home.",
				spreadsheet.Short(answer))
		}
	}
	if yes, said := r.plainAnswer("shared_space"); yes {
		c.Facts.Shared = core.SharedYes
	} else if said {
		c.Facts.Shared = core.SharedNo
	}
	if yes, _ := r.plainAnswer("furnished"); yes {
		c.Facts.Guards |= core.Furnished
	}
	var asked bool
	if c.Declared.Consents, asked = r.plainAnswer("consents"); asked && !c.Declared.Consents {
		r.warn("This host does not have permission to let the room yet. Ask them before you request it. " +
			"If the listing says that they do, edit it.")
	}
	c.Renew = r.read.all[AskRenew] == "yes"
	s := &c.Checks
	s.SmokeAlarm, _ = r.checkDate("smoke_tested", "")
	s.Gas, s.NoGas = r.checkDate("gas_checked", "no gas")
	s.COAlarm, s.NoBurner = r.checkDate("co_tested", "not needed")
	s.Electrical, _ = r.checkDate("wiring_checked", "not needed")
	s.Burner = !s.NoBurner && *s != (rooms.RoomSafety{})                 // a home without gas may have a stove
	c.Corrected = rooms.RoomSafety{Gas: s.Gas, Electrical: s.Electrical} // until the row is compared with its room
	today := core.DateOf(r.read.today)
	for _, check := range []struct {
		date   *core.Date
		report bool
	}{{&s.Gas, false}, {&s.Electrical, c.Facts.NeedsElectricalReport(c.Declared.Premises)}} {
		if err := s.CheckAge(check.report, today); err != nil {
			r.warn("%s", core.Sentence(err))
			*check.date = 0
		}
	}
}

// premises also reads a yes, a no or "No, annexe" under "Main home". A bare no must not be left unknown, because an
// unknown home counts as the main one for tax.
func (r *reader) premises(answer string) core.Premises {
	heading, said := r.heading("premises"), written.Fold(answer)
	if !aboutMainHome.MatchString(written.Fold(heading)) || isNegative(heading) {
		return premisesAnswers[said]
	}
	switch yes, plain := written.YesNo(plainNumber(answer)); {
	case yes:
		return core.MainHome
	case plain:
		r.cautions = append(r.cautions, "Settle reads a No under “"+heading+"” as a second home (%s). "+
			"If it is an annexe or a separate flat, edit the listing.")
		return core.SecondHome
	}
	if p := premisesAnswers[strings.TrimPrefix(said, "no ")]; p != core.MainHome || said == "main home" {
		return p
	}
	return core.PremisesUnknown
}

const movedHouse = "A room is moving to another house (%s). Its old safety check dates, permission to let and way in will be removed, " +
	"and a complete listing will be paused. Edit the listing to enter the new ones."

// changesHouse reports whether a row's address moves a room that the list can change.
func changesHouse(v command.View, r *core.Room, c *imports.ImportRoom) bool {
	h, err := v.Home(r.Facts.Home)
	if err != nil || !r.Facts.Host.IsZero() || r.Facts.OfOrganisation() {
		return false
	}
	opened, _ := v.Opened(h.Last) // the command has read it already
	return c.Moved == core.SwitchOn || rooms.CompareAddresses(opened[core.FieldAddress], c.Address) == rooms.AnotherAddress
}

// compareChecks says what becomes of the safety check dates that differ from the room's.
func (r *row) compareChecks(v command.View, room *core.Room, c *imports.ImportRoom) {
	newer, kept := c.CompareChecks(v, room)
	r.newerChecks = newer
	if c.Corrected != (rooms.RoomSafety{}) {
		r.lacks = append(r.lacks, "Your list corrects a safety check to an earlier date (%s). If the check has expired, ask for a new one.")
	}
	if newer && c.Renew {
		r.lacks = append(r.lacks, "The newer safety check dates in your list replace those in Settle (%s).")
	} else if newer {
		r.lacks = append(r.lacks, "Your list has newer safety check dates (%s). Settle will only use them if you choose to.")
	}
	if kept {
		r.lacks = append(r.lacks, "Settle has kept its own safety check dates, which differ from your list (%s). "+
			"To change them, edit the room’s listing.")
	}
}

// plainAnswer reads a yes or no. Unlike flag, it allows no other words.
func (r *reader) plainAnswer(field string) (yes, said bool) {
	answer := r.text(field)
	if answer == "" {
		return false, false
	}
	if yes, said = written.YesNo(plainNumber(answer)); !said {
		r.warn("Settle has not recorded “%s” under “%s”. Enter Yes or No.", spreadsheet.Short(answer), r.heading(field))
	}
	return yes, said
}

// checkDate reads when a check was made. Only the words in exemption excuse it, because "No" may mean "never checked".
func (r *reader) checkDate(field, exemption string) (on core.Date, exempt bool) {
	answer := r.text(field)
	if answer == "" || exemption != "" && written.Fold(answer) == exemption {
		return 0, answer != ""
	}
	trial := *r // so that a bad date does not reject the row
	m, ok := trial.moment(field, r.read.today)
	if !ok || m.yearless || m.date() > core.DateOf(r.read.today) {
		advice := "Enter the date on which the check was made, with its year."
		if exemption != "" {
			advice += " If it does not apply, enter “" + strings.ToUpper(exemption[:1]) + exemption[1:] + "”."
		}
		// The label is not quoted, or one row's notes about several checks would be shown as one.
		r.warn("Settle has not recorded “%s” in the %s column. %s", spreadsheet.Short(answer), labelOf(r.columns, field), advice)
		return 0, false
	}
	return m.date(), false
}

// plainCheck reduces a heading to its meaning, so that "Smoke alarm tested" is "Last smoke alarm test". Any other word,
// such as "due", keeps them apart.
func plainCheck(heading string) string {
	var words []string
	for _, w := range foldedWords(unbracketed(heading)) {
		switch w {
		case "last", "date", "of", "on", "safety", "is":
		case "checked", "test", "tested":
			words = append(words, "check")
		case "co":
			words = append(words, "carbon monoxide")
		default:
			words = append(words, w)
		}
	}
	return strings.Join(words, " ")
}

// factsAfter returns a room's facts after a row's drafts.
func factsAfter(v command.View, room core.ID, drafts []core.Draft) *core.RoomFacts {
	var f core.RoomFacts
	if r, err := v.Room(room); err == nil {
		f = r.Facts
	}
	for _, d := range drafts {
		switch fact := d.Fact.(type) {
		case *core.RoomListed:
			f = fact.Facts
		case *core.RoomChanged:
			f = fact.Facts
		}
	}
	return &f
}

// unanswered returns the yes or no questions that a room in a home still needs.
func unanswered(f *core.RoomFacts, c *imports.ImportRoom) (fields []string) {
	if f.Supply != core.SupplyHome {
		return nil
	}
	if f.Shared == core.SharedUnknown {
		fields = append(fields, AskSharedSpace)
	}
	if f.Guards&core.Furnished == 0 {
		fields = append(fields, AskFurnished)
	}
	if !c.Declared.Consents && f.Guards&core.Vouched == 0 {
		fields = append(fields, AskPermission)
	}
	return fields
}

// packLacks says all that a room still needs, so that a list is only corrected once. Each sentence has a place for the lines.
func packLacks(f *core.RoomFacts, c *imports.ImportRoom) (lacks []string) {
	if f.Lacks().Address {
		lacks = append(lacks, "Arrival packs will have no address (%s). Fill in an “Address” column and import the list again.")
	}
	if f.Supply == core.SupplyHome && f.Household.Adults == 0 && c.Words.Residents == "" {
		lacks = append(lacks, "Arrival packs will not say who lives in the home (%s). "+
			"Fill in “Adults in the home” and “Children in the home”, and import the list again.")
	}
	s := &c.Checks
	gasAndAlarms := (s.NoGas || s.Gas.Valid()) && s.SmokeAlarm.Valid() && (!s.NeedsCOAlarm() || s.COAlarm.Valid())
	switch {
	case !f.Lacks().SafetyDates:
	case gasAndAlarms && f.Supply == core.SupplyHome && f.Shared == core.SharedUnknown:
		lacks = append(lacks, "Guests will not be ready to travel until you say whether they share a kitchen, bathroom or "+
			"living room (%s). Answer “Shared space” with Yes or No. If it is No, also fill in “Last electrical check”.")
	case gasAndAlarms && !s.Electrical.Valid():
		lacks = append(lacks, "Guests will not be ready to travel without the date of an electrical check (%s). "+
			"Fill in “Last electrical check” and import the list again.")
	default:
		lacks = append(lacks, "Guests will not be ready to travel without safety check dates (%s). Fill in “Last gas check”, "+
			"“Last smoke alarm test” and “Last carbon monoxide alarm test”. Unless “Shared space” is Yes, also fill in "+
			"“Last electrical check”. Then import the list again.")
	}
	if open := unanswered(f, c); slices.Contains(open, AskFurnished) || slices.Contains(open, AskPermission) {
		lacks = append(lacks, "Listings stay incomplete without a Yes under “Room is furnished” and “Permission to let” (%s).")
	}
	return lacks
}

// dropVolunteersLimit leaves "Maximum people" to the volunteers, in a list that also asks about help.
func (m Mapping) dropVolunteersLimit(t *Table, samples []*sample, points []float64) {
	i, ok := m["max_guests"]
	if !ok || isAboutBeds(t.Header[i]) {
		return
	}
	offers, _ := listsOf(OfferColumns)[0].match(t, samples)
	if help, ok := offers["kind"]; !ok || samples[help].share(isOffer) == 0 && !signup.IsHelpQuestion(t.Header[help]) {
		return
	}
	delete(m, "max_guests")
	points[i] = 0
	if j := slices.IndexFunc(t.Header, func(h string) bool { return written.Fold(h) == "sleeps" }); j >= 0 && !m.uses(j) {
		m["max_guests"], points[j] = j, sure
	}
}

var bedWords = wordSet("sleep sleeps guest guests room occupancy occupants accommodates")

func isAboutBeds(heading string) bool { return hasWord(foldedWords(heading), bedWords) }
