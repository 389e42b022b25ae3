package listing

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Erasures returns the buttons that erase a room's and its home's personal details, for the host's side and
// coordinators. done runs after an erasure.
func Erasures(desk ui.Desk, d *rooms.RoomDetail, done func()) fyne.CanvasObject {
	ask := func(e ui.Erasing) func() {
		e.Note = ui.OwnWords(desk.Me())
		return func() { e.Ask(desk, done) }
	}
	acts := xwidget.Flow(look.Space8, xwidget.NewButton(xwidget.Quiet, "Erase listing details", ask(eraseRoom(d))))
	if home := d.Facts.Home; !home.IsZero() {
		acts.Add(xwidget.NewButton(xwidget.Quiet, "Erase address", ask(eraseHome(home))))
	}
	return acts
}

func eraseRoom(d *rooms.RoomDetail) ui.Erasing {
	e := ui.Erasing{
		Title: "Erase the details of “" + rooms.RoomName(d.Title, d.HostName) + "”?", Verb: "Erase details",
		Goes: []string{
			"the room’s title, description, house rules and photo captions", "the host’s phone number, email address and " +
				"instructions for getting in, and who vouched for them",
			"the guest’s name, needs and instructions for getting in, on every booking for this room",
		},
		Stays: []string{
			"the dates, rents and number of nights stayed, because other people agreed to them", "the first part of the postcode, the room’s features, and " +
				"the household’s size and languages",
		},
		Command: amend.EraseSubject{Subject: d.ID},
	}
	if d.State == core.RoomRetired {
		e.Goes = append(e.Goes, "the photos")
	} else {
		e.Stays = append(e.Stays, "the photos and the listing itself, without its text (to erase the photos too, select “Stop offering room” first)")
	}
	if !d.Facts.Home.IsZero() {
		e.Stays = append(e.Stays, "the address, because it is used for every room in the home (you can erase it separately)")
	}
	return e
}

func eraseHome(home core.ID) ui.Erasing {
	return ui.Erasing{
		Title: "Erase the address?", Verb: "Erase address",
		Goes: []string{"the address of the home, for all of its rooms"},
		Stays: []string{
			"the address on each accepted booking, until 1 year after the stay (select “Erase listing details” to erase this too)",
			"the rooms and their listing details", "the dates, rents and number of nights stayed, because other people " +
				"agreed to them",
		},
		Command: amend.EraseSubject{Subject: home},
	}
}
