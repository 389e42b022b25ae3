package bookcall_test

import (
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// office is a coordinator's window on a real store, with a guest and a host who only has a phone.
type office struct {
	storetest.World
	desk          *uitest.Desk
	helen         *storetest.Computer
	room, booking core.ID
	stay          listing.Stay
	sleeps        int // in each room that is added
	diskFull      bool
}

func newOffice(t *testing.T) *office {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	o := &office{World: storetest.World{T: t, Now: time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC), Tick: time.Minute}, sleeps: 1}
	founding := setup.Founding{System: "Trial", Person: "Helen Marsh", Org: "RA2", Roles: core.RoleLead | core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true}
	o.helen = o.Add(setup.Found(t.Context(), t.TempDir(), ref, founding, o.Options()))
	o.room = o.addRoom(o.helen, o.addMember("Margaret Okafor", "RA2"))
	o.stay.Dates = core.Range{From: core.DateOf(o.Now) + 10, To: core.DateOf(o.Now) + 38}
	o.stay.Arrival = o.addGuest("Ancy", "Cherian")
	o.desk = uitest.New(t)
	o.desk.Time, o.desk.Person.Actor = o.Now, o.helen.Actor
	o.desk.Do = func(c command.Command) (command.Receipt, error) {
		if o.diskFull {
			return command.Receipt{}, core.Errorf(core.Unavailable, "The disk is full.")
		}
		return o.helen.Do(t.Context(), c)
	}
	return o
}

func (o *office) addGuest(given, family string) core.ID {
	return o.Do(o.helen, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(o.Now.AddDate(0, 0, 10)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: given, Family: family, Phone: "07700 900063", Flight: "ZZ 313"},
	}).Began[0]
}

func (o *office) addMember(name, org string) core.ID {
	person := core.PersonOf(o.Do(o.helen, members.InvitePerson{Name: name, Org: org, Roles: core.RoleHost | core.RoleVolunteer}).Refs[0])
	o.Do(o.helen, amend.SetContact{Person: person, Phone: new("07700 900111"), Email: new(name[:3] + "@example.org")})
	return person
}

func (o *office) addRoom(keeper *storetest.Computer, host core.ID) core.ID {
	checked := core.DateOf(o.Now) - 5
	home := o.Do(keeper, rooms.AddHome{For: host, LodgerLimit: 2, Address: o.Now.Format("4") + " Invented Lane, Guildford"}).Began[0]
	return o.Do(keeper, rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Guests: o.sleeps, NoticeDays: 2, Bed: core.BedDouble,
			Bathroom: core.BathroomShared, Shared: core.SharedYes, Household: core.Household{Adults: 2}, Guards: core.Furnished,
		},
		Safety: rooms.RoomSafety{VouchedBy: "Ward manager", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked},
		Words:  rooms.RoomWords{Title: "Double room"}, Week: 9000, Live: true, For: host,
	}).Began[0]
}

func (o *office) request() *bookings.RequestBooking {
	return &bookings.RequestBooking{Room: o.room, Arrivals: []core.ID{o.stay.Arrival}, Dates: o.stay.Dates}
}

// bookElsewhere gives the guest a confirmed room with another host.
func (o *office) bookElsewhere() (room, booking core.ID) {
	request := o.request()
	request.Room = o.addRoom(o.helen, o.addMember("Nora Field", "RA2"))
	return request.Room, o.Do(o.helen, bookings.BookByPhone{Request: request}).Began[0]
}

func (o *office) open() {
	bookcall.Open(o.desk, o.helen.Store, o.room, o.stay, func(id core.ID) { o.booking = id })
	expect.Len(o.T, o.desk.Failed, 0)
}

func (o *office) dialog() uitest.Shown { return o.desk.Dialogs[len(o.desk.Dialogs)-1] }

func (o *office) press(label string) {
	o.T.Helper()
	button := uitest.Button(o.dialog().Content, label)
	if button == nil {
		o.T.Fatalf("there is no %q in: %s", label, uitest.Said(o.dialog().Content))
	}
	button.OnTapped()
}

func (o *office) wants(texts ...string) {
	o.T.Helper()
	for _, text := range texts {
		expect.Contains(o.T, o.dialog().Title+uitest.Said(o.dialog().Content), text)
	}
}

func (o *office) state(booking core.ID) core.BookingState {
	o.T.Helper()
	d, err := o.helen.BookingDetail(o.T.Context(), booking)
	expect.NoError(o.T, err)
	return d.State
}

func (o *office) callAbout(id core.ID) *notice.Notice {
	n, err := phonecall.OpenNotice(o.T.Context(), o.helen, id)
	expect.NoError(o.T, err)
	return n
}

func (o *office) hasNoBookings() {
	o.T.Helper()
	all, err := o.helen.Bookings(o.T.Context(), bookings.BookingFilter{})
	expect.NoError(o.T, err)
	expect.Len(o.T, all, 0)
}
