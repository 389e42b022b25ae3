package myrooms

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
)

// requestsShown is how many requests are answered from here; the page Bookings has them all.
const requestsShown = 50

// taskOvertaken is the code of the task that says why a request cannot be accepted.
const taskOvertaken core.TaskKind = "request_overtaken"

// request is a request for a room, with what the host should read first.
type request struct {
	bookings.BookingRow
	turn          bookings.Turn
	terms         payment.Rows
	note, tenancy string
}

// readRequests reads the requests that wait for this host, for one room or all. The first to expire comes first.
func readRequests(ctx context.Context, data Data, room core.ID, today core.Date) ([]request, error) {
	rows, err := data.Bookings(ctx, bookings.BookingFilter{Mine: true, Room: room, States: []core.BookingState{core.StateRequested}, Limit: requestsShown})
	var all []request
	var ids []core.ID
	for _, b := range rows {
		if b.Side == core.SideHost {
			all, ids = append(all, request{BookingRow: b}), append(ids, b.Booking)
		}
	}
	if err != nil || len(ids) == 0 {
		return nil, err
	}
	turns, err := data.Turns(ctx, ids)
	if err != nil {
		return nil, err
	}
	for i := range all {
		all[i].turn = turns[ids[i]]
		if err := all[i].readNotes(ctx, data, today); err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(all, func(a, b request) int {
		return cmp.Compare(cmp.Or(a.TurnEnds, a.Deadline), cmp.Or(b.TurnEnds, b.Deadline))
	})
	return all, nil
}

func (b *request) readNotes(ctx context.Context, data Data, today core.Date) error {
	room, err := data.RoomDetail(ctx, b.Room)
	if err != nil {
		return err
	}
	b.tenancy = rooms.TenancyWarning(&room.Room, today)
	pay, err := data.WhoPays(ctx, b.Booking)
	if b.terms = pay.Rows(payment.ToHost); err != nil {
		return err
	}
	detail, err := data.BookingDetail(ctx, b.Booking)
	b.note = detail.Note
	return err
}

// answered reports whether a request waits for the room's calendar and no longer for a person.
func (b *request) answered() bool { return b.turn.For == core.WaitsForKeeper }

// waiting counts the requests that wait for a person.
func waiting(requests []request) (n int) {
	for _, b := range requests {
		if !b.answered() {
			n++
		}
	}
	return n
}

// addRequests adds a card for each request. named says which room each is for.
func addRequests(desk ui.Desk, p *cards.OwnPage, requests []request, orgs members.OrgNames, named bool) {
	for _, b := range requests {
		if p.HasTask(b.Booking, taskOvertaken) {
			continue
		}
		group, _ := desk.Reference().StaffGroup(b.Group)
		about := strings.Trim(group.Label+", "+assets.ShortOrgName(orgs.Lookup(b.GuestOrg)), ", ")
		if named {
			about = strings.TrimSpace(about + "\nFor “" + b.RoomTitle + "”")
		}
		p.Cover(command.TaskAnswerRequest, b.Booking)
		if b.answered() {
			p.People = append(p.People, b.answeredCard(desk, about))
		} else {
			p.Requests = append(p.Requests, b.card(desk, about, p.AcceptKind()))
		}
	}
}

// card leads to the booking's own dialogs, which have all the terms.
func (b *request) card(desk ui.Desk, about string, accept xwidget.ButtonKind) fyne.CanvasObject {
	now, page := core.InstantOf(desk.Now()), ui.ToID(ui.PageBooking, b.Booking)
	var deadline fyne.CanvasObject
	if by := b.AnswerBy(now); !by.IsZero() {
		deadline = xwidget.NewTag(look.Warning, "Answer by "+standing.By(desk.Now(), by))
	}
	others := ""
	if b.TurnEnds > now {
		others = "If you have not answered in time, another host may also be asked."
	} else if !b.TurnEnds.IsZero() {
		others = "Other hosts may also have been asked."
	}
	return parts.Card(parts.Head(standing.GuestName(b.BookingRow)+" would like to stay", about, deadline),
		termRows(b.terms),
		parts.Sentences(parts.Fact{Label: "Needs", Value: strings.Join(b.Needs.Labels(), ", ")}, parts.Fact{Label: "Lead’s note", Value: b.note}),
		cards.WarningBanner(b.tenancy), cards.OptionalText(xwidget.Muted, others),
		xwidget.Flow(look.Space8, buttonTo(desk, accept, "Accept", page.Set("do", "accept")),
			buttonTo(desk, xwidget.Secondary, "Decline", page.Set("do", "decline")), buttonTo(desk, xwidget.Quiet, "View request", page)))
}

func (b *request) answeredCard(desk ui.Desk, about string) fyne.CanvasObject {
	waits := cmp.Or(b.turn.Sentence(core.InstantOf(desk.Now())), "Settle will hold the nights for this guest shortly.")
	if !b.turn.Keeper.Revoked {
		waits += " You do not need to do anything else, unless Home asks you to phone."
	}
	view := buttonTo(desk, xwidget.Quiet, "View booking", ui.ToID(ui.PageBooking, b.Booking))
	return parts.Card(parts.Head("Accepted request for "+standing.GuestName(b.BookingRow), about, view),
		termRows(b.terms), xwidget.NewText(xwidget.Body, waits))
}
