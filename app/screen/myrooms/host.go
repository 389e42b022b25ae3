package myrooms

import (
	"cmp"
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// hostCard shows where a room is and, if leads manage it, whose it is.
func (s *roomPage) hostCard() fyne.CanvasObject {
	d := &s.d
	lines, acts := xwidget.VBox(look.Space4), xwidget.Flow(look.Space8)
	button := func(label string, do func()) {
		acts.Add(ui.CompactButton(xwidget.Secondary, label, do))
	}
	managed := d.Facts.Host.IsZero() && d.Facts.Supply == core.SupplyHome
	if managed && d.AwaitedName != "" {
		lines.Add(xwidget.NewText(xwidget.Strong, d.AwaitedName+" (not added as a host yet)"))
	} else if managed {
		lines.Add(xwidget.NewText(xwidget.Strong, cmp.Or(d.HostName, "No host has been added")))
	}
	address := d.Address
	if d.Facts.Lacks().Address {
		address = "No address has been entered."
		button("Enter address", func() { ui.AddressForm(rooms.GiveAddress{Rooms: []core.ID{d.ID}}).Show(s.desk) })
	} else {
		button("Change address", func() { s.desk.Go(ui.ToID(ui.PageListRoom, d.ID).Set("step", "home")) })
	}
	for _, text := range []string{
		cmp.Or(address, "This computer cannot show the address yet."), cmp.Or(d.Phone, d.OwnerDetails.Phone), cmp.Or(d.Email, d.OwnerDetails.Email),
	} {
		if text != "" {
			lines.Add(xwidget.NewText(xwidget.Body, text))
		}
	}
	if d.Waiting != "" {
		lines.Add(xwidget.NewInsetText(d.Waiting))
	}
	if d.Reference != "" {
		lines.Add(xwidget.NewText(xwidget.Muted, "Reference: "+d.Reference))
	}
	if managed && d.Owner.IsZero() {
		button("Add host", s.nameHost)
	} else if managed {
		button("View host", func() { s.desk.Go(ui.ToID(ui.PagePeople, d.Owner)) })
		button("Change host", s.nameHost)
	}
	if !d.HostPerson().IsZero() && d.State == core.RoomLive {
		button("Join with a duplicate", s.findDuplicates)
	}
	return xwidget.NewTitledCard("Address and contact", xwidget.VBox(look.Space16, lines, acts))
}

func (s *roomPage) nameHost() {
	me := s.desk.Me()
	ui.LoadOrFail(s.desk, new(ui.Latest), func(ctx context.Context) ([]listing.Host, error) {
		return listing.ManagedHosts(ctx, s.data, me)
	}, func(hosts []listing.Host) {
		choose := xwidget.NewSelect("Select a host", listing.HostOptions(hosts, s.d.Facts.HostOrg), nil)
		field := xwidget.NewField("Host", "If the host is not listed, ask your Settle registrar (who manages access) to "+
			"add them on the People page.", choose)
		ui.ActForm{
			Title: "Whose room is this?", Verb: "Save host", Toast: "The host has been saved.", Fields: []*xwidget.Field{field},
			Body: "The host’s name will appear on bookings, arrival packs and agreements. " +
				"If they use Settle, they can then manage the room themselves.",
			Command: func() command.Command {
				person, err := core.ParseID(choose.Value())
				if err != nil {
					field.SetError("Select the host.")
					return nil
				}
				return rooms.NameOwner{Room: s.d.ID, Person: person}
			},
		}.Show(s.desk)
	})
}

// contactDetails lets the user give their own details. It asks a host whether their leads may answer for them.
func (s *hosting) contactDetails(d members.ContactDetails, hosts bool) fyne.CanvasObject {
	change := ui.CompactButton(xwidget.Secondary, "Edit contact details", func() { ui.EditContact(s.desk, s.data, d.Person, "") })
	text := "Add your email address or phone number so that we can tell you about requests when you are not using Settle."
	if contact := cmp.Or(d.Email, d.Phone); contact != "" {
		text = "Your recruitment leads can use " + contact + " to contact you."
	} else if !d.EmailIn.IsZero() || !d.PhoneIn.IsZero() {
		text = "Your recruitment leads have your contact details."
	}
	lines := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Body, text), xwidget.Row(0, change))
	switch {
	case !hosts:
	case d.OwnChoice && d.LeadsAnswer:
		lines.Add(xwidget.NewText(xwidget.Body, "Your recruitment leads can answer requests for you."))
	case d.OwnChoice:
		lines.Add(xwidget.NewText(xwidget.Body, "Only you can answer your requests and share your address."))
	default:
		answer := func(label string, to core.Switch) fyne.CanvasObject {
			return xwidget.NewButton(xwidget.Secondary, label, func() {
				s.desk.Act(amend.SetContact{LeadsAnswer: to}, "Your choice has been saved.", nil)
			})
		}
		lines.Add(xwidget.NewText(xwidget.Strong, "Do you want your recruitment leads to answer requests for you?"))
		lines.Add(xwidget.NewText(xwidget.Body, "If you do, you can give them your answer by email or phone. "+
			"They will be able to see your address. If you do not, only you can accept a request and share your address."))
		lines.Add(xwidget.Flow(look.Space8, answer("Yes, let them answer", core.SwitchOn), answer("No, I will answer in Settle", core.SwitchOff)))
	}
	return lines
}
