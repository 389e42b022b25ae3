package today_test

import (
	"testing"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/progress/recorded"
	"settle.example/settle/marketplace/today"
)

func TestWhatARegistrarHearsAboutComputers(t *testing.T) {
	remove := func(by, d *markettest.Device) { by.Do(members.RevokeDevice{Device: d.ID, Reason: core.ReasonOther}) }
	silent := func(days int) func(*home) {
		return func(h *home) {
			h.Computer.Silent = []today.SilentNode{{Device: h.sam.ID, Heard: at(-days, 9), Tried: morning}}
		}
	}
	kept := func(h *home) {
		h.Members.Kept = []command.KeptRecords{{Rooms: []core.ID{someID}, Offers: []core.ID{someID, otherID}}}
	}
	checkHome(t, asMaya, homeCases{
		{"a practice system on one computer", asIs, nothing},
		{"the only registrar", func(h *home) { h.Computer.Connected = true }, "Add a second registrar"},
		{"a node silent for a day", silent(1), nothing},
		{"a node silent for 2 days", silent(2), "belonging to Sam is not responding"},
		{"not a lead", func(h *home) {
			silent(2)(h)
			h.reader = h.ruth
		}, nothing},
		{"calendars left behind", kept, "1 room calendar and 2 volunteer offers … [Take over]"},
		{"a coordinator cannot take them", func(h *home) {
			kept(h)
			h.reader = h.w.Join("Cora", "RA2", core.RoleCoordinator)
		}, nothing},
		{"their own removal of a host", func(h *home) { remove(h.maya, h.sam) }, nothing},
		{"a removed computer calls", func(h *home) {
			remove(h.maya, h.sam)
			h.Members.Callers = map[core.DeviceID]*core.Entry{h.sam.ID: {}}
		}, "Sam is still trying to connect"},
		{"a registrar was removed", func(h *home) {
			h.reader = h.w.Join("Vic", "RA2", core.RoleRegistrar)
			remove(h.maya, h.w.Join("Nia", "RA2", core.RoleRegistrar))
		}, "a registrar, was removed … belongs to Maya"},
	})
}

func TestAChangeOfAccessThatDidNotTakeEffect(t *testing.T) {
	void := func(h *home, by *markettest.Device, f core.Fact, invitee string) {
		e := &core.Entry{Ref: by.View().Next(0), Fact: f}
		h.Members.Void = []today.VoidEntry{{Entry: e, Invitee: invitee}}
	}
	checkHome(t, asMaya, homeCases{
		{"an invitation", func(h *home) {
			void(h, h.maya, &core.MemberInvited{Org: "RXX"}, "Nia")
		}, "invitation for Nia … [Invite again]"},
		{"they have joined since", func(h *home) { void(h, h.maya, &core.MemberInvited{Org: "RXX"}, "Ruth") }, nothing},
		{"it was never allowed", func(h *home) { void(h, h.sam, &core.MemberInvited{Org: "RXX"}, "Nia") }, nothing},
		{"roles", func(h *home) {
			void(h, h.maya, &core.MemberRoles{Person: h.ruth.Person, Org: "RXX"}, "")
		}, "Ruth (no role at RXX) … [Change roles]"},
		{"roles that they have", func(h *home) {
			void(h, h.maya, &core.MemberRoles{Person: h.ruth.Person, Org: "RXX", Roles: core.RoleLead}, "")
		}, nothing},
		{"a removal", func(h *home) {
			void(h, h.maya, &core.MemberRevokedV2{Device: h.sam.ID}, "")
		}, "belonging to Sam … [Remove computer]"},
	})
}

func TestWhoIsRemindedOfAPledge(t *testing.T) {
	var p *recorded.Pledge
	start := func(h *home) {
		h.Pledges = []recorded.Pledge{{State: core.PledgeOpen}}
		p = &h.Pledges[0]
		p.Owner, p.Org, p.Due = h.ruth.Person, "RXX", friday-1
	}
	checkHome(t, start, homeCases{
		{"its owner", asIs, "Your pledge was due on 14 January"},
		{"nobody else", asMaya, nothing},
		{"not on the day", func(*home) { p.Due = friday }, nothing},
		{"the leads, once the owner has left", func(*home) { p.Owner, p.OwnerLeft = otherID, true }, "Choose a new owner"},
	})
}
