package leaver_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// scheme adds Sue, a second lead at Bob's trust, and Hana, who hosts and meets Bob's arrival in 2 months.
type scheme struct {
	*world
	sue, hana                          *computer
	guest, booking, pickup, trustsRoom core.ID
}

func sure[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func newScheme(t *testing.T) *scheme {
	w := &scheme{world: newWorld(t)}
	w.sue, w.hana = w.join("Sue Marsh", "RTP", core.RoleLead), w.join("Hana Holt", "RTP", core.RoleHost|core.RoleVolunteer)
	w.guest, w.trustsRoom = w.arrival("Anju"), w.room(w.bob, true)
	from := core.DateOf(w.Now.AddDate(0, 2, 0))
	w.booking = w.Do(w.bob, bookings.RequestBooking{Room: w.room(w.hana, false), Arrivals: []core.ID{w.guest}, Dates: core.Range{From: from, To: from + 28}}).Began[0]
	offer := w.Do(w.hana, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1, Airports: []string{"LHR"}}}).Began[0]
	w.pickup = w.Do(w.bob, volunteers.AskVolunteer{Offer: offer, Arrival: w.guest}).Began[0]
	w.Do(w.hana, command.Batch{Commands: []command.Command{bookings.AcceptBooking{Booking: w.booking}, volunteers.AcceptPairing{Pairing: w.pickup}}})
	w.Do(w.bob, bookings.ConfirmBooking{Booking: w.booking})
	w.Do(w.bob, arrivals.NameTeam{Arrival: w.guest, Role: core.TeamPastoral, Person: w.bob.Person})
	return w
}

func (w *world) room(on *computer, ofTrust bool) core.ID {
	today := core.DateOf(w.Now)
	facts := core.RoomFacts{
		Home: w.Do(on, rooms.AddHome{OfOrganisation: ofTrust, LodgerLimit: 2, Address: "1 Mill Lane"}).Began[0], Outcode: "GU2", Area: "Guildford",
		Cell: core.Cell{Lat: 5124, Lon: -60}, Bed: core.BedDouble, Bathroom: core.BathroomShared, Shared: core.SharedYes, Guests: 1, Guards: core.Furnished,
	}
	if ofTrust {
		facts.Supply = core.SupplyTrust
	}
	return w.Do(on, rooms.ListRoom{
		Facts: facts, Words: rooms.RoomWords{Title: "Quiet room"}, Week: 10000, Live: true,
		Safety: rooms.RoomSafety{VouchedBy: "Ann", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today},
	}).Began[0]
}

// off stops a computer from sharing, and returns the function that starts it again.
func (w *world) off(c *computer) func() {
	w.Online = slices.DeleteFunc(w.Online, func(o *computer) bool { return o == c })
	return func() {
		w.Online = append(w.Online, c)
		w.Share()
	}
}

func (w *world) plan(on *computer, c leaver.Leave) string {
	p := sure(safety.Read(w.T.Context(), on, leaver.PlanOf, c))
	return strings.Join(append(p.Steps, p.Warnings...), "\n")
}

func (w *world) news(on *computer) (said string) {
	for _, t := range sure(on.Today(w.T.Context())).Tasks {
		if t.Kind == "colleague_left" {
			said += t.Title + ". " + t.Detail
		}
	}
	return said
}

func (w *world) refuses(on *computer, c leaver.Leave, words string) {
	w.T.Helper()
	_, err := on.Do(w.T.Context(), c)
	contains(w.T, core.Sentence(err), words)
}

func (w *scheme) team() string {
	team := sure(w.ann.Journey(w.T.Context(), w.guest)).Team
	return fmt.Sprint(team[core.TeamLead].Name, "|", team[core.TeamLead].Contact, "|", team[core.TeamPastoral].Name)
}

