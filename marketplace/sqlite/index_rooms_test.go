package sqlite_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// signUpForm is an export of Microsoft Forms. Two people are called Nora Field, and Ben answered twice.
const signUpForm = `ID,Completion time,Email,Name,Your full name,Work email,Mobile,How can you help?,Address of the room,Postcode,Weekly rent
1,1/4/27 9:00,anonymous,,Nora Field,nora@example.org,07700 900101,A spare room;Buddy;,"4 Invented Road
Guildford",GU2 7XX,90
2,1/4/27 9:10,anonymous,,Nora Field,n.field@example.org,07700 900102,A spare room;,9 Made-up Close,GU2 7XY,90
3,1/4/27 9:20,anonymous,,Ben Cole,ben@example.org,,Mentor;,,,
4,1/4/27 9:30,anonymous,,Benjamin Cole,BEN@example.org,07700 900103,Mentor;Airport pickup;,,,
`

func readTable(text string) *intake.Table {
	return storetest.Must(intake.ReadList("list.csv", []byte(text), "", nil))
}

func importAnswers(p *storetest.Plan) intake.Answers {
	return intake.Answers{Org: "RA2", Today: p.Clock.Time}
}

func importSignUps(p *storetest.Plan, text string) *intake.SignUps {
	defer p.Share()
	s := storetest.Must(intake.PlanSignUps(p.T.Context(), p.Founder, readTable(text), nil, importAnswers(p)))
	expect.NoError(p.T, s.RoomsProblem)
	storetest.Must(s.Apply(p.T.Context(), p.Founder, nil))
	return s
}

func importRooms(p *storetest.Plan, text string) intake.Result {
	defer p.Share()
	o := intake.RoomsBy(storetest.Must(assets.Builtin()))
	o.Answers = importAnswers(p)
	return storetest.Must(storetest.Must(intake.PlanRooms(p.T.Context(), p.Founder, readTable(text), o)).Apply(p.T.Context(), p.Founder, nil))
}

func managedRooms(p *storetest.Plan) (all []rooms.RoomDetail) {
	for _, r := range storetest.Must(p.Founder.Rooms(p.T.Context(), rooms.RoomFilter{Mine: true})) {
		all = append(all, storetest.Must(p.Founder.RoomDetail(p.T.Context(), r.Room)))
	}
	return all
}

func roomAt(p *storetest.Plan, address string) rooms.RoomDetail {
	p.T.Helper()
	for _, r := range managedRooms(p) {
		if strings.HasPrefix(r.Address, address) {
			return r
		}
	}
	p.T.Fatalf("no room is at %q", address)
	return rooms.RoomDetail{}
}

// moveGuestTo books the guest into a room that the founder manages.
func moveGuestTo(p *storetest.Plan, room core.ID) {
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
	p.Booking = p.Book(p.Founder, room)
}

func addressStep(p *storetest.Plan) arrivals.StepStatus {
	return p.Journey(p.Lead).Step("bed_confirmed").Status
}

