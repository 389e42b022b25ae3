package demo

import (
	"errors"
	"time"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
)

// matchingOffers gives a lead a choice of buddies, drivers and mentors, and covers the other kinds of help.
func matchingOffers() []demoOffer {
	const day = -36
	guildford := []string{"GU1", "GU2"}
	return []demoOffer{
		{key: "megan", volunteer: founderName, org: "RA2", day: -58, kind: marketplace.OfferBuddy, capacity: 2, title: "Coffee after your shift", outcodes: guildford},
		{key: "bindu", volunteer: "Bindu Mathai", org: "RA2", day: day, kind: marketplace.OfferBuddy, capacity: 3, title: "A buddy from Kerala", note: "I came from Kochi in 2019.", languages: []string{"ml", "ta"}, outcodes: guildford},
		{key: "emeka", volunteer: "Emeka Nwosu", org: "RA2", day: day, kind: marketplace.OfferBuddy, capacity: 3, title: "A buddy from Enugu", languages: []string{"ig"}, outcodes: guildford},
		{key: "estate", volunteer: "Graham Tull", org: "RA2", day: day, kind: marketplace.OfferPickup, capacity: 4, title: "Heathrow pickups in an estate car", airports: []string{"LHR"}},
		{key: "hatchback", volunteer: "Emeka Nwosu", org: "RA2", day: day, kind: marketplace.OfferPickup, capacity: 2, title: "Heathrow pickups for 1 or 2 people", airports: []string{"LHR"}},
		{key: "sister", volunteer: "Abigail Nkosi", org: "RA2", day: day, kind: marketplace.OfferMentor, capacity: 2, title: "Mentoring for your first band 6 post"},
		{key: "ni", volunteer: "Daniel Osei", org: "RA2", day: day, kind: marketplace.OfferNI, capacity: 3, title: "Help applying for your National Insurance number"},
		{key: "shopping", volunteer: "Bindu Mathai", org: "RA2", day: day, kind: marketplace.OfferShopping, capacity: 3, title: "Help with your first food shop", outcodes: guildford},
		{key: "family", volunteer: "Carol Deakin", org: "RA2", day: day, kind: marketplace.OfferFamily, capacity: 2, title: "Support for partners and children"},
		{key: "keys", volunteer: "Graham Tull", org: "RA2", day: day, kind: marketplace.OfferKeys, capacity: 2, title: "Key handover and a meal on your first evening", outcodes: guildford},
		{key: "kit", volunteer: "Ruth Hanley", org: "RTP", day: day, kind: marketplace.OfferKit, capacity: 4, title: "Bedding, pans and a plug adaptor"},
		{key: "exam", volunteer: "Marites Villanueva", org: "RTP", day: day, kind: marketplace.OfferExam, capacity: 2, title: "OSCE practice on Thursday evenings"},
	}
}

// matching schedules volunteers' profiles, searches at each stage, and people who are still to be matched.
func (s *stage) matching(offers map[string]marketplace.ID) {
	s.profiles()
	s.sundayLanding(offers)
	s.founderActs(-30, 9, func() marketplace.Command {
		return marketplace.RecordColleague{
			Site: "RA201", Group: "nurse", Languages: []string{"sn"}, Manager: "Claire Denholm", ContactBy: "Email",
			MatchBy:  marketplace.MatchByOrigin,
			Personal: marketplace.Personal{Given: "Chipo", Family: "Marufu", Email: "chipo.marufu@example.org"},
		}
	}, func(id marketplace.ID) { s.arrivals["Chipo Marufu"] = id })

	const yes = marketplace.PairingAccepted
	unhappy := &demoPairing{offer: "emeka", guest: "Ifeoma Okeke", asked: -8, answer: yes, contacts: []int{-2}}
	s.pair(unhappy, offers)
	s.founderActs(-2, 18, func() marketplace.Command { return marketplace.NoteWishToMove{Pairing: unhappy.pairing} }, nil)
	s.pair(&demoPairing{offer: "sister", guest: "Chipo Marufu", asked: -28, answer: yes, contacts: []int{-18, -4}}, offers)
	s.pair(&demoPairing{offer: "megan", guest: "Kareena Joseph", asked: -26, answer: yes, contacts: []int{-20, -12, -5}}, offers)

	// search asks in turn, and returns where the first request's id will be.
	search := func(day int, guest string, kind marketplace.OfferKind, keys ...string) *marketplace.ID {
		var first marketplace.ID
		s.on(day, 15, func() (refused error) {
			request := match.Request{Need: match.Need{Arrival: s.arrivals[guest], Kind: kind}}
			for _, key := range keys {
				request.Offers = append(request.Offers, offers[key])
			}
			_, err := s.founder.store.Do(s.ctx, match.AskInTurn{
				Requests: []match.Request{request},
				Each:     func(_ int, pairing marketplace.ID, err error) { first, refused = pairing, err },
			})
			return errors.Join(refused, err)
		})
		return &first
	}
	movedOn := search(-2, "Rosalie Tan", marketplace.OfferBuddy, "joan", "abigail", "emeka")
	ranOut := search(-2, "Harpreet Sandhu", marketplace.OfferFamily, "family")
	for _, declined := range []*marketplace.ID{movedOn, ranOut} {
		s.founderActs(-1, 12, func() marketplace.Command { return marketplace.AnswerPairing{Pairing: *declined} }, nil)
	}
	accepted := search(-2, "Meera Krishnan", marketplace.OfferBuddy, "bindu", "abigail")
	s.founderActs(-1, 12, func() marketplace.Command {
		return marketplace.AcceptPairing{Pairing: *accepted, Phone: "07700 900810"}
	}, nil)
}

