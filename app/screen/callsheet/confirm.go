package callsheet

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func (s *screen) confirm(it *item) {
	s.desk.Ask(ui.Question{
		Title: "Confirm the booking for " + it.guest + "?", Verb: "Confirm", Keep: "Not yet",
		Body: strings.Join(slices.Concat(it.lines[:1], it.warnings, notesOf([]*item{it})), "\n\n"),
	}, func() {
		s.desk.Act(it.confirmation(), "The booking for "+it.guest+" is confirmed.", func(command.Receipt) {
			if s.closed {
				return
			}
			s.confirmed(it)
			if s.show(); s.current() != nil && s.current().key == it.key && len(s.current().those((*item).canConfirm)) == 0 {
				s.moveOn()
			}
			s.load()
		})
	})
}

func (it *item) confirmation() command.Command {
	return caution.Shown(bookings.ConfirmBooking{Booking: it.id}, it.warnings...)
}

func (s *screen) confirmed(it *item) {
	s.housed = slices.Concat(s.housed, []core.ID{it.arrival}, it.bed.With)
	s.packsDue = true
	s.finish(it, standing.RequestConfirmed)
}

// having returns the items with a status.
func having(items []*item, status standing.Request) []*item {
	return slices.DeleteFunc(slices.Clone(items), func(it *item) bool { return it.status != status })
}

// showNextStep makes the green button confirm the bookings that are ready, and then create the guests' packs.
func (s *screen) showNextStep(items []*item) {
	ready, b := len(having(items, standing.RequestReady)), s.nextButton
	b.Text, b.Hidden = "Confirm "+plural.Count(ready, "booking", "bookings"), ready == 0 && (!s.packsDue || len(s.expected(items)) == 0)
	if ready == 0 {
		b.Text = "Create packs"
	}
	b.Kind = xwidget.Primary
	if ready == 0 && slices.ContainsFunc(items, (*item).needsCall) { // the call comes first
		b.Kind = xwidget.Secondary
	}
}

func (s *screen) takeNextStep() {
	items := s.shownItems()
	if ready := having(items, standing.RequestReady); len(ready) > 0 {
		s.confirmTogether(ready, tickable(items))
		return
	}
	s.desk.Go(ui.PacksFor(s.expected(items)).SetFlag("unsent", true))
}

// expected returns the guests who have a confirmed booking that is still to start.
func (s *screen) expected(items []*item) []core.ID {
	guests, today := slices.Clone(s.housed), core.DateOf(s.desk.Now())
	for _, it := range slices.Concat(items, s.items) { // an answered request can be shown instead of its booking
		if b := it.bed; b != nil && b.State == bookings.CallBooked && b.Nights.From > today && !slices.Contains(guests, b.Arrival) {
			guests = append(append(guests, b.Arrival), b.With...)
		}
	}
	return guests
}

// tickable returns the bookings to check first, except those where the lead has to choose between two hosts.
func tickable(items []*item) []*item {
	return slices.DeleteFunc(having(items, standing.RequestToCheck), func(it *item) bool {
		return !it.canConfirm() || slices.ContainsFunc(items, func(other *item) bool {
			return other != it && other.isAgreed && other.bed != nil && other.arrival == it.arrival && other.bed.Nights.Overlaps(it.bed.Nights)
		})
	})
}

// confirmTogether shows every warning in full. A booking to check first is only confirmed if its own box is ticked.
func (s *screen) confirmTogether(ready, toCheck []*item) {
	heading, total := s.nextButton.Text+"?", xwidget.NewText(xwidget.Body, totalWords(len(ready)))
	content := xwidget.VBox(look.Space16, total)
	content.Objects = append(content.Objects, sharedWarnings(ready)...)
	content.Add(standing.Notes(notesOf(slices.Concat(ready, toCheck))))
	if len(toCheck) > 0 {
		heading = "Confirm these bookings?" // the number depends on the ticks
		content.Add(xwidget.NewText(xwidget.Strong, "Check first. These bookings are only confirmed if you tick them."))
	}
	boxes := make([]*xwidget.CheckBox, len(toCheck))
	chosen := func() []*item {
		all := slices.Clone(ready)
		for i, box := range boxes {
			if box.Checked {
				all = append(all, toCheck[i])
			}
		}
		return all
	}
	recount := func(bool) { total.SetContent(totalWords(len(chosen()))) }
	for i, it := range toCheck {
		boxes[i] = xwidget.NewCheckBox("I have checked this. Confirm the booking for "+it.guest, recount)
		content.Add(xwidget.VBox(look.Space4,
			xwidget.NewBanner(xwidget.BannerWarning, it.guestAndHost(), strings.Join(it.warnings, " ")), boxes[i]))
	}
	list := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, "Bookings to confirm"))
	for _, it := range ready {
		list.Add(xwidget.VBox(0, xwidget.NewText(xwidget.Body, it.guestAndHost()),
			xwidget.NewText(xwidget.Caption, it.bed.Nights.String()+", "+it.bed.week.Week())))
	}
	content.Add(list)
	s.desk.Dialog(heading, content, ui.Verb{Text: "Not yet", Kind: xwidget.Secondary},
		ui.Verb{Text: "Confirm", Kind: xwidget.Primary, Do: func() bool {
			s.confirmAll(chosen())
			return true
		}})
}

func totalWords(n int) string {
	return "You are confirming " + plural.Of(n, "booking") + ". Each room will be booked, and you will see its address."
}

func (it *item) guestAndHost() string { return it.guest + " with " + it.name }

// sharedWarnings shows each warning once, with the guests that it is about.
func sharedWarnings(items []*item) (banners []fyne.CanvasObject) {
	var all []string
	guests := map[string][]string{}
	for _, it := range items {
		for _, warning := range it.warnings {
			if guests[warning] == nil {
				all = append(all, warning)
			}
			guests[warning] = append(guests[warning], it.guest)
		}
	}
	for _, warning := range all {
		who := "For " + plural.And(guests[warning])
		if n := len(guests[warning]); n > 1 && n == len(items) {
			who = "Each of the " + plural.Of(n, "booking") + " listed below has this warning"
		} else if n > 1 {
			who = plural.And(guests[warning]) + " each have this warning"
		}
		banners = append(banners, xwidget.NewBanner(xwidget.BannerWarning, who, warning))
	}
	return banners
}

func (s *screen) confirmAll(items []*item) {
	var commands []command.Command
	for _, it := range items {
		commands = append(commands, it.confirmation())
	}
	var tally cohort.Tally
	batch, refused := tally.Batch(commands), make([]bool, len(items))
	count := batch.Each
	batch.Each = func(i int, drafts []core.Draft, err error) {
		refused[i] = err != nil
		count(i, drafts, err)
	}
	s.desk.Act(batch, "", func(command.Receipt) {
		if s.desk.Toast(tally.Words("booking", "confirmed"), nil); s.closed {
			return
		}
		for i, it := range items {
			if !refused[i] {
				s.confirmed(it)
			}
		}
		s.show()
		s.load()
	})
}
