package rooms

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// RoomSafety is who vouches for the host and when the safety items were last checked: class C.
type RoomSafety struct {
	VouchedBy  string    // who at the employer
	Gas        core.Date // the yearly check by a Gas Safe engineer
	NoGas      bool      // there is no gas in the home
	SmokeAlarm core.Date // tested
	COAlarm    core.Date // tested
	Electrical core.Date // the last check

	// Whether a boiler, stove or fire burns fuel in a lived-in room. With neither set, one does where there is gas.
	Burner, NoBurner bool
}

// VouchedByTrust is stored in place of a colleague's name where the trust checks who the host is. Every version needs
// some text there before it publishes a room.
const VouchedByTrust = "Left to the trust’s checks"

// NeedsCOAlarm reports whether fuel is burnt in a room that people live in.
func (s RoomSafety) NeedsCOAlarm() bool { return s.Burner || !s.NoGas && !s.NoBurner }

// Guards returns the guards that the answers meet. report means that an electrician's report is needed.
func (s RoomSafety) Guards(report bool) (g core.Guards) {
	if s.VouchedBy != "" {
		g |= core.Vouched
	}
	if (s.NoGas || s.Gas.Valid()) && s.SmokeAlarm.Valid() && (!s.NeedsCOAlarm() || s.COAlarm.Valid()) && (!report || s.Electrical.Valid()) {
		g |= core.SafetyDated
	}
	return g
}

// CheckAge refuses a gas check that has run out, and an electrician's report likewise where one is needed. It only applies to
// publishing, so that a wrong date can always be corrected.
func (s RoomSafety) CheckAge(report bool, today core.Date) error {
	if until := s.until(false); !until.IsZero() && until < today {
		return core.Errorf(core.Invalid, "The gas check on %s was more than a year ago. A Gas Safe registered engineer must do a "+
			"check every year. Enter the date of the new check.", s.Gas.Long()).On("gas check")
	}
	if every := command.RuleOn("electrical_check_every", today); report && s.Electrical.Valid() && AfterRule(s.Electrical, every.Key) < today {
		return core.Errorf(core.Invalid, "The electrician’s report dated %s is more than %s old. Enter the date of a new report.", s.Electrical.Long(), every).On("electrical check")
	}
	return nil
}

// nothingToCheck keeps the answer that a home has no gas or burner, until its complete dates imply that.
const nothingToCheck = "not needed"

// HasDatesButElectrical reports whether a room's opened fields answer every other check.
func HasDatesButElectrical(fields map[core.Field]string) bool {
	return fields[core.FieldSmokeAlarm] != "" && fields[core.FieldGasSafety] != "" && fields[core.FieldCOAlarm] != ""
}

func (s RoomSafety) fields(report bool, today core.Date) (map[core.Field]string, error) {
	fields, err := command.TidyAll(command.FieldText{Name: "name of who vouches", Value: s.VouchedBy, MaxLen: core.MaxName, Field: core.FieldVouchedBy})
	if err != nil {
		return nil, err
	}
	for _, item := range []struct {
		name     string
		date     core.Date
		field    core.Field
		needless bool
	}{
		{"gas check", s.Gas, core.FieldGasSafety, s.NoGas},
		{"smoke alarm test", s.SmokeAlarm, core.FieldSmokeAlarm, false},
		{"carbon monoxide alarm test", s.COAlarm, core.FieldCOAlarm, !s.NeedsCOAlarm()},
		{"electrical check", s.Electrical, core.FieldElectrical, false},
	} {
		switch {
		case item.date.IsZero():
			if item.needless && s.Guards(report)&core.SafetyDated == 0 {
				fields[item.field] = nothingToCheck
			}
			continue
		case !item.date.Valid() || item.date > today:
			return nil, core.Errorf(core.Invalid, "The date of the %s (%s) is not valid. Enter the date it was last done. "+
				"This must be today or in the past.", item.name, item.date.Long()).On(item.name)
		}
		fields[item.field] = item.date.String()
	}
	return fields, nil
}

