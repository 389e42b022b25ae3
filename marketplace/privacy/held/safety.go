package held

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func (g *gatherer) isTheirs(guest core.ID) bool {
	return slices.ContainsFunc(g.records, func(a *core.Arrival) bool { return a.ID == guest })
}

// readIncidents finds the incidents that involve the person.
func (g *gatherer) readIncidents(v command.View) error {
	all, err := safety.Incidents(v)
	g.Incidents = slices.DeleteFunc(all, func(x safety.Incident) bool { return !slices.ContainsFunc(x.Guests, g.isTheirs) })
	return err
}

// readAnswers adds what the person said about a booking, but not what their host or another guest said.
func (g *gatherer) readAnswers(v command.View, b *bookings.BookingDetail) error {
	room, err := v.Room(b.Room)
	if err != nil {
		return err
	}
	g.byHost = g.byHost || room.HostPerson() == v.Actor().Person
	f, err := safety.FeedbackOn(v, b.Booking)
	if err != nil {
		return err
	}
	var pairs []string
	if !f.Chosen.IsZero() {
		choice := "You asked for another room."
		if f.Choice == core.WishYes {
			choice = "You agreed to the room."
		}
		pairs = append(pairs, "Your choice, recorded on "+f.Chosen.Date().Long(), choice)
	}
	for _, a := range f.Given {
		if a.From == core.SideGuest && g.isTheirs(a.Guest) {
			pairs = append(pairs, "Your answers on "+a.At.Date().Long()+", recorded by "+a.RecordedBy, a.Words())
		}
	}
	g.add("What you said about “"+b.RoomTitle+"”", pairs...)
	return nil
}

// mayCount reports whether the user may be told that an entry exists although they cannot open it. Someone who was left
// out on purpose may not, and nor may the person's host.
func (g *gatherer) mayCount(e *core.Entry) bool {
	switch fact := e.Fact.(type) {
	case *core.LeadsNoted:
		return !g.byHost && !slices.Contains(fact.Readers, core.NoteReader(g.device[:]))
	case *core.PairingNoted:
		return !g.byHost
	}
	return true
}

// ToReview introduces the incidents that involve the person, and gives a line for each. Both are empty if there are none.
func (r *Record) ToReview() (advice string, incidents []string) {
	for _, x := range r.Incidents {
		state := "closed"
		if x.Open {
			state = "open"
		}
		incidents = append(incidents, x.Title+", reported on "+x.Reported.Date().Long()+" ("+state+")")
	}
	if incidents == nil {
		return "", nil
	}
	return "This person is involved in " + plural.Of(len(incidents), "incident") + ". Incidents are not in the file, " +
		"because they can contain other people’s words. Before you send the file, review each incident and " +
		"agree with your information governance team what to add.", incidents
}
