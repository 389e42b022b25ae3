package demo

import (
	"errors"
	"time"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// matchingOffers gives a lead a choice of buddies, drivers and mentors, and covers the other kinds of help.
func matchingOffers() []demoOffer {
	const day = -36
	guildford := []string{"GU1", "GU2"}
	return []demoOffer{
		{key: "megan", volunteer: founderName, org: "RA2", day: -58, kind: core.OfferBuddy, capacity: 2, title: "Coffee after your shift", outcodes: guildford},
		{key: "bindu", volunteer: "Bindu Mathai", org: "RA2", day: day, kind: core.OfferBuddy, capacity: 3, title: "A buddy from Kerala", note: "I came from Kochi in 2019.", languages: []string{"ml", "ta"}, outcodes: guildford},
		{key: "emeka", volunteer: "Emeka Nwosu", org: "RA2", day: day, kind: core.OfferBuddy, capacity: 3, title: "A buddy from Enugu", languages: []string{"ig"}, outcodes: guildford},
		{key: "estate", volunteer: "Graham Tull", org: "RA2", day: day, kind: core.OfferPickup, capacity: 4, title: "Heathrow pickups in an estate car", airports: []string{"LHR"}},
		{key: "hatchback", volunteer: "Emeka Nwosu", org: "RA2", day: day, kind: core.OfferPickup, capacity: 2, title: "Heathrow pickups for 1 or 2 people", airports: []string{"LHR"}},
		{key: "sister", volunteer: "Abigail Nkosi", org: "RA2", day: day, kind: core.OfferMentor, capacity: 2, title: "Mentoring for your first band 6 post"},
		{key: "ni", volunteer: "Daniel Osei", org: "RA2", day: day, kind: core.OfferNI, capacity: 3, title: "Help applying for your National Insurance number"},
		{key: "shopping", volunteer: "Bindu Mathai", org: "RA2", day: day, kind: core.OfferShopping, capacity: 3, title: "Help with your first food shop", outcodes: guildford},
		{key: "family", volunteer: "Carol Deakin", org: "RA2", day: day, kind: core.OfferFamily, capacity: 2, title: "Support for partners and children"},
		{key: "keys", volunteer: "Graham Tull", org: "RA2", day: day, kind: core.OfferKeys, capacity: 2, title: "Key handover and a meal on your first evening", outcodes: guildford},
		{key: "kit", volunteer: "Ruth Hanley", org: "RTP", day: day, kind: core.OfferKit, capacity: 4, title: "Bedding, pans and a plug adaptor"},
		{key: "exam", volunteer: "Marites Villanueva", org: "RTP", day: day, kind: core.OfferExam, capacity: 2, title: "OSCE practice on Thursday evenings"},
	}
}

// matching schedules volunteers' profiles, searches at each stage, and people who are still to be matched.
func (s *stage) matching(offers map[string]core.ID) {
	s.profiles()
	s.sundayLanding(offers)
	s.founderActs(-30, 9, func() command.Command {
		return arrivals.RecordColleague{
			Site: "RA201", Group: "nurse", Languages: []string{"sn"}, Manager: "Claire Denholm", ContactBy: "Email",
			MatchBy:  guests.MatchByOrigin,
			Personal: core.Personal{Given: "Chipo", Family: "Marufu", Email: "chipo.marufu@example.org"},
		}
	}, func(id core.ID) { s.arrivals["Chipo Marufu"] = id })

	const yes = core.PairingAccepted
	unhappy := &demoPairing{offer: "emeka", guest: "Ifeoma Okeke", asked: -8, answer: yes, contacts: []int{-2}}
	s.pair(unhappy, offers)
	s.founderActs(-2, 18, func() command.Command { return volunteers.NoteWishToMove{Pairing: unhappy.pairing} }, nil)
	s.pair(&demoPairing{offer: "sister", guest: "Chipo Marufu", asked: -28, answer: yes, contacts: []int{-18, -4}}, offers)
	s.pair(&demoPairing{offer: "megan", guest: "Kareena Joseph", asked: -26, answer: yes, contacts: []int{-20, -12, -5}}, offers)

	// search asks in turn, and returns where the first request's id will be.
	search := func(day int, guest string, kind core.OfferKind, keys ...string) *core.ID {
		var first core.ID
		s.on(day, 15, func() (refused error) {
			request := match.Request{Need: match.Need{Arrival: s.arrivals[guest], Kind: kind}}
			for _, key := range keys {
				request.Offers = append(request.Offers, offers[key])
			}
			_, err := s.founder.store.Do(s.ctx, match.AskInTurn{
				Requests: []match.Request{request},
				Each:     func(_ int, pairing core.ID, err error) { first, refused = pairing, err },
			})
			return errors.Join(refused, err)
		})
		return &first
	}
	movedOn := search(-2, "Rosalie Tan", core.OfferBuddy, "joan", "abigail", "emeka")
	ranOut := search(-2, "Harpreet Sandhu", core.OfferFamily, "family")
	for _, declined := range []*core.ID{movedOn, ranOut} {
		s.founderActs(-1, 12, func() command.Command { return volunteers.AnswerPairing{Pairing: *declined} }, nil)
	}
	accepted := search(-2, "Meera Krishnan", core.OfferBuddy, "bindu", "abigail")
	s.founderActs(-1, 12, func() command.Command {
		return volunteers.AcceptPairing{Pairing: *accepted, Phone: "07700 900810"}
	}, nil)
}

func (s *stage) profiles() {
	for _, v := range []struct {
		name    string
		profile volunteers.VolunteerProfile
	}{
		{founderName, volunteers.VolunteerProfile{Limit: 4, Site: "RA201", Away: []core.Range{{From: s.date(28), To: s.date(36)}}}},
		{"Bindu Mathai", volunteers.VolunteerProfile{Limit: 3, Group: "nurse", Site: "RA201", FromAbroad: true}},
		{"Emeka Nwosu", volunteers.VolunteerProfile{Limit: 4, Group: "doctor", Site: "RA201", FromAbroad: true}},
		{"Abigail Nkosi", volunteers.VolunteerProfile{Limit: 3, Group: "nurse", Site: "RA201", FromAbroad: true}},
		{"Marites Villanueva", volunteers.VolunteerProfile{Limit: 3, Group: "nurse", Site: "RTP04", FromAbroad: true}},
	} {
		s.founderActs(-35, 19, func() command.Command {
			return volunteers.DescribeVolunteer{Person: s.persons[v.name], Profile: v.profile}
		}, nil)
	}
}

// sundayLanding has someone land at Gatwick on a Sunday, which the only driver has just given up.
func (s *stage) sundayLanding(offers map[string]core.ID) {
	const mondayToSaturday = 1<<6 - 1
	sunday := 49 + int(time.Sunday-s.today.Time().Weekday())
	s.founderActs(-1, 9, func() command.Command {
		return arrivals.RecordArrival{
			Facts: core.ArrivalFacts{
				Org: founderOrg, Site: "RA201", Group: "nurse", Route: abroad, At: core.InstantOf(s.time(sunday, 11)),
				Airport: "LGW", Nights: 42, Budget: 12000, Languages: []string{"ml"},
			},
			Personal: core.Personal{Given: "Tincy", Family: "Kurian", Email: "tincy.kurian@example.org", Flight: "ZZ 411"},
		}
	}, func(id core.ID) { s.arrivals["Tincy Kurian"] = id })
	s.founderActs(-1, 12, func() command.Command {
		return arrivals.RecordAnswers{Arrival: s.arrivals["Tincy Kurian"], Buddy: core.WishYes, Texts: map[core.Field]string{
			core.FieldMatchBy: byLanguageAndOrigin,
		}}
	}, nil)
	s.founderActs(-1, 12, func() command.Command { return changeDays{offers["gatwick"], mondayToSaturday} }, nil)
}

const byLanguageAndOrigin = guests.MatchByLanguage + "," + guests.MatchByOrigin

// changeDays changes the days of an offer and keeps the rest.
type changeDays struct {
	offer core.ID
	days  core.Weekdays
}

func (c changeDays) Decide(v command.View) ([]core.Draft, error) {
	o, err := v.Offer(c.offer)
	if err != nil {
		return nil, err
	}
	change := volunteers.ChangeOffer{Offer: o.ID, Facts: o.Facts}
	change.Facts.Days = c.days
	return change.Decide(v)
}
