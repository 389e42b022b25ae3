package rooms

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// RoomWords is what everyone who is signed in may read of a room.
type RoomWords struct {
	Title       string // needed
	Description string
	HouseRules  string
	Notes
}

func (w RoomWords) text() (map[core.Field]string, error) {
	title, err := command.Needed("title", w.Title, core.MaxName)
	if err != nil {
		return nil, err
	}
	text, err := command.TidyAll(
		command.FieldText{"description", w.Description, core.MaxProse, core.FieldDescription}, command.FieldText{"house rules", w.HouseRules, core.MaxProse, core.FieldHouseRules},
	)
	if err != nil {
		return nil, err
	}
	text[core.FieldTitle] = title
	notes, err := householdText(w.Notes)
	if notes != "" {
		text[core.FieldHousehold] = notes
	}
	return text, err
}

// FieldPrivateTitle is the sealed field for the PrivateTitle of an [imports.ImportRoom].
const FieldPrivateTitle core.Field = 253

// RoomContact is what only the host's side reads, and a guest's leads once the host has accepted: class B. The
// reference and the email go to no guest.
type RoomContact struct {
	Phone     string
	Email     string
	DoorNotes string
	Reference string // the room's id in an imported spreadsheet
	HostName  string // of a host who is waiting to be added as a member

	PrivateTitle string // see [imports.ImportRoom]
}

func (c RoomContact) fields() (map[core.Field]string, error) {
	return command.TidyAll(
		command.FieldText{"telephone number", c.Phone, core.MaxName, core.FieldPhone}, command.FieldText{"email", c.Email, core.MaxName, core.FieldEmail},
		command.FieldText{"door notes", c.DoorNotes, core.MaxProse, core.FieldDoorNotes}, command.FieldText{"reference", c.Reference, core.MaxName, core.FieldReference},
		command.FieldText{"name", c.HostName, core.MaxName, core.FieldName}, command.FieldText{"title", c.PrivateTitle, core.MaxName, FieldPrivateTitle},
	)
}

// ContactChange updates a RoomContact. A nil field is unchanged, and an empty one is removed.
type ContactChange struct {
	Phone, Email, DoorNotes, Reference, HostName, PrivateTitle *string
}

// Changed returns the change that maps was to c, or nil where they are alike.
func (c RoomContact) Changed(was RoomContact) *ContactChange {
	if c == was {
		return nil
	}
	differs := func(now, was string) *string {
		if now == was {
			return nil
		}
		return &now
	}
	return &ContactChange{
		differs(c.Phone, was.Phone), differs(c.Email, was.Email), differs(c.DoorNotes, was.DoorNotes),
		differs(c.Reference, was.Reference), differs(c.HostName, was.HostName), differs(c.PrivateTitle, was.PrivateTitle),
	}
}

// fields returns what changes, empty texts included.
func (c ContactChange) fields() (map[core.Field]string, error) {
	fields := map[core.Field]string{}
	for _, x := range []struct {
		name  string
		given *string
		most  int
		field core.Field
	}{
		{"telephone number", c.Phone, core.MaxName, core.FieldPhone},
		{"email", c.Email, core.MaxName, core.FieldEmail},
		{"door notes", c.DoorNotes, core.MaxProse, core.FieldDoorNotes},
		{"reference", c.Reference, core.MaxName, core.FieldReference},
		{"name", c.HostName, core.MaxName, core.FieldName},
		{"title", c.PrivateTitle, core.MaxName, FieldPrivateTitle},
	} {
		if x.given == nil {
			continue
		}
		text, err := command.Tidy(x.name, *x.given, x.most)
		if err != nil {
			return nil, err
		}
		fields[x.field] = text
	}
	return fields, nil
}

// checkNumber only decrypts the room's number if it needs to.
func checkNumber(v command.View, r *core.Room, phone string) error {
	if command.CheckNumbers("phone", phone, "") == nil {
		return nil
	}
	saved, err := r.Opened(v.Opened)
	return cmp.Or(err, command.CheckNumbers("phone", phone, saved[core.FieldPhone]))
}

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
	fields, err := command.TidyAll(command.FieldText{"name of who vouches", s.VouchedBy, core.MaxName, core.FieldVouchedBy})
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

// readers returns the readers of the listing's sealed fields: the host or, without one, the organisation's leads.
func readers(f *core.RoomFacts) []core.Audience {
	if f.Host.IsZero() {
		return []core.Audience{{Ring: core.RingLeads, Org: f.HostOrg}, {Ring: core.RingRecovery, Org: f.HostOrg}}
	}
	return []core.Audience{{Ring: core.RingPerson, Person: f.Host}, {Ring: core.RingRecovery, Org: f.HostOrg}}
}

// Sealed puts contact and safety into a private part for those who may read them.
func Sealed(f *core.RoomFacts, contact, safety map[core.Field]string) []core.Seal {
	var seals []core.Seal
	if len(contact) > 0 {
		seals = append(seals, core.Seal{Class: core.ClassB, To: readers(f), Fields: contact})
	}
	if len(safety) > 0 {
		to := append([]core.Audience{{Ring: core.RingCoordinator}}, readers(f)...)
		seals = append(seals, core.Seal{Class: core.ClassC, To: to, Fields: safety})
	}
	return seals
}

// BothSides returns the readers of a booking's sealed fields: the guest's leads, and the host or, for a room without
// one, the leads of its organisation.
func BothSides(r *core.Room, guestOrg string) []core.Audience {
	return []core.Audience{readers(&r.Facts)[0], {Ring: core.RingLeads, Org: guestOrg}, {Ring: core.RingRecovery, Org: guestOrg}}
}

// Dates returns the dates of the checks, so that they can be changed in a loop.
func (s *RoomSafety) Dates() [4]*core.Date {
	return [...]*core.Date{&s.Gas, &s.Electrical, &s.SmokeAlarm, &s.COAlarm}
}
