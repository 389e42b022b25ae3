//go:build trials

package sqlite_test

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/app/screen/arrival"
	"settle.example/settle/app/screen/booking"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/today"
)

// No page, email or document gives a trust's share that the exports will not pay, or has a guest arriving before she lands.
// Proposals, History's words and stays that a host is deliberately not told about are exceptions.

// story is what may be said about a stay, or about one guest's part of it.
type story struct {
	shares []string  // that the trust pays
	lands  core.Date // nobody arrives before this. It is zero if the record says otherwise
}

var (
	trustsShare = regexp.MustCompile(`(?:[Tt]rust pays[:\s]+|(?:Trust|RXX|RTP) pays (?:you|the host|your host) )(£[\d,]+(?:\.\d\d)?)|(£[\d,.]+) from the trust`)
	arrivesOn   = regexp.MustCompile(`(?i)\b(?:arriv(?:e|es|ed)|moved in|(?:is|are) coming(?: to stay)?|stay, which starts)[:\s]+(?:on )?` +
		`(?:[a-z]{3,6}day |[a-z]{3} )?(today|tonight|tomorrow|\d{1,2} [a-z]{3})`)
	isPastDue    = regexp.MustCompile(`Did they arrive\?|right to rent[^.]*was due before|Record whether the guest arrived`)
	historysWord = regexp.MustCompile(`recorded that the guest arrived on .*`)
)

// firstLanding is zero if a guest is already in the UK, because she may move in before her first working day.
func (w *week) firstLanding(guests ...core.ID) (day core.Date, kept bool) {
	for _, id := range guests {
		g := w.guest(id)
		if g.Facts.Airport == "" {
			return 0, false
		}
		if lands := g.Facts.At.Date(); day.IsZero() || lands <= day {
			day, kept = lands, g.ArrangedFor(core.GapAstray) || kept && lands == day
		}
	}
	return day, kept
}

// firstPaidNight allows a day's grace. All landings here are in the evening.
func (w *week) firstPaidNight(b *core.Booking) core.Date {
	if lands, kept := w.firstLanding(b.Guests()...); b.ArrivedOn.IsZero() && !kept && lands > b.Dates.From+1 && lands < b.Dates.To {
		return lands
	}
	return cmp.Or(b.ArrivedOn, b.Dates.From)
}

// storyOf is about the whole room, unless it is given one guest.
func (w *week) storyOf(b weekStay, guest core.ID) story {
	pay := sure(w.coordinator.store.WhoPays(ctx, b.ID)).Corrected(b.Booking, core.Range{From: w.firstPaidNight(b.Booking), To: b.Dates.To}, nil)
	lands, kept := w.firstLanding(b.Guests()...)
	recordWins := !b.ArrivedOn.IsZero() && (b.ArrivedOn != b.Dates.From || !kept && lands > b.Dates.From+1)
	if !guest.IsZero() {
		pay = pay.For(guest)
		lands, _ = w.firstLanding(guest)
	}
	if recordWins {
		lands = 0
	}
	trust, _ := pay.Parts()
	return story{[]string{payment.Pounds(trust.Rent)}, lands}
}

// expectStory returns the shares that the words give.
func (w *week) expectStory(b weekStay, source, words string, right story) (shares []string) {
	words = historysWord.ReplaceAllString(words, "")
	for _, found := range trustsShare.FindAllStringSubmatch(words, -1) {
		share := strings.TrimSuffix(found[1]+found[2], ".00")
		w.saved["a trust's share"]++
		if shares = append(shares, share); !slices.Contains(right.shares, share) {
			w.breaks("story", source+" says %q, but the exports will pay %s (%s)", found[0], right.shares, w.nameOf(b.ID))
		}
	}
	for _, found := range arrivesOn.FindAllStringSubmatch(words, -1) {
		w.saved["a day of arrival"]++
		if w.dayNamed(found[1]) < right.lands {
			w.breaks("story", source+" says %q, but she lands on %s (%s)", found[0], right.lands, w.nameOf(b.ID))
		}
	}
	if asks := isPastDue.FindString(words); asks != "" && w.today() < right.lands {
		w.breaks("story", source+" says %q while she is abroad (%s)", asks, w.nameOf(b.ID))
	}
	return shares
}

func (w *week) dayNamed(words string) core.Date {
	switch strings.ToLower(words) {
	case "today", "tonight":
		return w.today()
	case "tomorrow":
		return w.today() + 1
	}
	for day := w.today() - 180; day < w.today()+180; day++ {
		if day.Time().Format("2 Jan") == words {
			return day
		}
	}
	w.t.Fatalf("%q is not a day", words)
	return 0
}

