package rooms_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestListRoom(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	id := host.Room()
	r := w.Room(id)
	expect.Equal(t, r.State, core.RoomLive)
	expect.Equal(t, r.Facts.Host, host.Person)
	expect.Equal(t, r.Facts.HostOrg, "RXX")
	expect.Equal(t, r.Keeper, host.ID)
	expect.Equal(t, r.Week, 11000)
	expect.Equal(t, r.Facts.Guards, core.AllGuards)
	expect.Equal(t, r.ConfirmedOn, w.Today())
	if text, _ := lead.View().Text(r.Text); text[core.FieldTitle] != "Quiet double room near the hospital" {
		t.Errorf("its title is %q", text[core.FieldTitle])
	}
	for name, c := range map[string]struct {
		by           *markettest.Device
		phone, vouch string
	}{
		"the host reads all":               {host, "01632 960100", "Ward manager"},
		"a lead elsewhere reads nothing":   {lead, "", ""},
		"a coordinator reads class C only": {w.Founder, "", "Ward manager"},
	} {
		t.Run(name, func(t *testing.T) {
			fields, err := r.Opened(c.by.View().Opened)
			if err != nil || fields[core.FieldPhone] != c.phone || fields[core.FieldVouchedBy] != c.vouch {
				t.Errorf("reads %v, %v", fields, err)
			}
		})
	}
}

func TestListRoomOverTheCap(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	home := host.Home()
	for _, c := range []struct {
		name string
		week core.Pence
		want string
	}{
		{"over", 13000, "£130.00 a week is over the rent cap for Guildford. The cap is £117.71 a week, which is 90% of an estimated average rent of £130.79 " +
			"(Local Housing Allowance as set on 31 January 2024, from rents up to September 2023, based on 106 rents). Enter a rent of £117.71 or less."},
		{"a penny over", 11772, "£117.72 a week is over the rent cap for Guildford. The cap is £117.71 a week"},
		{"at the cap", 11771, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := host.Try(rooms.ListRoom{
				Facts: core.RoomFacts{Home: home, Outcode: "gu2 ", Area: "Guildford"}, Words: rooms.RoomWords{Title: "A room"}, Week: c.week,
			})
			if c.want == "" {
				if err != nil {
					t.Errorf("refused: %v", err)
				}
				return
			}
			fixture.ExpectError(t, err, core.OverCap, c.want)
		})
	}
}

