package waiting_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// scheme has a lead at RA2, who is also the coordinator.
type scheme struct {
	*storetest.World
	lead *storetest.Computer
}

func sure[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func newScheme(t *testing.T) scheme {
	w := &storetest.World{T: t, Now: markettest.Start, Tick: time.Second}
	founding := markettest.Founding(core.DateOf(w.Now))
	return scheme{w, w.Add(sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: "Trial", Person: "Tom Price", Org: "RA2", Orgs: founding.Orgs, Cap: founding.Cap,
		Roles: core.RoleCoordinator | core.RoleRegistrar | core.RoleLead,
	}, w.Options()))}
}

func (s scheme) wait(days int) { s.Now = s.Now.AddDate(0, 0, days) }

// arrival records someone who lands today and needs no pickup.
func (s scheme) arrival(by *storetest.Computer) core.ID {
	facts := core.ArrivalFacts{Org: by.Org, Group: "nurse", At: core.InstantOf(s.Now)}
	return s.Do(by, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"}}).Began[0]
}

func wishes(arrival core.ID, kinds ...string) arrivals.RecordAnswers {
	return arrivals.RecordAnswers{Arrival: arrival, Texts: map[core.Field]string{core.FieldHelp: strings.Join(kinds, ",")}}
}

func (s scheme) ask(arrival core.ID, kind core.OfferKind, title string) (pairing core.ID) {
	name := fmt.Sprint("Vic Kind ", len(sure(s.lead.Members(s.T.Context()))))
	volunteer := core.PersonOf(s.Do(s.lead, members.InvitePerson{Name: name, Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
	offer := s.Do(s.lead, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: kind, Volunteer: volunteer, Capacity: 1}, Title: title}).Began[0]
	return s.Do(s.lead, volunteers.AskVolunteer{Offer: offer, Arrival: arrival}).Began[0]
}

func (s scheme) accept(pairing core.ID) {
	s.Do(s.lead, volunteers.AnswerPairing{Pairing: pairing, Accept: true})
}

func (s scheme) tasks(kind core.TaskKind) []command.Task {
	return sure(s.lead.Agenda(s.T.Context(), today.Query{Kind: kind, Limit: 9})).Tasks
}

func (s scheme) lacks() (all []arrivals.Lack) {
	for _, row := range sure(s.lead.Gaps(s.T.Context(), arrivals.GapFilter{})).Rows {
		all = append(all, slices.DeleteFunc(row.Lacks, func(l arrivals.Lack) bool { return l.Want != arrivals.WantHelp && l.Want != arrivals.WantBuddy })...)
	}
	return all
}

func (s scheme) proposed(kind core.OfferKind) []match.Line {
	p := sure(match.Read(s.T.Context(), s.lead, match.Propose, match.Choice{Kind: kind}))
	return slices.Concat(p.Matched, p.Unmatched)
}

// shows checks the gaps, and how many tasks Home has about them.
func (s scheme) shows(tasks int, gaps ...string) {
	s.T.Helper()
	var labels []string
	for _, l := range s.lacks() {
		labels = append(labels, l.Label)
	}
	expect.Equal(s.T, labels, gaps)
	expect.Len(s.T, slices.Concat(s.tasks("waiting_for_help"), s.tasks("have_they_met")), tasks)
	expect.Len(s.T, sure(s.lead.WaitingForHelp(s.T.Context(), waiting.Filter{})).People, min(len(gaps), 1))
	expect.Len(s.T, sure(s.lead.WaitingForHelp(s.T.Context(), waiting.Filter{Recent: true})).People, len(s.tasks("waiting_for_help")))
}

func TestAWishIsAGapForAYearAndOnHomeForFourWeeks(t *testing.T) {
	s := newScheme(t)
	ada := s.arrival(s.lead)
	s.Do(s.lead, wishes(ada, "mentor", "worship", "keys"))
	for _, c := range [][2]int{{27, 0}, {1, 1}, {27, 1}, {1, 0}} {
		s.wait(c[0])
		s.shows(c[1], "no mentor")
	}
	s.Do(s.lead, wishes(ada, "mentor", "worship", "bank"))
	s.shows(1, "no mentor", "no volunteer (Bank account)")
	s.Do(s.lead, arrivals.TickStep{Arrival: ada, Step: "bank", State: core.StepDone})
	s.shows(0, "no mentor")
	s.wait(guests.JourneyLasts - 56)
	s.shows(0, "no mentor")
	expect.Len(t, s.proposed(core.OfferMentor), 1)
	s.wait(1)
	s.shows(0)
	expect.Len(t, s.proposed(core.OfferMentor), 0)
}

func TestABuddyIsStillWantedAfterTwelveWeeks(t *testing.T) {
	s := newScheme(t)
	ada := s.arrival(s.lead)
	s.arrival(s.lead)
	s.Do(s.lead, arrivals.RecordAnswers{Arrival: ada, Buddy: core.WishYes})
	s.wait(100)
	s.shows(0, "no buddy")
	expect.Len(t, s.proposed(core.OfferBuddy), 1)
	j := sure(s.lead.Journey(t.Context(), ada))
	expect.Equal(t, j.Readiness(nil, core.InstantOf(s.Now))[arrivals.WantBuddy].State, arrivals.ProvisionMissing)
	s.Do(s.lead, waiting.Withdraw{Arrival: ada, Kind: core.OfferBuddy})
	s.shows(0)
}

func TestASilentMentorIsNoticedAndReplaced(t *testing.T) {
	const met, notYet, replace = 0, 1, 2
	s := newScheme(t)
	answer := func(way int) { s.Do(s.lead, s.tasks("have_they_met")[0].Ways()[way].Do) }
	ada := s.arrival(s.lead)
	s.accept(s.ask(ada, core.OfferMentor, ""))
	for _, way := range []int{notYet, replace} {
		s.wait(27)
		s.shows(0)
		s.wait(1)
		s.shows(1, "no contact with mentor")
		answer(way)
	}
	s.shows(1, "no mentor")
	second := s.ask(ada, core.OfferMentor, "")
	s.accept(second)
	s.wait(28)
	answer(met)
	s.wait(60)
	s.shows(0)
	s.Do(s.lead, volunteers.TakeBackPairing{Pairing: second})
	s.shows(1, "no mentor")
}

func TestWellbeingCoachingIsNeverFollowedUp(t *testing.T) {
	s := newScheme(t)
	ada := s.arrival(s.lead)
	s.accept(s.ask(ada, core.OfferCoach, "Wellbeing coaching"))
	s.wait(30)
	s.shows(0)
	s.Do(s.lead, wishes(ada, "coach"))
	s.shows(0, "no career coach")
	expect.Len(t, s.proposed(core.OfferCoach), 1)
}

func TestAColleagueWaitsUntilMatched(t *testing.T) {
	s := newScheme(t)
	joy := s.Do(s.lead, arrivals.RecordColleague{Personal: core.Personal{Given: "Joy", Family: "Eze"}}).Began[0]
	s.shows(1, "no mentor or coach")
	s.wait(400)
	s.shows(0, "no mentor or coach")
	expect.Len(t, s.proposed(core.OfferMentor), 1)
	expect.Len(t, s.proposed(core.OfferBuddy), 0)
	s.accept(s.ask(joy, core.OfferCoach, ""))
	s.shows(0)
	expect.Len(t, s.proposed(core.OfferMentor), 0)
	s.wait(28)
	s.shows(1, "no contact with career coach")
	expect.Contains(t, s.tasks("have_they_met")[0].Title, "Joy Eze")
}

func TestWhoSeesAWish(t *testing.T) {
	s := newScheme(t)
	count := func(on *storetest.Computer) (people, unreadable int) {
		for _, trust := range sure(on.Home(t.Context(), today.Query{Summary: true, Brief: true})).ByTrust {
			people, unreadable = people+trust.Waiting, unreadable+trust.Unreadable
		}
		return people, unreadable
	}
	joan := s.Invite(s.lead, members.InvitePerson{Name: "Joan Ede", Org: "RXX", Roles: core.RoleLead})
	stranger := s.Invite(s.lead, members.InvitePerson{Name: "Sam Reed", Org: "RA2", Roles: core.RoleLead})
	s.Do(joan, wishes(s.arrival(joan), "mentor"))
	expect.Equal(t, fmt.Sprint(count(s.lead)), "1 0")
	expect.Len(t, sure(stranger.WaitingForHelp(t.Context(), waiting.Filter{Org: "RXX"})).People, 0)

	invitation := sure(s.lead.Invite(t.Context(), members.InvitePerson{Name: "Cara Bell", Org: "RA2", Roles: core.RoleCoordinator}))
	s.Share()
	s.Online = []*storetest.Computer{stranger} // who has no key to pass on
	keyless := s.Add(sqlite.Join(t.Context(), t.TempDir(), invitation, s.Options()))
	expect.Equal(t, fmt.Sprint(count(keyless)), "0 1")
	expect.Contains(t, sure(keyless.WaitingForHelp(t.Context(), waiting.Filter{})).Doubt(), "1 person")
}

var ongoing = []core.OfferKind{core.OfferBuddy, core.OfferMentor, core.OfferCoach, core.OfferDialect}

// randomHistory gives a few people wishes, and volunteers who answer or stop.
func (s scheme) randomHistory(r *rand.Rand) (people []core.ID) {
	someWishes := func(arrival core.ID) {
		c := wishes(arrival, slices.DeleteFunc([]string{"mentor", "coach", "dialect", "bank"}, func(string) bool { return r.IntN(3) == 0 })...)
		c.Buddy = core.WishYes + core.Wish(r.IntN(2))
		s.Do(s.lead, c)
	}
	for range 3 {
		people = append(people, s.arrival(s.lead))
		someWishes(people[len(people)-1])
	}
	for range 2 + r.IntN(8) {
		who := people[r.IntN(len(people))]
		switch r.IntN(6) {
		case 0:
			someWishes(who)
		case 1:
			s.Do(s.lead, arrivals.TickStep{Arrival: who, Step: []string{"dialect", "career", "buddy_named"}[r.IntN(3)], State: core.StepDone})
		case 2:
			s.ask(who, ongoing[r.IntN(len(ongoing))], "")
		default:
			p := s.ask(who, ongoing[r.IntN(len(ongoing))], "")
			s.accept(p)
			s.wait(r.IntN(30))
			s.Do(s.lead, []command.Command{
				volunteers.LogContact{Pairing: p},
				volunteers.LogContact{Pairing: p, How: core.ContactMissed},
				volunteers.TakeBackPairing{Pairing: p},
				volunteers.StopHelping{Pairing: p},
				volunteers.FinishPairing{Pairing: p, To: core.PairingEnded},
			}[r.IntN(5)])
		}
		s.wait(r.IntN(20))
	}
	return people
}

// pages returns the help gaps, the task, the proposals and the shared reports. It also compares gaps with proposals.
func (s scheme) pages() string {
	ctx, lacks := s.T.Context(), s.lacks()
	paper := sure(sure(progress.Read(ctx, s.lead, s.Now)).BoardPaper(ctx, progress.PaperPeriod{Months: 12}))
	year := nights.Filter{From: core.DateOf(markettest.Start), To: core.DateOf(s.Now) + 1}
	all := []any{lacks, s.tasks("waiting_for_help"), paper, sure(nights.CountHelp(ctx, s.lead, year))}
	searches := sure(match.Read(ctx, s.lead, match.Searches, nil))
	for _, kind := range ongoing {
		lines := s.proposed(kind)
		needed := slices.DeleteFunc(slices.Clone(lacks), func(l arrivals.Lack) bool {
			ask, _ := l.Way.Do.(volunteers.AskVolunteer)
			return ask.Wanted != kind || slices.ContainsFunc(searches, func(x match.Search) bool {
				return x.Arrival == ask.Arrival && x.Kind == kind && x.State == bookings.CallAsking
			})
		})
		expect.Len(s.T, lines, len(needed), kind)
		all = append(all, lines)
	}
	return string(sure(json.Marshal(all)))
}

func TestAWishForWorshipChangesNothingElse(t *testing.T) {
	for seed := range expect.Rounds(100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s := newScheme(t)
			people := s.randomHistory(rand.New(rand.NewPCG(uint64(seed), 1)))
			s.Do(s.lead, arrivals.RecordNoAnswer{Arrival: people[0]}) // any command lets the searches catch up
			s.Tick = 0
			before := s.pages()
			for _, who := range people {
				s.Do(s.lead, wishes(who, append(sure(s.lead.Journey(t.Context(), who)).Answers.Help(), "worship")...))
			}
			expect.Equal(t, s.pages(), before)
		})
	}
}

