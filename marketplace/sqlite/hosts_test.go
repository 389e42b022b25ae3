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
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// signUpForm is an export of Microsoft Forms. Two people are called Nora Field, and Ben answered twice.
const signUpForm = `ID,Completion time,Email,Name,Your full name,Work email,Mobile,How can you help?,Address of the room,Postcode,Weekly rent
1,1/4/27 9:00,anonymous,,Nora Field,nora@example.org,07700 900101,A spare room;Buddy;,"4 Invented Road
Guildford",GU2 7XX,90
2,1/4/27 9:10,anonymous,,Nora Field,n.field@example.org,07700 900102,A spare room;,9 Made-up Close,GU2 7XY,90
3,1/4/27 9:20,anonymous,,Ben Cole,ben@example.org,,Mentor;,,,
4,1/4/27 9:30,anonymous,,Benjamin Cole,BEN@example.org,07700 900103,Mentor;Airport pickup;,,,
`

func (p *plan) table(text string) *intake.Table {
	return sure(intake.ReadList("list.csv", []byte(text), "", nil))
}

func (p *plan) answers() intake.Answers { return intake.Answers{Org: "RA2", Today: p.c.now} }

func (p *plan) signUp(text string) *intake.SignUps {
	defer p.meet()
	s := sure(intake.PlanSignUps(p.t.Context(), p.founder, p.table(text), nil, p.answers()))
	expect.NoError(p.t, s.RoomsProblem)
	sure(s.Apply(p.t.Context(), p.founder, nil))
	return s
}

func (p *plan) importRooms(text string) intake.Result {
	defer p.meet()
	o := intake.RoomsBy(sure(assets.Builtin()))
	o.Answers = p.answers()
	return sure(sure(intake.PlanRooms(p.t.Context(), p.founder, p.table(text), o)).Apply(p.t.Context(), p.founder, nil))
}

func (p *plan) managed() (all []rooms.RoomDetail) {
	for _, r := range sure(p.founder.Rooms(p.t.Context(), rooms.RoomFilter{Mine: true})) {
		all = append(all, sure(p.founder.RoomDetail(p.t.Context(), r.Room)))
	}
	return all
}

func (p *plan) roomAt(address string) rooms.RoomDetail {
	p.t.Helper()
	for _, r := range p.managed() {
		if strings.HasPrefix(r.Address, address) {
			return r
		}
	}
	p.t.Fatalf("no room is at %q", address)
	return rooms.RoomDetail{}
}

// moveTo books the guest into a room that the founder manages.
func (p *plan) moveTo(room core.ID) {
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
	p.booking = p.book(p.founder, room)
}

func (p *plan) addressStep() arrivals.StepStatus {
	return p.journey(p.lead).Step("bed_confirmed").Status
}

