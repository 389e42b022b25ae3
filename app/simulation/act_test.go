//go:build trials

package simulation_test

import (
	"time"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// act lets the person at a machine do something with what it shows now. It may be
// refused.
func (w *world) act(m *machine) {
	can := w.offered(m)
	if len(can) == 0 || w.Rand().IntN(3) == 0 {
		can = append(can[:0:0], w.possible(m)...)
	}
	if w.matching && w.Rand().IntN(3) > 0 {
		can = w.helping(m)
	}
	if len(can) == 0 {
		return
	}
	c := pick(w, can)
	_, err := m.do(c)
	if err != nil {
		w.refusals++
		return
	}
	w.acts++
}

// dates picks nights in the next two weeks, so that requests collide.
func (w *world) dates(m *machine) core.Range {
	from := core.DateOf(m.now()) + core.Date(w.Rand().IntN(14))
	return core.Range{From: from, To: from + core.Date(1+w.Rand().IntN(7))}
}

// offered is what the pages of bookings and pairings offer the person now.
func (w *world) offered(m *machine) (can []command.Command) {
	a := m.view().Actor()
	now := core.InstantOf(m.now())
	for _, r := range m.state.rooms() {
		for _, b := range r.Bookings {
			for _, action := range r.ActionsFor(m.state.sys.System, b, a, now) {
				if c := w.command(r, b, action); c != nil {
					can = append(can, c)
				}
			}
		}
	}
	for _, o := range m.state.offers() {
		for _, p := range o.Pairings {
			if o.Facts.Volunteer == a.Person {
				can = append(can, volunteers.AnswerPairing{Pairing: p.ID, Accept: w.Rand().IntN(4) > 0, Reason: core.ReasonTooBusy})
			} else if p.Facts.Lead == a.Person {
				can = append(can, volunteers.TakeBackPairing{Pairing: p.ID, Reason: core.ReasonArrivalCancelled})
			}
		}
	}
	return can
}

func (w *world) command(r *core.Room, b *core.Booking, action core.BookingAction) command.Command {
	longer := core.Range{From: b.Dates.From, To: b.Dates.To + core.Date(1+w.Rand().IntN(4))}
	switch action {
	case core.ActSend:
		return bookings.RequestBooking{Booking: b.ID}
	case core.ActWithdraw:
		return bookings.WithdrawBooking{Booking: b.ID}
	case core.ActAccept:
		return bookings.AcceptBooking{Booking: b.ID}
	case core.ActDecline:
		return bookings.DeclineBooking{Booking: b.ID, Reason: core.ReasonNotSuitable}
	case core.ActConfirm:
		return bookings.ConfirmBooking{Booking: b.ID}
	case core.ActRelease:
		return bookings.ReleaseBooking{Booking: b.ID}
	case core.ActCancel:
		return bookings.CancelBooking{Booking: b.ID, Reason: core.ReasonPlansChanged}
	case core.ActArrived:
		return bookings.MarkArrived{Booking: b.ID}
	case core.ActLeft:
		return bookings.MarkLeft{Booking: b.ID}
	case core.ActNoShow:
		return bookings.MarkNoShow{Booking: b.ID}
	case core.ActMove:
		if other := pick(w, r.Bookings); other != b {
			return bookings.MoveBooking{Booking: b.ID, To: other.ID}
		}
	case core.ActPropose:
		return bookings.ProposeChange{Booking: b.ID, Dates: longer}
	case core.ActAgree:
		return bookings.AnswerChange{Booking: b.ID, Agree: true}
	case core.ActRefuse:
		return bookings.AnswerChange{Booking: b.ID}
	case core.ActRTR:
		return bookings.RecordRightToRent{Booking: b.ID}
	}
	return nil
}

// possible returns the commands that the person's roles can start.
func (w *world) possible(m *machine) (can []command.Command) {
	a := m.view().Actor()
	listed, arrivals, offers := m.state.rooms(), m.state.arrivals(), m.state.offers()
	for _, r := range listed {
		if r.Facts.Host == a.Person && !a.Person.IsZero() {
			can = append(can, w.ofHost(m, r)...)
		}
	}
	if a.Roles.Has(core.RoleHost) && len(listed) < 8 {
		for _, h := range m.state.order {
			if h.folded != nil && h.folded.home != nil && h.folded.home.Facts.Host == a.Person {
				can = append(can, listing(h.subject, core.DateOf(m.now())))
			}
		}
	}
	if a.Roles.Has(core.RoleVolunteer) {
		can = append(can, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1 + w.Rand().IntN(2)}})
		for _, o := range offers {
			if o.Facts.Volunteer == a.Person {
				can = append(can, volunteers.MoveOffer{Offer: o.ID, To: core.OfferState(w.Rand().IntN(2))})
			}
		}
	}
	if a.Roles.Has(core.RoleLead) {
		can = append(can, arrival(m.now(), 3+w.Rand().IntN(12)))
		for _, guest := range arrivals {
			if guest.Facts.Org != a.Org {
				continue
			}
			for range 4 {
				can = append(can, bookings.RequestBooking{Room: pick(w, listed).ID, Arrivals: []core.ID{guest.ID}, Dates: w.dates(m), Note: "In the morning."})
			}
			if len(offers) > 0 {
				can = append(can, volunteers.AskVolunteer{Offer: pick(w, offers).ID, Arrival: guest.ID, Note: "Speaks English."})
			}
			can = append(can, amend.EraseSubject{Subject: guest.ID})
		}
	}
	if a.Roles.Has(core.RoleRegistrar) {
		room := pick(w, listed)
		can = append(can, rooms.TakeKeeper{Room: room.ID}, rooms.TakeKeeper{Room: room.ID, To: w.any().id()})
	}
	if a.Roles.Has(core.RoleCoordinator) {
		who := w.any().view().Actor().Person
		can = append(can,
			amend.EraseSubject{Subject: pick(w, arrivals).ID}, amend.EraseSubject{Subject: pick(w, listed).ID},
			amend.ErasePerson{Person: who},
			rooms.SetListingState{Room: pick(w, listed).ID, To: core.RoomSuspended, Reason: core.ReasonNotSuitable})
	}
	return can
}

func (w *world) ofHost(m *machine, r *core.Room) []command.Command {
	nights := []core.Range{w.dates(m)}
	to := w.any().id()
	for id, d := range m.state.sys.Devices {
		if d.Person == r.Facts.Host && id != r.Keeper && (to == r.Keeper || id.String() < to.String()) {
			to = id
		}
	}
	rules := core.RoomRules{On: w.Rand().IntN(3) > 0, For: core.InstantFor(w.Rand().IntN(2)), MaxNights: w.Rand().IntN(9)}
	return []command.Command{
		rooms.BlockDates{Room: r.ID, Ranges: nights},
		rooms.OpenDates{Room: r.ID, Ranges: nights},
		rooms.SetInstantRules{Room: r.ID, RoomRules: rules},
		rooms.HandKeeper{Room: r.ID, To: to},
		rooms.HandKeeper{Room: r.ID, To: w.any().id()},
		rooms.PriceRoom{Room: r.ID, Week: 10000 + core.Pence(w.Rand().IntN(3000))},
		rooms.SetListingState{Room: r.ID, To: core.RoomPaused},
		rooms.SetListingState{Room: r.ID, To: core.RoomLive},
		rooms.SetListingState{Room: r.ID, To: core.RoomLive},
		rooms.ReconfirmRoom{Room: r.ID},
	}
}

// pass advances every machine's clock without advancing the network's.
func (w *world) pass(d time.Duration) {
	w.leap += d
	for _, m := range w.machines {
		w.wake(m)
	}
}