func TestListRoomIsRefused(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	other := w.Join("Ewa Nowak", "RXX", core.RoleHost)
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	home, theirs := host.Home(), other.Home()
	today := w.Today()
	good := func() rooms.ListRoom {
		return rooms.ListRoom{
			Facts: core.RoomFacts{Home: home, Outcode: "GU2", Area: "Guildford", Shared: core.SharedYes, Guards: core.Furnished},
			Words: rooms.RoomWords{Title: "A room"}, Week: 11000, Live: true,
			Safety: rooms.RoomSafety{VouchedBy: "A manager", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today},
		}
	}
	host.Do(good())
	for _, c := range []struct {
		name string
		by   *markettest.Device
		edit func(*rooms.ListRoom)
		code core.Code
		want string
	}{
		{"no rent", host, func(c *rooms.ListRoom) { c.Week = 0 }, core.Refused, "Set a rent before you publish this room."},
		{"a negative rent", host, func(c *rooms.ListRoom) { c.Week = -5 }, core.Invalid, "is not a valid rent"},
		{"not vouched for", host, func(c *rooms.ListRoom) { c.Safety.VouchedBy = "" }, core.Refused, "First add these details: the name of someone who can confirm the host’s identity."},
		{"shared space not said", host, func(c *rooms.ListRoom) { c.Facts.Shared = 0 }, core.Refused, "whether any space is shared"},
		{"no smoke alarm test", host, func(c *rooms.ListRoom) { c.Safety.SmokeAlarm = 0 }, core.Refused, "the dates of the safety checks"},
		{"a test in the future", host, func(c *rooms.ListRoom) { c.Safety.COAlarm = today + 1 }, core.Invalid, "The date of the carbon monoxide alarm test (3 November 2026) is not valid"},
		{"gas checked long ago", host, func(c *rooms.ListRoom) { c.Safety.NoGas, c.Safety.Gas = false, today-400 }, core.Invalid, "was more than a year ago"},
		{"no title", host, func(c *rooms.ListRoom) { c.Words.Title = " " }, core.Invalid, "Enter the title."},
		{"no outcode", host, func(c *rooms.ListRoom) { c.Facts.Outcode = "" }, core.Invalid, "first part of the postcode"},
		{"no area", host, func(c *rooms.ListRoom) { c.Facts.Area = "" }, core.Invalid, "Select the rental area"},
		{"an area without a cap", host, func(c *rooms.ListRoom) { c.Facts.Area = "Atlantis" }, core.Refused, "is no rent cap for the rental area \"Atlantis\""},
		{"least nights above the most", host, func(c *rooms.ListRoom) { c.Facts.MinNights, c.Facts.MaxNights = 9, 3 }, core.Invalid, "cannot be longer than the maximum stay"},
		{"no home", host, func(c *rooms.ListRoom) { c.Facts.Home = core.ID{} }, core.Refused, "Add the home first."},
		{"somebody else's home", host, func(c *rooms.ListRoom) { c.Facts.Home = theirs }, core.NotAllowed, "belongs to someone else"},
		{"a home that is not here", host, func(c *rooms.ListRoom) { c.Facts.Home = core.ID{1} }, core.NotFound, "not here"},
		{"for somebody else", host, func(c *rooms.ListRoom) { c.Facts.Host, c.Facts.Home = other.Person, theirs }, core.NotAllowed, "Ask them to offer it"},
		{"not a host", lead, func(c *rooms.ListRoom) { c.Facts.Home = core.ID{} }, core.NotAllowed, "do not have the host role"},
		{"under another organisation", host, func(c *rooms.ListRoom) { c.Facts.HostOrg = "RA2" }, core.NotAllowed, "your own organisation, Surrey and Borders Partnership NHS Foundation Trust"},
		{"another organisation's room", lead, func(c *rooms.ListRoom) {
			c.Facts.Supply, c.Facts.HostOrg, c.Facts.Home = core.SupplyTrust, "RXX", core.ID{}
		}, core.NotAllowed, "Only a lead at Surrey and Borders Partnership NHS Foundation Trust or a coordinator can list"},
		{"an organisation that is not here", host, func(c *rooms.ListRoom) { c.Facts.HostOrg = "ZZZ" }, core.NotFound, "no organisation with the code"},
	} {
		t.Run(c.name, func(t *testing.T) {
			command := good()
			c.edit(&command)
			_, err := c.by.Try(command)
			fixture.ExpectError(t, err, c.code, c.want)
		})
	}
}

