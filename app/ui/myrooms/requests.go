package myrooms

import (
	"cmp"
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/safetyforms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// requestsShown is how many requests are answered from here; the page Bookings has them all.
const requestsShown = 50

// declineReasons are those that a host may choose from.
var declineReasons = []marketplace.Reason{
	marketplace.ReasonDatesNoLongerFree, marketplace.ReasonNotSuitable, marketplace.ReasonPlansChanged, marketplace.ReasonHostUnwell,
	marketplace.ReasonHomeRepairs, marketplace.ReasonNotRecognised, marketplace.ReasonSafety, marketplace.ReasonOther,
}

// requests loads the requests that wait for this host, for one room or all, with their Turns.
func requests(ctx context.Context, data Data, room marketplace.ID) ([]marketplace.BookingRow, map[marketplace.ID]marketplace.Turn, error) {
	rows, err := data.Bookings(ctx, marketplace.BookingFilter{Mine: true, Room: room, States: []marketplace.BookingState{marketplace.StateRequested}, Limit: requestsShown})
	var mine []marketplace.BookingRow
	var ids []marketplace.ID
	for _, b := range rows {
		if b.Side == marketplace.SideHost {
			mine, ids = append(mine, b), append(ids, b.Booking)
		}
	}
	if err != nil || len(ids) == 0 {
		return nil, nil, err
	}
	turns, err := data.Turns(ctx, ids)
	return mine, turns, err
}

// bookingSource is a [Data] that can read a request's note.
type bookingSource interface {
	BookingDetail(ctx context.Context, id marketplace.ID) (marketplace.BookingDetail, error)
}

// beforeAccepting returns each request's note and tenancy warning, if it has them.
func beforeAccepting(ctx context.Context, data Data, rows []marketplace.BookingRow, today marketplace.Date) (map[marketplace.ID][]string, error) {
	toRead := map[marketplace.ID][]string{}
	for _, b := range rows {
		room, err := data.RoomDetail(ctx, b.Room)
		var detail marketplace.BookingDetail
		if source, ok := data.(bookingSource); ok && err == nil {
			detail, err = source.BookingDetail(ctx, b.Booking)
		}
		if err != nil {
			return nil, err
		}
		if detail.Note != "" {
			toRead[b.Booking] = []string{standing.LeadsNote + detail.Note}
		}
		if warning := room.TenancyWarning(today); warning != "" {
			toRead[b.Booking] = append(toRead[b.Booking], warning)
		}
	}
	return toRead, nil
}

// answered reports whether a request waits for the room's calendar and no longer for a person.
func answered(t marketplace.Turn) bool { return t.For == marketplace.WaitsForKeeper }

// waiting counts the requests that wait for a person.
func waiting(rows []marketplace.BookingRow, turns map[marketplace.ID]marketplace.Turn) (n int) {
	for _, b := range rows {
		if !answered(turns[b.Booking]) {
			n++
		}
	}
	return n
}

// requestsCard lists requests with accept and decline. named says which room each is for.
func requestsCard(desk ui.Desk, rows []marketplace.BookingRow, turns map[marketplace.ID]marketplace.Turn, toRead map[marketplace.ID][]string, orgs marketplace.OrgNames, named bool) fyne.CanvasObject {
	all := xwidget.VBox(look.Space16)
	for i, b := range rows {
		if i > 0 {
			all.Add(xwidget.NewRule())
		}
		all.Add(request(desk, b, turns[b.Booking], toRead[b.Booking], orgs, named))
	}
	title := "Waiting for your answer"
	if waiting(rows, turns) == 0 {
		title = "Requests that do not need an answer"
	}
	return xwidget.NewTitledCard(title, all)
}

func request(desk ui.Desk, b marketplace.BookingRow, turn marketplace.Turn, toRead []string, orgs marketplace.OrgNames, named bool) fyne.CanvasObject {
	title := "Request for " + standing.Guest(b) + ", " + listing.Dates(b.Dates)
	if named {
		title = "Request for " + standing.Guest(b) + " to stay in “" + b.RoomTitle + "”, " + listing.Dates(b.Dates)
	}
	detail := "The rent is " + b.Week.Week() + ", or " + marketplace.Rent(b.Week, b.Dates.Nights()).String() + " in total."
	if g, ok := desk.Reference().StaffGroup(b.Group); ok {
		detail = g.Label + ". " + detail
	}
	if name := orgs.Lookup(b.GuestOrg); name != "" {
		detail += " Requested by " + name + "."
	}
	words := xwidget.VBox(2, xwidget.NewText(xwidget.Strong, title), xwidget.NewText(xwidget.Muted, detail))
	if b.Needs != 0 {
		words.Add(xwidget.NewText(xwidget.Body, "The guest’s needs: "+strings.Join(b.Needs.Labels(), ", ")+"."))
	}
	if answered(turn) {
		waits := cmp.Or(turn.Sentence(marketplace.InstantOf(desk.Now())), "Settle will hold the nights for this guest shortly.")
		if !turn.Keeper.Revoked {
			waits += " You do not need to do anything else."
		}
		words.Add(xwidget.NewText(xwidget.Body, waits))
		see := xwidget.NewButton(xwidget.Quiet, "View booking", func() { desk.Go(ui.ToID(ui.PageBooking, b.Booking)) })
		see.Compact = true
		return xwidget.VBox(look.Space8, words, xwidget.Flow(look.Space8, see))
	}
	for _, text := range toRead {
		words.Add(xwidget.NewText(xwidget.Body, text))
	}
	if by := b.AnswerBy(marketplace.InstantOf(desk.Now())); by != b.Deadline {
		words.Add(xwidget.NewText(xwidget.Body, "Answer by "+by.String()+". After that, the recruitment lead may also ask "+
			"another host."))
	} else if !by.IsZero() {
		words.Add(xwidget.NewText(xwidget.Body, "Answer by "+b.Deadline.String()+", or the request will expire."))
	}
	button := func(kind xwidget.ButtonKind, text string, act func()) fyne.CanvasObject {
		b := xwidget.NewButton(kind, text, act)
		b.Compact = true
		return b
	}
	return xwidget.VBox(look.Space8, words, xwidget.Flow(look.Space8,
		button(xwidget.Secondary, "Accept", func() { accept(desk, b) }),
		button(xwidget.Quiet, "Decline", func() { decline(desk, b) }),
		button(xwidget.Quiet, "View request", func() { desk.Go(ui.ToID(ui.PageBooking, b.Booking)) })))
}

// accept accepts a request, after confirmation.
func accept(desk ui.Desk, b marketplace.BookingRow) {
	desk.Ask(ui.Question{
		Title: "Accept the request for " + standing.Guest(b) + "?",
		Body: "The stay is for " + xwidget.CountOf(b.Dates.Nights(), "night", "nights") + ", from " + b.Dates.String() +
			". The rent is " + b.Week.Week() + ". If you accept, the nights will be held for the guest straight away. " +
			"Your address, phone number and instructions for getting in will be shared with the guest’s recruitment " +
			"leads and the coordinators. The booking will show these details once it is confirmed. " + standing.PhoneAlreadyShown,
		Verb: "Accept", Keep: "Not yet",
	}, func() {
		desk.Act(marketplace.AcceptBooking{Booking: b.Booking, OnlyIfRead: true}, "You have accepted the request. "+
			"The nights are held for the guest, and the recruitment lead can now confirm the booking.", nil)
	})
}

// decline asks why, and says no.
func decline(desk ui.Desk, b marketplace.BookingRow) {
	options := make([]xwidget.Option, len(declineReasons))
	for i, r := range declineReasons {
		options[i] = xwidget.Option{Value: r.String(), Label: r.Label()}
	}
	reasons := xwidget.NewSelect("Select a reason", options, nil)
	const usual = "The leads at both trusts and coordinators will see this reason. It helps them find another room."
	why := xwidget.NewField("Reason for declining", usual, reasons)
	reasons.OnChanged = func(o xwidget.Option) {
		if why.Hint = usual; o.Value == marketplace.ReasonSafety.String() {
			why.Hint = safetyforms.ReasonHint(marketplace.SideGuest)
		}
		why.Refresh()
	}
	content := xwidget.VBox(look.Space16, listing.Declining(standing.Guest(b), marketplace.DateOf(desk.Now())), why)
	var closing func()
	closing = desk.Dialog("Decline the request?", content,
		ui.Verb{Text: "Go back", Kind: xwidget.Secondary},
		ui.Verb{Text: "Decline", Kind: xwidget.Destructive, Do: func() bool {
			r, err := marketplace.ParseReason(reasons.Value())
			if err != nil {
				why.SetError("Select a reason for declining.")
				return false
			}
			desk.Try(marketplace.DeclineBooking{Booking: b.Booking, Reason: r}, "You have declined the request. "+
				"The recruitment lead will look for another room.",
				func(marketplace.Receipt) { closing() }, func(err error) { why.SetError(marketplace.Sentence(err)) })
			return false
		}})
}
