package pack_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// scheme has one lead, and a host and a driver who do not use Settle. It has no relay.
type scheme struct {
	*world
	room, offer m.ID
	people      []m.ID
}

func newScheme(t *testing.T) *scheme {
	s := &scheme{world: newWorld(t, landing(1, 11, 9))}
	s.do(m.CloseArrival{Arrival: s.arrival})
	host := s.member("Nora Field", m.RoleHost)
	home := s.do(m.AddHome{LodgerLimit: 1, Address: "1 Mill Lane", For: host}).Began[0]
	s.room = s.do(m.ListRoom{
		Facts: m.RoomFacts{
			Home: home, Outcode: "GU2", Cell: m.Cell{Lat: 5124, Lon: -61}, Area: "Guildford",
			Bed: m.BedDouble, Bathroom: m.BathroomPrivate, Shared: m.SharedYes, Guards: m.Furnished,
		},
		Words: m.RoomWords{Title: "Attic"}, Safety: *s.checks(), Week: 9000, Live: true, For: host,
	}).Began[0]
	s.offer = s.driver("Omar Reed")
	return s
}

func (s *scheme) wait(days int) { s.now = s.now.AddDate(0, 0, days) }

func (s *scheme) checks() *m.RoomSafety {
	on := m.DateOf(s.now)
	return &m.RoomSafety{VouchedBy: "HR", Gas: on, SmokeAlarm: on, COAlarm: on, Electrical: on}
}

func (s *scheme) member(name string, role m.Roles) (id m.ID) {
	s.do(m.ImportPerson{Name: name, Org: "RA2", Roles: role})
	all, err := s.store.Members(s.t.Context())
	expect.NoError(s.t, err)
	for _, p := range all {
		if p.Name == name {
			id = p.Person.ID
		}
	}
	s.people = append(s.people, id)
	return id
}

func (s *scheme) driver(name string) m.ID {
	return s.do(m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferPickup, Capacity: 2, Volunteer: s.member(name, m.RoleVolunteer)}}).Began[0]
}

// place finds and confirms the room for a new nurse, who lands in a week.
func (s *scheme) place() m.ID {
	facts := nurse(m.InstantOf(s.now.AddDate(0, 0, 7)))
	s.arrival = s.do(m.RecordArrival{Facts: facts, Personal: m.Personal{Given: "Zuri", Family: "Quill"}}).Began[0]
	hits, err := s.store.FindRooms(s.t.Context(), m.RoomSearch{Dates: facts.Wanted()})
	expect.NoError(s.t, err)
	expect.Len(s.t, hits, 1, s.now)
	booking := s.do(m.RequestBooking{Room: s.room, Arrivals: []m.ID{s.arrival}, Dates: facts.Wanted()}).Began[0]
	s.do(m.AcceptBooking{Booking: booking})
	s.do(m.ConfirmBooking{Booking: booking})
	return booking
}

func (s *scheme) suggested(kind m.OfferKind) []match.Candidate {
	ranking, err := safety.Read(s.t.Context(), s.store, match.Rank, match.Need{Arrival: s.arrival, Kind: kind})
	expect.NoError(s.t, err)
	expect.Equal(s.t, ranking.Why, "", s.now)
	return ranking.Candidates
}

// followHome renews only what Home asks about, and counts the tasks.
func (s *scheme) followHome(seen map[m.TaskKind]int) {
	agenda, err := s.store.Agenda(s.t.Context(), today.Query{Limit: 100})
	expect.NoError(s.t, err)
	for _, task := range agenda.Tasks {
		seen[task.Kind]++
		switch task.Kind {
		case m.TaskReconfirm:
			s.do(m.ReconfirmRoom{Room: task.About})
		case m.TaskRenewCheck:
			room, err := s.store.RoomDetail(s.t.Context(), task.About)
			expect.NoError(s.t, err)
			s.do(m.ChangeRoom{Room: task.About, Facts: room.Facts, Safety: s.checks()})
		case "renew_approval":
			s.do(safety.Approve{People: []m.ID{task.About}, Checks: safety.AllChecks})
		case "confirm_offer":
			s.do(task.Ways()[0].Do)
		}
	}
}

