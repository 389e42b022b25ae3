package booking

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// waitsForOwnComputer reports whether the booking waits for another computer of the user, who is its host.
func (s *screen) waitsForOwnComputer() bool {
	turn := &s.b.Turn
	return s.isHost() && turn.For == core.WaitsForKeeper && turn.Keeper.Hosts && !turn.Keeper.Here && !turn.Keeper.Revoked
}

// manageHere offers to move the calendar from a colleague's computer, or from the host's other one.
func (s *screen) manageHere() []fyne.CanvasObject {
	if turn := &s.b.Turn; turn.Cover.Do != nil {
		return []fyne.CanvasObject{ui.WayButton(s.desk, turn.Cover)}
	}
	if !s.waitsForOwnComputer() {
		return nil
	}
	return []fyne.CanvasObject{xwidget.NewButton(xwidget.Secondary, "Manage on this computer", func() {
		move := rooms.HandKeeper{Room: s.b.Room, To: s.desk.Me().Device}
		s.desk.Try(move, ui.CalendarMovedHere, func(command.Receipt) { s.load() }, s.desk.Fail)
	})}
}

// nextOfConsent says what an acceptance is waiting for.
func (s *screen) nextOfConsent() string {
	switch {
	case s.waitsForOwnComputer():
		return "You have accepted, but the nights are not being held yet. To hold them now, select “Manage on this computer”."
	case !s.hasHost():
		return "This room is not booked yet. The nights will be checked and held when this request reaches " + keeperWords(s.b.KeeperName) + "."
	case s.isHost():
		return "You have accepted. The nights will be held once your answer reaches the computer that manages the room’s calendar."
	}
	return "The host has accepted. The nights will be held automatically once their answer reaches " + keeperWords(s.b.KeeperName) + "."
}
