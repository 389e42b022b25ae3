package core_test

import (
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestSystemEntriesNeedAuthority(t *testing.T) {
	cap90 := &core.CapSet{Percent: 90, From: markettest.Founding(20000).Cap.From, Areas: markettest.Areas()}
	cases := []struct {
		name  string
		roles core.Roles
		fact  core.Fact
		want  string
	}{
		{"a lead invites", core.RoleLead, &core.MemberInvited{Org: "RA2", Roles: core.RoleHost}, "not_allowed"},
		{"a registrar invites", core.RoleRegistrar, &core.MemberInvited{Org: "RA2", Roles: core.RoleHost}, ""},
		{"a coordinator invites", core.RoleCoordinator, &core.MemberInvited{Org: "RA2", Roles: core.RoleHost}, ""},
		{"an invitation to nowhere", core.RoleRegistrar, &core.MemberInvited{Org: "r a"}, "invalid"},
		{"a host sets a cap", core.RoleHost, cap90, "not_allowed"},
		{"a registrar sets a cap", core.RoleRegistrar, cap90, "not_allowed"},
		{"a coordinator sets a cap", core.RoleCoordinator, cap90, ""},
		{"a cap of 140 %", core.RoleCoordinator, &core.CapSet{Percent: 140, From: cap90.From, Areas: cap90.Areas}, "invalid"},
		{"a cap without areas", core.RoleCoordinator, &core.CapSet{Percent: 90, From: cap90.From}, "invalid"},
		{"a lead records an organisation", core.RoleLead, &core.OrgRecorded{Code: "RDU"}, "not_allowed"},
		{"a coordinator records one", core.RoleCoordinator, &core.OrgRecorded{Code: "RDU"}, ""},
		{"an organisation without a code", core.RoleCoordinator, &core.OrgRecorded{}, "invalid"},
		{"a second founding", core.RoleCoordinator, &core.SystemFounded{Org: "RA2", Roles: 255}, "founded_already"},
		{"a lead makes the leads' ring", core.RoleLead, &core.RingMade{For: core.Audience{Ring: core.RingLeads, Org: "RXX"}, Recipient: [32]byte{1}}, "not_allowed"},
		{"a guardian makes the guardian's", core.RoleGuardian, &core.RingMade{For: core.Audience{Ring: core.RingGuardian, Org: "RXX"}, Recipient: [32]byte{1}}, ""},
		{"a guardian makes another trust's", core.RoleGuardian, &core.RingMade{For: core.Audience{Ring: core.RingGuardian, Org: "RA2"}, Recipient: [32]byte{1}}, "not_allowed"},
		{"a ring without a key", core.RoleRegistrar, &core.RingMade{For: core.Audience{Ring: core.RingLeads, Org: "RXX"}}, "invalid"},
		{"a ring of an unknown kind", core.RoleRegistrar, &core.RingMade{For: core.Audience{Ring: 77}, Recipient: [32]byte{1}}, "not_allowed"},
		{"a grant of no ring", core.RoleRegistrar, &core.RingGranted{Ring: core.ID{9}}, "ring"},
		{"roles for nobody", core.RoleRegistrar, &core.MemberRoles{Person: core.ID{9}, Org: "RA2"}, "person"},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			w := markettest.NewWorld(t)
			d := w.Join("Tom Price", "RXX", c.roles)
			ref := d.Write(core.Draft{Subject: w.System().ID, Fact: c.fact})[0]
			if got := fixture.WhyNotInEffect(w, w.System().ID, ref); got != c.want {
				t.Errorf("the verdict is %q, not %q", got, c.want)
			}
			w.CheckRefold(1, 2)
		})
	}
}