func TestRoomGoesLive(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	id := host.Room(func(c *rooms.ListRoom) {
		c.Live, c.Week, c.Safety = false, 0, rooms.RoomSafety{}
	})
	_, err := host.Try(bookings.MoveRoom{Room: id, To: core.RoomLive})
	fixture.ExpectError(t, err, core.Refused, "Set a rent before you publish")
	host.Do(rooms.PriceRoom{Room: id, Week: 10500})
	_, err = host.Try(bookings.MoveRoom{Room: id, To: core.RoomLive})
	fixture.ExpectError(t, err, core.Refused, "First add these details")
	today := w.Today()
	host.Do(rooms.ChangeRoom{Room: id, Facts: w.Room(id).Facts, Safety: &rooms.RoomSafety{
		VouchedBy: "Ward manager", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today,
	}})
	move := bookings.MoveRoom{Room: id, To: core.RoomLive}
	host.Do(move)
	if r := w.Room(id); r.State != core.RoomLive {
		t.Fatalf("the room is %v", r.State)
	}
	_, err = host.Try(move)
	fixture.ExpectError(t, err, core.Refused, "status is already “Live”")

	w.AdvanceTo(rooms.ConfirmedUntil(w.Room(id)))
	if s := rooms.StateAt(w.Room(id), w.Instant()); s != core.RoomLive {
		t.Errorf("on the last day it is %v", s)
	}
	w.AdvanceTo(rooms.ConfirmedUntil(w.Room(id)) + 1)
	if s := rooms.StateAt(w.Room(id), w.Instant()); s != core.RoomLapsed {
		t.Errorf("six months on it is %v", s)
	}
	host.Do(rooms.ReconfirmRoom{Room: id})
	if s := rooms.StateAt(w.Room(id), w.Instant()); s != core.RoomLive {
		t.Errorf("reconfirmed it is %v", s)
	}
	w.CheckRefold(1, 5)
}

func TestConfirmedUntil(t *testing.T) {
	for _, c := range []struct{ on, until core.Date }{
		{core.NewDate(2026, time.November, 2), core.NewDate(2027, time.May, 2)},
		{core.NewDate(2026, time.August, 31), core.NewDate(2027, time.February, 28)},
		{core.NewDate(2027, time.August, 30), core.NewDate(2028, time.February, 29)},
		{0, 0},
	} {
		if got := rooms.ConfirmedUntil((&core.Room{ConfirmedOn: c.on})); got != c.until {
			t.Errorf("said on %s it lasts until %s, want %s", c.on, got, c.until)
		}
	}
}

func TestSuspendedRoom(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	id := host.Room()
	_, err := host.Try(bookings.MoveRoom{Room: id, To: core.RoomSuspended})
	fixture.ExpectError(t, err, core.NotAllowed, "Only a coordinator can suspend")
	suspend := bookings.MoveRoom{Room: id, To: core.RoomSuspended, Reason: core.ReasonSafety}
	receipt := w.Founder.Do(suspend)
	if r := w.Room(id); r.State != core.RoomSuspended || r.Reason != core.ReasonSafety {
		t.Errorf("the room is %v because of %v", r.State, r.Reason)
	}
	_, err = host.Try(bookings.MoveRoom{Room: id, To: core.RoomRetired})
	fixture.ExpectError(t, err, core.NotAllowed, "Only a coordinator")
	host.Write(core.Draft{Subject: id, Fact: &core.RoomMoved{To: core.RoomLive}})
	if r := w.Room(id); r.State != core.RoomSuspended {
		t.Errorf("its host lifted the suspension: %v", r.State)
	}
	_, err = lead.Try(bookings.RequestBooking{Room: id, Arrivals: []core.ID{lead.Arrival()}, Dates: w.Stay(35, 28)})
	fixture.ExpectError(t, err, core.Refused, "A coordinator has suspended this listing.")
	undo, ok := command.Undo(suspend, receipt)
	if !ok {
		t.Fatal("a suspension cannot be undone")
	}
	w.Founder.Do(undo)
	if r := w.Room(id); r.State != core.RoomLive {
		t.Errorf("the suspension lifted, the room is %v", r.State)
	}
}

