package older_test

import (
	"testing"

	"settle.example/settle/internal/feature/older"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func warningOn(t *testing.T, d *markettest.Device) older.Warning {
	t.Helper()
	warning, err := older.Now(d.View())
	if err != nil {
		t.Fatal(err)
	}
	return warning
}

func TestLevels(t *testing.T) {
	plain, marked := m.Draft{Fact: &m.DeviceUpdated{}}, older.Level(0).Announcement()[0]
	for name, c := range map[string]struct {
		said []m.Draft
		want older.Level
		owed int
	}{
		"silent":             {nil, 0, 2},
		"0.3.0":              {[]m.Draft{plain}, older.SeesStops, 2},
		"0.4.0 or 0.5.0":     {[]m.Draft{marked}, older.KeepsAway, 1},
		"updated from 0.3.0": {[]m.Draft{plain, marked}, older.KeepsAway, 1},
		"the highest counts": {[]m.Draft{{Fact: &m.DeviceReads{Level: 99}}, {Fact: &m.DeviceReads{Level: 6}}}, 99, 0},
	} {
		t.Run(name, func(t *testing.T) {
			lead := markettest.NewWorld(t).Join("Sue Away", "RA2", m.RoleLead)
			for _, draft := range c.said {
				lead.Write(draft)
			}
			level, err := older.LevelOf(lead.View(), lead.ID)
			expect.Equal(t, err, nil)
			expect.Equal(t, level, c.want)
			expect.Len(t, level.Announcement(), c.owed)
		})
	}
}

func TestOnlyAFeatureInUseNamesAnyone(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, host := w.Join("Sue Away", "RA2", m.RoleLead), w.Join("Hana Host", "RA2", m.RoleHost)
	host.Room()
	expect.Equal(t, warningOn(t, w.Founder), older.Warning{})

	host.Room(func(c *m.ListRoom) { c.Facts.Features |= m.WomenGuests })
	warning := warningOn(t, w.Founder)
	expect.Equal(t, warning.Title, "Sue Away may have an older version of Settle")
	expect.Contains(t, warning.Detail, "Women guests only")
	expect.Lacks(t, warning.Detail, "rent")

	w.Founder.Write(m.Draft{Fact: &m.GuestPayerSet{Org: "RA2", Arrival: lead.Arrival(), Payer: m.PayerGuest}})
	expect.Contains(t, warningOn(t, w.Founder).Detail, "who pays")
	lead.DoSafetyDuties()
	expect.Equal(t, warningOn(t, w.Founder), older.Warning{})

	spare := w.Founder.Second()
	expect.Contains(t, warningOn(t, w.Founder).Title, "Your other computer")
	w.Founder.Do(m.RevokeDevice{Device: spare.ID})
	expect.Equal(t, warningOn(t, w.Founder), older.Warning{})
}

func TestAVolunteerOnlyAnnouncesOnceTheirOfferIsCovered(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, driver := w.Join("Dee Cover", "RA2", m.RoleLead), w.Join("Val Driver", "RA2", m.RoleVolunteer)
	offer := w.Founder.Offer(func(c *m.MakeOffer) { c.Facts.Volunteer, c.Facts.Org = driver.Person, "RA2" })
	w.Founder.DoSafetyDuties()
	driver.DoSafetyDuties()
	lead.Do(m.TakeOffer{Offer: offer})
	expect.Equal(t, warningOn(t, lead).Title, "Val Driver may have an older version of Settle")
	driver.DoSafetyDuties()
	expect.Equal(t, warningOn(t, lead), older.Warning{})
}

func TestAWithdrawnCheckNamesWhoMayStillSeeIt(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, host := w.Join("Lea Lead", "RA2", m.RoleLead), w.Join("Hana Host", "RA2", m.RoleHost)
	booking := lead.Booked(host, host.Room(), lead.Arrival(), w.Stay(5, 28))
	host.Do(m.RecordRightToRent{Booking: booking})
	host.Write(m.Draft{Fact: &m.DeviceReads{Level: 11}})
	lead.Do(m.MisfileRightToRent{Booking: booking})
	expect.Contains(t, warningOn(t, lead).Title, "Hana Host")
	expect.Contains(t, warningOn(t, lead).Detail, "marked as a mistake")
	host.DoSafetyDuties()
	expect.Lacks(t, warningOn(t, lead).Title, "Hana Host")
}