func TestASchemeThatOnlyFollowsHomeLastsTwoYears(t *testing.T) {
	s, seen := newScheme(t), map[m.TaskKind]int{}
	policy, err := safety.ReadAll(t.Context(), s.store, safety.PolicyOf)
	expect.NoError(t, err)
	policy.Required = true
	s.do(policy)
	s.do(safety.Approve{People: s.people, Checks: safety.AllChecks})
	for month := 1; month <= 25; month++ {
		s.wait(30)
		s.followHome(seen)
		if month != 4 && month != 19 && month != 25 {
			continue
		}
		s.place()
		pairing := s.do(m.AskVolunteer{Offer: s.suggested(m.OfferPickup)[0].Offer, Arrival: s.arrival}).Began[0]
		s.do(m.AnswerPairing{Pairing: pairing, Accept: true})
		expect.Contains(t, text(s.pack()), "Omar will meet you")
		expect.Contains(t, text(s.pack()), "1 Mill Lane")
	}
	expect.Equal(t, strings.Count(text(s.pack()), "may be out of date"), 1)
	expect.Equal(t, seen["confirm_offer"], 1)
	expect.Equal(t, seen["renew_approval"], 2)
	for _, kind := range []m.TaskKind{m.TaskReconfirm, m.TaskRenewCheck, "review_rents", "review_law"} {
		expect.AtLeast(t, seen[kind], 1, kind)
	}
}

func TestASilentVolunteerIsAskedLastUntilTheyAnswer(t *testing.T) {
	s := newScheme(t)
	s.wait(m.OfferLasts + 1)
	fresh := s.driver("Pia Stone")
	s.place()
	all := s.suggested(m.OfferPickup)
	expect.Len(t, all, 2)
	expect.Equal(t, all[0].Offer, fresh)
	expect.Equal(t, all[1].Reasons[0], "Offer not confirmed since 1 December 2026")
	listed, err := s.store.Offers(t.Context(), m.OfferFilter{OpenOnly: true})
	expect.NoError(t, err)
	expect.Len(t, listed, 2)

	pairing := s.do(m.AskVolunteer{Offer: s.offer, Arrival: s.arrival}).Began[0]
	s.do(m.AnswerPairing{Pairing: pairing})
	offer, err := s.store.OfferDetail(t.Context(), s.offer)
	expect.NoError(t, err)
	expect.Equal(t, offer.State, m.OfferOpen)
}

func TestHelpThatNobodyEndsFreesItsPlace(t *testing.T) {
	for _, kind := range []m.OfferKind{m.OfferBuddy, m.OfferHousing} {
		t.Run(kind.String(), func(t *testing.T) {
			s := newScheme(t)
			offer := s.do(m.MakeOffer{Facts: m.OfferFacts{Kind: kind, Capacity: 1, Volunteer: s.member("Pia Stone", m.RoleVolunteer)}}).Began[0]
			helps := func() {
				pairing := s.do(m.AskVolunteer{Offer: offer, Arrival: s.arrival}).Began[0]
				s.do(m.AnswerPairing{Pairing: pairing, Accept: true})
			}
			listed := func() m.OfferRow {
				rows, err := s.store.Offers(t.Context(), m.OfferFilter{Kind: &kind})
				expect.NoError(t, err)
				return rows[0]
			}
			s.place()
			helps()
			s.wait(m.BuddyDays)
			expect.Equal(t, listed().State, m.OfferFull)

			s.wait(14)
			expect.Equal(t, listed().State, m.OfferLapsed)
			expect.Equal(t, listed().Taken, 0)
			s.place()
			expect.Equal(t, s.suggested(kind)[0].Reasons[0], "Offer not confirmed since 1 December 2026")
			helps()
			expect.Equal(t, listed().Taken, 1)
		})
	}
}
