package myrooms

import (
	"cmp"
	"context"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// findDuplicates offers the host's other listings, any of which may be for this bed.
func (s *roomPage) findDuplicates() {
	filter := rooms.RoomFilter{HostOrg: s.d.Facts.HostOrg}
	read := func(ctx context.Context) ([]rooms.RoomRow, error) { return s.data.Rooms(ctx, filter) }
	ui.Load(s.desk.Work(), new(ui.Latest), read, func(rooms []rooms.RoomRow, err error) {
		var others []xwidget.Option
		for _, r := range rooms {
			if r.Room != s.d.ID && r.State != core.RoomRetired && cmp.Or(r.Host, r.Owner) == s.d.HostPerson() {
				others = append(others, xwidget.Option{Value: r.Room.String(), Label: r.Title, Note: r.Outcode + ", " + r.Week.Week()})
			}
		}
		switch {
		case err != nil:
			s.desk.Fail(err)
		case len(others) == 0:
			s.desk.Fail(core.Errorf(core.NotFound, "There is no other listing with the same host."))
		default:
			s.join(others)
		}
	})
}

func (s *roomPage) join(others []xwidget.Option) {
	choice := xwidget.NewRadioGroup(others, nil)
	field := xwidget.NewField("Which listing is for the same bed?", "", choice)
	ui.ActForm{
		Title: "Join this room with a duplicate", Verb: "Join listings", Toast: "The other listing is no longer offered.",
		Body: "This listing is kept, and gains any details it is missing. The duplicate is retired, or paused if it has bookings. " +
			"Its bookings continue, and Settle blocks those nights here.",
		Fields: []*xwidget.Field{field},
		Command: func() command.Command {
			other, err := core.ParseID(choice.Value())
			if err != nil {
				field.SetError("Select the duplicate listing.")
				return nil
			}
			return merge.KeepListing{Keep: s.d.ID, Other: other}
		},
	}.Show(s.desk)
}