// Dates returns the dates of the checks, so that they can be changed in a loop.
func (s *RoomSafety) Dates() [4]*core.Date {
	return [...]*core.Date{&s.Gas, &s.Electrical, &s.SmokeAlarm, &s.COAlarm}
}

// NewSafetyCheckWay leads to where the date of a new safety check is entered.
func NewSafetyCheckWay(r *core.Room) command.Way {
	return command.Way{Label: "Enter check date", Do: ChangeRoom{Room: r.ID, Safety: &RoomSafety{}}, Open: true}
}

// ReadSafety returns a room's safety answers, as far as this computer can read them.
func ReadSafety(v command.View, r *core.Room) (RoomSafety, error) {
	opened, err := r.Opened(v.Opened)
	return SafetyIn(&r.Facts, opened), err
}

// until returns the last day on which all checks are valid, or zero if none expires. Alarm tests never expire, and an
// electrician's report counts only if one is needed.
func (s RoomSafety) until(report bool) (last core.Date) {
	if !s.NoGas && !s.Gas.IsZero() {
		last = AfterRule(s.Gas, "gas_check_every")
	}
	if report && !s.Electrical.IsZero() {
		wiring := AfterRule(s.Electrical, "electrical_check_every")
		last = min(cmp.Or(last, wiring), wiring)
	}
	return last
}

// SafetyChecksDue drafts, on the host's device, the expiry date of safety checks that an older version entered without one.
func SafetyChecksDue(v command.View, r *core.Room) ([]core.Draft, error) {
	if r.Facts.Host.IsZero() || r.Facts.Host != v.Actor().Person || r.CheckedUntil > core.DateOf(v.Now())+SafetyCheckAhead {
		return nil, nil
	}
	opened, err := r.Opened(v.Opened)
	var s RoomSafety
	s.Gas, _ = core.ParseDate(opened[core.FieldGasSafety]) // zero where there is none
	s.Electrical, _ = core.ParseDate(opened[core.FieldElectrical])
	return checkedDrafts(r.ID, r.CheckedUntil, max(r.CheckedUntil, s.until(r.Facts.NeedsElectricalReport(r.Declared().Premises)))), err
}

// SafetyCheckAhead is how many days before a safety check expires its host gets a task.
const SafetyCheckAhead = 30

// checkedDrafts drafts a RoomChecked if the expiry date has changed.
func checkedDrafts(room core.ID, current, until core.Date) []core.Draft {
	if until == current {
		return nil
	}
	return []core.Draft{{Fact: &core.RoomChecked{Room: room, Until: until}}}
}

// refuseOverdue refuses a room whose safety checks have expired.
func refuseOverdue(r *core.Room, today core.Date) error {
	if !r.ChecksOver(today) {
		return nil
	}
	return core.Errorf(core.Refused, "This room’s gas check or electrician’s report expired on %s. "+
		"Enter the date of the new check or report to make the room available again.", r.CheckedUntil.Long()).On("gas check")
}

// SafetyIn reads the safety answers from a room's facts and opened fields.
func SafetyIn(f *core.RoomFacts, fields map[core.Field]string) RoomSafety {
	date := func(name core.Field) core.Date {
		on, _ := core.ParseDate(fields[name]) // zero where there is none
		return on
	}
	s := RoomSafety{
		VouchedBy: fields[core.FieldVouchedBy], Gas: date(core.FieldGasSafety), SmokeAlarm: date(core.FieldSmokeAlarm), COAlarm: date(core.FieldCOAlarm),
		Electrical: date(core.FieldElectrical),
	}
	met := f.Guards&core.SafetyDated != 0 && !s.SmokeAlarm.IsZero()
	s.NoGas, s.NoBurner = met && s.Gas.IsZero(), met && s.COAlarm.IsZero()
	s.NoGas = s.NoGas || fields[core.FieldGasSafety] == nothingToCheck
	s.NoBurner = s.NoBurner || fields[core.FieldCOAlarm] == nothingToCheck
	return s
}
