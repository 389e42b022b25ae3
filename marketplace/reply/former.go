package reply

import (
	"cmp"
	"strings"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
)

// readFormerAddresses lists the addresses that packs and notices were sent to. A lead often corrects one as soon as she
// sees a delivery report, and imports the report later.
func (p *planner) readFormerAddresses(v marketplace.View) error {
	p.former = map[string]sender{}
	for _, guest := range p.open {
		a, err := v.Arrival(guest.id)
		if err != nil {
			return err
		}
		if err := p.addFormer(v, guest.id, a.PackSent(), sender{name: guest.name, arrivals: []marketplace.ID{guest.id}}); err != nil {
			return err
		}
	}
	for _, n := range p.notices {
		var sent marketplace.Clock
		for _, given := range n.Given {
			if given.Key == n.Key && n.Current && n.State == notice.Mailed {
				sent = given.Clock
			}
		}
		who := sender{name: n.Name, person: n.Person, notices: []notice.Notice{n}, isFormer: true}
		if err := p.addFormer(v, cmp.Or(n.Person, n.Room), sent, who); err != nil {
			return err
		}
	}
	return nil
}

func (p *planner) addFormer(v marketplace.View, record marketplace.ID, sent marketplace.Clock, who sender) error {
	if sent == 0 {
		return nil
	}
	address, err := marketplace.EmailAsOf(v, record, sent)
	key := strings.ToLower(strings.TrimSpace(address))
	p.former[key] = p.former[key].with(who)
	return err
}
