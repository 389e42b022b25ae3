package demo

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/diary"
)

// letter is a message between the two sides of a booking of the demo.
type letter struct {
	guest string
	day   int
	host  bool // who writes: the host, or the lead
	text  string
}

// demoLetters are all with the host who has a computer.
func demoLetters() []letter {
	return []letter{
		{"Abena Boateng", -279, false, "She has settled in well and says thank you for the umbrella."},
		{"Lincy Chacko", -110, false, "Lincy lands at 9am and will probably sleep until the afternoon. Is that OK with you?"},
		{"Lincy Chacko", -110, true, "Of course. I’ll leave the key in the key safe, and there’s soup if she’s hungry."},
		{"Lincy Chacko", -103, true, "Lincy arrived safe and sound. She beat me at chess on her first evening!"},
		{"Samuel Addo", -62, false, "Samuel would like to know if there’s somewhere dry to keep his bike."},
		{"Samuel Addo", -61, true, "Yes, there’s space down the side of the house. I’ve got a spare lock too."},
		{"Samuel Addo", -44, true, "Our daughter has made a welcome poster. Is there anything he doesn’t eat?"},
		{"Samuel Addo", -43, false, "He eats everything, and he’s looking forward to seeing the poster."},
		{"Samuel Addo", -20, true, "He’s welcome to stay a little longer if he has not found his own place."},
	}
}

// reminder plans one that is due today, for the lead as whom the demo opens.
func (s *stage) reminder() {
	const guest = "Samuel Addo"
	s.act(-2, 15, leadOf(s.orgs[guest]), func() command.Command {
		return diary.Add{About: s.arrivals[guest], Text: "Ask whether he has had his first payslip.", Due: s.today}
	}, nil)
}

// letters plans the messages.
func (s *stage) letters() {
	const allRead = -19 // one day, so that each side shares once
	for _, l := range demoLetters() {
		p, writer := s.booked[l.guest], leadOf(s.orgs[l.guest])
		if l.day < handoverDay {
			writer = founderName
		}
		reader := hostOf(s.rooms[p.room])
		if l.host {
			writer, reader = reader, writer
		}
		s.act(allRead, 8, reader, func() command.Command { return bookings.ReadMessages{Booking: p.booking} }, nil)
		s.act(l.day, 20, writer, func() command.Command { return bookings.WriteLetter{About: p.booking, Text: l.text} }, nil)
	}
}
