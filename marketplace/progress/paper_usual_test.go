package progress_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// usualPaper is what a reader can take from a paper whose period nobody chose.
type usualPaper struct {
	period core.Range
	safe   string // the share who felt safe; empty if the paper gives none
	words  string
}

func (s *scheme) usualPaper() (p usualPaper) {
	r, err := s.progress().BoardPaper(s.T.Context(), progress.PaperPeriod{})
	expect.NoError(s.T, err)
	first, last, _ := strings.Cut(r.Subtitle, " to ")
	from, _ := time.Parse("2 January 2006", first)
	to, err := time.Parse("2 January 2006", last)
	expect.NoError(s.T, err)
	p.period = core.Range{From: core.DateOf(from), To: core.DateOf(to) + 1}
	for _, section := range r.Sections {
		p.words += strings.Join(section.Paragraphs, "\n") + "\n"
		if section.Table == nil {
			continue
		}
		for _, row := range section.Table.Rows {
			p.words += fmt.Sprintln(row)
			if section.Heading == "Key figures" && row[0] == report.Text("Guests who felt safe") {
				p.safe = row[1].String()
			}
		}
	}
	return p
}

var (
	nightsGiven  = regexp.MustCompile(`(?:(\d[\d,]*) nights|\[Nights [a-z ]+ (\d[\d,]*))`)
	amountsGiven = regexp.MustCompile(`\[(?:Total rent|Estimated savings)[a-z, ]+ £(\d[\d,]*)`)
)

func (p usualPaper) figures(given *regexp.Regexp) (all []int) {
	for _, match := range given.FindAllStringSubmatch(p.words, -1) {
		n, _ := strconv.Atoi(strings.ReplaceAll(strings.Join(match[1:], ""), ",", ""))
		all = append(all, n)
	}
	return all
}

// stay books the guest's own room from today, and returns the commands that record the stay.
func (s *scheme) stay(guest, nights int, safe core.Wish) (arrive, leave, answer command.Command) {
	today := core.DateOf(s.Now)
	first, err := s.lead.BookingDetail(s.T.Context(), s.bookings[guest])
	expect.NoError(s.T, err)
	room, err := s.lead.RoomDetail(s.T.Context(), first.Room)
	expect.NoError(s.T, err)
	checks := rooms.RoomSafety{VouchedBy: "HR", Gas: today, SmokeAlarm: today, COAlarm: today}
	s.Do(s.lead, rooms.ChangeRoom{Room: first.Room, Facts: room.Facts, Safety: &checks})
	s.Do(s.lead, rooms.ReconfirmRoom{Room: first.Room})
	request := bookings.RequestBooking{Room: first.Room, Arrivals: s.guests[guest : guest+1], Dates: core.Range{From: today, To: today + 28}}
	id := s.Do(s.lead, bookings.BookByPhone{Request: &request, Answer: bookings.PhoneBook}).Began[0]
	return bookings.MarkArrived{Booking: id, On: today}, bookings.MarkLeft{Booking: id, On: today + core.Date(nights)}, safety.Answers{Booking: id, From: core.SideGuest, Safe: safe}
}