func TestALeadLeaves(t *testing.T) {
	for name, remover := range map[string]func(*scheme) *computer{
		"by a coordinator": func(w *scheme) *computer { return w.ann },
		"by a registrar":   func(w *scheme) *computer { return w.reg },
	} {
		t.Run(name, func(t *testing.T) {
			w, ctx := newScheme(t), t.Context()
			w.Do(w.bob, new(sure(w.bob.Journey(ctx, w.guest))).Tick(core.StepPack, core.StepDone, 0))
			w.Do(w.bob, progress.MakePledge{Org: "RTP", Text: "We will meet everyone", Due: core.DateOf(w.Now) + 30})
			sure(w.ann.Invite(ctx, members.InvitePerson{Person: w.bob.Person}))
			w.Share()
			by, leave := remover(w), leaver.Leave{Person: w.bob.Person, Successor: w.sue.Person, Phone: "01632 960001"}
			plan := w.plan(by, leave)
			t.Log(plan)
			contains(t, plan, "remove 1 computer", "withdraw 1 unused invitation", "Sue Marsh will be responsible", "1 room calendar", "1 open pledge")
			expect.Equal(t, strings.Contains(plan, "1 arrival"), by == w.ann)
			w.Do(by, leave)

			expect.Equal(t, w.team(), "Sue Marsh|01632 960001|Sue Marsh")
			contains(t, new(sure(w.sue.Journey(ctx, w.guest))).Step(core.StepPack).Changed, "the people supporting them have changed")
			expect.Equal(t, sure(w.hana.BookingDetail(ctx, w.booking)).LeadName, "Sue Marsh")
			expect.Equal(t, sure(w.hana.Pairings(ctx, volunteers.PairingFilter{}))[0].Lead, "Sue Marsh")
			expect.Equal(t, sure(w.sue.RoomDetail(ctx, w.trustsRoom)).KeptHere, true)
			expect.Equal(t, sure(w.sue.ProgressFacts(ctx)).Pledges[0].Owner, w.sue.Person)
			contains(t, w.news(w.hana), "Bob Okafor has left", "contact Sue Marsh on 01632 960001")
			contains(t, w.news(w.sue), "You have taken over from Bob Okafor", "1 more arrival", "2 requests and bookings that Bob Okafor made")
			expect.Equal(t, w.news(w.ann)+w.news(w.reg), "")
			contains(t, fmt.Sprint(sure(accesslog.Read(ctx, w.ann))), "Recorded that they have left, and handed their work to Sue Marsh")

			w.Do(w.hana, accesslog.MarkRead{Changes: []core.Ref{sure(safety.ReadAll(ctx, w.hana, leaver.NewsFor))[0].Ref}})
			expect.Equal(t, w.news(w.hana), "")
			expect.Equal(t, w.plan(by, leave), "")
			expect.Len(t, w.Do(by, leave).Refs, 0)
			w.refuses(by, leaver.Leave{Person: w.bob.Person, Successor: w.ann.Person}, "Sue Marsh has already taken over")
		})
	}
}

func TestWorkMovesWhenAComputerThatMayMoveItConnects(t *testing.T) {
	w := newScheme(t)
	w.Do(w.sue, amend.SetContact{Phone: new("01632 960002")})
	w.Do(w.reg, members.RevokeDevice{Device: w.bob.Actor.Device}) // the old way
	sueConnects := w.off(w.sue)
	w.Do(w.reg, leaver.Leave{Person: w.bob.Person, Successor: w.sue.Person})
	contains(t, w.team(), "Bob Okafor")
	sueConnects()
	expect.Equal(t, w.team(), "Sue Marsh|01632 960002|Sue Marsh")

	tom := w.join("Tom Reid", "RTP", core.RoleLead)
	w.Do(w.reg, leaver.Leave{Person: w.sue.Person, Successor: tom.Person})
	expect.Equal(t, sure(w.hana.BookingDetail(t.Context(), w.booking)).LeadName, "Tom Reid")
	expect.Equal(t, w.team(), "Tom Reid||Tom Reid")
}

func TestAHostLeavesWithAGuestToCome(t *testing.T) {
	w := newScheme(t)
	leave := leaver.Leave{Person: w.hana.Person}
	contains(t, w.plan(w.ann, leave), "host or volunteer for 2 requests or bookings", "will not cancel")
	w.Do(w.reg, leave)
	expect.Equal(t, sure(w.bob.BookingDetail(t.Context(), w.booking)).State, core.StateConfirmed)
	contains(t, w.news(w.bob), "Hana Holt has left", "2 of your requests and bookings", "Nothing has been cancelled")
	expect.Equal(t, w.news(w.reg), "")
	w.Do(w.bob, bookings.CancelBooking{Booking: w.booking})
	contains(t, w.news(w.bob), "1 of your requests")
}