func TestImportedRoom(t *testing.T) {
	w := markettest.NewWorld(t)
	importer := w.Founder // a coordinator, so of every organisation's rooms
	staff := w.Join("Ewa Nowak", "RTP", core.RoleHost)
	stranger := w.Join("Siân Rees", "RXX", core.RoleHost)
	imported := func(c *rooms.ListRoom) {
		c.Facts.Import, c.Facts.HostOrg, c.Facts.Pending, c.Facts.Guards = [16]byte{7}, "RTP", true, 0
		c.Facts.Area, c.Week, c.Safety, c.Facts.Shared = "Crawley and Reigate", 10900, rooms.RoomSafety{}, 0
	}
	id := importer.Room(imported)
	r := w.Room(id)
	expect.Equal(t, r.State, core.RoomLive)
	expect.Equal(t, r.Facts.Pending, true)
	expect.Equal(t, r.Facts.Host.IsZero(), true)
	expect.Equal(t, r.Keeper, importer.ID)
	if found, _ := importer.View().Imported([16]byte{7}); found != id {
		t.Errorf("the key finds %s", found)
	}
	_, err := importer.Try(rooms.ListRoom{
		Facts: core.RoomFacts{Import: [16]byte{8}, HostOrg: "RTP", Pending: true, Outcode: "RH1", Area: "Crawley and Reigate"},
		Words: rooms.RoomWords{Title: "R"}, Week: 12000, Live: true,
	})
	fixture.ExpectError(t, err, core.OverCap, "£109.82 a week, which is 90% of an estimated average rent of £122.03")

	_, err = stranger.Try(rooms.ClaimRoom{Room: id})
	fixture.ExpectError(t, err, core.NotAllowed, "Only staff at Surrey and Sussex Healthcare NHS Trust")
	home := staff.Home()
	_, err = stranger.Try(rooms.ClaimRoom{Room: id, Home: home})
	fixture.ExpectError(t, err, core.NotAllowed, "")
	staff.Do(rooms.ClaimRoom{Room: id, Home: home})
	r = w.Room(id)
	expect.Equal(t, r.Facts.Host, staff.Person)
	expect.Equal(t, r.Facts.Home, home)
	expect.Equal(t, r.Keeper, staff.ID)
	expect.Equal(t, r.Epoch, 2)
	expect.Equal(t, r.Kept.Begun, true)
	_, err = importer.Try(rooms.PriceRoom{Room: id, Week: 9000})
	fixture.ExpectError(t, err, core.NotAllowed, "Only the host can change this room")
	_, err = staff.Try(rooms.ClaimRoom{Room: id})
	fixture.ExpectError(t, err, core.Refused, "already has a host")

	today := w.Today()
	facts := r.Facts
	facts.Guards, facts.Shared = core.Furnished, core.SharedNo
	staff.Do(rooms.ChangeRoom{Room: id, Facts: facts, Safety: &rooms.RoomSafety{
		VouchedBy: "Matron", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today,
	}})
	r = w.Room(id)
	expect.Equal(t, r.Facts.Pending, false)
	expect.Equal(t, r.Facts.Guards, core.AllGuards)
	facts.Shared = core.SharedUnknown
	_, err = staff.Try(rooms.ChangeRoom{Room: id, Facts: facts})
	fixture.ExpectError(t, err, core.Refused, "must meet all the listing conditions")
	w.CheckRefold(2, 5)
}

