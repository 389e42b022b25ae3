package arrivallist

import (
	"settle.example/settle/app/savefile"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/report"
)

var stayHeadings = []string{"Tonight", "Until", "Rent", "Rent is for"}

// stayCells has a real date and amount, so that a spreadsheet can sort and add them. name says where a stay is.
func stayCells(p *roster.Person, name func(roster.Stay) string) []report.Cell {
	stay := p.ShownStay()
	tonight := name(stay)
	switch stay.When {
	case "":
		tonight = p.Ready[arrivals.WantBed].Label
	case arrivals.StayLater:
		tonight = "From " + stay.Nights.From.Long() + " · " + tonight
	case arrivals.StayLeft:
		tonight = "Left"
	case arrivals.StayDue:
		tonight += " · Due to leave"
	}

	cells := []report.Cell{report.Text(tonight), savefile.DayCell(stay.Nights.To)}
	amount, per := stay.Rent()
	if amount == 0 {
		return append(cells, report.Cell{}, report.Cell{})
	}
	if stay.Shared {
		per += ", shared"
	} else if payer := stay.Place.PaidBy(); payer != "" {
		per += ", " + payer
	}
	return append(cells, report.Pence(int64(amount)), report.Text(per))
}

func ownCells(p *roster.Person, headings []string) (cells []report.Cell) {
	for _, heading := range headings {
		cells = append(cells, report.Text(p.Private.Own.Text(heading)))
	}
	return cells
}

var helperHeadings = []string{"Picked up by", "Buddy’s name"}

func (s *screen) helperCells(p *roster.Person) []report.Cell {
	driver, _ := s.helper(p, arrivals.WantPickup)
	buddy, _ := s.helper(p, arrivals.WantBuddy)
	return savefile.TextCells(driver, buddy)
}
