package today

import (
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
)

// Said is something from a host or volunteer that a lead must act on. A concern is never one, because nothing may show
// that it was written.
type Said uint8

// What they can say.
const (
	SaidCancelled Said = iota + 1
	SaidYes
	SaidNo
	SaidChange
	SaidNoShow
	SaidLeft
	SaidMessage
	SaidReport
	SaidOffer
)

// SaidIn returns what an entry says, and the booking, change or match that it is about. Both are zero for any other entry.
// Cancellations are found separately, because a lead can record one too.
func SaidIn(fact core.Fact) (Said, core.ID) {
	switch f := fact.(type) {
	case *core.KeeperAccepted:
		if f.Consent.IsZero() { // otherwise it was written automatically
			return SaidYes, f.Booking
		}
	case *core.BookingConsented:
		return SaidYes, f.Booking
	case *core.BookingDeclined:
		return SaidNo, f.Booking
	case *core.ChangeProposed:
		return SaidChange, f.Booking
	case *core.ChangeAnswered:
		return SaidChange, f.Change
	case *core.BookingNoShowed:
		return SaidNoShow, f.Booking
	case *core.BookingLeftOn:
		return SaidLeft, f.Booking
	case *core.MessageSent:
		return SaidMessage, f.Booking
	case *core.PairingAnswered:
		if f.Accept {
			return SaidYes, f.Pairing
		}
		return SaidNo, f.Pairing
	case *core.PairingNoted:
		if f.Event == core.NoteConsent {
			return SaidYes, f.Pairing
		}
	case *core.RoomListed, *core.OfferMade, *core.OfferMadeV2:
		return SaidOffer, core.ID{}
	case *core.LeadsNoted:
		if f.Topic == core.NoteIncident && len(f.Readers) > 0 {
			return SaidReport, core.ID{}
		}
	}
	return 0, core.ID{}
}

// Unheard is the last thing that was said on this computer about a booking or match, and how far it has got.
type Unheard struct {
	coming.Plan
	Said     Said
	At       core.Instant
	Progress computer.Delivery
}

// due is when the lead must know. It is zero if there is no hurry.
func (u *Unheard) due() core.Instant {
	switch {
	case !u.IsStay():
		return u.Meeting
	case u.Said == SaidNoShow:
		return u.At
	case u.State == coming.Started || u.Said == SaidLeft:
		return 0
	}
	return startOf(u.Dates.From)
}

// needsCall allows time for the lead's computer to answer, except after a cancellation, which leaves a guest stranded.
func (u *Unheard) needsCall(now core.Instant) bool {
	if u.Said == SaidCancelled {
		return u.Progress.IsMissing(u.At, u.due(), now)
	}
	return u.Progress.IsOverdue(u.At, u.due(), now)
}

func (u *Unheard) news() string {
	what := "the stay from " + u.Dates.String()
	switch {
	case u.IsStay():
	case u.Help.OneOff():
		what = "the help on " + u.Meeting.Date().Long()
	default:
		what = "their request for help"
	}
	return map[Said]string{
		SaidCancelled: "that " + what + " is cancelled",
		SaidYes:       "that you have accepted " + what,
		SaidNo:        "that you have declined " + what,
		SaidChange:    "about the change to " + what,
		SaidNoShow:    "that your guest did not come for " + what,
		SaidLeft:      "that your guest has left",
		SaidMessage:   "about your message on " + what,
	}[u.Said]
}

func (r *reader) findUnheard() {
	for _, u := range r.rows.Unheard {
		if !u.needsCall(r.now) {
			continue
		}
		risk := "Their computer has not confirmed that it has received this."
		if u.Said == SaidCancelled {
			risk = "Their computer has not confirmed that it has received this, so the guest may still be relying on it."
		}
		phone := "phone them"
		if u.LeadPhone.Text != "" {
			phone += " on " + u.LeadPhone.Text
		}
		r.addWorded(task{kind: TaskPassOnCancellation, about: u.ID, due: u.due()}, text{
			title:  "Tell " + r.nameOf(u.Lead) + " " + u.news(),
			detail: sentences(risk, "If you have not told them yourself, "+phone+".", atNight(u.OutOfHours)),
		})
	}
	r.findUnheardReport()
	r.findUnheardOffer()
}

// findUnheardOffer is also the only news for someone whose invitation was withdrawn, because no computer answers them.
func (r *reader) findUnheardOffer() {
	made := r.rows.UnheardOffer
	if made.IsZero() || r.now < computer.WorkingDayAfter(made) {
		return
	}
	whoToPhone, _ := notice.WhoToPhone(r.View()) // the Source keeps the error
	r.addWorded(task{kind: TaskPassOnCancellation}, text{
		title: "Your offer may not have reached a lead yet",
		detail: sentences("No other computer has confirmed that it has received what you offered on "+made.Date().Long()+".",
			"If you have just joined, check that your invitation has not been withdrawn.", whoToPhone),
	})
}

// findUnheardReport names no lead, because the report may be about one.
func (r *reader) findUnheardReport() {
	made := r.rows.UnheardReport
	if made.IsZero() || !computer.DeliveryOffline.IsMissing(made, made, r.now) {
		return
	}
	urgent, _ := notice.OutOfHoursText(r.View(), r.me.Org) // the Source keeps the error
	r.addWorded(task{kind: TaskPassOnCancellation, urgent: true}, text{
		title: "Your report may not have reached anyone yet",
		detail: sentences("No other computer has confirmed that it has received the problem that you reported on "+made.Date().Long()+".",
			"If it cannot wait, phone a lead or coordinator who is not involved.", atNight(notice.CleanText(urgent))),
	})
}

func atNight(number string) string {
	if number == "" {
		return ""
	}
	return coming.OutOfHoursLabel + number
}