// isPlainStay leaves out one with a proposal, a departure or a host who hears no new plans.
func (w *week) isPlainStay(b weekStay) bool {
	isChanging := slices.ContainsFunc(b.Changes, func(c core.BookingChange) bool { return c.State == core.ChangeOpen || c.State == core.ChangeAgreed })
	isWithItsTrust := !slices.ContainsFunc(b.Guests(), func(id core.ID) bool {
		return !isExpected(w.guest(id)) || w.guest(id).Facts.Org != b.Facts.GuestOrg || len(w.guest(id).keptFrom) > 0
	})
	return isFirm(b) && w.isUsable(b) && b.LeftOn.IsZero() && len(b.GuestsLeft) == 0 && !isChanging && isWithItsTrust
}

// checkStories reads everything about each stay, and returns the trust's share that its page gives.
func (w *week) checkStories() map[core.ID]string {
	w.shareAll()
	onPage := map[core.ID]string{}
	tasks, drafts := map[*colleague][]command.Task{}, map[*colleague][]notice.Draft{}
	for _, b := range where(w.stays(), w.isPlainStay) {
		lead, host, whole := w.leads[b.Facts.GuestOrg], w.hostOf(b.room), w.storyOf(b, core.ID{})
		for _, reader := range where([]*colleague{lead, host}, hasComputer) {
			if reader == host && b.room.Facts.Host != host.id { // a lead manages it for her
				continue
			}
			if tasks[reader] == nil {
				home := sure(reader.store.Agenda(ctx, today.Query{Summary: true, Every: true, Limit: 500}))
				tasks[reader], drafts[reader] = valuesIn[command.Task]([]any{home.Tasks, home.Coming}), notice.Drafts(w.notices(reader), w.now())
			}
			for _, task := range where(tasks[reader], func(t command.Task) bool { return t.About == b.ID }) {
				w.expectStory(b, "a task", task.Title+"\n"+task.Detail, whole)
			}
			for _, draft := range drafts[reader] {
				w.expectEmail(b, draft.Body, whole)
			}
			page := w.pageText(reader, func(d ui.Desk) ui.Screen { return booking.New(d, reader.store, ui.ToID(ui.PageBooking, b.ID)) })
			if shares := w.expectStory(b, "the booking's page", page, whole); len(shares) > 0 {
				onPage[b.ID] = shares[0]
			}
		}
		w.checkDocuments(lead, b, whole)
	}
	return onPage
}

func (w *week) expectEmail(b weekStay, body string, right story) {
	for _, section := range emailSection.FindAllStringSubmatch(body, -1) {
		if strings.HasPrefix(b.ID.String(), section[2]) {
			w.expectStory(b, "an email", section[1], right)
		}
	}
}

func (w *week) checkDocuments(lead *colleague, b weekStay, whole story) {
	detail, room := sure(lead.store.BookingDetail(ctx, b.ID)), sure(lead.store.RoomDetail(ctx, b.room.ID))
	pay := sure(payment.ReadStay(ctx, lead.store, &detail))
	w.expectStory(b, "the agreement", textIn(report.Agreement(&detail, &room, pay.ForAgreement(), "", w.clock.now)), whole)
	next, _ := standing.NextStep(detail.BookingRow, w.clock.now)
	w.expectStory(b, "the list of bookings", next, whole)
	for _, id := range b.Guests() {
		hers := w.staysOf(w.guest(id))
		if hers = where(hers, func(x weekStay) bool { return isFirm(x) || !x.ArrivedOn.IsZero() }); len(where(hers, w.isPlainStay)) < len(hers) {
			continue
		}
		own := w.storyOf(b, id)
		for _, other := range hers {
			theirs := w.storyOf(other, id)
			own.shares, own.lands = append(own.shares, theirs.shares...), min(own.lands, theirs.lands)
		}
		p := sure(pack.Read(ctx, lead.store, id, w.clock.now))
		_, email := p.Mailto()
		w.expectStory(b, "the pack's email", email, own)
		w.expectStory(b, "the pack", packText(p.Document()), own)
		w.expectStory(b, "the letter", textIn(sure(pack.Letter(ctx, lead.store, id, w.clock.now))), own)
		page := w.pageText(lead, func(d ui.Desk) ui.Screen { return arrival.New(d, lead.store, ui.ToID(ui.PageArrival, id)) })
		w.expectStory(b, "the guest's page", page, own)
	}
}

// packText puts each sum beside its label.
func packText(pack report.Report) string {
	text := textIn(pack)
	for _, row := range valuesIn[report.Row](pack) {
		text += "\n" + row.Label + ": " + row.Value
	}
	return text
}

// pageText opens every fold of a page in the window.
func (w *week) pageText(reader *colleague, page func(ui.Desk) ui.Screen) string {
	desk := uitest.NewFor(w.t)
	desk.Person, desk.Time = sure(reader.store.Me(ctx)), w.clock.now
	screen := page(desk)
	return uitest.Said(uitest.Unfold(screen.Content()))
}
