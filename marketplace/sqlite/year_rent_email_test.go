//go:build trials

package sqlite_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// Two promises. If hosts answer their rent emails truthfully, and leads act on the replies, the lists add up to the true
// rent of every host who got one. No rent email tells a host of a departure, move or stop.

// silentStay is a stay whose true nights only its host and the model know.
type silentStay struct {
	booking core.ID
	host    *colleague
	guest   string
	slept   core.Range
	known   core.Date // the end of the last month for which the host got an email
}

// rentQuarter is one trust's quarter, in which no lead phones a guest.
type rentQuarter struct {
	*week
	lead *colleague
	all  []*silentStay
}

func (w *week) answerRentEmails() {
	l := &rentQuarter{week: w, lead: w.leads[anyOf(w, weekTrusts...)]}
	hosts := []*colleague{l.newHost(), l.newHost(), l.newHost(), l.newHost()}
	for _, host := range append(hosts, anyOf(w, hosts...)) {
		l.lodge(host)
	}
	var months []core.Range
	for range 4 { // the last list has only adjustments
		first := w.today() - core.Date(w.today().Time().Day()) + 1
		month := core.Range{From: first, To: core.DateOf(first.Time().AddDate(0, 1, 0))}
		w.clock.set(month.To + 1)
		w.diary, months = append(w.diary, "It is "+w.today().Long()), append(months, month)
		l.assumeArrivals()
		l.upsetOne()
		l.export(month)
		l.sendRentEmails(month)
		l.actOnReplies()
	}
	l.checkLists(months)
}

func (l *rentQuarter) newHost() *colleague {
	l.must(l.coordinator, imports.ImportPerson{Name: "Host " + string(rune('A'+len(l.people)%26)) + "son", Org: l.lead.org, Roles: core.RoleHost})
	host := l.people[len(l.people)-1]
	l.must(l.lead, amend.SetContact{Person: host.id, Phone: new(l.phone()), Email: new(addressOf(host))})
	l.must(l.lead, safety.Approve{People: []core.ID{host.id}, Checks: safety.AllChecks})
	return host
}

func addressOf(host *colleague) string { return fmt.Sprintf("%.10s@example.org", host.id.String()) }

// lodge books a guest for 8 weeks from tonight. She may never come, or leave early, without a word to anyone.
func (l *rentQuarter) lodge(host *colleague) {
	arrival := l.newScene().recordArrival()
	arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights, arrival.Facts.Needs = l.lead.org, l.landing(l.today()), 56, 0
	g, listing := l.guest(l.must(l.lead, arrival)), l.importedRoom(l.lead.org, host.id)
	l.must(l.lead, listing)
	booking := l.book(g, firstWhere(inOrder(l.rooms), func(r *core.Room) bool { return r.Facts.Import == listing.Facts.Import }))
	if l.shareAll(); booking.IsZero() || !isFirm(l.stay(booking)) {
		return
	}
	slept := l.stay(booking).Dates
	slept.To = anyOf(l.week, slept.To, slept.From, slept.From+core.Date(1+l.IntN(50)))
	l.all = append(l.all, &silentStay{booking: booking, host: host, guest: g.personal.Given + " " + g.personal.Family, slept: slept})
}

// upsetOne has the lead learn something that a host must not hear from a rent email.
func (l *rentQuarter) upsetOne() {
	staying := where(l.all, func(s *silentStay) bool {
		return l.stay(s.booking).State == core.StateArrived && s.slept.To > l.today()
	})
	if len(staying) == 0 {
		return
	}
	s := anyOf(l.week, staying...)
	guest := l.stay(s.booking).Guests()[0]
	anyOf(l.week,
		func() { l.must(l.lead, safety.StopPlacements{Subject: s.host.id}) },
		func() { l.must(l.lead, bookings.MarkLeft{Booking: s.booking, On: max(s.slept.From+1, l.today()-3)}) },
		func() {
			l.attempt(l.lead, bookings.MoveBooking{Booking: s.booking, To: l.offerNewRoom(l.lead, guest, s.booking), Finish: true})
		},
	)()
	l.shareAll()
	s.slept.To = cmp.Or(l.stay(s.booking).LeftOn, s.slept.To)
}

func (l *rentQuarter) read(month core.Range) *payment.Month {
	l.shareAll()
	return sure(payment.ReadMonth(l.t.Context(), l.lead.store, l.lead.org, month.From, l.today()))
}

func (l *rentQuarter) assumeArrivals() {
	for _, s := range l.all {
		if b := l.stay(s.booking); b.State == core.StateConfirmed {
			l.must(l.lead, bookings.MarkArrived{Booking: b.ID, On: b.Dates.From, AsPlanned: true})
		}
	}
}

