package myrooms_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

const trustsComputer = "Royal Surrey NHS Foundation Trust’s always-on computer"

// lastMet lets 3 hours pass, and has everyone remember connecting to some computers 2 hours ago.
func lastMet(s *smallscheme.Scheme, others ...sqlite.Address) {
	s.T.Helper()
	s.Now = s.Now.Add(3 * time.Hour)
	for i := range others {
		others[i].At = s.Now.Add(-2 * time.Hour)
	}
	for _, c := range s.Online {
		expect.NoError(s.T, c.SaveAddresses(s.T.Context(), others))
	}
}

func addressOf(c *storetest.Computer, alwaysOn bool) sqlite.Address {
	return sqlite.Address{Device: oplog.DeviceID(c.Actor.Device), AlwaysOn: alwaysOn}
}

func remove(s *smallscheme.Scheme, c *storetest.Computer) {
	disconnect(s, c)
	s.Do(s.Founder, members.RevokeDevice{Device: c.Actor.Device, Reason: core.ReasonOther})
}

func disconnect(s *smallscheme.Scheme, c *storetest.Computer) {
	s.Online = slices.DeleteFunc(s.Online, func(other *storetest.Computer) bool { return other == c })
}

func TestTheCalendarIsHandedOn(t *testing.T) {
	s := smallscheme.New(t)
	room := s.Room(s.Founder.Person)
	remove(s, s.Invite(s.Founder, members.InvitePerson{Person: s.Founder.Person}))
	s.Join("Sam Hart", "RA2", core.RoleLead)
	otherTrusts := s.Join("Redhill office", "RTP", core.RoleAlwaysOn)
	laptop := s.Invite(s.Founder, members.InvitePerson{Person: s.Founder.Person})
	node := s.Join("Guildford office", "RA2", core.RoleAlwaysOn)
	hosts := s.Join("Hal Host", "RA2", core.RoleHost) // never switched off, but only has his own records
	lastMet(s, addressOf(hosts, true), addressOf(otherTrusts, true), addressOf(laptop, false), addressOf(node, true))

	d := open(s, s.Founder, pageOf(room))
	uitest.Wants(t, d.Page(), "This room’s calendar is managed by this computer.")
	uitest.Press(t, d, "Transfer calendar")
	form := d.LastDialog().Content
	var offered []string
	for _, o := range first[*xwidget.RadioGroup](form).Options {
		offered = append(offered, o.Label+", "+o.Note)
	}
	expect.Equal(t, offered, []string{
		"Your other computer, Last connected 2 hours ago · Joined on 5 January 2027",
		trustsComputer + ", Last connected 2 hours ago · Joined on 5 January 2027",
	})
	uitest.Answer(t, d, "Transfer calendar")
	expect.Equal(t, first[*xwidget.Field](form).Error, "Select a computer.")
	expect.Len(t, d.Done, 0)

	uitest.Choose(t, d, "Your other computer")
	remove(s, laptop)
	uitest.Answer(t, d, "Transfer calendar")
	uitest.Wants(t, form, "That computer has not joined, or has been removed.")

	uitest.Choose(t, d, trustsComputer)
	uitest.Answer(t, d, "Transfer calendar")
	expect.Equal(t, s.Listing(room).Keeper, node.Actor.Device)
	expect.Equal(t, d.LastDialog().Closed, true)
}

// handToNode gives the room's calendar to an always-on computer, which then goes offline.
func (h hosted) handToNode() *storetest.Computer {
	node := h.Join("Guildford office", "RA2", core.RoleAlwaysOn)
	h.Do(h.host, rooms.HandKeeper{Room: h.room, To: node.Actor.Device})
	disconnect(h.Scheme, node)
	lastMet(h.Scheme, addressOf(node, true))
	return node
}