func TestNo2UsualPapersSingleOutAGuest(t *testing.T) {
	const guests = 26
	blocks, changed := 0, 0
	for seed := range expect.Rounds(uint64(20)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s, random := newScheme(t, guests), rand.New(rand.NewPCG(seed, 0))
			for _, id := range s.bookings {
				s.Do(s.lead, bookings.CancelBooking{Booking: id, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
			}
			var papers []usualPaper
			var unrecorded [][]command.Command
			for next := 0; next < guests || len(unrecorded) > 0; {
				for range min(guests-next, []int{0, 1, 1, 3, 7}[random.IntN(5)]) {
					arrive, leave, answer := s.stay(next, 3+random.IntN(17), []core.Wish{core.WishYes, core.WishNo}[random.IntN(12)/11])
					if next++; random.IntN(4) == 0 {
						unrecorded = append(unrecorded, []command.Command{arrive, answer, leave})
						continue
					}
					s.Do(s.lead, arrive)
					s.Do(s.lead, answer)
					unrecorded = append(unrecorded, []command.Command{leave})
				}
				s.wait(20 + random.IntN(40))
				papers = append(papers, s.usualPaper())
				unrecorded = slices.DeleteFunc(unrecorded, func(late []command.Command) bool {
					if random.IntN(3) == 0 {
						return false
					}
					for _, c := range late {
						s.Do(s.lead, c)
					}
					return true
				})
				papers = append(papers, s.usualPaper())
			}
			for i, a := range papers {
				for _, nights := range a.figures(nightsGiven) {
					expect.Equal(t, nights%20, 0, a.words)
				}
				for _, pounds := range a.figures(amountsGiven) {
					expect.Equal(t, pounds%250, 0, a.words)
				}
				for _, b := range papers[:i] {
					if a.period == b.period && !slices.Equal(a.figures(nightsGiven), b.figures(nightsGiven)) {
						changed++
					}
					if a.safe != "" && b.safe != "" && a.period.Overlaps(b.period) {
						blocks++
						expect.Equal(t, []any{a.period.To, a.safe}, []any{b.period.To, b.safe})
					}
				}
			}
		})
	}
	expect.AtLeast(t, min(blocks, changed), 1)
}

func TestABlockThatWasReportedNeverMoves(t *testing.T) {
	// Each records the eighth arrival of a quarter, and returns what later changes how many the quarter seems to have had.
	mishaps := map[string]func(s *scheme, eighth core.ID) (later func()){
		"undone": func(s *scheme, eighth core.ID) func() {
			s.Do(s.lead, bookings.MarkArrived{Booking: eighth})
			return func() { s.Do(s.lead, bookings.CorrectBooking{Booking: eighth, NotArrived: true}) }
		},
		"shared late": func(s *scheme, eighth core.ID) func() {
			laptop := s.Invite(s.coordinator, members.InvitePerson{Name: "Omar Lane", Org: org, Roles: core.RoleLead})
			s.Online = s.Online[:len(s.Online)-1]
			s.Do(laptop, bookings.MarkArrived{Booking: eighth})
			return func() { s.Send(laptop, s.coordinator) }
		},
	}
	for name, mishap := range mishaps {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t, 9)
			s.Do(s.lead, bookings.CancelBooking{Booking: s.bookings[8], Side: core.SideGuest, Reason: core.ReasonPlansChanged})
			s.moveIn(s.bookings[:7])
			later := mishap(s, s.bookings[7])
			s.wait(92)
			s.usualPaper()
			arrive, _, answer := s.stay(8, 19, core.WishNo) // the only guest of the next quarter
			s.Do(s.lead, arrive)
			s.Do(s.lead, answer)
			s.wait(92)
			before := s.usualPaper().period
			later()
			s.Share()
			expect.Equal(t, s.usualPaper().period, before)
			s.coordinator = s.lead // her computer has made no paper
			expect.Equal(t, s.usualPaper().period, before)
		})
	}
}

func TestUntilThereIsABlockNoAnswerChangesTheUsualPaper(t *testing.T) {
	paperAfter := func(answers int) string {
		s := newScheme(t, 9)
		s.wait(70) // so the stays are recorded after their quarter
		for i, id := range s.bookings {
			s.Do(s.lead, bookings.MarkArrived{Booking: id, On: core.DateOf(s.Now) - 69})
			if i < answers {
				s.Do(s.lead, safety.Answers{Booking: id, From: core.SideGuest, Safe: core.WishYes})
			}
		}
		s.wait(31)
		return s.usualPaper().words
	}
	expect.Equal(t, paperAfter(9), paperAfter(0))
	expect.Contains(t, paperAfter(1), "Guests’ answers are hidden")
}
