package listroom_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
)

func check(t *testing.T, d *uitest.Desk, label string) {
	t.Helper()
	field(t, d, label).Control.(*xwidget.CheckBox).SetChecked(true)
}

func sendOffer(t *testing.T, d *uitest.Desk) core.ID {
	t.Helper()
	fillOffer(t, d)
	fill(t, d, "Phone", "07700 900101")
	uitest.Press(t, d, "Send offer to my trust")
	expect.Len(t, d.Noted, 1, uitest.Said(d.Page()))
	return d.Noted[0].ID
}

func TestAHostGoesFromAShortOfferToAPublishedRoom(t *testing.T) {
	host := newHost(t)
	host.Do(host.at, amend.SetContact{Email: new("sian@example.org")})
	d, s := host.open(ui.To(ui.PageListRoom))
	fields := 0
	uitest.Find(d.Page(), func(*xwidget.Field) bool { fields++; return false })
	expect.Equal(t, fields, 9)
	expect.Equal(t, field(t, d, "Email").Control.(*xwidget.TextField).Text(), "sian@example.org")
	expect.Equal(t, s.(ui.Leaver).Leave(), "")
	uitest.Wants(t, d.Page(), "Step 1 of 2")
	fill(t, d, "Postcode", "GU2")
	uitest.Wants(t, d.Page(), "Up to £117.71 a week", "does not show the address")
	uitest.Lacks(t, d.Page(), "This is an estimate", rooms.ListingStored, "House rules")
	uitest.Wants(t, uitest.Unfold(d.Page()), "This is an estimate", rooms.ListingShown, rooms.ListingStored, "House rules")
	fill(t, d, "Weekly rent", "120")
	uitest.Press(t, d, "Send offer to my trust")
	uitest.Wants(t, d.Page(), "Enter the full postcode", "Enter £117.71 or less")

	room := sendOffer(t, d)
	expect.Contains(t, d.Toasts[0], "saved for your trust. You are offline")
	expect.Equal(t, ui.Sharing{Linked: 1}.WithDelay("Saved."), "Saved.")
	uitest.Wants(t, d.Page(), "Step 2 of 2", "You offered this room to Royal Surrey", "A recruitment lead will contact you")
	uitest.Picture(t, d, "listroom-finish")
	uitest.Press(t, d, "Publish listing")
	uitest.Wants(t, d.Page(), "Select the type of home.", "Enter the date of the last gas check.", "Confirm the permission")
	fillSafety(t, d)
	fill(t, d, "Who at work", "Ruth Vale")
	uitest.Press(t, d, "Publish listing")
	expect.Equal(t, host.saved(room).State, core.RoomLive)
	expect.Equal(t, host.saved(room).Facts.Household.Children, 1)
	saved, err := host.at.Contact(t.Context(), host.at.Person)
	expect.NoError(t, err)
	expect.Equal(t, saved.Phone, "07700 900101")
}

func TestAMissingGasCheckWaitsWithoutLosingTheOtherAnswers(t *testing.T) {
	host := newHost(t)
	host.Do(host.Founder, requireApproval())
	d := host.newForm()
	room := sendOffer(t, d)
	uitest.Lacks(t, d.Page(), "Who at work")
	fillSafety(t, d)
	fill(t, d, "Type of home", "annexe")
	fill(t, d, "Shared space", "not_shared")
	fill(t, d, "Last electrical", "1 November 2026")
	fill(t, d, "Last gas check", "1 November 2024")
	uitest.Press(t, d, "Publish listing")
	uitest.Wants(t, d.Page(), "was more than a year ago", "may be an assured tenant")
	fill(t, d, "Last gas check", "")
	uitest.Press(t, d, "Save for later")
	expect.Contains(t, d.Toasts[len(d.Toasts)-1], "dates are still missing")

	d = host.edit(room, "")
	fill(t, d, "Last gas check", "2 November 2026")
	uitest.Press(t, d, "Publish listing")
	expect.Equal(t, host.saved(room).State, core.RoomLive)
}

func TestAHostFinishesAnImportedRoomWithoutClaimingIt(t *testing.T) {
	host := newHost(t)
	made := host.Do(host.Founder, imports.ImportRoom{
		Facts: core.RoomFacts{Supply: core.SupplyHome, Outcode: "GU2", Area: "Guildford", Import: [16]byte{1}},
		Week:  100_00, Owner: host.at.Person, Address: "4 Invented Lane",
	})
	room := made.Began[2] // after the home and its owner
	d := host.newForm()
	uitest.Lacks(t, d.Page(), "Who at work", "House number")
	fillSafety(t, d)
	uitest.Press(t, d, "Save changes")
	r := host.saved(room)
	expect.Equal(t, r.Facts.Pending, false)
	expect.Equal(t, r.Facts.Home, made.Began[0])
	expect.Equal(t, r.Facts.Host, host.at.Person)
}