var hostsWithoutSettle = map[string]func(*plan){
	"one form brings people, rooms and offers, once": func(p *plan) {
		s := p.signUp(signUpForm)
		p.equal(fmt.Sprint(s.People.New, s.Rooms.New, s.Offers.New, len(s.People.Rejected)+len(s.Rooms.Rejected)+len(s.Offers.Rejected)), "3 2 3 0")
		nora, namesake := p.roomAt("4 Invented"), p.roomAt("9 Made-up")
		p.equal(nora.Address, "4 Invented Road, Guildford, GU2 7XX")
		p.equal(nora.OwnerDetails.Email+" "+namesake.OwnerDetails.Email, "nora@example.org n.field@example.org")
		p.equal(nora.Title, "Room, GU2")
		p.equal(sure(p.lead.RoomDetail(p.t.Context(), nora.ID)).Address, "")

		p.do(p.founder, amend.SetContact{Person: nora.Owner, Email: new("married@example.org"), Mail: core.SwitchOff})
		p.equal(p.signUp(signUpForm).Accepted(), 0)
		contact := sure(p.founder.Contact(p.t.Context(), nora.Owner))
		p.equal(fmt.Sprint(contact.Email, contact.MailOff), "married@example.orgtrue")
	},
	"a refused person's room and offer wait for the corrected row": func(p *plan) {
		const form = `Your full name,Work email,How can you help?,Address,Postcode,Weekly rent
Ann Lee,ann@example.org,A spare room,1 New Street,GU2 7XX,90
Ben Cole,ann@example.org,A spare room;Buddy,2 New Street,GU2 7XX,90
Cara Moss,cara at example.org,A spare room,3 New Street,GU2 7XX,90
Dev Nair,dev@example.org,Mentor,N/A,N/A,n/a
Eve Hale,eve@example.org,A spare room,5 New Street,GU2 7XX,90
`
		s := p.signUp(form)
		p.equal(fmt.Sprint(s.Rooms.New, len(s.Rooms.Rejected), s.Offers.New, len(s.Offers.Rejected)), "2 2 1 1")
		p.equal(p.roomAt("1 New").HostName, "Ann Lee")
		s = p.signUp(strings.NewReplacer("Cole,ann", "Cole,ben", " at ", "@").Replace(form))
		p.equal(fmt.Sprint(s.Rooms.New, s.Rooms.Updated, s.Offers.New), "2 0 1")
		p.equal(p.roomAt("2 New").HostName+", "+p.roomAt("3 New").HostName, "Ben Cole, Cara Moss")
	},
	"another form with the same numbers changes nobody's room": func(p *plan) {
		p.signUp(signUpForm)
		heading, _, _ := strings.Cut(signUpForm, "\n")
		s := p.signUp(heading + "\n1,1/5/27 9:00,anonymous,,Ann Lee,ann@example.org,,A spare room;,1 New Street,GU2 7XZ,90\n")
		p.equal(fmt.Sprint(s.Rooms.New, s.Rooms.Updated), "1 0")
		expect.Len(p.t, p.managed(), 3)
	},
	"booking and statement carry the host's name and address": func(p *plan) {
		p.signUp(signUpForm)
		room := p.roomAt("4 Invented")
		p.moveTo(room.ID)
		b := p.stay(p.lead)
		p.equal(b.HostName+"|"+b.Address+"|"+b.Phone, "Nora Field|4 Invented Road, Guildford, GU2 7XX|07700 900101")
		noPayer := func(nights.HostIncome) (string, error) { return "", nil }
		statement := sure(report.TaxStatement(p.t.Context(), p.founder, room.Owner, p.c.now, noPayer))
		expect.Equal(p.t, statement.Sections[0].Paragraphs, []string{"Nora Field", room.Address})
		expect.Contains(p.t, fmt.Sprint(statement), "£360.00")
		for _, host := range []core.ID{room.Owner, p.person(p.host)} {
			_, err := p.lead.HostYears(p.t.Context(), host)
			p.equal(core.CodeOf(err), core.NotAllowed)
		}
		_, err := p.host.Do(p.t.Context(), rooms.ClaimRoom{Room: room.ID})
		p.equal(core.CodeOf(err), core.NotAllowed)
		expect.Len(p.t, sure(p.host.Rooms(p.t.Context(), rooms.RoomFilter{ClaimableBy: p.person(p.host)})), 0)
	},
	"rooms that came before their hosts find them later": func(p *plan) {
		const list = "Name,Email,Address,Postcode,Rent\nNora Field,nora@example.org,4 Invented Road,GU2 7XX,90\n"
		p.equal(p.importRooms(list).Accepted, 1)
		room := p.roomAt("4 Invented")
		p.equal(room.Title+"|"+room.Email+"|"+room.HostName, "Room, GU2|nora@example.org|")
		p.equal(p.signUp(list).Rooms.Updated, 1)
		expect.Len(p.t, p.managed(), 1)
		room = p.roomAt("4 Invented")
		p.equal(room.HostName, "Nora Field")
		p.do(p.founder, amend.ErasePerson{Person: room.Owner})
		for _, h := range sure(p.founder.Homes(p.t.Context())) {
			p.equal(h.Address, "")
		}
	},
	"one undo takes back the whole form": func(p *plan) {
		p.signUp(signUpForm)
		last, _, _ := intake.LastImport(p.t.Context(), p.founder)
		undone := sure(last.Undo(p.t.Context(), p.founder, nil))
		p.equal(fmt.Sprint(undone.Taken, undone.Stays), "8 []")
		expect.Lacks(p.t, fmt.Sprint(sure(p.founder.Members(p.t.Context())), sure(p.founder.Homes(p.t.Context()))), "Nora")
		expect.Lacks(p.t, fmt.Sprint(sure(p.founder.Contacts(p.t.Context())), sure(p.founder.Homes(p.t.Context()))), "example.org")
		s := p.signUp(signUpForm)
		p.equal(fmt.Sprint(s.People.New, s.Rooms.New, s.Offers.New), "3 2 3")
	},
	"a member who signs up stays one person, and undo restores them": func(p *plan) {
		id := p.person(p.host)
		s := p.signUp("Name,Email,Mobile\nSian Rees,sian@example.org,07700 900321\n")
		p.equal(fmt.Sprint(s.People.New, s.People.Updated), "0 1")
		p.equal(sure(p.host.Contact(p.t.Context(), id)).Email, "sian@example.org")
		last, _, _ := intake.LastImport(p.t.Context(), p.founder)
		p.equal(sure(last.Undo(p.t.Context(), p.founder, nil)).Taken, 1)
		p.equal(sure(p.founder.Contact(p.t.Context(), id)).Email, "")
	},
	"a block has one address and no limit on lodgers": func(p *plan) {
		list := "ref,Postcode,Rent,supply\n"
		for n := range 3 {
			list += fmt.Sprintf("R%04d,GU2 7XX,90,trust\n", n)
		}
		p.importRooms(list)
		list = strings.NewReplacer("supply", "supply,Address", "trust", "trust,Larch House").Replace(list)
		p.equal(p.importRooms(list+"R0009,GU2 7XX,90,trust,LARCH HOUSE.\n").Accepted, 4)
		homes := sure(p.founder.Homes(p.t.Context()))
		expect.Len(p.t, homes, 1)
		p.equal(fmt.Sprint(homes[0].RoomCount, homes[0].Facts.Limited()), "4 false")
		p.equal(p.importRooms(list).Unchanged, 3)
		p.equal(sure(p.founder.CountRooms(p.t.Context(), rooms.RoomFilter{Text: "r0009"})), 1)
		p.equal(sure(p.lead.CountRooms(p.t.Context(), rooms.RoomFilter{Text: "r0009"})), 0)
	},
	"a lead finds their rooms by the words of a reference": func(p *plan) {
		p.importRooms("ref,Postcode,Rent,supply\nLarch 1,GU2 7XX,90,trust\nOak 1,GU2 7XX,90,trust\n")
		p.equal(sure(p.founder.CountRooms(p.t.Context(), rooms.RoomFilter{Mine: true, Text: "larch"})), 1)
	},
	"a task stays open until the address and the safety dates are there": func(p *plan) {
		p.importRooms("ref,Postcode,Rent,supply\nR1,GU2 7XX,90,trust\n")
		room := p.managed()[0]
		expect.Contains(p.t, room.Facts.Lacks().Warning(), "no address and no safety check dates")
		p.moveTo(room.ID)
		expect.NotEqual(p.t, p.addressStep(), arrivals.StatusDone)
		expect.Len(p.t, p.reads(p.lead, "to enter the address"), 0)
		give := p.reads(p.founder, "R1 “Trust-owned room, GU2” has no address")[0].Do.(rooms.GiveAddress)
		give.Address = "Larch House, GU2 7XX"
		p.do(p.founder, give)
		p.equal(p.stay(p.lead).Address, give.Address)
		p.equal(p.stay(p.founder).RoomReference+"|"+p.stay(p.lead).RoomReference, "R1|")
		p.equal(p.addressStep(), arrivals.StatusDone)
		p.equal(p.tasksOf(p.lead, "enter_address")+p.tasksOf(p.founder, "enter_address"), 0)

		p.equal(p.tasksOf(p.lead, "date_safety")+p.tasksOf(p.founder, "date_safety"), 2)
		today := core.DateOf(p.c.now)
		p.do(p.founder, rooms.ChangeRoom{Room: room.ID, Was: &rooms.RoomDetail{}, Safety: &rooms.RoomSafety{NoGas: true, SmokeAlarm: today, Electrical: today}})
		p.equal(p.tasksOf(p.lead, "date_safety")+p.tasksOf(p.founder, "date_safety"), 0)
	},
	"an acceptance on a computer without the keys gets its address": func(p *plan) {
		const address = "9 New Road" // no lead has it, so none can pass it on
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
		p.do(p.host, rooms.ChangeHome{Home: sure(p.host.Homes(p.t.Context()))[0].Home, LodgerLimit: 2, Address: address})
		invitation := sure(p.founder.Invite(p.t.Context(), members.InvitePerson{Person: p.person(p.host)}))
		second := sure(sqlite.Join(p.t.Context(), p.t.TempDir(), invitation, sqlite.Options{Now: p.c.Now}))
		p.t.Cleanup(closing(p.t, second))
		even(p.t, p.founder, second)
		p.equal(sure(second.RoomDetail(p.t.Context(), p.room)).Address, "")
		do(p.t, second, bookings.AcceptBooking{Booking: p.booking})
		even(p.t, p.founder, second)
		p.c.now = p.c.now.Add(time.Hour)
		p.meet()
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
		p.equal(p.stay(p.lead).Address, address)
	},
	"leads hear of a claim that an older version allowed": func(p *plan) {
		p.signUp(signUpForm)
		room := p.roomAt("4 Invented")
		p.do(p.host, claimAsBefore{room.ID})
		p.do(p.founder, p.reads(p.founder, "which was listed for Nora Field")[0].Do)
		p.equal(p.tasksOf(p.founder, "wrong_claim"), 0)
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
			play(newPlan(t))
		})
	}
}
