package listroom_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

func TestASecondRoomNeedsNoAddress(t *testing.T) {
	host := newHost(t)
	host.quietRoom(core.Wifi)
	d := host.newForm()
	uitest.Wants(t, d.Page(), "Up to £117.71")
	uitest.Lacks(t, d.Page(), "House number")
	fill(t, d, "Where is the room", "new")
	uitest.Wants(t, d.Page(), "House number")
	uitest.Lacks(t, d.Page(), "In the Guildford area")
}

func TestACorrectedPostcodeReplacesTheOneInTheAddress(t *testing.T) {
	host := newHost(t)
	room := host.quietRoom(core.Wifi)
	d := host.edit(room, "home")
	store := d.Do
	d.Do = func(c command.Command) (command.Receipt, error) { // the shell asks whether the host has moved, and they have not
		return store(rooms.SayIfMoved{Command: c, IfUnsure: true})
	}
	fill(t, d, "Postcode", "GU2 7XY")
	uitest.Press(t, d, "Save changes")
	expect.Equal(t, host.saved(room).Address, "4 Invented Lane, GU2 7XY")
}

func TestTheRentsErrorDoesNotMoveTheBoxThatCuresIt(t *testing.T) {
	host := newHost(t)
	policy := markettest.Founding(host.Today()).Cap
	policy.Services.Bills = 20_00
	host.Do(host.Founder, policy)
	d := host.newForm()
	fillOffer(t, d)
	bills := uitest.Find(d.Page(), func(c *xwidget.CheckBox) bool { return c.Label == "Rent includes bills" })
	position := fyne.CurrentApp().Driver().AbsolutePositionForObject
	before := position(bills)
	fill(t, d, "Weekly rent", "125")
	expect.Equal(t, position(bills), before)
	expect.Contains(t, field(t, d, "Weekly rent").Error, "select “Rent includes bills”")
	bills.Tapped(nil)
	expect.Equal(t, field(t, d, "Weekly rent").Error, "")
}
