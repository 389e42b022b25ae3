package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestHome(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	other := w.Join("Ann Lee", "RTP", core.RoleLead)
	id := host.Home()

	if _, err := other.Try(rooms.ChangeHome{Home: id, LodgerLimit: 1}); core.CodeOf(err) != core.NotAllowed {
		t.Errorf("a lead of another trust changes the home: %v", err)
	}
	_, err := lead.Try(rooms.ChangeHome{Home: id, LodgerLimit: 1})
	if want := "The saved address is not available on this computer. Enter the address again to save your change."; err == nil || err.Error() != want {
		t.Errorf("a change that would lose the address says %v", err)
	}
	host.Do(rooms.ChangeHome{Home: id, LodgerLimit: 1, Allowance: core.AllowanceShared})
	h := w.Home(id)
	expect.Equal(t, h.Facts.LodgerLimit, 1)
	expect.Equal(t, h.Facts.Allowance, 3_750_00)
	expect.Equal(t, h.Facts.Host, host.Person)
	if fields, _ := host.View().Opened(h.Last); fields[core.FieldAddress] != "1 Mill Lane, Guildford GU1 3XX" {
		t.Errorf("the host reads the address as %v", fields)
	}
	if fields, _ := other.View().Opened(h.Last); len(fields) != 0 {
		t.Errorf("a lead of another trust reads %v", fields)
	}
}

func TestHomeIsRefused(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	cases := []struct {
		name string
		c    rooms.AddHome
		want string
	}{
		{"no address", rooms.AddHome{LodgerLimit: 1}, "Enter the address."},
		{"no lodgers", rooms.AddHome{Address: "1 Mill Lane"}, "Enter how many lodgers can stay in the home at the same time, from 1 to 50."},
		{"another allowance", rooms.AddHome{LodgerLimit: 1, Allowance: 100, Address: "1 Mill Lane"}, "The Rent a Room limit must be £7,500.00, or £3,750.00 if someone else also gets rent from the home."},
		{"another's home", rooms.AddHome{LodgerLimit: 1, Host: w.Founder.Person, Address: "1 Mill Lane"}, "You can only add your own home. Ask a lead at Surrey and Borders Partnership NHS Foundation Trust to add someone else’s."},
		{"an organisation's", rooms.AddHome{LodgerLimit: 1, OfOrganisation: true, Address: "1 Mill Lane"}, "You can only add your own home. Ask a lead at Surrey and Borders Partnership NHS Foundation Trust to add someone else’s."},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if _, err := host.Try(c.c); err == nil || err.Error() != c.want {
				t.Errorf("it says %v", err)
			}
		})
	}
}

func TestUnclaimedHome(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	host, colleague := w.Join("Siân Rees", "RXX", core.RoleHost), w.Join("Ola Berg", "RXX", core.RoleHost)
	home := lead.Home(func(c *rooms.AddHome) { c.OfOrganisation = true })
	host.Do(rooms.ChangeHome{Home: home, LodgerLimit: 1, Address: "2 Mill Lane"})
	got := w.Home(home).Facts
	expect.Equal(t, got.Host, host.Person)
	expect.Equal(t, got.LodgerLimit, 1)
	if _, err := colleague.Try(rooms.ChangeHome{Home: home, LodgerLimit: 2, Address: "3 Mill Lane"}); core.CodeOf(err) != core.NotAllowed {
		t.Errorf("another colleague changes a home that is claimed: %v", err)
	}
	take := core.HomeChanged(w.Home(home).Facts)
	take.Host = colleague.Person
	ref := colleague.Write(core.Draft{Subject: home, Fact: &take})[0]
	if got := fixture.WhyNotInEffect(w, home, ref); got != "not_allowed" {
		t.Errorf("taking a claimed home over is %q", got)
	}
}
