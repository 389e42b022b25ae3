package myrooms

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
)

// keeper builds the card that shows and changes the room's keeper.
func (s *roomPage) keeper() fyne.CanvasObject {
	k, now := s.d.KeptBy, core.InstantOf(s.desk.Now())
	content := xwidget.VBox(look.Space16, xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Body, listing.KeptBy(k, now)),
		xwidget.NewText(xwidget.Caption, "To prevent double bookings, only the computer that manages the calendar can "+
			"confirm which nights are booked.")))
	me := s.desk.Me()
	mine := k.Here
	for _, c := range s.computers {
		mine = mine || c.Device == s.d.Keeper && c.Person == me.Person
	}
	acts := xwidget.Flow(look.Space8)
	if mine && !k.Revoked && len(s.successors()) > 0 {
		acts.Add(xwidget.NewButton(xwidget.Secondary, "Transfer calendar", s.handOn))
	}
	if k.TakeOver.Do != nil {
		acts.Add(ui.WayButton(s.desk, k.TakeOver))
	}
	switch {
	case k.Revoked && k.TakeOver.Do != nil:
		content.Add(xwidget.NewInsetText("The computer that managed this calendar has been removed from Settle. " +
			"Requests cannot be accepted until another computer takes over."))
	case k.Revoked:
		content.Add(xwidget.NewInsetText("The computer that managed this calendar has been removed from Settle, so " +
			"requests cannot be accepted. Ask your Settle registrar (who manages access) to transfer the calendar to " +
			"another computer."))
	}
	if len(acts.Objects) > 0 {
		content.Add(acts)
	}
	return xwidget.NewTitledCard("Which computer manages the calendar", content)
}

// successors returns the possible new keepers: the user's other computers and the nodes of the host's organisation.
func (s *roomPage) successors() []query.ComputerRow {
	var all []query.ComputerRow
	for _, c := range s.computers {
		if c.Device == s.d.Keeper || c.Revoked || c.Person.IsZero() {
			continue
		}
		owner := s.owners[c.Person]
		mayKeep := members.MayKeepAs(owner.Roles, c.Person == s.d.HostPerson())
		if mayKeep && (c.Person == s.desk.Me().Person || c.AlwaysOn && owner.Org == s.d.Facts.HostOrg) {
			all = append(all, c)
		}
	}
	return all
}

// handOn asks to which computer the calendar goes.
func (s *roomPage) handOn() {
	now := core.InstantOf(s.desk.Now())
	var options []xwidget.Option
	for _, c := range s.successors() {
		o := xwidget.Option{Value: c.Device.String(), Label: "Your other computer", Note: c.SeenAt(now) + " · Joined on " + c.Joined.Date().Long()}
		switch {
		case c.Here:
			o.Label = "This computer"
		case c.Person != s.desk.Me().Person:
			o.Label = s.orgs.Lookup(s.d.Facts.HostOrg) + "’s always-on computer"
		}
		options = append(options, o)
	}
	choose := xwidget.NewRadioGroup(options, nil)
	to := xwidget.NewField("Which computer should manage the calendar?", "", choose)
	ui.ActForm{
		Title: "Transfer the calendar", Verb: "Transfer calendar", Cancel: "Cancel", Fields: []*xwidget.Field{to},
		Body: "Select a computer that is usually switched on, because it can only deal with requests while it is on. " +
			"Existing bookings are not affected. You will still decide which requests to accept.",
		Toast: "The calendar has been transferred. The computer you selected will take over the next time it receives changes.",
		Command: func() command.Command {
			for _, c := range s.successors() {
				if c.Device.String() == choose.Value() {
					return rooms.HandKeeper{Room: s.d.ID, To: c.Device}
				}
			}
			to.SetError("Select a computer.")
			return nil
		},
	}.Show(s.desk)
}

// owners returns the members by id.
func owners(ctx context.Context, data Data) (map[core.ID]core.Person, error) {
	rows, err := data.Members(ctx)
	all := map[core.ID]core.Person{}
	for _, r := range rows {
		all[r.Person.ID] = r.Person
	}
	return all, err
}
