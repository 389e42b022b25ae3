package demo

import (
	"errors"
	"fmt"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
)

// otherLead has a computer, or his trust would count as having no lead. It manages no calendar and is not kept, and the
// founder records his work.
const otherLead = "Tom Okafor"

// people schedules the joining of leads and hosts, and the recording of homes.
func (s *stage) people() {
	s.on(firstDay, 10, func() error {
		if err := errorOnly(s.founder.do(s.ctx, members.RecordOrganisation{
			Code: residences, Name: "Guildford Student Residences", Type: core.OrgUniversity,
		})); err != nil {
			return err
		}
		return errors.Join(
			s.join(shownLead, shownLeadOrg, core.RoleLead),
			s.join(shownHost, shownLeadOrg, core.RoleHost),
			s.join(otherLead, "RTP", core.RoleLead|core.RoleVolunteer),
			s.join(shownCoordinator, founderOrg, core.RoleCoordinator),
			s.houses(),
		)
	})
	for i, h := range append(demoHosts(), briefHosts()...) {
		s.host(h, fmt.Sprint("01632 960", 110+i))
	}
	for _, r := range s.order {
		if r.host == "" {
			s.act(firstDay+1, 11, hostOf(r), func() command.Command { return s.listWithoutHost(r) }, func(id core.ID) { r.id = id })
		}
	}
	// A listing lasts six months, so owners reconfirm twice.
	for _, day := range []int{-190, -25} {
		for _, r := range s.order {
			if r.key != "m4" { // whose host has not been heard of
				s.act(day, 17, hostOf(r), func() command.Command { return rooms.ReconfirmRoom{Room: r.id} }, nil)
			}
		}
	}
	// Gas is checked every year, where a first check was entered.
	for _, r := range s.order {
		if r.key != "m4" && (r.host != "" || r.supply != core.SupplyHome) {
			s.act(-100, 17, hostOf(r), func() command.Command {
				safety := s.safety("Ward manager")
				return rooms.ChangeRoom{Room: r.id, Facts: r.listed, Safety: &safety}
			}, nil)
		}
	}
	// The cap drops to the default. One house stays over it.
	s.founderActs(-60, 9, func() command.Command { return rentcap.FirstCap(s.ref, s.date(-60)) }, nil)
}

// houses records the houses that organisations offer.
func (s *stage) houses() error {
	homes := []struct{ org, address string }{
		{residences, "Playing Fields Road, Guildford"},
		{"RA2", "Garden View House, Guildford"},
		{"RTP", "Canada Court, Redhill"},
		{"RTK", "Abbey Lodge, Chertsey"},
		{"RXX", "Staff flats, Farnham Road, Guildford"},
	}
	var commands []command.Command
	for _, h := range homes {
		commands = append(commands, rooms.AddHome{OfOrganisation: true, Org: h.org, LodgerLimit: 20, Address: h.address})
	}
	began, err := s.founder.do(s.ctx, commands...)
	if err != nil {
		return err
	}
	for _, r := range s.order {
		for i, h := range homes {
			if r.supply != core.SupplyHome && r.org == h.org {
				r.home = began[i]
			}
		}
	}
	return nil
}

// host schedules a host's home and rooms. A lead records them for a host who has only a phone.
func (s *stage) host(h demoHost, phone string) {
	own := s.roomsOf(h.name)
	by, allowance := hostOf(own[0]), core.AllowanceFull
	if h.shared {
		allowance = core.AllowanceShared
	}
	var home core.ID
	s.on(firstDay+1, 9, func() error { return s.member(h.name, h.org, core.RoleHost|core.RoleVolunteer) })
	s.act(firstDay+1, 10, by, func() command.Command {
		return rooms.AddHome{For: s.persons[h.name], LodgerLimit: h.lodgers, Allowance: allowance, Address: h.address}
	}, func(id core.ID) { home = id })
	for _, r := range own {
		s.act(firstDay+1, 11, by, func() command.Command {
			r.home = home
			r.listed = s.facts(r)
			r.listed.Household = core.Household{Adults: h.adults, Children: h.children, Languages: h.languages}
			return rooms.ListRoom{
				For: s.persons[h.name], Facts: r.listed, Words: rooms.RoomWords{Title: r.title, Description: r.about, HouseRules: h.rules},
				Contact: rooms.RoomContact{Phone: phone, DoorNotes: h.door},
				Safety:  s.safety("Ward manager"), Week: s.rent(r.listed.Area, r.share), Live: !r.draft,
				Declared: core.Declaration{Premises: core.MainHome, Consents: true},
			}
		}, func(id core.ID) { r.id = id })
	}
}

func (s *stage) roomsOf(host string) []*demoRoom {
	var mine []*demoRoom
	for _, r := range s.order {
		if r.host == host {
			mine = append(mine, r)
		}
	}
	return mine
}

// volunteer records a person who has no computer of their own, once.
func (s *stage) volunteer(name, org string) error {
	return s.member(name, org, core.RoleVolunteer)
}

// member is volunteer for any role.
func (s *stage) member(name, org string, roles core.Roles) error {
	if _, ok := s.persons[name]; ok {
		return nil
	}
	receipt, err := s.founder.store.Do(s.ctx, members.InvitePerson{Name: name, Org: org, Roles: roles})
	if err == nil {
		s.persons[name] = core.PersonOf(receipt.Refs[0])
	}
	return err
}
