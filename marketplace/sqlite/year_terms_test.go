//go:build trials

package sqlite_test

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/volunteers"
)

// The listener remembers each guest's landing and each payer's share. These draws change them without anyone meaning to.

const trustShare, guestShare = "trust's share", "guest's share"

var (
	sharePhrases = []phrase{
		says(trustShare, "", `(?:Trust pays:|(?:Trust|RXX|RTP) pays you) (POUNDS)`),
		says(guestShare, "", `(?:Guest pays[a-z ]*:|The guest pays you) (POUNDS)`),
	}
	aboutLandings = regexp.MustCompile(`lands?(?: on|:) [^.\n]*`)
	anyTime       = regexp.MustCompile(`\d\d:\d\d`)
)

// sharesIn takes a payer who is left out to owe nothing.
func sharesIn(words string) belief {
	heard := understand(words, sharePhrases)
	if len(heard) == 0 {
		return nil
	}
	shares := belief{trustShare: "£0", guestShare: "£0"}
	maps.Copy(shares, heard)
	return shares
}

func landingsIn(words string) belief {
	times := anyTime.FindAllString(strings.Join(aboutLandings.FindAllString(words, -1), " "), -1)
	if times == nil {
		return nil
	}
	return belief{"landings": strings.Join(times, " ")}
}

// sharesOf trusts the arithmetic, which other promises check.
func (w *week) sharesOf(b *core.Booking) belief {
	pay := sure(w.coordinator.store.WhoPays(w.t.Context(), b.ID))
	trust, guest := pay.Corrected(b, nightsToPay(b), nil).Parts()
	return belief{trustShare: payment.Pounds(trust.Rent), guestShare: payment.Pounds(guest.Rent)}
}

func nightsToPay(b *core.Booking) core.Range {
	nights := b.Dates
	if !b.ArrivedOn.IsZero() {
		nights.From = b.ArrivedOn
	}
	return nights
}

// checkLandings expects a host who has heard of any landing to have heard of each.
func (w *week) checkLandings(b weekStay) {
	host, heard := w.hostOf(b.room), w.beliefs[b.ID]["landings"]
	if heard == "" || host == noHost || host.left || host.stopped || b.State != core.StateConfirmed || w.truthOfStay(b)["plan"] != planOn {
		return
	}
	for _, id := range b.Guests() {
		g := w.guest(id)
		lands := timeOfDay(g.Facts.At)
		if w.lostFirstBed(g, b) {
			continue
		}
		if w.isToLand(g) && !w.staysElsewhereFirst(g, b) && !strings.Contains(heard, lands) && !w.isOnCard(host, b.ID, "landing", lands) {
			w.breaks("told", "%s lands at %s, but %s last heard %s (%s)", w.nameOf(id), lands, host.name, heard, w.nameOf(b.ID))
		}
	}
}

// lostFirstBed reports whether an earlier room fell through for a guest who lands before this booking. She still comes
// on its first night, so its host has no news.
func (w *week) lostFirstBed(g *weekGuest, b weekStay) bool {
	return g.Facts.At.Date() < b.Dates.From && slices.ContainsFunc(w.staysOf(g), func(x weekStay) bool {
		return !x.AcceptedAt.IsZero() && !w.isPromised(x) && x.Dates.From < b.Dates.From
	})
}

// upsetTerms does one thing that alters what someone was told.
func (w *week) upsetTerms() {
	anyOf(w, w.arriveLate, w.bookSharers, w.delayBuddysGuest, w.outrunCalendar, w.phoneFromOldNews, w.fundSomeNights)()
}

func (w *week) aStayThat(suits func(weekStay) bool) (weekStay, *colleague, bool) {
	s := w.newScene()
	b := s.stayThat(func(b weekStay) bool { return w.hostOf(b.room) != noHost && suits(b) })
	if s.impossible {
		return b, nil, false
	}
	return b, w.leads[b.Facts.GuestOrg], true
}

func (w *week) arriveLate() {
	if b, lead, found := w.aStayThat(func(b weekStay) bool { return b.State == core.StateConfirmed && b.Dates.From < w.today() }); found {
		w.attempt(lead, bookings.MarkArrived{Booking: b.ID, On: w.today()})
	}
}

func (w *week) fundSomeNights() {
	if b, lead, found := w.aStayThat(isFirm); found {
		w.attempt(lead, payment.Set{Booking: b.ID, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 2 + w.IntN(12)}})
	}
}

