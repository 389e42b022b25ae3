package arrival

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// summary answers what a lead is asked on the phone: when they land, where they sleep and who meets them.
func (s *screen) summary() (cards []fyne.CanvasObject) {
	var ready fyne.CanvasObject
	if staysAtHome := s.journey.InUK && s.detail.OwnHome; s.travel.Applies && !staysAtHome {
		ready = xwidget.NewTag(standing.TravelTag(s.travel))
	}
	rows := []fyne.CanvasObject{xwidget.Static(parts.Head(s.landing(), s.flight(), ready))}
	bed := s.bed()
	needs := slices.Concat([]*need{bed, s.pickup(), s.buddy(), s.pack()}, s.otherHelp())
	if s.journey.InUK {
		needs = slices.DeleteFunc(needs, func(n *need) bool { return n.want == arrivals.WantPickup && n.isBlank() })
	}
	if s.detail.Closed {
		needs = slices.DeleteFunc(needs, (*need).isBlank)
	}
	s.markMainAction(needs)
	if len(s.lodgings.shown) > 0 {
		cards, needs = s.stayCards(bed), slices.DeleteFunc(needs, func(n *need) bool { return n == bed })
	}
	var tagWidth float32
	for _, n := range needs {
		tagWidth = max(tagWidth, n.tagWidth())
	}
	for _, n := range needs {
		rows = append(rows, xwidget.NewRule(), n.row(tagWidth))
	}
	return append(cards, parts.Card(rows...))
}

// markMainAction makes the first thing to do green. A buddy can wait until they are ready to travel.
func (s *screen) markMainAction(needs []*need) {
	for _, n := range needs {
		canWait := n.want == arrivals.WantBuddy && len(s.travel.Missing) > 0
		if n.next != nil && !canWait {
			n.next.Kind = xwidget.Primary
			s.targets[mainAction] = n.next
			return
		}
	}
}

func (s *screen) movedIn() bool {
	return slices.ContainsFunc(s.detail.Bookings, func(b bookings.BookingRow) bool { return !b.ArrivedOn.IsZero() })
}

// landed counts a guest who has moved in today, because their flight may have no time.
func (s *screen) landed() bool {
	at, now := s.detail.At, s.desk.Now()
	return core.LandedBy(at).Time().Before(now) || s.movedIn() && at.Date() <= core.DateOf(now)
}

func (s *screen) landing() string {
	d := &s.detail
	when := s.day(d.At.Date())
	if !core.MayLackTime(d.At) {
		when += d.At.Time().In(core.London).Format(" at 15:04")
	}
	neverCame := d.BedState == core.StateNoShow || d.BedGap.Cause == command.CauseNotCome
	notComing := d.Closed && d.JoinedTo.IsZero() && s.journey.Left.IsZero()
	switch {
	case (notComing || neverCame) && !s.movedIn():
		return "Was expected on " + when
	case s.journey.InUK && (d.OwnHome || s.landed()):
		return arrivals.InUKLabel
	case s.journey.InUK:
		return dotted(arrivals.InUKLabel, "first night on "+when)
	case d.Airport == "" && d.Flight == "":
		return "Arrival on " + when
	case !s.landed():
		return "Lands on " + when
	case s.movedIn() || d.Pickup == core.PairingDone:
		return "Landed on " + when
	}
	return "Flight on " + when // nobody has recorded that they came
}

// copyFlight is needed because this page is confidential, so a right click only copies contact details.
func (s *screen) copyFlight() {
	fyne.CurrentApp().Clipboard().SetContent(dotted(s.landing(), s.flight()))
	s.desk.Toast("The flight details have been copied.", nil)
}

func (s *screen) flight() string {
	d := &s.detail
	airport, terminal, flight := d.Airport, d.Terminal, d.Flight
	if a, ok := s.desk.Reference().Airport(d.Airport); ok {
		airport = a.Name
	}
	if terminal != "" && !strings.Contains(strings.ToLower(terminal), "terminal") {
		terminal = "terminal " + terminal
	}
	if core.MayLackTime(d.At) && d.Airport != "" && !s.landed() {
		flight = commas(flight, "time not known")
	}
	return dotted(commas(airport, terminal), flight)
}

// day leaves out the year if it is this year.
func (s *screen) day(d core.Date) string {
	if d.Time().Year() == s.desk.Now().Year() {
		return d.DayAndMonth()
	}
	return d.Long()
}

func commas(texts ...string) string { return joined(", ", texts...) }

func dotted(texts ...string) string { return joined(" · ", texts...) }

func joined(separator string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(s string) bool { return s == "" }), separator)
}
