package marketplace

import (
	"cmp"
	"maps"

	"settle.example/settle/internal/household"
)

// RoomWords is what everyone who is signed in may read of a room.
type RoomWords struct {
	Title       string // needed
	Description string
	HouseRules  string
	household.Notes
}

func (w RoomWords) text() (map[Field]string, error) {
	title, err := needed("title", w.Title, MaxName)
	if err != nil {
		return nil, err
	}
	text, err := tidyAll(
		fieldText{"description", w.Description, MaxProse, FieldDescription}, fieldText{"house rules", w.HouseRules, MaxProse, FieldHouseRules},
	)
	if err != nil {
		return nil, err
	}
	text[FieldTitle] = title
	notes, err := householdText(w.Notes)
	if notes != "" {
		text[FieldHousehold] = notes
	}
	return text, err
}

// FieldPrivateTitle is the sealed field for the PrivateTitle of an [ImportRoom].
const FieldPrivateTitle Field = 253

// RoomContact is what only the host's side reads, and a guest's leads once the host has accepted: class B. The
// reference and the email go to no guest.
type RoomContact struct {
	Phone     string
	Email     string
	DoorNotes string
	Reference string // the room's id in an imported spreadsheet
	HostName  string // of a host who is waiting to be added as a member

	PrivateTitle string // see [ImportRoom]
}