func TestPersonRingIsTheirOwn(t *testing.T) {
	w := markettest.NewWorld(t)
	host, other := w.Join("Siân Rees", "RA2", core.RoleHost), w.Join("Tom Price", "RA2", core.RoleHost)
	audience := core.Audience{Ring: core.RingPerson, Person: host.Person}
	made := func(d *markettest.Device, key byte, replaces core.ID) core.Ref {
		return d.Write(core.Draft{Subject: w.System().ID, Fact: &core.RingMade{For: audience, Recipient: [32]byte{key}, Replaces: replaces}})[0]
	}
	first := made(host, 1, core.ID{})
	if got := fixture.WhyNotInEffect(w, w.System().ID, made(other, 2, core.ID{})); got != "not_allowed" {
		t.Errorf("another person made the ring: %q", got)
	}
	made(host.Second(), 3, core.SubjectOf(first))
	made(host, 4, core.ID{})
	got, _ := w.System().RingFor(audience) // the newer ring counts
	expect.Equal(t, got.Recipient, [32]byte{4})
	made(host, 3, core.SubjectOf(first))
	ring, ok := w.System().RingFor(audience)
	expect.Equal(t, ok, true)
	expect.Equal(t, ring.Recipient, [32]byte{3})
}

// TestMutualRevocation: three registrars revoke each other in a cycle, so the rounds do not converge. The fold must
// end, with the same result on every replica.
func TestMutualRevocation(t *testing.T) {
	w := markettest.NewWorld(t)
	ring := threeRegistrars(w)
	revokeEachOther(w, ring)
	w.CheckRefold(1, 20)
	for _, d := range ring {
		if standing, _ := w.System().StandingOf(core.Ref{Device: d.ID, Seq: 2}); standing != core.StandingRevoked {
			t.Errorf("in a ring of revocations one device is still in")
		}
	}
}

// TestSystemFoldsAlike writes random, often unauthorised entries from several devices, some of them offline, and folds
// them in many orders.
func TestSystemFoldsAlike(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := markettest.NewWorld(t)
		devices := []*markettest.Device{w.Founder}
		for _, roles := range []core.Roles{core.RoleRegistrar, core.RoleCoordinator, core.RoleRegistrar, core.RoleLead} {
			devices = append(devices, w.Join("Someone", "RXX", roles))
		}
		pick := func(what string) *markettest.Device { return rapid.SampledFrom(devices).Draw(t, what) }
		for range rapid.IntRange(1, 25).Draw(t, "steps") {
			d, other := pick("by"), pick("about")
			w.Later()
			var fact core.Fact
			switch rapid.IntRange(0, 6).Draw(t, "what") {
			case 0:
				d.Offline()
				continue
			case 1:
				d.Online()
				continue
			case 2:
				fact = &core.MemberRevoked{Device: other.ID, LastGood: rapid.Uint64Range(0, 6).Draw(t, "good")}
			case 3:
				fact = &core.MemberRoles{
					Person: other.Person, Org: "RA2", Roles: core.Roles(rapid.Byte().Draw(t, "roles")),
					Until: []core.Ref{{Device: other.ID, Seq: rapid.Uint64Range(0, 6).Draw(t, "until")}},
				}
			case 4:
				fact = &core.MemberInvited{Org: "RA2", Roles: core.RoleRegistrar, Key: [32]byte{1}}
			case 5:
				fact = &core.RingMade{For: core.Audience{Ring: core.RingPerson, Person: other.Person}, Recipient: [32]byte{1}}
			case 6:
				fact = &core.CapSet{Percent: rapid.IntRange(0, 101).Draw(t, "percent"), From: w.Today(), Areas: markettest.Areas()}
			}
			d.Write(core.Draft{Subject: w.System().ID, Fact: fact})
		}
		for _, d := range devices {
			d.Online()
		}
		w.CheckRefold(rapid.Uint64().Draw(t, "seed"), 4)
	})
}

// threeRegistrars is three of one organisation.
func threeRegistrars(w *markettest.World) (all []*markettest.Device) {
	for _, name := range []string{"Ann Lee", "Tom Price", "Ola Berg"} {
		all = append(all, w.Join(name, "RA2", core.RoleRegistrar))
	}
	return all
}

// revokeEachOther has each registrar revoke the next, concurrently.
func revokeEachOther(w *markettest.World, ring []*markettest.Device) {
	for _, d := range ring {
		d.Offline()
	}
	for i, d := range ring {
		w.Later()
		d.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevoked{Device: ring[(i+1)%len(ring)].ID, LastGood: 1}})
	}
	for _, d := range ring {
		d.Online()
	}
}
