package demo

import (
	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/marketplace"
)

// letter is a message between the two sides of a booking of the demo.
type letter struct {
	guest string
	day   int
	host  bool // who writes: the host, or the lead
	text  string
}

func demoLetters() []letter {
	return []letter{
		{"Anjali Menon", -334, false, "She has settled in well and says thank you for the umbrella."},
		{"Ngozi Umeh", -83, false, "Ngozi lands at 6am and will probably sleep until the afternoon. Is that OK with you?"},
		{"Ngozi Umeh", -82, true, "Of course. I’ll leave the key in the key safe, and there’s soup if she’s hungry."},
		{"Ngozi Umeh", -11, true, "She’s welcome to stay until she finds her own place. There’s no rush."},
		{"Samuel Addo", -62, false, "Samuel would like to know if there’s somewhere dry to keep his bike."},
		{"Samuel Addo", -61, true, "Yes, there’s space down the side of the house. I’ve got a spare lock too."},
		{"Fatou Camara", -44, true, "The children have made a welcome poster. Is there anything she doesn’t eat?"},
		{"Fatou Camara", -43, false, "The only thing she doesn’t eat is pork. She’s looking forward to seeing the poster."},
		{"Liezl Garcia", -15, true, "Liezl arrived safe and sound. She beat me at chess on her first evening!"},
		{"Meera Krishnan", -20, false, "Meera lands at 6am on Saturday. I will drive her over to you by 8am."},
		{"Meera Krishnan", -19, true, "That’s fine, we’ll be up. I hope she doesn’t mind a child who asks lots of questions!"},
		{"Meera Krishnan", -19, false, "She has 2 little brothers, so she says she’s used to it."},
	}
}

// reminder plans one that is due today, for the lead as whom the demo opens.
func (s *stage) reminder() {
	const guest = "Samuel Addo"
	s.act(-2, 15, leadOf(s.orgs[guest]), func() marketplace.Command {
		return diary.Add{About: s.arrivals[guest], Text: "Ask whether he has had his first payslip.", Due: s.today}
	}, nil)
}

// letters plans the messages.
func (s *stage) letters() {
	for _, l := range demoLetters() {
		p, writer := s.booked[l.guest], leadOf(s.orgs[l.guest])
		reader := hostOf(s.rooms[p.room])
		if l.host {
			writer, reader = reader, writer
		}
		if l.day < -14 { // the latest is still unread
			s.act(l.day+1, 8, reader, func() marketplace.Command { return marketplace.ReadMessages{Booking: p.booking} }, nil)
		}
		s.act(l.day, 20, writer, func() marketplace.Command { return marketplace.WriteLetter{About: p.booking, Text: l.text} }, nil)
	}
}
