package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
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
