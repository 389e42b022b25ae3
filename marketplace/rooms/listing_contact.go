package rooms

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// HostContact returns how to reach the room's host, given the listing's sealed fields. The listing's details come first,
// unless they are ones that the host has since replaced or removed in their contact details.
func HostContact(v command.View, r *core.Room, listed map[core.Field]string) (RoomContact, error) {
	history, err := members.ContactHistoryOf(v, r.HostPerson())
	if err != nil {
		return RoomContact{}, err
	}
	own := history.Now
	err = own.Open(v)
	return RoomContact{
		Phone: cmp.Or(history.Current(listed[core.FieldPhone]), own.Phone), Email: cmp.Or(history.Current(listed[core.FieldEmail]), own.Email),
	}, err
}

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
		command.FieldText{Name: "telephone number", Value: c.Phone, MaxLen: core.MaxName, Field: core.FieldPhone}, command.FieldText{Name: "email", Value: c.Email, MaxLen: core.MaxName, Field: core.FieldEmail},
		command.FieldText{Name: "door notes", Value: c.DoorNotes, MaxLen: core.MaxProse, Field: core.FieldDoorNotes}, command.FieldText{Name: "reference", Value: c.Reference, MaxLen: core.MaxName, Field: core.FieldReference},
		command.FieldText{Name: "name", Value: c.HostName, MaxLen: core.MaxName, Field: core.FieldName}, command.FieldText{Name: "title", Value: c.PrivateTitle, MaxLen: core.MaxName, Field: FieldPrivateTitle},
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
