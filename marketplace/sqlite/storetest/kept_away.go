package storetest

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// KeptAway is a guest who lands tomorrow, and Hana, who is about to be stopped. Each person has their own store.
type KeptAway struct {
	T                                    *testing.T
	Clock                                *Clock
	Coordinator, Lead, Hana, NewHost     *sqlite.Store
	Everyone                             []*sqlite.Store
	Guest, NewRoom, NewBooking, WithHana core.ID
	Dates                                core.Range
}

// The guest's details after the stop.
const (
	ChangedPhone   = "07700 900999"
	ChangedFlight  = "VS999"
	ChangedAddress = "4 Invented Road"
	HostsMessage   = "The key is under the pot."
)

// NewKeptAway returns a copy of the scheme for one test. Hana has these roles.
func NewKeptAway(t *testing.T, roles core.Roles) *KeptAway {
	t.Helper()
	k := &KeptAway{T: t}
	SetUpOnce(t, "keeping "+roles.String(), func() {
		k.Coordinator, k.Clock = Found(t, CapForEngland(t))
		k.Lead, k.Hana, k.NewHost = k.Join("Lea Lead", core.RoleLead), k.Join("Hana Host", roles), k.Join("Nora Field", core.RoleHost)
		k.NewRoom = AddRoomAt(t, k.NewHost, k.Clock, 1, ChangedAddress)
		k.RecordGuest(k.Lead)
		k.Dates = core.Range{From: core.DateOf(k.Clock.Time) + 1, To: core.DateOf(k.Clock.Time) + 29}
	}, &k.Clock, &k.Coordinator, &k.Lead, &k.Hana, &k.NewHost, &k.NewRoom, &k.Guest, &k.Dates)
	k.Everyone = []*sqlite.Store{k.Lead, k.Hana, k.NewHost}
	return k
}

// RecordGuest has a lead record the guest.
func (k *KeptAway) RecordGuest(lead *sqlite.Store) {
	k.Guest = k.Do(lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.Clock.Time.AddDate(0, 0, 1)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Ada", Family: "Guest", Phone: "07700 900201", Flight: "BA100"},
	})
}

// Join invites someone to the guest's trust, and returns their store.
func (k *KeptAway) Join(name string, roles core.Roles) *sqlite.Store {
	return k.Add(Invite(k.T, k.Coordinator, k.Clock, k.T.TempDir(), name, "RXX", roles))
}

// Add includes a store in all sharing from now on.
func (k *KeptAway) Add(s *sqlite.Store) *sqlite.Store {
	k.Everyone = append(k.Everyone, s)
	k.Share()
	return s
}

// Share brings every store up to date, through the coordinator's.
func (k *KeptAway) Share() {
	for first, carried := true, 1; carried > 0; first = false {
		carried = 0
		for _, s := range k.Everyone {
			// The first round also prompts the duties that time has made due.
			if first || lacksEntries(k.T, s, k.Coordinator) {
				carried += Carry(k.T, k.Coordinator, s).Entries + Carry(k.T, s, k.Coordinator).Entries
			}
		}
	}
}

// Do runs a command, shares it and returns the ID of what it began. It makes a request even if that could be traced,
// because the masks must still hide one.
func (k *KeptAway) Do(s *sqlite.Store, c command.Command) core.ID {
	k.T.Helper()
	defer k.Share()
	r, err := s.Do(k.T.Context(), c)
	if _, traceable := errors.AsType[bookings.TraceError](err); traceable {
		r, err = s.Do(k.T.Context(), DespiteStop(c))
	}
	expect.NoError(k.T, err, c)
	return r.Began[0]
}

// DespiteStop returns a request as a lead makes it who has not heard of a stop, or has an earlier version.
func DespiteStop(c command.Command) command.Command { return despiteStop{c} }

type (
	despiteStop    struct{ command.Command }
	untracedView   struct{ command.View }
	untracedIndex  struct{ command.Index }
	untracedGuards struct{ command.Safeguards }
)

func (c despiteStop) Decide(v command.View) ([]core.Draft, error) {
	return c.Command.Decide(untracedView{v})
}
func (v untracedView) Unwrap() command.View            { return v.View }
func (v untracedView) Index() command.Index            { return untracedIndex{v.View.Index()} }
func (x untracedIndex) Safeguards() command.Safeguards { return untracedGuards{x.Index.Safeguards()} }

func (untracedGuards) Traceable(command.View, core.ID) (bool, error) { return false, nil }

// Person returns the user of a store.
func (k *KeptAway) Person(s *sqlite.Store) core.ID { return Must(s.Me(k.T.Context())).Person }

// Book confirms a room for the guest and her dates.
func (k *KeptAway) Book(host *sqlite.Store, room core.ID) core.ID {
	k.Share()
	id := k.Do(k.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{k.Guest}, Dates: k.Dates})
	k.Do(host, bookings.AcceptBooking{Booking: id})
	k.Do(k.Lead, bookings.ConfirmBooking{Booking: id})
	return id
}

// BookWithHana books the guest into a new room of Hana's.
func (k *KeptAway) BookWithHana() { k.WithHana = k.Book(k.Hana, AddRoom(k.T, k.Hana, k.Clock, 0)) }