func TestRefusals(t *testing.T) {
	w := newScheme(t)
	bob, other := w.bob.Person, w.join("Oli Shah", "RXX", core.RoleLead).Person
	w.refuses(w.sue, leaver.Leave{Person: bob, Successor: w.sue.Person}, "Only a Settle registrar")
	w.refuses(w.reg, leaver.Leave{Person: core.ID{1}}, "cannot find")
	w.refuses(w.reg, leaver.Leave{Person: bob}, "Choose who will take over")
	w.refuses(w.reg, leaver.Leave{Person: bob, Successor: bob}, "still a member")
	w.refuses(w.reg, leaver.Leave{Person: bob, Successor: other}, "Oli Shah cannot take over")
	w.refuses(w.reg, leaver.Leave{Person: bob, Successor: w.reg.Person}, "Reg Shaw cannot take over")
	w.refuses(w.reg, leaver.Leave{Person: bob, Successor: w.sue.Person, Phone: "see\nwww.example.org"}, "Enter a phone number")
	w.refuses(w.reg, leaver.Leave{Person: w.reg.Person}, "cannot record that you have left")
	w.refuses(w.reg, leaver.Leave{Person: w.ann.Person}, "only coordinator")
	expect.Len(t, sure(safety.Read(t.Context(), w.reg, leaver.ChoicesFor, bob)).Successors, 2) // Sue and Ann

	w.Do(w.ann, members.ChangeRoles{Person: w.ann.Person, Org: "RA2", Roles: core.RoleCoordinator})
	contains(t, sure(safety.Read(t.Context(), w.ann, leaver.ChoicesFor, w.reg.Person)).Obstacle, "only Settle registrar")
	w.Do(w.ann, leaver.Leave{Person: bob, Successor: w.ann.Person}) // a coordinator from another trust; Reg moves the calendar
	expect.Equal(t, w.team(), "Ann Price||Ann Price")
	expect.Equal(t, sure(w.ann.RoomDetail(t.Context(), w.trustsRoom)).KeptHere, true)
}

func TestARegistrarLeavesAfterTheirComputerWasRemoved(t *testing.T) {
	w := newWorld(t)
	w.Do(w.ann, members.RevokeDevice{Device: w.reg.Actor.Device})
	leave := leaver.Leave{Person: w.reg.Person}
	contains(t, w.plan(w.ann, leave), "remove all their roles")
	w.Do(w.ann, leave)
	expect.Equal(t, w.plan(w.ann, leave), "")
}

func TestAGuardianLeaves(t *testing.T) {
	w := newWorld(t)
	leave := leaver.Leave{Person: w.join("Gia Bell", "RTP", core.RoleGuardian).Person}
	contains(t, w.plan(w.reg, leave), "cannot pass on any concerns", "will have no guardian")
	w.Do(w.reg, leave)
	expect.Equal(t, w.plan(w.reg, leave), "")
}

func TestAVolunteerWithoutSettleIsOnTheCallSheet(t *testing.T) {
	w := newScheme(t)
	vic := core.PersonOf(w.Do(w.ann, members.InvitePerson{Name: "Vic Osei", Org: "RTP", Roles: core.RoleVolunteer}).Refs[0])
	offer := w.Do(w.bob, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1, Volunteer: vic}}).Began[0]
	w.Do(w.bob, volunteers.AcceptPairing{Pairing: w.Do(w.bob, volunteers.AskVolunteer{Offer: offer, Arrival: w.guest}).Began[0]})
	w.Now = w.Now.AddDate(0, 0, 30) // so that the confirmations are no longer news
	w.Do(w.reg, leaver.Leave{Person: w.bob.Person, Successor: w.sue.Person, Phone: "01632 960001"})
	all := sure(w.sue.Notices(t.Context(), core.ID{}))
	expect.Len(t, all, 4) // Vic has not been told who the guest is either
	for _, n := range all {
		_, email := n.Mailto(core.InstantOf(w.Now))
		if contains(t, email, "Recruitment lead: Sue Marsh"); n.Key.Kind == "lead_changed" {
			contains(t, email, "please contact Sue Marsh on 01632 960001")
		}
	}
	sheet := notice.CallSheet(all)
	expect.Len(t, sheet, 1)
	contains(t, sheet[0].Who()+" "+sheet[0].Summary(), "Vic Osei", "Their contact is now Sue Marsh on 01632 960001")
	w.Do(w.sue, sheet[0].Told(core.InstantOf(w.Now)))
	expect.Len(t, notice.CallSheet(sure(w.sue.Notices(t.Context(), core.ID{}))), 0)
}

