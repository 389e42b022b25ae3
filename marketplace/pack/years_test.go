package pack_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// scheme has one lead, and a host and a driver who do not use Settle. It has no relay.
type scheme struct {
	*world
	room, offer core.ID
	people      []core.ID
}

func newScheme(t *testing.T) *scheme {
	s := &scheme{world: newWorld(t, landing(1, 11, 9))}
	s.do(arrivals.CloseArrival{Arrival: s.arrival})
	host := s.member("Nora Field", core.RoleHost)
	home := s.do(rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane", For: host}).Began[0]
	s.room = s.do(rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -61}, Area: "Guildford",
			Bed: core.BedDouble, Bathroom: core.BathroomPrivate, Shared: core.SharedYes, Guards: core.Furnished,
		},
		Words: rooms.RoomWords{Title: "Attic"}, Safety: *s.checks(), Week: 9000, Live: true, For: host,
	}).Began[0]
	s.offer = s.driver("Omar Reed")
	return s
}

func (s *scheme) wait(days int) { s.now = s.now.AddDate(0, 0, days) }

func (s *scheme) checks() *rooms.RoomSafety {
	on := core.DateOf(s.now)
	return &rooms.RoomSafety{VouchedBy: "HR", Gas: on, SmokeAlarm: on, COAlarm: on, Electrical: on}
}

func (s *scheme) member(name string, role core.Roles) (id core.ID) {
	s.do(imports.ImportPerson{Name: name, Org: "RA2", Roles: role})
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

func (s *scheme) driver(name string) core.ID {
	return s.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 2, Volunteer: s.member(name, core.RoleVolunteer)}}).Began[0]
}

// place finds and confirms the room for a new nurse, who lands in a week.
func (s *scheme) place() core.ID {
	facts := nurse(core.InstantOf(s.now.AddDate(0, 0, 7)))
	s.arrival = s.do(arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Zuri", Family: "Quill"}}).Began[0]
	hits, err := s.store.FindRooms(s.t.Context(), bookings.RoomSearch{Dates: facts.Wanted()})
	expect.NoError(s.t, err)
	expect.Len(s.t, hits, 1, s.now)
	booking := s.do(bookings.RequestBooking{Room: s.room, Arrivals: []core.ID{s.arrival}, Dates: facts.Wanted()}).Began[0]
	s.do(bookings.AcceptBooking{Booking: booking})
	s.do(bookings.ConfirmBooking{Booking: booking})
	return booking
}

func (s *scheme) suggested(kind core.OfferKind) []match.Candidate {
	ranking, err := safety.Read(s.t.Context(), s.store, match.Rank, match.Need{Arrival: s.arrival, Kind: kind})
	expect.NoError(s.t, err)
	expect.Equal(s.t, ranking.Why, "", s.now)
	return ranking.Candidates
}

// followHome renews only what Home asks about, and counts the tasks.
func (s *scheme) followHome(seen map[core.TaskKind]int) {
	agenda, err := s.store.Agenda(s.t.Context(), today.Query{Limit: 100})
	expect.NoError(s.t, err)
	for _, task := range agenda.Tasks {
		seen[task.Kind]++
		switch task.Kind {
		case command.TaskReconfirm:
			s.do(rooms.ReconfirmRoom{Room: task.About})
		case command.TaskRenewCheck:
			room, err := s.store.RoomDetail(s.t.Context(), task.About)
			expect.NoError(s.t, err)
			s.do(rooms.ChangeRoom{Room: task.About, Facts: room.Facts, Safety: s.checks()})
		case "renew_approval":
			s.do(safety.Approve{People: []core.ID{task.About}, Checks: safety.AllChecks})
		case "confirm_offer":
			s.do(task.Ways()[0].Do)
		}
	}
}

func TestASchemeThatOnlyFollowsHomeLastsTwoYears(t *testing.T) {
	s, seen := newScheme(t), map[core.TaskKind]int{}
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
		pairing := s.do(volunteers.AskVolunteer{Offer: s.suggested(core.OfferPickup)[0].Offer, Arrival: s.arrival}).Began[0]
		s.do(volunteers.AnswerPairing{Pairing: pairing, Accept: true})
		expect.Contains(t, text(s.pack()), "Omar will meet you")
		expect.Contains(t, text(s.pack()), "1 Mill Lane")
	}
	expect.Equal(t, strings.Count(text(s.pack()), "may be out of date"), 1)
	expect.Equal(t, seen["confirm_offer"], 1)
	expect.Equal(t, seen["renew_approval"], 2)
	for _, kind := range []core.TaskKind{command.TaskReconfirm, command.TaskRenewCheck, "review_rents", "review_law"} {
		expect.AtLeast(t, seen[kind], 1, kind)
	}
}

func TestASilentVolunteerIsAskedLastUntilTheyAnswer(t *testing.T) {
	s := newScheme(t)
	s.wait(core.OfferLasts + 1)
	fresh := s.driver("Pia Stone")
	s.place()
	all := s.suggested(core.OfferPickup)
	expect.Len(t, all, 2)
	expect.Equal(t, all[0].Offer, fresh)
	expect.Equal(t, all[1].Reasons[0], "Offer not confirmed since 1 December 2026")
	listed, err := s.store.Offers(t.Context(), volunteers.OfferFilter{OpenOnly: true})
	expect.NoError(t, err)
	expect.Len(t, listed, 2)

	pairing := s.do(volunteers.AskVolunteer{Offer: s.offer, Arrival: s.arrival}).Began[0]
	s.do(volunteers.AnswerPairing{Pairing: pairing})
	offer, err := s.store.OfferDetail(t.Context(), s.offer)
	expect.NoError(t, err)
	expect.Equal(t, offer.State, core.OfferOpen)
}

func TestHelpThatNobodyEndsFreesItsPlace(t *testing.T) {
	for _, kind := range []core.OfferKind{core.OfferBuddy, core.OfferHousing} {
		t.Run(kind.String(), func(t *testing.T) {
			s := newScheme(t)
			offer := s.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: kind, Capacity: 1, Volunteer: s.member("Pia Stone", core.RoleVolunteer)}}).Began[0]
			helps := func() {
				pairing := s.do(volunteers.AskVolunteer{Offer: offer, Arrival: s.arrival}).Began[0]
				s.do(volunteers.AnswerPairing{Pairing: pairing, Accept: true})
			}
			listed := func() volunteers.OfferRow {
				rows, err := s.store.Offers(t.Context(), volunteers.OfferFilter{Kind: &kind})
				expect.NoError(t, err)
				return rows[0]
			}
			s.place()
			helps()
			s.wait(volunteers.BuddyDays)
			expect.Equal(t, listed().State, core.OfferFull)

			s.wait(14)
			expect.Equal(t, listed().State, core.OfferLapsed)
			expect.Equal(t, listed().Taken, 0)
			s.place()
			expect.Equal(t, s.suggested(kind)[0].Reasons[0], "Offer not confirmed since 1 December 2026")
			helps()
			expect.Equal(t, listed().Taken, 1)
		})
	}
}