func TestACalendarElsewhereSaysWhereAndWhatToDo(t *testing.T) {
	h := newHosted(t)
	node := h.handToNode()
	page := h.open(pageOf(h.room)).Page()
	uitest.Wants(t, page, "This room’s calendar is managed by "+trustsComputer+". Last connected 2 hours ago.")
	uitest.Lacks(t, page, "Transfer calendar", "Take over calendar")

	remove(h.Scheme, node)
	page = h.open(pageOf(h.room)).Page()
	uitest.Wants(t, page, "Ask your Settle registrar (who manages access) to transfer the calendar to another computer.")
	uitest.Lacks(t, page, "Take over calendar")

	h.Do(h.Founder, members.ChangeRoles{Person: h.host.Person, Org: "RA2", Roles: core.RoleHost | core.RoleRegistrar})
	d := h.open(pageOf(h.room))
	uitest.Press(t, d, "Take over calendar")
	expect.Contains(t, d.Asked[0].Body, "the host and the lead will see a double booking")
	expect.Equal(t, h.Listing(h.room).Keeper, h.host.Actor.Device)
}

func TestARequestThatTheHostAnsweredWaitsForTheCalendar(t *testing.T) {
	h := newHosted(t)
	h.handToNode()
	request := h.Request(h.room, h.Guest("Amara", 16), 16)
	h.Do(h.host, bookings.AcceptBooking{Booking: request})
	for _, r := range []ui.Route{all, pageOf(h.room)} {
		d := h.open(r)
		uitest.Wants(t, d.Page(), "Waiting for "+trustsComputer+", last connected 2 hours ago. You do not need to do anything else, unless Home asks you to phone.")
		uitest.Lacks(t, d.Page(), "Answer by", "Decline")
		uitest.Press(t, d, "View booking")
		expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, request)})
	}
}

func TestWhatTheRoomAcceptsByItselfIsSet(t *testing.T) {
	const notice = "Notice needed in days (optional)"
	h := newHosted(t)
	d := h.open(pageOf(h.room))
	uitest.Wants(t, d.Page(), "The host accepts or declines each request.")
	uitest.Press(t, d, "Set acceptance rules")
	form := d.LastDialog().Content
	first[*xwidget.CheckBox](form).Tapped(nil)
	save := func(shortest, longest, days string) {
		for label, text := range map[string]string{"Shortest stay in nights (optional)": shortest, "Longest stay in nights (optional)": longest, notice: days} {
			fieldIn(form, label).Control.(*xwidget.NumberField).SetText(text)
		}
		uitest.Answer(t, d, "Save rules")
	}
	save("28", "7", "")
	expect.Len(t, d.Done, 0)

	store := d.Do
	d.Do = func(command.Command) (command.Receipt, error) {
		return command.Receipt{}, core.Errorf(core.Invalid, "Notice is from 0 to 366 days.").On("notice")
	}
	save("7", "28", "14")
	expect.Equal(t, fieldIn(form, notice).Error, "Notice is from 0 to 366 days.")
	d.Do = store
	save("7", "28", "14")
	expect.Equal(t, h.Listing(h.room).Instant.RoomRules, core.RoomRules{On: true, MinNights: 7, MaxNights: 28, NoticeDays: 14})
	expect.Equal(t, d.LastDialog().Closed, true)

	d = h.open(pageOf(h.room))
	uitest.Wants(t, d.Page(), "Requests are accepted automatically for guests from the host’s organisation, for stays of 7 to 28 nights, if requested at least 14 days in advance.")
	uitest.Press(t, d, "Change rules")
	first[*xwidget.CheckBox](d.LastDialog().Content).Tapped(nil)
	uitest.Answer(t, d, "Save rules")
	expect.Equal(t, h.Listing(h.room).Instant.RoomRules, core.RoomRules{})
	expect.Equal(t, d.Toasts, []string{"Automatic acceptance is off. You will need to answer each request."})
}

func TestPicturesOfTheCalendarAndTheRules(t *testing.T) {
	h := newHosted(t)
	h.Invite(h.Founder, members.InvitePerson{Person: h.host.Person})
	d := h.open(pageOf(h.room))
	uitest.Picture(t, d, "my-room-kept")
	uitest.Press(t, d, "Set acceptance rules")
	first[*xwidget.CheckBox](d.LastDialog().Content).Tapped(nil)
	d.Window().SetContent(xwidget.NewScroll(xwidget.CentreColumn(512, d.LastDialog().Content)))
	uitest.Picture(t, d, "my-room-instant")
}
