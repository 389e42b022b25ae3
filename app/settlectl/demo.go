package main

import (
	"settle.example/settle/app/setup"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// printDemo prints what the demo holds and how to open it.
func (e *env) printDemo(s *sqlite.Store, me marketplace.Me, dir string, came shared) error {
	rooms, err := s.CountRooms(e.ctx, marketplace.RoomFilter{})
	if err != nil {
		return err
	}
	arrivals, err := s.CountArrivals(e.ctx, marketplace.ArrivalFilter{Closed: true})
	if err != nil {
		return err
	}
	bookings, err := s.CountBookings(e.ctx, marketplace.BookingFilter{})
	if err != nil {
		return err
	}
	nights, err := s.Nights(e.ctx, marketplace.NightsFilter{})
	if err != nil {
		return err
	}
	var whole marketplace.NightsRow
	if len(nights) > 0 {
		whole = nights[0]
	}
	today, err := s.Today(e.ctx)
	if err != nil {
		return err
	}
	type machineOut struct {
		Person string `json:"person"`
		Org    string `json:"org"`
		Folder string `json:"folder"`
	}
	machines := []machineOut{}
	for _, m := range came.Machines {
		machines = append(machines, machineOut{m.name, m.org, m.folder})
	}
	return e.answer(struct {
		System   string            `json:"system"`
		Folder   string            `json:"folder"`
		Rooms    int               `json:"rooms"`
		Arrivals int               `json:"arrivals"`
		Bookings int               `json:"bookings"`
		Nights   int               `json:"nights"`
		Planned  int               `json:"planned"`
		Saving   marketplace.Pence `json:"saving_pence"`
		Machines []machineOut      `json:"machines"`
		Booking  string            `json:"booking"`
		Digest   string            `json:"digest"`
	}{me.System, dir, rooms, arrivals, bookings, whole.Nights, whole.Planned, whole.Saving, machines, came.Booking.String(), came.Digest}, func(p *paper) {
		p.f("%s contains made-up people and a year of activity up to today.\n\n", me.System)
		p.f("  Hosts, trusts and a student residence have listed %d rooms.\n", rooms)
		p.f("  %d colleagues from overseas were expected, and %d bookings were made for them.\n", arrivals, bookings)
		p.f("  Guests stayed for %s nights, saving %s compared with average local rents. Another %d nights are planned.\n", plural.Number(whole.Nights), whole.Saving, whole.Planned)
		p.f("  %[2]s has %[1]d tasks today.\n", today.TotalTasks, me.Name)
		a, host, lead := came.Machines[0], came.Machines[1], came.Machines[2]
		p.f("\nThe demo then simulated 3 computers at 3 different trusts, each with its own data. " +
			"All of this ran on your computer:\n\n")
		p.f("  %s at %s and %s at %s joined by invitation and received all the data.\n", host.name, host.org, lead.name, lead.org)
		p.f("  %s's computer was disconnected.\n", a.name)
		p.f("  %s listed \"%s\". %s found the room and requested it for %s. %s accepted the request and %s confirmed the booking.\n",
			host.name, came.Room, lead.name, came.Guest, host.name, lead.name)
		p.f("  While offline, %s offered to show new colleagues around.\n", a.name)
		p.f("  That computer was then reconnected. Within %d milliseconds, all 3 computers had the same data (hash %s…).\n", came.Again.Milliseconds(), came.Digest[:12])
		p.f("\nOpen the demo as a recruitment lead:   settle --data %s\n", setup.DemoFolder(dir, marketplace.RoleLead))
		p.f("Or open it with every role:   settle --data %s\n", dir)
		p.f("Or open it as %s:   settle --data %s\n", lead.name, lead.folder)
		p.f("Or try a command here:   settlectl --data %s bookings\n", dir)
	})
}
