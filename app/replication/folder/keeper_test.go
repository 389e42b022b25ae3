package folder_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// hostWhoLetsLeadsAnswer lists her room first, so that her choice has to move its calendar to Sue, who invited her.
func hostWhoLetsLeadsAnswer(t *testing.T) (w *world, sue, hana *laptop, room core.ID) {
	w, sue, _, hana = newScheme(t)
	room = hana.listRoom()
	hana.letLeadsAnswer()
	w.converge(w.all...)
	return w, sue, hana, room
}

// details returns what all the user's tasks say.
func (c *laptop) details() (all string) {
	for _, task := range must(c.Today(c.w.Context())).Tasks {
		all += task.Detail + "\n"
	}
	return all
}

func (c *laptop) room(id core.ID) rooms.RoomDetail { return must(c.RoomDetail(c.w.Context(), id)) }

func TestALeadBooksByPhoneWhileTheHostsComputerIsOff(t *testing.T) {
	w, sue, hana, room := hostWhoLetsLeadsAnswer(t)
	booking := sue.request(room, 0)
	sue.do(bookings.AcceptBooking{Booking: booking.Began[0]})
	sue.do(bookings.ConfirmBooking{Booking: booking.Began[0]})
	expect.Contains(t, must(sue.BookingDetail(t.Context(), booking.Began[0])).Address, "Mill Lane")

	w.converge(w.all...)
	expect.Equal(t, hana.stateOf(booking), core.StateConfirmed)
}

func TestACalendarThatIsHandedBackStaysWithItsHost(t *testing.T) {
	w, sue, hana, room := hostWhoLetsLeadsAnswer(t)
	sue.do(rooms.HandKeeper{Room: room, To: hana.Device()})
	w.rest(w.all...)
	expect.Equal(t, sue.room(room).Keeper, hana.Device())
}

func TestAHostWhoAnswersHerselfKeepsHerCalendar(t *testing.T) {
	w, _, tom, hana := newScheme(t)
	hana.do(amend.SetContact{LeadsAnswer: core.SwitchOff})
	room := hana.listRoom()
	w.rest(w.all...)
	expect.Equal(t, tom.room(room).Keeper, hana.Device())
	_, err := tom.Do(t.Context(), rooms.SetListingState{Room: room, To: core.RoomPaused})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}

func TestAHostCannotSayYesTwiceForOneNight(t *testing.T) {
	w, sue, hana, room := hostWhoLetsLeadsAnswer(t)
	first, second := sue.request(room, 0), sue.request(room, 0)
	w.converge(w.all...)
	hana.do(bookings.AcceptBooking{Booking: first.Began[0]})
	_, err := hana.Do(t.Context(), bookings.AcceptBooking{Booking: second.Began[0]})
	expect.Contains(t, core.Sentence(err), "already been promised")
}

func TestALeadBlocksNightsAndTheHostCanUndoIt(t *testing.T) {
	for name, leadKeepsCalendar := range map[string]bool{"her calendar": false, "the lead's calendar": true} {
		t.Run(name, func(t *testing.T) {
			w, _, tom, hana := newScheme(t)
			if leadKeepsCalendar {
				hana.letLeadsAnswer()
			}
			room := hana.listRoom()
			w.converge(w.all...)
			week := core.Range{From: w.today() + 10, To: w.today() + 17}
			isFree := func() bool {
				now := tom.room(room)
				return now.Free(week)
			}

			tom.do(rooms.BlockDates{Room: room, Ranges: []core.Range{week}})
			expect.Equal(t, isFree(), false)
			w.converge(w.all...)
			expect.Contains(t, hana.tasks("see_room"), "Tom has blocked some nights")

			hana.do(rooms.OpenDates{Room: room, Ranges: []core.Range{week}})
			w.converge(w.all...)
			expect.Equal(t, isFree(), true)
			expect.Equal(t, hana.tasks("see_room"), "")
		})
	}
}