func TestChangeRoom(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	id := host.Room()
	facts := w.Room(id).Facts
	if got := host.Do(rooms.ChangeRoom{Room: id, Facts: facts}); len(got.Refs) != 0 {
		t.Errorf("the same again writes %d entries", len(got.Refs))
	}
	phone, none := "01632 960199", ""
	facts.MinNights, facts.Host, facts.HostOrg = 7, core.ID{9}, "RA2"
	host.Do(rooms.ChangeRoom{Room: id, Facts: facts, Contact: &rooms.ContactChange{Phone: &phone}})
	r := w.Room(id)
	expect.Equal(t, r.Facts.MinNights, 7)
	expect.Equal(t, r.Facts.Host, host.Person)
	expect.Equal(t, r.Facts.HostOrg, "RXX")
	fields, _ := r.Opened(host.View().Opened)
	if fields[core.FieldPhone] != "01632 960199" || fields[core.FieldDoorNotes] != "The blue door" ||
		fields[core.FieldEmail] != "host@example.org" || fields[core.FieldVouchedBy] != "Ward manager" {
		t.Errorf("its private part says %v", fields)
	}
	host.Do(rooms.ChangeRoom{Room: id, Facts: r.Facts, Contact: &rooms.ContactChange{DoorNotes: &none}})
	r = w.Room(id)
	fields, _ = r.Opened(host.View().Opened)
	if fields[core.FieldPhone] != phone || fields[core.FieldDoorNotes] != "" || fields[core.FieldEmail] != "host@example.org" {
		t.Errorf("once the door notes are taken away it says %v", fields)
	}
	if text, _ := host.View().Text(r.Text); text[core.FieldTitle] != "Quiet double room near the hospital" {
		t.Errorf("its title is %q", text[core.FieldTitle])
	}
	facts.Area = "Crawley and Reigate"
	_, err := host.Try(rooms.ChangeRoom{Room: id, Facts: facts})
	fixture.ExpectError(t, err, core.OverCap, "over the rent cap for Crawley and Reigate. The cap is £109.82 a week")
	if got := host.Do(rooms.PriceRoom{Room: id, Week: 11000}); len(got.Refs) != 0 {
		t.Errorf("the same rent again writes %d entries", len(got.Refs))
	}
}

func TestReprice(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	id := host.Room()
	booking := lead.Booked(host, id, lead.Arrival(), w.Stay(35, 28))
	w.Founder.Do(rooms.SetCap{Percent: 80, From: w.Today(), Areas: markettest.Areas(), Source: "a test"})
	r := w.Room(id)
	if !r.Reprice(w.System(), w.Today()) || r.State != core.RoomLive {
		t.Errorf("over the new cap the room is %v, to re-price %v", r.State, r.Reprice(w.System(), w.Today()))
	}
	if b := w.Booking(booking); b.Week != 11000 || b.State != core.StateConfirmed {
		t.Errorf("the booking agreed before is %v at %s", b.State, b.Week.Week())
	}
	_, err := lead.Try(bookings.RequestBooking{Room: id, Arrivals: []core.ID{lead.Arrival()}, Dates: w.Stay(100, 28)})
	fixture.ExpectError(t, err, core.OverCap, "over the current rent cap")
	_, err = host.Try(rooms.PriceRoom{Room: id, Week: 10464})
	fixture.ExpectError(t, err, core.OverCap, "£104.63 a week, which is 80%")
	host.Do(rooms.PriceRoom{Room: id, Week: 10463})
	if r := w.Room(id); r.Reprice(w.System(), w.Today()) {
		t.Error("at the cap it is still to re-price")
	}
}