func (s scheme) cautions(c command.Command) string {
	return strings.Join(caution.Load(s.T.Context(), s.lead, c).Sentences(caution.Read), " ")
}

// tourBy offers a tour for one person, by the volunteer of a pairing.
func (s scheme) tourBy(pairing core.ID) core.ID {
	volunteer := sure(s.lead.Pairings(s.T.Context(), volunteers.PairingFilter{IDPrefix: pairing.String()}))[0].VolunteerID
	return s.Do(s.lead, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Volunteer: volunteer, Capacity: 1}}).Began[0]
}

func TestAnUnsuitableVolunteerIsNotSuggestedForOtherHelp(t *testing.T) {
	for reason, suggested := range map[core.Reason]int{core.ReasonNotSuitable: 0, core.ReasonPlansChanged: 1} {
		s := newScheme(t)
		ada, at := s.arrival(s.lead), core.InstantOf(s.Now.AddDate(0, 0, 7))
		buddy := s.ask(ada, core.OfferBuddy, "")
		s.accept(buddy)
		s.Do(s.lead, volunteers.TakeBackPairing{Pairing: buddy, Reason: reason})
		byHand := volunteers.AskVolunteer{Arrival: ada, Offer: s.tourBy(buddy), At: at}
		for guest, want := range map[core.ID]int{ada: suggested, s.arrival(s.lead): 1} {
			choice := match.Choice{Kind: core.OfferTour, At: at, Arrivals: []core.ID{guest}}
			expect.Len(t, sure(match.Read(t.Context(), s.lead, match.Propose, choice)).Matched, want, reason)
		}
		expect.Equal(t, strings.Contains(s.cautions(byHand), "was cancelled"), suggested == 0)
		s.Do(s.lead, byHand)
	}
}