func TestTheHostOfAStayUnderWayHearsOfTheNewLead(t *testing.T) {
	w := newScheme(t)
	w.Now = w.Now.AddDate(0, 2, 0)
	w.Do(w.bob, bookings.MarkArrived{Booking: w.booking, On: core.DateOf(w.Now)})
	w.Now = w.Now.AddDate(0, 0, 5)
	w.Do(w.reg, leaver.Leave{Person: w.bob.Person, Successor: w.sue.Person})
	all := sure(w.sue.Notices(t.Context(), core.ID{}))
	expect.Len(t, all, 1)
	contains(t, all[0].Who()+" "+all[0].Summary(), "Hana Holt", "Their contact is now Sue Marsh")
	w.Now = w.Now.AddDate(0, 0, notice.NewsDays+1)
	expect.Len(t, sure(w.sue.Notices(t.Context(), core.ID{})), 0)
}

func TestASuccessorsNumberIsErasedWithThem(t *testing.T) {
	w := newScheme(t)
	w.Do(w.reg, leaver.Leave{Person: w.bob.Person, Successor: w.sue.Person, Phone: "01632 960001"})
	w.Do(w.ann, amend.ErasePerson{Person: w.sue.Person})
	expect.Equal(t, strings.Contains(w.news(w.hana), "960001"), false)
}

func TestThePlanSaysToMoveAMergedTrustsArrivals(t *testing.T) {
	w := foundWorld(t, "RA7", time.Date(2026, time.June, 30, 9, 0, 0, 0, time.UTC)) // RVJ joins RA7 the next day
	leaving, successor := w.join("Ned North", "RVJ", core.RoleLead), w.join("Lea Lead", "RA7", core.RoleLead)
	w.Do(leaving, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RVJ", Group: "nurse", At: core.InstantOf(w.Now.AddDate(0, 1, 0)), Nights: 28},
		Personal: core.Personal{Given: "Anju"},
	})
	w.Now = w.Now.AddDate(0, 0, 2)
	for next, warns := range map[core.ID]bool{successor.Person: true, w.ann.Person: false} {
		plan := w.plan(w.ann, leaver.Leave{Person: leaving.Person, Successor: next})
		expect.Equal(t, strings.Contains(plan, "Move to another trust"), warns, plan)
	}
}

// world is a new system: Ann founded it at RA2, Bob is a lead at RTP, and Reg is a registrar at RXX.
type world struct {
	storetest.World
	ann, bob, reg *computer
}

type computer = storetest.Computer

func newWorld(t *testing.T) *world {
	w := foundWorld(t, "RA2", time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC))
	w.bob, w.reg = w.join("Bob Okafor", "RTP", core.RoleLead), w.join("Reg Shaw", "RXX", core.RoleRegistrar)
	return w
}

func foundWorld(t *testing.T, org string, now time.Time) *world {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	w := &world{World: storetest.World{T: t, Now: now, Tick: time.Minute}}
	founding := setup.Founding{System: "Trial", Person: "Ann Price", Org: org, Roles: core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true}
	w.ann = w.Add(setup.Found(t.Context(), t.TempDir(), ref, founding, w.Options()))
	return w
}

func (w *world) join(name, org string, roles core.Roles) *computer {
	w.T.Helper()
	return w.Invite(w.ann, members.InvitePerson{Name: name, Org: org, Roles: roles})
}

func (w *world) arrival(given string) core.ID {
	w.T.Helper()
	return w.Do(w.bob, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RTP", Group: "nurse", At: core.InstantOf(w.Now.AddDate(0, 2, 0)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: given, Family: "Kurian"},
	}).Began[0]
}

func contains(t *testing.T, text string, words ...string) {
	t.Helper()
	for _, want := range words {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from:\n%s", want, text)
		}
	}
}
