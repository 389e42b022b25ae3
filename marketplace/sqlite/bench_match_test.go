package sqlite_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
)

// BenchmarkMatch proposes for 240 arrivals on 120 flights. Each of 1,000 volunteers has a profile and both kinds of offer.
func BenchmarkMatch(b *testing.B) {
	s, c := found(b)
	kinds, airports, languages := []m.OfferKind{m.OfferBuddy, m.OfferPickup}, []string{"LHR", "LGW"}, []string{"ml", "yo", "tl", "hi", "ta"}
	var people, offers, arrivals, wishes m.Batch
	for i := range 1000 {
		people.Commands = append(people.Commands, m.InvitePerson{Name: fmt.Sprint("Volunteer ", i), Org: "RA2", Roles: m.RoleVolunteer})
	}
	for i, ref := range do(b, s, people).Refs {
		person, profile := m.PersonOf(ref), m.VolunteerProfile{Limit: 1 + i%3, FromAbroad: i%7 < 3}
		offers.Commands = append(offers.Commands, m.DescribeVolunteer{Person: person, Profile: profile})
		for _, kind := range kinds {
			offers.Commands = append(offers.Commands, m.MakeOffer{Facts: m.OfferFacts{
				Kind: kind, Volunteer: person, Capacity: 1 + i%4, Languages: languages[i%5:][:1], Outcodes: []string{fmt.Sprint("GU", 1+i%9)},
			}})
		}
	}
	do(b, s, offers)
	for i := range 240 {
		arrivals.Commands = append(arrivals.Commands, m.RecordArrival{Personal: m.Personal{Given: fmt.Sprint("Nurse ", i)}, Facts: m.ArrivalFacts{
			Group: "nurse", Site: "RA201", At: m.InstantOf(c.now.AddDate(0, 0, 20+i/4)), Airport: airports[i%2], Languages: languages[i%5:][:1],
		}})
	}
	for _, id := range do(b, s, arrivals).Began[:120] {
		wishes.Commands = append(wishes.Commands, m.RecordAnswers{Arrival: id, Texts: map[m.Field]string{m.FieldMatchBy: "language,abroad"}})
	}
	do(b, s, wishes)
	for _, kind := range kinds {
		b.Run(kind.String(), func(b *testing.B) {
			for b.Loop() {
				expect.Len(b, sure(match.Read(b.Context(), s, match.Propose, match.Choice{Kind: kind})).Matched, 240)
			}
		})
	}
}
