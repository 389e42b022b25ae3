// Package office gives a screen's tests a small scheme on real stores.
package office

import (
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
)

// Office is a lead, a host called Ruth Adams, and her room.
type Office struct {
	storetest.World
	Lead *storetest.Computer
	Host *storetest.Computer // the lead's, unless Ruth has her own
	Room m.ID
	Desk *uitest.Desk
}

// New starts on Monday 1 March 2027.
func New(t *testing.T, hostHasComputer bool) *Office {
	t.Helper()
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	o := &Office{World: storetest.World{T: t, Now: time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC), Tick: time.Minute}}
	founding := setup.Founding{System: "Trial", Person: "Helen Marsh", Org: "RA2", Roles: m.RoleLead | m.RoleCoordinator | m.RoleRegistrar, Rehearsal: true}
	o.Lead = o.Add(setup.Found(t.Context(), t.TempDir(), ref, founding, o.Options()))
	ruth := m.InvitePerson{Name: "Ruth Adams", Org: "RA2", Roles: m.RoleHost}
	var listedFor m.ID
	if hostHasComputer {
		o.Host = o.Invite(o.Lead, ruth)
	} else {
		o.Host, listedFor = o.Lead, m.PersonOf(o.Do(o.Lead, ruth).Refs[0])
	}
	checked := o.Today() - 5
	home := o.Do(o.Host, m.AddHome{For: listedFor, LodgerLimit: 2, Address: "4 Invented Lane, Guildford"}).Began[0]
	o.Room = o.Do(o.Host, m.ListRoom{
		Facts: m.RoomFacts{
			Home: home, Outcode: "GU2", Cell: m.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Guests: 1, Bed: m.BedDouble,
			Bathroom: m.BathroomShared, Shared: m.SharedYes, Household: m.Household{Adults: 2}, Guards: m.AllGuards,
		},
		Safety: m.RoomSafety{VouchedBy: "Ward manager", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked},
		Words:  m.RoomWords{Title: "Double room"}, Week: 9000, Live: true, For: listedFor,
	}).Began[0]
	return o
}

// Today is the date on the world's clock.
func (o *Office) Today() m.Date { return m.DateOf(o.Now) }

// Request adds a guest at the lead's trust who lands in some days, and requests the room for their 28 nights.
func (o *Office) Request(lead *storetest.Computer, name string, days int) (guest, booking m.ID) {
	o.T.Helper()
	guest = o.Guest(lead, name, days)
	from := o.Today() + m.Date(days)
	return guest, o.Do(lead, m.RequestBooking{Room: o.Room, Arrivals: []m.ID{guest}, Dates: m.Range{From: from, To: from + 28}}).Began[0]
}

// Guest adds someone who lands in some days.
func (o *Office) Guest(lead *storetest.Computer, name string, days int) m.ID {
	o.T.Helper()
	return o.Do(lead, m.RecordArrival{
		Facts:    m.ArrivalFacts{Org: lead.Org, Group: "nurse", At: m.InstantOf(o.Now.AddDate(0, 0, days)), Airport: "LHR", Nights: 28},
		Personal: m.Personal{Given: name, Family: "Santos"},
	}).Began[0]
}

// Book is Request with an acceptance and a confirmation.
func (o *Office) Book(lead *storetest.Computer, name string, days int) (guest, booking m.ID) {
	o.T.Helper()
	guest, booking = o.Request(lead, name, days)
	o.Do(o.Host, m.AcceptBooking{Booking: booking})
	o.Do(lead, m.ConfirmBooking{Booking: booking})
	return guest, booking
}

// MoveIn books a guest, and lets a week pass after they arrive.
func (o *Office) MoveIn(name string) (guest, booking m.ID) {
	o.T.Helper()
	guest, booking = o.Book(o.Lead, name, 1)
	o.Now = o.Now.AddDate(0, 0, 8)
	o.Do(o.Lead, m.MarkArrived{Booking: booking, On: o.Today() - 7})
	return guest, booking
}

// Sit makes a new desk for a computer's user.
func (o *Office) Sit(at *storetest.Computer) *uitest.Desk {
	o.Desk = uitest.New(o.T)
	o.Desk.Time, o.Desk.Person.Actor = o.Now, at.Actor
	o.Desk.Do = func(c m.Command) (m.Receipt, error) {
		defer o.Share()
		return at.Do(o.T.Context(), c)
	}
	return o.Desk
}

// Dialog returns the latest dialog.
func (o *Office) Dialog() uitest.Shown { return o.Desk.Dialogs[len(o.Desk.Dialogs)-1] }

// Press presses one of that dialog's own buttons.
func (o *Office) Press(verb string) {
	o.T.Helper()
	for _, v := range o.Dialog().Verbs {
		if v.Text == verb {
			v.Do()
			return
		}
	}
	o.T.Fatalf("%q has no button %q", o.Dialog().Title, verb)
}

// Choose selects an option wherever that dialog has it.
func (o *Office) Choose(label string) {
	o.T.Helper()
	content, found := o.Dialog().Content, false
	pick := func(options []xwidget.Option, set func(string), changed func(xwidget.Option)) {
		for _, option := range options {
			if option.Label == label {
				set(option.Value)
				changed(option)
				found = true
			}
		}
	}
	for _, s := range uitest.All[*xwidget.Select](content) {
		pick(s.Options, s.SetValue, s.OnChanged)
	}
	for _, g := range uitest.All[*xwidget.RadioGroup](content) {
		pick(g.Options, g.SetValue, g.OnChanged)
	}
	if !found {
		o.T.Fatalf("%q has no option %q", o.Dialog().Title, label)
	}
}

// Booking reads a booking on the lead's computer.
func (o *Office) Booking(id m.ID) m.BookingDetail {
	o.T.Helper()
	b, err := o.Lead.BookingDetail(o.T.Context(), id)
	expect.NoError(o.T, err)
	return b
}

// Listing reads the room on the lead's computer.
func (o *Office) Listing() m.RoomDetail {
	o.T.Helper()
	r, err := o.Lead.RoomDetail(o.T.Context(), o.Room)
	expect.NoError(o.T, err)
	return r
}
