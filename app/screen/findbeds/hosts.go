package findbeds

import (
	"cmp"

	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// countHosts counts the hosts who would be asked, as the Requests page does. One host can get several requests.
func countHosts(p *cohort.Proposal) int {
	var requests []notice.Notice
	for _, l := range p.Lines {
		for _, stay := range l.Stays {
			room := stay.Room
			a := &notice.Agreement{Room: room.ID, Person: cmp.Or(room.Facts.Host, room.Owner), Org: room.Facts.HostOrg}
			a.OfTrust = a.Person.IsZero() && room.Facts.Supply != core.SupplyHome
			requests = append(requests, notice.Notice{Agreement: a})
		}
	}
	return notice.CountPeople(requests, func(*notice.Notice) bool { return true })
}