func (l *rentQuarter) export(month core.Range) {
	sure(l.lead.store.Do(l.t.Context(), l.read(month).List))
	l.lead.shared = -1
}

// sendRentEmails checks every email, including those about the stays of the busy days.
func (l *rentQuarter) sendRentEmails(month core.Range) {
	var inbox reply.Mail
	for _, e := range sure(thanks.Rent(l.t.Context(), l.lead.store, l.read(month))) {
		host := l.person(e.ID)
		if e.Draft.To == "" {
			l.saved["a host without a rent email"]++
			continue
		}
		if host.stopped {
			l.breaks("rent email", "%s is stopped, and gets a rent email", host.name)
		}
		for _, b := range where(l.stays(), func(b weekStay) bool { return strings.Contains(e.Draft.Body, b.ID.String()[:10]) }) {
			if left := l.truthOfStay(b)["departure"]; left != "" && l.beliefs[b.ID]["departure"] != left {
				l.breaks("rent email", "a rent email is the first news that %s has ended", l.nameOf(b.ID))
			}
		}
		if e.Draft.To == addressOf(host) {
			quoted := "\n\n> " + strings.ReplaceAll(e.Draft.Body, "\n", "\n> ")
			inbox.Add(host.name+".eml", strings.NewReader("From: "+e.Draft.To+"\nSubject: RE: "+e.Draft.Subject+"\n\n"+l.answer(host, e.Draft.Body, month)+quoted))
		}
	}
	sure(sure(reply.Preview(l.t.Context(), l.lead.store, inbox)).Save(l.t.Context(), l.lead.store))
	l.lead.shared = -1
}

// answer compares only the words of an email with what the host knows.
func (l *rentQuarter) answer(host *colleague, email string, month core.Range) string {
	var news []string
	for _, s := range where(l.all, func(s *silentStay) bool { return s.host == host }) {
		s.known = month.To
		found := regexp.MustCompile(`Guest: ` + s.guest + `\n(?:For|Trust pays for): (\d+) night`).FindStringSubmatch(email)
		switch {
		case found == nil || found[1] == fmt.Sprint(max(s.slept.Clip(month).Nights(), 0)):
		case s.slept.Nights() == 0:
			news = append(news, s.guest+" never came.")
		default:
			news = append(news, s.guest+" left on "+s.slept.To.String()+".")
		}
	}
	l.diary = append(l.diary, fmt.Sprint(host.name, " replies: ", news))
	return cmp.Or(strings.Join(news, " "), anyOf(l.week, "Thanks", "OK", "All correct, thank you"))
}

var newsInReply = regexp.MustCompile(`(Guest\d+ Invented) (?:never came|left on ([\d-]+))\.`)

// actOnReplies reads only Home. The lead then tells the hosts, unless she is too busy.
func (l *rentQuarter) actOnReplies() {
	for _, task := range where(l.tasks(l.lead), func(t command.Task) bool { return t.Kind == today.TaskHostEmail }) {
		news := newsInReply.FindAllStringSubmatch(task.Detail, -1)
		if news == nil {
			l.breaks("rent email", "thanks are a task: %s", task.Detail)
		}
		for _, said := range news {
			booking := firstWhere(l.all, func(s *silentStay) bool { return s.guest == said[1] }).booking
			if said[2] == "" {
				l.must(l.lead, bookings.CorrectBooking{Booking: booking, Mistake: true})
				l.saved["a silent no-show"]++
			} else {
				l.must(l.lead, bookings.MarkLeft{Booking: booking, On: sure(core.ParseDate(said[2]))})
				l.saved["a silent early leaver"]++
			}
		}
		l.must(l.lead, task.Ways()[0].Do)
	}
	if l.chance(70) {
		l.makeCalls(l.lead)
	}
}

// checkLists adds up what the lists have for each stay, up to its host's last email.
func (l *rentQuarter) checkLists(months []core.Range) {
	var rows []core.RentRow
	for _, month := range months {
		rows = slices.Concat(rows, sure(l.read(month).Copy()).List.Rows)
	}
	for _, s := range l.all {
		var listed core.Pence
		for _, r := range where(rows, func(r core.RentRow) bool { return r.Booking == s.booking && r.From < s.known }) {
			listed += r.Owed
		}
		nights := max(s.slept.Clip(core.Range{From: s.slept.From, To: s.known}).Nights(), 0)
		if rent := l.stay(s.booking).Week * core.Pence(nights) / 7; listed < rent || listed > rent+1 {
			l.breaks("rent email", "the lists come to %s instead of %s for %s", listed, rent, l.nameOf(s.booking))
		}
		l.saved["a night that a host checked"] += nights
	}
}