// MatchWithHana matches the guest with Hana as a volunteer.
func (k *KeptAway) MatchWithHana(kind core.OfferKind) {
	offer := k.Do(k.Hana, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: kind, Capacity: 1}})
	k.WithHana = k.Do(k.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})
	k.Do(k.Hana, volunteers.AcceptPairing{Pairing: k.WithHana})
}

// NameHana gives Hana a role in the guest's team.
func (k *KeptAway) NameHana(role core.TeamRole) {
	k.Do(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: role, Person: k.Person(k.Hana)})
}

// StopHana has the lead stop Hana's placements.
func (k *KeptAway) StopHana() { k.Do(k.Lead, safety.StopPlacements{Subject: k.Person(k.Hana)}) }

// ChangeEverything gives the guest another flight, phone number and room, and a message from its host.
func (k *KeptAway) ChangeEverything() {
	facts := core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(k.Clock.Time.AddDate(0, 0, 1)) + 7200, Airport: "LGW", Nights: 28}
	k.Do(k.Lead, arrivals.ChangeArrival{
		Arrival: k.Guest, Facts: facts, Personal: &core.Personal{Given: "Ada", Family: "Guest", Phone: ChangedPhone, Flight: ChangedFlight},
	})
	k.NewBooking = k.Book(k.NewHost, k.NewRoom)
	k.Do(k.NewHost, bookings.WriteLetter{About: k.NewBooking, Text: HostsMessage})
}

// Pages returns what the queries about guests answer. A refusal is an answer, and a failure is not.
func (k *KeptAway) Pages(s *sqlite.Store) string {
	k.T.Helper()
	var text strings.Builder
	show := func(answer any, err error) {
		k.T.Helper()
		if code := core.CodeOf(err); code != core.NotAllowed && code != core.NotFound {
			expect.NoError(k.T, err)
			fmt.Fprintf(&text, "%+v\n", answer)
		}
	}
	ctx := k.T.Context()
	for _, task := range Must(s.Agenda(ctx, today.Query{Every: true, Limit: 100, Summary: true, Journeys: true})).Tasks {
		fmt.Fprintln(&text, task.Title, task.Detail, task.Also, task.Why)
	}
	show(s.Arrivals(ctx, guests.ArrivalFilter{Text: "Ada"}))
	show(s.ArrivalDetail(ctx, k.Guest))
	show(s.KnownArrivals(ctx))
	show(s.Bookings(ctx, bookings.BookingFilter{Text: "Ada"}))
	show(s.Pairings(ctx, volunteers.PairingFilter{}))
	show(s.Plan(ctx, k.WithHana))
	show(s.Gaps(ctx, arrivals.GapFilter{}))
	show(s.WaitingForHelp(ctx, waiting.Filter{}))
	show(s.Roster(ctx, roster.Filter{Group: roster.Landing, Closed: true, First: 500, Private: true}))
	show(s.OutsideStays(ctx, roster.OutsideFilter{Nights: k.Dates}))
	show(s.Overview(ctx, today.OverviewFilter{}))
	show(s.BedShortages(ctx))
	show(s.Calls(ctx))
	show(s.BookingDetail(ctx, k.NewBooking))
	show(s.Thread(ctx, k.NewBooking))
	return pointers.ReplaceAllString(text.String(), "")
}

var pointers = regexp.MustCompile(`0x[0-9a-f]+`)

// WantNone expects a text to contain none of the values.
func (k *KeptAway) WantNone(where, text string, values ...string) {
	k.T.Helper()
	for _, value := range values {
		expect.Equal(k.T, strings.Contains(text, value), false, where, value)
	}
}

// WantAll expects a text to contain all the values.
func (k *KeptAway) WantAll(where, text string, values ...string) {
	k.T.Helper()
	for _, value := range values {
		expect.Equal(k.T, strings.Contains(text, value), true, where, value, text)
	}
}

// WantRefused expects a command to fail with these words.
func (k *KeptAway) WantRefused(s *sqlite.Store, c command.Command, words string) {
	k.T.Helper()
	_, err := s.Do(k.T.Context(), c)
	if err == nil {
		k.T.Fatalf("%T is not refused", c)
	}
	k.WantAll("the refusal", err.Error(), words)
}

// MoveIn records, 3 days later, that the guest moved in with Hana on her first night.
func (k *KeptAway) MoveIn() {
	k.Clock.SetDay(k.Dates.From + 3)
	k.Do(k.Lead, bookings.MarkArrived{Booking: k.WithHana, On: k.Dates.From})
}

// HasTask reports whether someone has a task of a kind.
func (k *KeptAway) HasTask(s *sqlite.Store, kind core.TaskKind) bool {
	return Must(s.Agenda(k.T.Context(), today.Query{Kind: kind, Limit: 10})).TotalTasks > 0
}

// NewLedByHana has Hana as the guest's named lead and her host.
func NewLedByHana(t *testing.T) *KeptAway {
	t.Helper()
	k := NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.Do(k.Hana, amend.SetContact{Phone: new("07700 900555")})
	k.NameHana(core.TeamLead)
	k.BookWithHana()
	return k
}

// SecondRecord records another arrival with the guest's family name and landing.
func (k *KeptAway) SecondRecord(given string) core.ID {
	return k.Do(k.Lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.Clock.Time.AddDate(0, 0, 1)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: given, Family: "Guest"},
	})
}