func TestRoomFoldRefuses(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	second := host.Second()
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	id := host.Room()
	live := w.Room(id).Facts
	policy := w.Room(id).Cap
	bare := live
	bare.Guards = 0
	with := func(f func(*core.RoomFacts)) core.RoomFacts {
		c := live
		f(&c)
		return c
	}
	for _, c := range []struct {
		name string
		by   *markettest.Device
		fact core.Fact
		why  string
	}{
		{"a stranger's change", lead, &core.RoomChanged{Facts: live}, "not_allowed"},
		{"a coordinator's change", w.Founder, &core.RoomChanged{Facts: live}, "not_allowed"},
		{"a rent over the cap", host, &core.RoomPriced{Week: 11772, Cap: policy}, "over_cap"},
		{"no rent", host, &core.RoomPriced{Cap: policy}, "no_price"},
		{"a live room without guards", host, &core.RoomChanged{Facts: bare}, "guards"},
		{"more nights than there are", host, &core.RoomChanged{Facts: with(func(f *core.RoomFacts) { f.MaxNights = 5000 })}, "invalid"},
		{"an area with a lower cap", host, &core.RoomChanged{Facts: with(func(f *core.RoomFacts) { f.Area = "Crawley and Reigate" })}, "over_cap"},
		{"an area without a cap", host, &core.RoomChanged{Facts: with(func(f *core.RoomFacts) { f.Area = "Atlantis" })}, "no_cap_for_area"},
		{"a second birth", host, &core.RoomListed{Facts: live, Week: 100, Cap: policy}, "born_already"},
		{"another device's block", second, &core.KeeperBlocked{Ranges: []core.Range{w.Stay(3, 4)}}, "not_keeper"},
		{"a block of no nights", host, &core.KeeperBlocked{Ranges: []core.Range{{From: 20000, To: 20000}}}, "invalid"},
		{"a reconfirmation in the future", host, &core.RoomReconfirmed{On: w.Today() + 30}, "invalid"},
		{"a photo without a size", host, &core.RoomPhotoAdded{Photo: core.BlobID{1}}, "invalid"},
		{"a claim of a claimed room", host, &core.RoomClaimed{Host: host.Person}, "claimed"},
		{"a state that is not stored", host, &core.RoomMoved{To: core.RoomLapsed}, "invalid"},
	} {
		t.Run(c.name, func(t *testing.T) {
			before := *w.Room(id)
			ref := c.by.Write(core.Draft{Subject: id, Fact: c.fact})[0]
			got := fixture.VerdictOn(w, id, ref)
			expect.Equal(t, got.Outcome, core.Void)
			expect.Equal(t, got.Why, c.why)
			after := w.Room(id) // the room is unchanged
			expect.Equal(t, after.State, before.State)
			expect.Equal(t, after.Week, before.Week)
			expect.Equal(t, after.ConfirmedOn, before.ConfirmedOn)
			expect.Len(t, after.Blocks, len(before.Blocks))
		})
	}
	t.Run("a cap that has not arrived", func(t *testing.T) {
		ref := host.Write(core.Draft{Subject: id, Fact: &core.RoomPriced{Week: 100, Cap: core.Ref{Seq: 9}}})[0]
		got := fixture.VerdictOn(w, id, ref)
		expect.Equal(t, got.Outcome, core.Waiting)
		expect.Equal(t, got.Why, "cap")
	})
	w.CheckRefold(3, 5)
}

func TestRoomWithAForeignEntry(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	id := host.Room()
	var entries []*core.Entry
	for _, written := range w.Written() {
		if written.Entry.Subject == id {
			entries = append(entries, written.Entry)
		}
	}
	last := entries[len(entries)-1]
	foreign := &core.Entry{
		Ref: core.Ref{Device: host.ID, Seq: last.Ref.Seq + 1}, Clock: last.Clock + 1, Subject: id, Kind: "arrival.reopened", Version: 1, Fact: &core.ArrivalReopened{},
	}
	r, verdicts := core.FoldRoom(w.System(), append(entries, foreign))
	want := core.Verdict{Ref: foreign.Ref, Outcome: core.Void, Why: "misplaced"}
	expect.NotEqual(t, r, nil)
	expect.Len(t, verdicts, 1)
	expect.Equal(t, verdicts[0], want)
}

func TestRoomWithoutBirth(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	moved := &core.Entry{
		Ref: core.Ref{Device: host.ID, Seq: 90}, Clock: 1, Subject: core.ID{5}, Kind: "room.moved", Version: 1, Fact: &core.RoomMoved{},
	}
	newer := &core.Entry{Ref: core.Ref{Device: host.ID, Seq: 91}, Clock: 2, Subject: core.ID{5}, Kind: "room.moved", Version: 2}
	r, verdicts := core.FoldRoom(w.System(), []*core.Entry{moved, newer})
	want := []core.Verdict{{Ref: moved.Ref, Outcome: core.Waiting, Why: "birth"}, {Ref: newer.Ref, Outcome: core.Unreadable, Why: "newer"}}
	expect.Equal(t, r, nil)
	expect.Len(t, verdicts, 2)
	expect.Equal(t, verdicts[0], want[0])
	expect.Equal(t, verdicts[1], want[1])
}