var hostsWithoutSettle = map[string]func(*storetest.Plan){
	"one form brings people, rooms and offers, once": func(p *storetest.Plan) {
		s := importSignUps(p, signUpForm)
		p.Equal(fmt.Sprint(s.People.New, s.Rooms.New, s.Offers.New, len(s.People.Rejected)+len(s.Rooms.Rejected)+len(s.Offers.Rejected)), "3 2 3 0")
		nora, namesake := roomAt(p, "4 Invented"), roomAt(p, "9 Made-up")
		p.Equal(nora.Address, "4 Invented Road, Guildford, GU2 7XX")
		p.Equal(nora.OwnerDetails.Email+" "+namesake.OwnerDetails.Email, "nora@example.org n.field@example.org")
		p.Equal(nora.Title, "Room, GU2")
		p.Equal(storetest.Must(p.Lead.RoomDetail(p.T.Context(), nora.ID)).Address, "")

		p.Do(p.Founder, amend.SetContact{Person: nora.Owner, Email: new("married@example.org"), Mail: core.SwitchOff})
		p.Equal(importSignUps(p, signUpForm).Accepted(), 0)
		contact := storetest.Must(p.Founder.Contact(p.T.Context(), nora.Owner))
		p.Equal(fmt.Sprint(contact.Email, contact.MailOff), "married@example.orgtrue")
	},
	"a refused person's room and offer wait for the corrected row": func(p *storetest.Plan) {
		const form = `Your full name,Work email,How can you help?,Address,Postcode,Weekly rent
Ann Lee,ann@example.org,A spare room,1 New Street,GU2 7XX,90
Ben Cole,ann@example.org,A spare room;Buddy,2 New Street,GU2 7XX,90
Cara Moss,cara at example.org,A spare room,3 New Street,GU2 7XX,90
Dev Nair,dev@example.org,Mentor,N/A,N/A,n/a
Eve Hale,eve@example.org,A spare room,5 New Street,GU2 7XX,90
`
		s := importSignUps(p, form)
		p.Equal(fmt.Sprint(s.Rooms.New, len(s.Rooms.Rejected), s.Offers.New, len(s.Offers.Rejected)), "2 2 1 1")
		p.Equal(roomAt(p, "1 New").HostName, "Ann Lee")
		s = importSignUps(p, strings.NewReplacer("Cole,ann", "Cole,ben", " at ", "@").Replace(form))
		p.Equal(fmt.Sprint(s.Rooms.New, s.Rooms.Updated, s.Offers.New), "2 0 1")
		p.Equal(roomAt(p, "2 New").HostName+", "+roomAt(p, "3 New").HostName, "Ben Cole, Cara Moss")
	},
	"another form with the same numbers changes nobody's room": func(p *storetest.Plan) {
		importSignUps(p, signUpForm)
		heading, _, _ := strings.Cut(signUpForm, "\n")
		s := importSignUps(p, heading+"\n1,1/5/27 9:00,anonymous,,Ann Lee,ann@example.org,,A spare room;,1 New Street,GU2 7XZ,90\n")
		p.Equal(fmt.Sprint(s.Rooms.New, s.Rooms.Updated), "1 0")
		expect.Len(p.T, managedRooms(p), 3)
	},
	"booking and statement carry the host's name and address": func(p *storetest.Plan) {
		importSignUps(p, signUpForm)
		room := roomAt(p, "4 Invented")
		moveGuestTo(p, room.ID)
		b := p.Stay(p.Lead)
		p.Equal(b.HostName+"|"+b.Address+"|"+b.Phone, "Nora Field|4 Invented Road, Guildford, GU2 7XX|07700 900101")
		noPayer := func(nights.HostIncome) (string, error) { return "", nil }
		statement := storetest.Must(report.TaxStatement(p.T.Context(), p.Founder, room.Owner, p.Clock.Time, noPayer))
		expect.Equal(p.T, statement.Sections[0].Paragraphs, []string{"Nora Field", room.Address})
		expect.Contains(p.T, fmt.Sprint(statement), "£360.00")
		for _, host := range []core.ID{room.Owner, p.Person(p.Host)} {
			_, err := p.Lead.HostYears(p.T.Context(), host)
			p.Equal(core.CodeOf(err), core.NotAllowed)
		}
		_, err := p.Host.Do(p.T.Context(), rooms.ClaimRoom{Room: room.ID})
		p.Equal(core.CodeOf(err), core.NotAllowed)
		expect.Len(p.T, storetest.Must(p.Host.Rooms(p.T.Context(), rooms.RoomFilter{ClaimableBy: p.Person(p.Host)})), 0)
	},
	"rooms that came before their hosts find them later": func(p *storetest.Plan) {
		const list = "Name,Email,Address,Postcode,Rent\nNora Field,nora@example.org,4 Invented Road,GU2 7XX,90\n"
		p.Equal(importRooms(p, list).Accepted, 1)
		room := roomAt(p, "4 Invented")
		p.Equal(room.Title+"|"+room.Email+"|"+room.HostName, "Room, GU2|nora@example.org|")
		p.Equal(importSignUps(p, list).Rooms.Updated, 1)
		expect.Len(p.T, managedRooms(p), 1)
		room = roomAt(p, "4 Invented")
		p.Equal(room.HostName, "Nora Field")
		p.Do(p.Founder, amend.ErasePerson{Person: room.Owner})
		for _, h := range storetest.Must(p.Founder.Homes(p.T.Context())) {
			p.Equal(h.Address, "")
		}
	},
	"one undo takes back the whole form": func(p *storetest.Plan) {
		importSignUps(p, signUpForm)
		last, _, _ := intake.LastImport(p.T.Context(), p.Founder)
		undone := storetest.Must(last.Undo(p.T.Context(), p.Founder, nil))
		p.Equal(fmt.Sprint(undone.Taken, undone.Stays), "8 []")
		expect.Lacks(p.T, fmt.Sprint(storetest.Must(p.Founder.Members(p.T.Context())), storetest.Must(p.Founder.Homes(p.T.Context()))), "Nora")
		expect.Lacks(p.T, fmt.Sprint(storetest.Must(p.Founder.Contacts(p.T.Context())), storetest.Must(p.Founder.Homes(p.T.Context()))), "example.org")
		s := importSignUps(p, signUpForm)
		p.Equal(fmt.Sprint(s.People.New, s.Rooms.New, s.Offers.New), "3 2 3")
	},
	"a member who signs up stays one person, and undo restores them": func(p *storetest.Plan) {
		id := p.Person(p.Host)
		s := importSignUps(p, "Name,Email,Mobile\nSian Rees,sian@example.org,07700 900321\n")
		p.Equal(fmt.Sprint(s.People.New, s.People.Updated), "0 1")
		p.Equal(storetest.Must(p.Host.Contact(p.T.Context(), id)).Email, "sian@example.org")
		last, _, _ := intake.LastImport(p.T.Context(), p.Founder)
		p.Equal(storetest.Must(last.Undo(p.T.Context(), p.Founder, nil)).Taken, 1)
		p.Equal(storetest.Must(p.Founder.Contact(p.T.Context(), id)).Email, "")
	},
	"a block has one address and no limit on lodgers": func(p *storetest.Plan) {
		list := "ref,Postcode,Rent,supply\n"
		for n := range 3 {
			list += fmt.Sprintf("R%04d,GU2 7XX,90,trust\n", n)
		}
		importRooms(p, list)
		list = strings.NewReplacer("supply", "supply,Address", "trust", "trust,Larch House").Replace(list)
		p.Equal(importRooms(p, list+"R0009,GU2 7XX,90,trust,LARCH HOUSE.\n").Accepted, 4)
		homes := storetest.Must(p.Founder.Homes(p.T.Context()))
		expect.Len(p.T, homes, 1)
		p.Equal(fmt.Sprint(homes[0].RoomCount, homes[0].Facts.Limited()), "4 false")
		p.Equal(importRooms(p, list).Unchanged, 3)
		p.Equal(storetest.Must(p.Founder.CountRooms(p.T.Context(), rooms.RoomFilter{Text: "r0009"})), 1)
		p.Equal(storetest.Must(p.Lead.CountRooms(p.T.Context(), rooms.RoomFilter{Text: "r0009"})), 0)
	},
	"a lead finds their rooms by the words of a reference": func(p *storetest.Plan) {
		importRooms(p, "ref,Postcode,Rent,supply\nLarch 1,GU2 7XX,90,trust\nOak 1,GU2 7XX,90,trust\n")
		p.Equal(storetest.Must(p.Founder.CountRooms(p.T.Context(), rooms.RoomFilter{Mine: true, Text: "larch"})), 1)
	},
	"a task stays open until the address and the safety dates are there": func(p *storetest.Plan) {
		importRooms(p, "ref,Postcode,Rent,supply\nR1,GU2 7XX,90,trust\n")
		room := managedRooms(p)[0]
		expect.Contains(p.T, room.Facts.Lacks().Warning(), "no address and no safety check dates")
		moveGuestTo(p, room.ID)
		expect.NotEqual(p.T, addressStep(p), arrivals.StatusDone)
		expect.Len(p.T, p.WantTask(p.Lead, "to enter the address"), 0)
		give := p.WantTask(p.Founder, "R1 “Trust-owned room, GU2” has no address")[0].Do.(rooms.GiveAddress)
		give.Address = "Larch House, GU2 7XX"
		p.Do(p.Founder, give)
		p.Equal(p.Stay(p.Lead).Address, give.Address)
		p.Equal(p.Stay(p.Founder).RoomReference+"|"+p.Stay(p.Lead).RoomReference, "R1|")
		p.Equal(addressStep(p), arrivals.StatusDone)
		p.Equal(p.CountTasks(p.Lead, "enter_address")+p.CountTasks(p.Founder, "enter_address"), 0)

		p.Equal(p.CountTasks(p.Lead, "date_safety")+p.CountTasks(p.Founder, "date_safety"), 2)
		today := core.DateOf(p.Clock.Time)
		p.Do(p.Founder, rooms.ChangeRoom{Room: room.ID, Was: &rooms.RoomDetail{}, Safety: &rooms.RoomSafety{NoGas: true, SmokeAlarm: today, Electrical: today}})
		p.Equal(p.CountTasks(p.Lead, "date_safety")+p.CountTasks(p.Founder, "date_safety"), 0)
	},
	"an acceptance on a computer without the keys gets its address": func(p *storetest.Plan) {
		const address = "9 New Road" // no lead has it, so none can pass it on
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
		p.Do(p.Host, rooms.ChangeHome{Home: storetest.Must(p.Host.Homes(p.T.Context()))[0].Home, LodgerLimit: 2, Address: address})
		invitation := storetest.Must(p.Founder.Invite(p.T.Context(), members.InvitePerson{Person: p.Person(p.Host)}))
		second := storetest.Must(sqlite.Join(p.T.Context(), p.T.TempDir(), invitation, sqlite.Options{Now: p.Clock.Now}))
		p.T.Cleanup(storetest.Closing(p.T, second))
		storetest.Exchange(p.T, p.Founder, second)
		p.Equal(storetest.Must(second.RoomDetail(p.T.Context(), p.Room)).Address, "")
		storetest.Do(p.T, second, bookings.AcceptBooking{Booking: p.Booking})
		storetest.Exchange(p.T, p.Founder, second)
		p.Clock.Time = p.Clock.Time.Add(time.Hour)
		p.Share()
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		p.Equal(p.Stay(p.Lead).Address, address)
	},
	"leads hear of a claim that an older version allowed": func(p *storetest.Plan) {
		importSignUps(p, signUpForm)
		room := roomAt(p, "4 Invented")
		p.Do(p.Host, claimAsBefore{room.ID})
		p.Do(p.Founder, p.WantTask(p.Founder, "which was listed for Nora Field")[0].Do)
		p.Equal(p.CountTasks(p.Founder, "wrong_claim"), 0)
	},
}