// bookSharers books 2 guests who fly separately, and may delay either once the host has heard.
func (w *week) bookSharers() {
	c := w.newScene().recordArrival()
	c.Facts.At = w.landing(w.today() + 5)
	lead, host := w.leads[c.Facts.Org], anyOf(w, w.hosts[3:]...)
	first := w.guest(w.must(lead, c))
	c.Personal, c.Facts.At = w.newScene().newPersonal(), w.landing(w.today()+5)
	second, listing := w.guest(w.must(lead, c)), w.importedRoom(host.org, host.id)
	w.must(w.leads[host.org], listing)
	room := firstWhere(inOrder(w.rooms), func(r *core.Room) bool { return r.Facts.Import == listing.Facts.Import })
	stay := w.attempt(lead, bookings.RequestBooking{Room: room.ID, Arrivals: []core.ID{first.ID, second.ID}, Dates: w.nightsOf(first)})
	w.attempt(w.leads[host.org], bookings.AcceptBooking{Booking: stay})
	w.shareAll()
	w.attempt(lead, bookings.ConfirmBooking{Booking: stay})
	w.tellEveryone()
	for _, g := range where([]*weekGuest{first, second}, func(*weekGuest) bool { return w.chance(60) }) {
		w.delay(g)
	}
}

func (w *week) delayBuddysGuest() {
	g, lead := w.newGuest()
	buddy := anyOf(w, w.hosts...)
	facts := w.offerOf(buddy)
	facts.Kind = core.OfferBuddy
	match := w.attempt(lead, volunteers.AskVolunteer{Offer: w.attempt(w.leads[buddy.org], volunteers.MakeOffer{Facts: facts}), Arrival: g.ID})
	w.attempt(w.leads[buddy.org], volunteers.AcceptPairing{Pairing: match})
	w.tellEveryone()
	later := g.Facts
	later.At = w.landing(later.At.Date() + core.Date(w.IntN(3))) // a new time on the same day is no news
	w.attempt(lead, arrivals.ChangeArrival{Arrival: g.ID, Facts: later, Personal: &g.personal})
}

// outrunCalendar gives a host other news while her agreed extension is waiting for a computer that is off.
func (w *week) outrunCalendar() {
	b, lead, found := w.aStayThat(func(b weekStay) bool {
		return isFirm(b) && !hasComputer(w.hostOf(b.room)) && b.room.Keeper != w.leads[b.Facts.GuestOrg].store.Device()
	})
	if !found {
		return
	}
	w.attempt(lead, bookings.ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: core.Range{From: b.Dates.From, To: b.Dates.To + 3}})
	for _, step := range []struct {
		by      *colleague
		command command.Command
	}{
		{w.coordinator, bookings.AnswerChange{Booking: b.ID, Agree: true}},
		{lead, payment.Set{Booking: b.ID, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 2 + w.IntN(12)}}},
	} {
		w.share(step.by)
		_, _ = w.save(step.by, step.command) // either may be refused
	}
	defer w.holdClock()()
	w.makeCalls(lead)
}

// phoneFromOldNews has a lead read out a call that another has already made, and that a later change has overtaken.
func (w *week) phoneFromOldNews() {
	b, lead, found := w.aStayThat(func(b weekStay) bool {
		return isFirm(b) && !hasComputer(w.hostOf(b.room)) && b.Facts.GuestOrg != b.room.Facts.HostOrg
	})
	if !found {
		return
	}
	other := w.leads[b.room.Facts.HostOrg]
	w.attempt(lead, payment.Set{Booking: b.ID, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 1}})
	w.share(other)
	tasks := where(w.tasks(other), func(t command.Task) bool { return t.About == b.ID && t.Kind == "telephone" })
	w.attempt(lead, payment.Set{Booking: b.ID, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 3}})
	if w.chance(50) {
		w.delay(w.guest(b.Guests()[0]))
	}
	w.makeCalls(lead)
	for _, task := range tasks {
		if i := slices.IndexFunc(task.Ways(), func(way command.Way) bool { _, isCall := way.Do.(bookings.RecordNotices); return isCall }); i >= 0 {
			w.hear(b.ID, task.Detail)
			_, _ = w.save(other, task.Ways()[i].Do) // the call was made, whether or not it can be recorded
		}
	}
}
