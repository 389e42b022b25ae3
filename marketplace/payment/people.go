package payment

import "settle.example/settle/marketplace/core"

// People counts the hosts in a month's list, and one guest for each stay.
func (m *Month) People() int {
	hosts, stays := map[Payee]bool{}, map[core.ID]bool{}
	for _, r := range m.tableRows() {
		hosts[r.host.key], stays[r.Booking] = true, true
	}
	return len(hosts) + len(stays) + len(m.Unrecorded)
}
