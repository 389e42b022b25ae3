package reply

import (
	"cmp"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
)

// readFormerAddresses lists the addresses that packs and notices were sent to. A lead often corrects one as soon as she
// sees a delivery report, and imports the report later.
func (p *planner) readFormerAddresses(v command.View) error {
	p.former = map[string]sender{}
	for _, guest := range p.open {
		a, err := v.Arrival(guest.id)
		if err != nil {
			return err
		}
		if err := p.addFormer(v, guest.id, a.PackSent(), sender{name: guest.name, arrivals: []core.ID{guest.id}}); err != nil {
			return err
		}
	}
	for _, n := range p.notices {
		var sent core.Clock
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

func (p *planner) addFormer(v command.View, record core.ID, sent core.Clock, who sender) error {
	if sent == 0 {
		return nil
	}
	address, err := members.EmailAsOf(v, record, sent)
	key := strings.ToLower(strings.TrimSpace(address))
	p.former[key] = p.former[key].with(who)
	return err
}
