package booking

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// roomCard has the room's photo and address. The guest's side sees the address once the booking is confirmed.
func (s *screen) roomCard() fyne.CanvasObject {
	details := xwidget.Static(s.address())
	if s.b.Photo.IsZero() {
		return parts.Card(details)
	}
	picture := xwidget.NewPicture(s.photos, listing.PhotoKey(s.b.Photo), s.b.RoomTitle)
	picture.Proportion = 1.5
	return parts.Card(xwidget.Columns(2, 260, 12, xwidget.VBox(0, picture), details)) // side by side when the card is wide
}

func (s *screen) address() fyne.CanvasObject {
	where := parts.Fact{Label: "Address", Value: s.b.Address}
	if where.Value == "" {
		town, _ := s.desk.Reference().OutcodeTown(s.b.Outcode)
		where = parts.Fact{Label: "Area", Value: cmp.Or(strings.TrimSuffix(s.b.Outcode+", "+town, ", "), "Not known")}
	} else if !strings.Contains(strings.ToUpper(where.Value), s.b.Outcode) {
		where.Detail = s.b.Outcode
	}
	facts := []parts.Fact{{Label: "Reference", Value: s.b.RoomReference}, where, {Label: "How to get in", Value: s.b.DoorNotes}}
	if s.isHost() { // others have it beside the host's name
		facts = append(facts, parts.Fact{Label: "Your phone", Value: s.b.Phone})
	}
	rows := xwidget.VBox(12, xwidget.NewLink(cmp.Or(s.b.RoomTitle, "View room"), s.opens(ui.PageRoom, s.b.Room)), parts.List(facts...))
	if note := s.addressNote(); note != "" {
		rows.Add(xwidget.NewText(xwidget.Caption, note))
	}
	rows.Objects = append(rows.Objects, s.missingAddress()...)
	return rows
}

// hasWayIn reports whether the user can see any of the address, phone number and instructions for getting in.
func (s *screen) hasWayIn() bool { return s.b.Address+s.b.Phone+s.b.DoorNotes != "" }

// addressNote tells the host's side who has the address, and others why they cannot see it.
func (s *screen) addressNote() string {
	confirmed, open := !s.b.Fold.ConfirmedAt.IsZero(), s.b.State.Open()
	switch {
	case s.b.AwaitsAddress:
	case s.b.Address != "" || s.hasWayIn() && s.b.Side == core.SideHost:
		return s.whoHasAddress()
	case s.isOnlooker():
		return "You cannot see the address, because you do not manage this booking."
	case !confirmed && open:
		return "The address will appear once the booking is confirmed."
	case !confirmed:
		return "The address is not shown, because the booking was not confirmed."
	case !open:
		return "There is no address to show for this booking."
	}
	return ""
}

func (s *screen) whoHasAddress() string {
	const sharing = "Accepting shares these details with the guest’s leads and the coordinators."
	switch {
	case s.b.Side != core.SideHost:
		return ""
	case s.awaitsOwnAnswer():
	case !s.b.Fold.ConfirmedAt.IsZero():
		return "These details have been shared with the guest’s leads and the coordinators."
	case !s.b.Fold.AcceptedAt.IsZero() && s.b.Fold.Via == core.ViaApp:
		return "The guest’s leads and the coordinators get these details with your answer."
	case !s.b.State.Open():
		return ""
	case s.isHost():
		return sharing + " " + phoneAlreadyShown
	}
	return sharing
}

// missingAddress says why an open booking has no address, and what to do.
func (s *screen) missingAddress() []fyne.CanvasObject {
	switch confirmed := !s.b.Fold.ConfirmedAt.IsZero(); {
	case !s.hasWayIn() && s.isOnlooker():
	case s.b.AwaitsAddress:
		return []fyne.CanvasObject{xwidget.NewInsetText(command.WaitingForHome)}
	case s.b.UnreadableAddress != "":
		return []fyne.CanvasObject{xwidget.NewInsetText(s.b.UnreadableAddress)}
	case s.b.Address != "" || !s.b.State.Open():
	case s.lacks().Address && s.b.room.Mine:
		enter := ui.WayButtons(s.desk, []command.Way{rooms.AddressWay(s.b.Room)})
		return []fyne.CanvasObject{paragraph("This room has no address yet."), xwidget.Row(0, enter...)}
	case s.lacks().Address && s.isListedForMe():
		return []fyne.CanvasObject{paragraph("You can enter your address once you have confirmed that this is your room.")}
	case s.lacks().Address:
		return []fyne.CanvasObject{paragraph("This room has no address yet. Ask the host, or a lead at their trust, to enter it.")}
	case confirmed && s.isHost():
		return []fyne.CanvasObject{paragraph("Your address is not saved on this computer. Go to the Home page to enter it again.")}
	case confirmed:
		return []fyne.CanvasObject{paragraph("This computer has not received the address yet. " +
			"If it is urgent, phone the host or a lead at their trust.")}
	}
	return nil
}

func (s *screen) copyAddress() {
	var text strings.Builder
	for _, l := range [][2]string{{"Address", s.b.Address}, {"Phone", s.b.Phone}, {"How to get in", s.b.DoorNotes}} {
		if l[1] != "" {
			text.WriteString(l[0] + ": " + l[1] + "\n")
		}
	}
	fyne.CurrentApp().Clipboard().SetContent(text.String())
	s.desk.Toast("The address and contact details have been copied. Keep them private.", nil)
}

// phoneAlreadyShown follows any promise to a host about when a booking shows their phone number.
const phoneAlreadyShown = "Your own trust’s leads and the coordinators can already see the phone number in your contact details."