func (s *stage) profiles() {
	for _, v := range []struct {
		name    string
		profile marketplace.VolunteerProfile
	}{
		{founderName, marketplace.VolunteerProfile{Limit: 4, Site: "RA201", Away: []marketplace.Range{{From: s.date(28), To: s.date(36)}}}},
		{"Bindu Mathai", marketplace.VolunteerProfile{Limit: 3, Group: "nurse", Site: "RA201", FromAbroad: true}},
		{"Emeka Nwosu", marketplace.VolunteerProfile{Limit: 4, Group: "doctor", Site: "RA201", FromAbroad: true}},
		{"Abigail Nkosi", marketplace.VolunteerProfile{Limit: 3, Group: "nurse", Site: "RA201", FromAbroad: true}},
		{"Marites Villanueva", marketplace.VolunteerProfile{Limit: 3, Group: "nurse", Site: "RTP04", FromAbroad: true}},
	} {
		s.founderActs(-35, 19, func() marketplace.Command {
			return marketplace.DescribeVolunteer{Person: s.persons[v.name], Profile: v.profile}
		}, nil)
	}
}

// sundayLanding has someone land at Gatwick on a Sunday, which the only driver has just given up.
func (s *stage) sundayLanding(offers map[string]marketplace.ID) {
	const mondayToSaturday = 1<<6 - 1
	sunday := 49 + int(time.Sunday-s.today.Time().Weekday())
	s.founderActs(-1, 9, func() marketplace.Command {
		return marketplace.RecordArrival{
			Facts: marketplace.ArrivalFacts{
				Org: founderOrg, Site: "RA201", Group: "nurse", Route: abroad, At: marketplace.InstantOf(s.time(sunday, 11)),
				Airport: "LGW", Nights: 42, Budget: 12000, Languages: []string{"ml"},
			},
			Personal: marketplace.Personal{Given: "Tincy", Family: "Kurian", Email: "tincy.kurian@example.org", Flight: "ZZ 411"},
		}
	}, func(id marketplace.ID) { s.arrivals["Tincy Kurian"] = id })
	s.founderActs(-1, 12, func() marketplace.Command {
		return marketplace.RecordAnswers{Arrival: s.arrivals["Tincy Kurian"], Buddy: marketplace.WishYes, Texts: map[marketplace.Field]string{
			marketplace.FieldMatchBy: byLanguageAndOrigin,
		}}
	}, nil)
	s.founderActs(-1, 12, func() marketplace.Command { return changeDays{offers["gatwick"], mondayToSaturday} }, nil)
}

const byLanguageAndOrigin = marketplace.MatchByLanguage + "," + marketplace.MatchByOrigin

// changeDays changes the days of an offer and keeps the rest.
type changeDays struct {
	offer marketplace.ID
	days  marketplace.Weekdays
}

func (c changeDays) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	o, err := v.Offer(c.offer)
	if err != nil {
		return nil, err
	}
	change := marketplace.ChangeOffer{Offer: o.ID, Facts: o.Facts}
	change.Facts.Days = c.days
	return change.Decide(v)
}