func TestALeadPausesARoomButCannotEndTheHostsOwnPause(t *testing.T) {
	w, sue, hana, room := hostWhoLetsLeadsAnswer(t)
	pause, publish := rooms.SetListingState{Room: room, To: core.RoomPaused}, rooms.SetListingState{Room: room, To: core.RoomLive}
	sue.do(pause)
	sue.do(publish)
	sue.do(pause)
	w.converge(w.all...)
	expect.Contains(t, hana.tasks("see_room"), "Sue has paused")

	hana.do(publish)
	hana.do(pause)
	w.converge(w.all...)
	_, err := sue.Do(t.Context(), publish)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}

func TestAHostIsToldToPhoneIfTheLeadLacksHerYes(t *testing.T) {
	w, sue, hana, room := hostWhoLetsLeadsAnswer(t)
	booking := sue.request(room, 0)
	w.converge(w.all...)
	hana.do(bookings.AcceptBooking{Booking: booking.Began[0]})
	hana.pass()
	expect.Equal(t, hana.tasks("pass_on_cancellation"), "", "at once")

	w.wait(4*day + time.Hour)
	expect.Contains(t, hana.tasks("pass_on_cancellation"), "Tell Sue that you have accepted")
	w.rest(w.all...)
	expect.Equal(t, hana.tasks("pass_on_cancellation"), "", "once she has it")
}

func TestAHostWhoseInvitationWasWithdrawnIsToldThatNobodyHasHerOffer(t *testing.T) {
	w, sue := newWorld(t)
	invitation := sue.inviteBy(replication.InvitationFile{}, members.InvitePerson{Name: "Hana", Org: "RA2", Roles: core.RoleHost})
	sue.do(members.WithdrawInvitation{Invitation: core.Ref{Device: sue.Device(), Seq: invitation.Seq}})
	hana := w.join(invitation).use()
	hana.listRoom()
	w.wait(4 * day)
	w.round(hana, sue, hana)
	expect.Equal(t, sue.rooms(), 0)
	expect.Contains(t, hana.tasks("pass_on_cancellation"), "Your offer may not have reached a lead")
}

func TestALeadHearsThatAHostHasStopped(t *testing.T) {
	w, sue, hana, room := hostWhoLetsLeadsAnswer(t)
	spare := hana.listRoom()
	booking := sue.request(room, 0)
	sue.do(bookings.AcceptBooking{Booking: booking.Began[0]})
	sue.do(bookings.ConfirmBooking{Booking: booking.Began[0]})
	w.converge(w.all...)
	hana.do(rooms.SetListingState{Room: room, To: core.RoomRetired})
	hana.do(rooms.SetListingState{Room: spare, To: core.RoomRetired})
	w.converge(w.all...)

	detail := must(sue.BookingDetail(t.Context(), booking.Began[0]))
	expect.Equal(t, detail.State, core.StateConfirmed)
	expect.Contains(t, sue.details(), "stopped offering")
	expect.Equal(t, sue.tasks("see_room"), "Hana has stopped offering “Quiet double room”")
}

func TestALeadHearsThatAHostWhoHasStoppedWantsAnEarlierEnd(t *testing.T) {
	for shift, isEarlier := range map[core.Date]bool{-2: true, 2: false} {
		w, sue, hana, room := hostWhoLetsLeadsAnswer(t)
		booking := sue.request(room, 0).Began[0]
		sue.do(bookings.AcceptBooking{Booking: booking})
		sue.do(bookings.ConfirmBooking{Booking: booking})
		w.converge(w.all...)

		nights := must(hana.BookingDetail(t.Context(), booking)).Dates
		nights.To += shift
		hana.do(bookings.ProposeChange{Booking: booking, Dates: nights})
		hana.do(rooms.SetListingState{Room: room, To: core.RoomRetired})
		w.converge(w.all...)
		expect.Equal(t, strings.Contains(sue.details(), "has asked for the stay to end on "+nights.To.Long()), isEarlier)
	}
}
