package arrivallist

import (
	"cmp"
	"strconv"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func shortDay(d core.Date) string { return d.Time().Format("2 Jan") }

// tonightCell only starts with a place if the guest is there now. It gives the state of their bed if it cannot name one.
func (s *screen) tonightCell(p *roster.Person) xwidget.Cell {
	need := s.travel.corrected(p, arrivals.WantBed, p.Ready[arrivals.WantBed])
	stay := p.ShownStay()
	if stay.When == "" {
		return statusCell(arrivals.WantBed, need)
	}

	cell := xwidget.Cell{Text: stay.Name(), Warning: warningOf(need)}
	if need.State == arrivals.ProvisionMissing {
		cell.Warning = "Gap from " + shortDay(p.BedFrom)
	}
	switch stay.When {
	case arrivals.StayTonight:
		cell.Secondary = plural.Capital(stay.Place.PaidBy())
		if cell.Warning == arrivals.NoSafetyDates { // Home has the task, and every imported room starts like this
			cell.Warning, cell.Secondary = "", "No room safety dates"
		}
	case arrivals.StayLater:
		cell.Text, cell.Secondary = "From "+shortDay(stay.Nights.From), stay.Name()
		if cell.Warning != "" { // which takes half of the line
			cell.Secondary = cmp.Or(stay.HostName, stay.Name())
		}
	case arrivals.StayLeft:
		cell.Text = "Left"
	case arrivals.StayDue:
		if stay.Nights.To == core.DateOf(s.desk.Now()) {
			cell.Secondary = "Leaves today"
		} else if cell.Warning == "" {
			cell.Warning = "Have they left?"
		}
	}
	return cell
}

func (s *screen) untilCell(p *roster.Person) xwidget.Cell {
	until := p.ShownStay().Nights.To
	if until.IsZero() {
		return xwidget.Cell{}
	}
	cell := xwidget.Cell{Text: shortDay(until)}
	if year := until.Time().Year(); year != core.DateOf(s.desk.Now()).Time().Year() {
		cell.Secondary = strconv.Itoa(year)
	}
	return cell
}

func rentCell(p *roster.Person) xwidget.Cell {
	stay := p.ShownStay()
	amount, per := stay.Rent()
	if amount == 0 {
		return xwidget.Cell{}
	}
	if stay.Shared {
		per = "shared, " + per // first, because the column cuts off the rest
	}
	return xwidget.Cell{Text: payment.Pounds(amount), Secondary: per}
}
