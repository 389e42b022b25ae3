package people

import (
	"context"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
)

// removals is why a computer is removed.
var removals = []xwidget.Option{
	{Value: "gone", Label: "It is no longer used", Note: "it was replaced, sold or given away"},
	{Value: "lost", Label: "It was lost or stolen", Note: "someone else may have used it"},
}

// remove revokes a computer, after confirmation.
func (s *screen) remove(r query.MemberRow, c query.ComputerRow) {
	var kept []rooms.RoomRow
	why := xwidget.NewRadioGroup(removals, nil)
	why.SetValue("gone")
	reason := xwidget.NewField("Why are you removing this computer?", "", why).WithKey("why")
	since := xwidget.NewDateField(nil)
	since.Now = s.desk.Now
	since.Min, since.Max = c.Joined.Date().Time(), s.today().Time()
	day := xwidget.NewField("When was it lost or stolen?", "Settle will only keep work that the computer shared before "+
		"this date. If you are sure that nobody else has used the computer, leave the date empty to keep everything it has "+
		"shared.", since)
	day.Hidden = true
	over := xwidget.NewCheckBox("Use my computer to manage these rooms’ calendars from now on", nil)
	over.Checked = true
	calendars := xwidget.VBox(look.Space8)
	calendars.Hidden = true
	box := xwidget.VBox(look.Space16)
	why.OnChanged = func(o xwidget.Option) {
		day.Hidden = o.Value != "lost"
		box.Refresh()
	}
	means := "The computer will no longer be able to connect or receive changes. It keeps the records that it already has. " +
		"Bookings that have already been accepted will not be affected. The work that " + nameOf(r) + " has done on the " +
		"computer will be kept."
	f := ui.ActForm{
		Title: "Remove " + nameOf(r) + "’s computer?", Verb: "Remove computer", Cancel: "Cancel", Destructive: true, Box: box,
		Toast:   "The computer has been removed. Other computers will block it as soon as they receive this change.",
		Body:    s.withFolderAccess(means),
		Content: []fyne.CanvasObject{reason, day.WithKey("last_good"), calendars},
	}
	f.Command = func() command.Command {
		from, err := since.Value()
		if !day.Check(err) {
			return nil
		}
		revoke := members.RevokeDevice{Device: c.Device}
		if why.Value() == "lost" {
			revoke.Reason = core.ReasonLost
		}
		if why.Value() == "lost" && !from.IsZero() {
			last, err := s.lastBefore(c.Device, from)
			if err != nil {
				day.SetError(core.Sentence(err))
				return nil
			}
			revoke.LastGood, revoke.Since = &last, startOf(from)
		}
		if !over.Checked || calendars.Hidden {
			return revoke
		}
		all := []command.Command{revoke}
		for _, room := range kept {
			all = append(all, rooms.TakeKeeper{Room: room.Room})
		}
		return command.Batch{Commands: all}
	}
	var closing func()
	if r.AlwaysOn {
		f.Title = "Remove this always-on computer?"
	} else if advice := s.leavingAdvice(r, func() { closing() }); advice != nil {
		box.Add(advice)
	}
	closing = f.ShowClosable(s.desk)
	ui.Load(s.desk.Work(), &s.kept, func(ctx context.Context) ([]rooms.RoomRow, error) { return s.data.KeptRooms(ctx, c.Device) },
		func(rows []rooms.RoomRow, err error) {
			if err != nil || len(rows) == 0 {
				return
			}
			kept = rows
			calendars.Hidden = false
			n := plural.Count(len(rows), "room", "rooms")
			if !s.desk.Me().Roles.Has(core.RoleRegistrar) {
				over.Checked = false
				calendars.Add(xwidget.NewText(xwidget.Body, "The computer you are removing manages bookings for "+n+
					". New bookings cannot be accepted until another computer takes over. "+
					"Ask your Settle registrar (who manages access) to choose one."))
			} else {
				calendars.Add(xwidget.NewText(xwidget.Body, "The computer you are removing manages the calendar for "+n+
					". It may have a booking that has not been shared yet. "+
					"If so, the guest will keep the booking as long as the nights are still available. "+
					"If they are not, Settle will show the host and lead a double booking and suggest other rooms."))
				calendars.Add(over)
			}
			calendars.Refresh()
		})
}

// date changes the date from which a computer is revoked.
func (s *screen) date(c query.ComputerRow) {
	since := xwidget.NewDateField(nil)
	since.Now = s.desk.Now
	since.Min, since.Max = c.Joined.Date().Time(), s.today().Time()
	day := xwidget.NewField("When was the computer lost?", "Settle will only keep work that the computer shared before "+
		"this date. If you leave the date empty, Settle uses the time when the computer was removed.", since)
	ui.ActForm{
		Title: "Enter the date the computer was lost", Verb: "Save", Cancel: "Cancel", Toast: "The date has been saved.",
		Fields: []*xwidget.Field{day.WithKey("last_good")},
		Command: func() command.Command {
			revoke := members.RevokeDevice{Device: c.Device, Reason: core.ReasonLost}
			from, err := since.Value()
			if err == nil && !from.IsZero() {
				var last uint64
				last, err = s.lastBefore(c.Device, from)
				revoke.LastGood, revoke.Since = &last, startOf(from)
			}
			day.Check(err)
			return revoke
		},
	}.Show(s.desk)
}

// lastBefore returns a computer's last entry received before a day. It is one index lookup.
func (s *screen) lastBefore(device core.DeviceID, day time.Time) (uint64, error) {
	return s.data.WrittenBefore(context.Background(), device, startOf(day))
}

// startOf returns when a day begins.
func startOf(day time.Time) core.Instant {
	y, m, d := day.Date()
	return core.InstantOf(time.Date(y, m, d, 0, 0, 0, 0, core.London))
}