func (c RoomContact) fields() (map[Field]string, error) {
	return tidyAll(
		fieldText{"telephone number", c.Phone, MaxName, FieldPhone}, fieldText{"email", c.Email, MaxName, FieldEmail},
		fieldText{"door notes", c.DoorNotes, MaxProse, FieldDoorNotes}, fieldText{"reference", c.Reference, MaxName, FieldReference},
		fieldText{"name", c.HostName, MaxName, FieldName}, fieldText{"title", c.PrivateTitle, MaxName, FieldPrivateTitle},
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
func (c ContactChange) fields() (map[Field]string, error) {
	fields := map[Field]string{}
	for _, x := range []struct {
		name  string
		given *string
		most  int
		field Field
	}{
		{"telephone number", c.Phone, MaxName, FieldPhone},
		{"email", c.Email, MaxName, FieldEmail},
		{"door notes", c.DoorNotes, MaxProse, FieldDoorNotes},
		{"reference", c.Reference, MaxName, FieldReference},
		{"name", c.HostName, MaxName, FieldName},
		{"title", c.PrivateTitle, MaxName, FieldPrivateTitle},
	} {
		if x.given == nil {
			continue
		}
		text, err := tidy(x.name, *x.given, x.most)
		if err != nil {
			return nil, err
		}
		fields[x.field] = text
	}
	return fields, nil
}

// checkNumber only decrypts the room's number if it needs to.
func (r *Room) checkNumber(v View, phone string) error {
	if CheckNumbers("phone", phone, "") == nil {
		return nil
	}
	saved, err := r.Opened(v.Opened)
	return cmp.Or(err, CheckNumbers("phone", phone, saved[FieldPhone]))
}

// RoomSafety is who vouches for the host and when the safety items were last checked: class C.
type RoomSafety struct {
	VouchedBy  string // who at the employer
	Gas        Date   // the yearly check by a Gas Safe engineer
	NoGas      bool   // there is no gas in the home
	SmokeAlarm Date   // tested
	COAlarm    Date   // tested
	Electrical Date   // the last check

	// Whether a boiler, stove or fire burns fuel in a lived-in room. With neither set, one does where there is gas.
	Burner, NoBurner bool
}

// VouchedByTrust is stored in place of a colleague's name where the trust checks who the host is. Every version needs
// some text there before it publishes a room.
const VouchedByTrust = "Left to the trust’s checks"

// NeedsCOAlarm reports whether fuel is burnt in a room that people live in.
func (s RoomSafety) NeedsCOAlarm() bool { return s.Burner || !s.NoGas && !s.NoBurner }

// NeedsElectricalReport reports whether the law asks for an electrician's report: see the rule electrical_report.
func (f *RoomFacts) NeedsElectricalReport(p Premises) bool {
	return p != StudentHall && (f.Supply != SupplyHome || f.Shared != SharedYes || p == ConvertedFlat)
}

// guards returns the guards that the answers meet. report means that an electrician's report is needed.
func (s RoomSafety) guards(report bool) (g Guards) {
	if s.VouchedBy != "" {
		g |= Vouched
	}
	if (s.NoGas || s.Gas.Valid()) && s.SmokeAlarm.Valid() && (!s.NeedsCOAlarm() || s.COAlarm.Valid()) && (!report || s.Electrical.Valid()) {
		g |= SafetyDated
	}
	return g
}

// CheckAge refuses a gas check that has run out, and an electrician's report likewise where one is needed. It only applies to
// publishing, so that a wrong date can always be corrected.
func (s RoomSafety) CheckAge(report bool, today Date) error {
	if until := s.until(false); !until.IsZero() && until < today {
		return Errorf(Invalid, "The gas check on %s was more than a year ago. A Gas Safe registered engineer must do a "+
			"check every year. Enter the date of the new check.", s.Gas.Long()).On("gas check")
	}
	if every := RuleOn("electrical_check_every", today); report && s.Electrical.Valid() && afterRule(s.Electrical, every.Key) < today {
		return Errorf(Invalid, "The electrician’s report dated %s is more than %s old. Enter the date of a new report.", s.Electrical.Long(), every).On("electrical check")
	}
	return nil
}

// nothingToCheck keeps the answer that a home has no gas or burner, until its complete dates imply that.
const nothingToCheck = "not needed"

// HasDatesButElectrical reports whether a room's opened fields answer every other check.
func HasDatesButElectrical(fields map[Field]string) bool {
	return fields[FieldSmokeAlarm] != "" && fields[FieldGasSafety] != "" && fields[FieldCOAlarm] != ""
}

func (s RoomSafety) fields(report bool, today Date) (map[Field]string, error) {
	fields, err := tidyAll(fieldText{"name of who vouches", s.VouchedBy, MaxName, FieldVouchedBy})
	if err != nil {
		return nil, err
	}
	for _, item := range []struct {
		name     string
		date     Date
		field    Field
		needless bool
	}{
		{"gas check", s.Gas, FieldGasSafety, s.NoGas},
		{"smoke alarm test", s.SmokeAlarm, FieldSmokeAlarm, false},
		{"carbon monoxide alarm test", s.COAlarm, FieldCOAlarm, !s.NeedsCOAlarm()},
		{"electrical check", s.Electrical, FieldElectrical, false},
	} {
		switch {
		case item.date.IsZero():
			if item.needless && s.guards(report)&SafetyDated == 0 {
				fields[item.field] = nothingToCheck
			}
			continue
		case !item.date.Valid() || item.date > today:
			return nil, Errorf(Invalid, "The date of the %s (%s) is not valid. Enter the date it was last done. "+
				"This must be today or in the past.", item.name, item.date.Long()).On(item.name)
		}
		fields[item.field] = item.date.String()
	}
	return fields, nil
}

// readers returns the readers of the listing's sealed fields: the host or, without one, the organisation's leads.
func (f *RoomFacts) readers() []Audience {
	if f.Host.IsZero() {
		return []Audience{{Ring: RingLeads, Org: f.HostOrg}, {Ring: RingRecovery, Org: f.HostOrg}}
	}
	return []Audience{{Ring: RingPerson, Person: f.Host}, {Ring: RingRecovery, Org: f.HostOrg}}
}

// sealed puts contact and safety into a private part for those who may read them.
func (f *RoomFacts) sealed(contact, safety map[Field]string) []Seal {
	var seals []Seal
	if len(contact) > 0 {
		seals = append(seals, Seal{Class: ClassB, To: f.readers(), Fields: contact})
	}
	if len(safety) > 0 {
		to := append([]Audience{{Ring: RingCoordinator}}, f.readers()...)
		seals = append(seals, Seal{Class: ClassC, To: to, Fields: safety})
	}
	return seals
}

// Opened returns the listing's readable sealed fields. Each change seals only the edited fields, so it merges all
// changes; the latest value of each field wins.
func (r *Room) Opened(open func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	all := map[Field]string{}
	for _, ref := range r.Sealed {
		fields, err := open(ref)
		if err != nil {
			return nil, err
		}
		maps.Copy(all, fields)
	}
	return all, nil
}
