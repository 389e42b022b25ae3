package listroom_test

import (
	"context"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listroom"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

// live reads a member's rooms from a marketplace in memory.
type live struct {
	*fake
	*markettest.Device
	w      *markettest.World
	listed []m.RoomRow
}

func (l *live) Contact(_ context.Context, person m.ID) (m.ContactDetails, error) {
	return m.ContactOf(l.View(), person)
}

func (l *live) Rooms(context.Context, m.RoomFilter) ([]m.RoomRow, error) { return l.listed, nil }

func (l *live) RoomDetail(_ context.Context, id m.ID) (m.RoomDetail, error) {
	r, err := l.View().Room(id)
	if err != nil {
		return m.RoomDetail{}, err
	}
	d := m.RoomDetail{Room: *r, StateNow: r.State, Mine: r.Facts.Host == l.Person, HostOrgName: "Royal Surrey"}
	if d.Safety, err = r.Opened(l.View().Opened); err != nil {
		return d, err
	}
	words, err := r.Words(l.View().Text)
	d.Title = words[m.FieldTitle]
	return d, err
}

func liveHost(t *testing.T) (*uitest.Desk, *live) {
	d, w := host(t), markettest.NewWorld(t)
	h := w.Join("Siân Rees", "RA2", m.RoleHost)
	d.Time, d.Do, d.Person.Person = w.Now(), h.Try, h.Person
	return d, &live{fake: market(), Device: h, w: w}
}

func check(t *testing.T, d *uitest.Desk, label string) {
	t.Helper()
	field(t, d, label).Control.(*xwidget.CheckBox).SetChecked(true)
}

func sendOffer(t *testing.T, d *uitest.Desk) m.ID {
	t.Helper()
	fillOffer(t, d)
	fill(t, d, "Phone", "07700 900101")
	uitest.Press(t, d, "Send offer to my trust")
	expect.Len(t, d.Noted, 1, uitest.Said(d.Page()))
	return d.Noted[0].ID
}

func TestAHostGoesFromAShortOfferToAPublishedRoom(t *testing.T) {
	d, data := liveHost(t)
	data.Do(m.SetContact{Email: new("sian@example.org")})
	s := listroom.New(d, data, ui.To(ui.PageListRoom))
	d.Put(s)
	fields := 0
	uitest.Find(d.Page(), func(*xwidget.Field) bool { fields++; return false })
	expect.Equal(t, fields, 9)
	expect.Equal(t, field(t, d, "Email").Control.(*xwidget.TextField).Text(), "sian@example.org")
	expect.Equal(t, s.(ui.Leaver).Leave(), "")
	uitest.Wants(t, d.Page(), "Step 1 of 2")
	fill(t, d, "Postcode", "GU2")
	uitest.Wants(t, d.Page(), "Up to £117.71 a week", "but not the address")
	uitest.Lacks(t, d.Page(), "This is an estimate", m.ListingStored, "House rules")
	uitest.Wants(t, uitest.Unfold(d.Page()), "This is an estimate", m.ListingShown, m.ListingStored, "House rules")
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
	expect.Equal(t, data.w.Room(room).State, m.RoomLive)
	expect.Equal(t, data.w.Room(room).Facts.Household.Children, 1)
	saved, err := data.Contact(t.Context(), data.Person)
	expect.NoError(t, err)
	expect.Equal(t, saved.Phone, "07700 900101")
}

func TestAMissingGasCheckWaitsWithoutLosingTheOtherAnswers(t *testing.T) {
	d, data := liveHost(t)
	data.w.Founder.Do(requireApproval())
	d.Put(listroom.New(d, data, ui.To(ui.PageListRoom)))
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

	d.Put(listroom.New(d, data, ui.ToID(ui.PageListRoom, room)))
	fill(t, d, "Last gas check", "2 November 2026")
	uitest.Press(t, d, "Publish listing")
	expect.Equal(t, data.w.Room(room).State, m.RoomLive)
}

func TestAHostFinishesAnImportedRoomWithoutClaimingIt(t *testing.T) {
	d, data := liveHost(t)
	made := data.w.Join("Tom Price", "RA2", m.RoleLead).Do(m.ImportRoom{
		Facts: m.RoomFacts{Supply: m.SupplyHome, Outcode: "GU2", Area: "Guildford", Import: [16]byte{1}},
		Week:  100_00, Owner: data.Person, Address: "4 Invented Lane",
	})
	room := made.Began[2] // after the home and its owner
	data.listed = []m.RoomRow{{Room: room, Owner: data.Person, State: m.RoomLive}}
	d.Put(listroom.New(d, data, ui.To(ui.PageListRoom)))
	uitest.Lacks(t, d.Page(), "Who at work", "House number")
	fillSafety(t, d)
	uitest.Press(t, d, "Save changes")
	r := data.w.Room(room)
	expect.Equal(t, r.Facts.Pending, false)
	expect.Equal(t, r.Facts.Home, made.Began[0])
	expect.Equal(t, r.Facts.Host, data.Person)
}

func requireApproval() m.Command {
	policy := safety.UsualPolicy()
	policy.Required = true
	return policy
}

func TestAnAddressIsPointedOutBeforeSaving(t *testing.T) {
	for button, want := range map[string]string{"Remove and save": "Loft at [removed]", "Save anyway": "Loft at 4 Invented Road"} {
		d, data := liveHost(t)
		d.Put(listroom.New(d, data, ui.To(ui.PageListRoom)))
		room := sendOffer(t, d)
		d.Put(listroom.New(d, data, ui.ToID(ui.PageListRoom, room).Set("step", "room")))
		fill(t, d, "Title", "Loft at 4 Invented Road")
		uitest.Press(t, d, "Save for later")
		for _, verb := range d.Dialogs[0].Verbs {
			if verb.Text == button {
				verb.Do()
			}
		}
		saved, err := data.RoomDetail(t.Context(), room)
		expect.NoError(t, err)
		expect.Equal(t, saved.Title, want)
	}
}

func TestWhoSheWouldTakeIsAskedWithoutOpeningAFold(t *testing.T) {
	for answer, want := range map[string]m.Features{"anyone": 0, "women-guests": m.WomenGuests, "women-only": m.WomenOnly} {
		d, data := liveHost(t)
		d.Put(listroom.New(d, data, ui.To(ui.PageListRoom)))
		fill(t, d, "Who can stay", answer)
		fill(t, d, "Pets", "None")
		unfold(d)
		fill(t, d, "Features", "wifi")
		uitest.Lacks(t, field(t, d, "Features"), "Women")
		expect.Equal(t, data.w.Room(sendOffer(t, d)).Facts.Features, want|m.NoPets|m.Wifi)
	}
}

func TestAListingKeepsWhoCanStay(t *testing.T) {
	for _, has := range []m.Features{m.WomenGuests, m.WomenOnly, m.WomenGuests | m.WomenOnly} {
		f := withRoom()
		f.room.Facts.Features |= has
		d := host(t)
		s := start(t, d, f, ui.ToID(ui.PageListRoom, f.room.ID))
		expect.Equal(t, s.(ui.Leaver).Leave(), "")
		unfold(d)
		fill(t, d, "Who can stay", "anyone")
		expect.NotEqual(t, s.(ui.Leaver).Leave(), "")
	}
}

func TestTheRentsErrorDoesNotMoveTheBoxThatCuresIt(t *testing.T) {
	d, data := liveHost(t)
	data.policies[0].Services.Bills = 20_00
	d.Put(listroom.New(d, data, ui.To(ui.PageListRoom)))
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