type claimAsBefore struct{ room core.ID }

func (c claimAsBefore) Decide(v command.View) ([]core.Draft, error) {
	return []core.Draft{{Subject: c.room, Fact: &core.RoomClaimed{Host: v.Actor().Person}}}, nil
}

func TestHostsWithoutSettle(t *testing.T) {
	for name, play := range hostsWithoutSettle {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play(storetest.NewPlan(t))
		})
	}
}

func TestAnAwaitedHostWhoWasAddedMeanwhileIsNotAddedAgain(t *testing.T) {
	t.Parallel()
	p := storetest.NewPlan(t)
	importSignUps(p, signUpForm)
	first := roomAt(p, "4 Invented")
	offer := func(name, email string) imports.AddAwaitedHost {
		return imports.AddAwaitedHost{Room: p.Do(p.Founder, imports.ImportRoom{Facts: first.Facts, Week: 9000, New: true, HostName: name, Email: email})}
	}
	refused := func(c imports.AddAwaitedHost) {
		_, err := p.Founder.Do(t.Context(), c)
		expect.Equal(t, core.CodeOf(err), core.Refused)
	}
	second, third := offer("Nora Field", "nora@example.org"), offer("Nora Field", "nora@example.org")
	storetest.Do(t, p.Founder, second)
	p.Equal(storetest.Must(p.Founder.RoomDetail(t.Context(), second.Room)).Owner, first.Owner)
	refused(offer("Nora Field", "other@example.org"))
	refused(offer("Una Other", "nora@example.org"))
	p.Do(p.Founder, amend.ErasePerson{Person: first.Owner})
	refused(third)
}