func TestAFullTourIsRefusedAsFull(t *testing.T) {
	s := newScheme(t)
	ask := volunteers.AskVolunteer{Arrival: s.arrival(s.lead), At: core.InstantOf(s.Now.AddDate(0, 0, 7))}
	ask.Offer = s.tourBy(s.ask(ask.Arrival, core.OfferBuddy, ""))
	s.accept(s.Do(s.lead, ask).Began[0])
	ask.Arrival = s.arrival(s.lead)
	_, err := s.lead.Do(t.Context(), ask)
	expect.Contains(t, core.Sentence(err), "is full")
}

func TestRemovingAWishSaysThatItsMatchContinues(t *testing.T) {
	s := newScheme(t)
	ada := s.arrival(s.lead)
	s.Do(s.lead, wishes(ada, "mentor", "bank"))
	for kind, remove := range map[core.OfferKind]command.Command{
		core.OfferBuddy: arrivals.RecordAnswers{Arrival: ada, Buddy: core.WishNo}, core.OfferMentor: wishes(ada, "bank"),
	} {
		pairing := s.ask(ada, kind, "")
		s.accept(pairing)
		expect.Contains(t, s.cautions(remove), "pair take-back "+pairing.String()[:8])
		expect.Equal(t, s.cautions(wishes(ada, "mentor")), "")
		expect.Equal(t, s.cautions(arrivals.RecordAnswers{Arrival: ada, Buddy: core.WishYes}), "")
		s.Do(s.lead, volunteers.TakeBackPairing{Pairing: pairing})
		expect.Equal(t, s.cautions(remove), "")
	}
}

func TestACoordinatorDoesNotCountAWishThatMayBeTickedInPrivate(t *testing.T) {
	for step, forLead := range map[string]int{"career": 0, "worship": 1, "wellbeing": 1} {
		s := newScheme(t)
		joan := s.Invite(s.lead, members.InvitePerson{Name: "Joan Ede", Org: "RXX", Roles: core.RoleLead})
		ada := s.arrival(joan)
		s.Do(joan, wishes(ada, "coach", "worship"))
		s.Do(joan, arrivals.TickStep{Arrival: ada, Step: step, State: core.StepDone})
		expect.Len(t, sure(joan.WaitingForHelp(t.Context(), waiting.Filter{})).People, forLead)
		expect.Equal(t, sure(s.lead.WaitingForHelp(t.Context(), waiting.Filter{})), waiting.List{Unreadable: map[string]int{"RXX": 1}})
		expect.Len(t, s.proposed(core.OfferCoach), 0)
	}
}
