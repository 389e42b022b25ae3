package members_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

// nodeWorld has a named node that is neither a lead nor the volunteer.
func nodeWorld(t *testing.T) (w *markettest.World, node, lead, volunteer *markettest.Device) {
	w = markettest.NewWorld(t)
	node, lead = w.Join("IT", "RA2", core.RoleHost), w.Join("Lee Moss", "RA2", core.RoleLead)
	w.Founder.Do(members.NameNode{Device: node.ID})
	node.Write(core.Draft{Fact: &core.NodeReady{System: w.System().ID}})
	return w, node, lead, w.Join("Vic Wheel", "RA2", core.RoleVolunteer)
}

func TestANodeKeepsToTheVolunteersNumber(t *testing.T) {
	w, node, lead, volunteer := nodeWorld(t)
	offer := volunteer.Offer()
	expect.Equal(t, w.Offer(offer).Keeper, node.ID)
	first, second := lead.Ask(offer, lead.Arrival()), lead.Ask(offer, lead.Arrival())
	node.Offline()
	volunteer.Offline() // or the second yes would be refused
	volunteer.Do(volunteers.AcceptPairing{Pairing: first})
	lead.Do(volunteers.AcceptPairing{Pairing: second})
	volunteer.Online()
	node.Online()
	profile, err := volunteers.VolunteerOf(lead.View(), volunteer.Person)
	expect.NoError(t, err)
	due, err := profile.Duties(lead.View()) // in memory, only keepers do this by themselves
	expect.NoError(t, err)
	lead.Write(due...)
	expect.Equal(t, w.Pairing(first).State, core.PairingAccepted)
	expect.Equal(t, w.Pairing(second).State, core.PairingDeclined)
	expect.Equal(t, w.Pairing(second).CalledOff.IsZero(), false)

	facts := w.Offer(offer).Facts
	facts.Capacity = 2
	volunteer.Do(volunteers.ChangeOffer{Offer: offer, Facts: facts})
	lead.Do(volunteers.AcceptPairing{Pairing: lead.Ask(offer, lead.Arrival())})
	expect.Equal(t, w.Offer(offer).Taken(), 2)
	facts.Capacity = 3
	lead.Do(imports.ImportOffer{Offer: offer, Facts: facts})
	expect.Equal(t, w.Offer(offer).Means, 3)
}

func TestANodeNeverRunsOutOfSlots(t *testing.T) {
	w, node, lead, volunteer := nodeWorld(t)
	offer, guest := volunteer.Offer(), lead.Arrival()
	for range 105 {
		pairing := lead.Ask(offer, guest)
		lead.Do(volunteers.AcceptPairing{Pairing: pairing})
		expect.Equal(t, w.Pairing(pairing).State, core.PairingAccepted)
		lead.Do(volunteers.TakeBackPairing{Pairing: pairing})
	}
	expect.Equal(t, w.Offer(offer).Keeper, node.ID)
}

func TestAnOfferWaitsUntilTheNodeIsReady(t *testing.T) {
	w, _, lead, volunteer := nodeWorld(t)
	older := w.Join("Older node", "RA2", core.RoleHost)
	w.Founder.Do(members.NameNode{Device: older.ID})
	offer := volunteer.Offer()
	made := w.Offer(offer).ConfirmedAt
	expect.Equal(t, w.Offer(offer).Keeper, volunteer.ID)
	w.Advance(24 * time.Hour)
	older.Write(core.Draft{Fact: &core.NodeReady{System: w.System().ID}})
	lead.Ask(offer, lead.Arrival())
	expect.Equal(t, w.Offer(offer).Keeper, older.ID)
	expect.Equal(t, w.Offer(offer).ConfirmedAt, made)
}

func TestAnImportIsUndoneAfterItsHandOver(t *testing.T) {
	w, node, lead, volunteer := nodeWorld(t)
	row := imports.ImportOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: volunteer.Person}}
	made := lead.Do(row)
	row.Offer = made.Began[0]
	expect.Equal(t, w.Offer(row.Offer).Keeper, node.ID)
	lead.Do(imports.TakeBack{Device: lead.ID, From: made.Refs[0].Seq, To: made.Refs[0].Seq})
	expect.Equal(t, w.Offer(row.Offer).State, core.OfferClosed)
	lead.Do(row)
	expect.Equal(t, w.Offer(row.Offer).State, core.OfferOpen)
}

func TestOnlyARegistrarNamesANode(t *testing.T) {
	w, node, lead, _ := nodeWorld(t)
	lead.Write(core.Draft{Fact: &core.NodeNamed{System: w.System().ID, Org: "RA2", Device: lead.ID}})
	expect.Equal(t, w.System().NodeOf("RA2", w.Today()).Device, node.ID)
	expect.Equal(t, w.System().NodeOf("RXX", w.Today()).Active, false)
	w.Founder.Do(members.NameNode{Device: node.ID, Stop: true})
	expect.Equal(t, w.System().NodeOf("RA2", w.Today()).Active, false)
}

func TestANodeSaysWhereItIs(t *testing.T) {
	w := markettest.NewWorld(t)
	node := w.Join("Trust Node", "RA2", core.RoleVolunteer)
	place := func(at ...string) int { return len(node.Do(members.PlaceNode{Addresses: at}).Refs) }
	if place() != 0 || place("node.example:7946") != 1 || place("node.example:7946") != 0 || place("node.example:7946", "10.0.0.4:7946") != 1 {
		t.Error("it speaks too often, or too seldom")
	}
	w.Advance(31 * 24 * time.Hour)
	if place("node.example:7946", "10.0.0.4:7946") != 1 {
		t.Error("nobody learns that it is still there")
	}
	nodes := w.System().Nodes()
	expect.Len(t, nodes, 1)
	expect.Equal(t, nodes[0].Device, node.ID)
	expect.Equal(t, nodes[0].At, w.Instant())
	w.CheckRefold(1, 5)
	w.Founder.Do(members.RevokeDevice{Device: node.ID})
	expect.Len(t, w.System().Nodes(), 0) // a removed node is not named
}
