//go:build trials

package sqlite_test

import (
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/leaver"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/rooms/giveaway"
	"settle.example/settle/marketplace/rooms/offering"
	"settle.example/settle/marketplace/safety"
)

// misspelt begins a name that is then corrected, so no new document may have it.
const misspelt = "Misspelt"

var roomDraws = []commandDraw{
	draw(func(s *scene) rooms.AddHome {
		s.by(s.memberWho(hasComputer))
		return rooms.AddHome{LodgerLimit: 2, Address: s.address()}
	}),
	draw(func(s *scene) rooms.ChangeHome {
		return rooms.ChangeHome{Home: s.aRoom().Facts.Home, LodgerLimit: 4, Address: s.address()}
	}),
	draw(func(s *scene) rooms.SayIfMoved {
		return rooms.SayIfMoved{Command: rooms.ChangeHome{Home: s.aRoom().Facts.Home, LodgerLimit: 4, Address: s.address()}, Moved: true}
	}),
	draw(func(s *scene) rooms.RecordMove { return rooms.RecordMove{Room: s.aRoom().ID} }),
	draw(func(s *scene) rooms.ShareHome {
		return rooms.ShareHome{Home: s.aRoom().Facts.Home, Shared: true, Since: s.today()}
	}),
	draw(func(s *scene) rooms.GiveAddress {
		r := s.aRoom()
		return rooms.GiveAddress{Home: r.Facts.Home, Rooms: []core.ID{r.ID}, Address: s.address(), Phone: s.phone()}
	}),
	draw(func(s *scene) rooms.ListRoom {
		return s.listing(s.roomThat(func(r *core.Room) bool { return !r.Facts.Host.IsZero() }).Facts.Home)
	}),
	draw(func(s *scene) imports.ImportRoom {
		host := s.aMember()
		return s.importedRoom(host.org, host.id)
	}),
	draw(func(s *scene) rooms.ChangeRoom {
		r := s.aRoom()
		facts := r.Facts
		facts.Features ^= core.Kitchen
		return rooms.ChangeRoom{Room: r.ID, Facts: facts}
	}),
	draw(func(s *scene) giveaway.Remove {
		r := s.roomThat(func(r *core.Room) bool { return r.Facts.Host.IsZero() })
		s.attempt(s.coordinator, rooms.ChangeRoom{Room: r.ID, Facts: r.Facts, Words: &rooms.RoomWords{Title: s.unique("Room%d"), Description: "Door code 4821"}})
		defer s.by(s.coordinator)
		return giveaway.Remove{Room: r.ID}
	}),
	draw(func(s *scene) rooms.PriceRoom { return rooms.PriceRoom{Room: s.aRoom().ID, Week: 10000} }),
	draw(func(s *scene) rooms.ChangeRoom {
		r := s.aRoom()
		return rooms.ChangeRoom{Room: r.ID, Facts: r.Facts, Declared: &core.Declaration{Premises: core.MainHome, Consents: true}}
	}),
	draw(func(s *scene) rooms.SetInstantRules {
		return rooms.SetInstantRules{Room: s.aRoom().ID, RoomRules: core.RoomRules{On: true}}
	}),
	draw(func(s *scene) bookings.MoveRoom {
		s.by(s.coordinator)
		return bookings.MoveRoom{Room: s.aRoom().ID, To: anyOf(s.week, core.RoomLive, core.RoomLive, core.RoomPaused, core.RoomSuspended), Reason: core.ReasonOther}
	}).repeated(2),
	draw(func(s *scene) rooms.StateCommute {
		return rooms.StateCommute{Room: s.aRoom().ID, Commute: core.Commute{Site: "RA201", By: "bus", Minutes: 75}}
	}),
	draw(func(s *scene) rooms.ReconfirmRoom { return rooms.ReconfirmRoom{Room: s.aRoom().ID} }),
	draw(func(s *scene) rooms.BlockDates { return rooms.BlockDates{Room: s.aRoom().ID, Ranges: s.someNights()} }),
	draw(func(s *scene) rooms.OpenDates {
		r := s.roomThat(func(r *core.Room) bool { return len(r.Blocks) > 0 })
		return rooms.OpenDates{Room: r.ID, Ranges: []core.Range{{From: s.today(), To: s.today() + 30}}}
	}),
	draw(func(s *scene) rooms.HandKeeper {
		return rooms.HandKeeper{Room: s.aRoom().ID, To: anyOf(s.week, s.computers()...).store.Device()}
	}),
	draw(func(s *scene) rooms.TakeKeeper {
		if s.chance(50) {
			r := s.aRoom()
			s.by(s.leads[r.Facts.HostOrg])
			return rooms.TakeKeeper{Room: r.ID}
		}
		defer s.by(s.coordinator)
		return rooms.TakeKeeper{Room: s.aRoom().ID, To: s.leads["RXX"].store.Device()}
	}),
	draw(func(s *scene) rooms.NameOwner {
		return rooms.NameOwner{Room: s.roomThat(func(r *core.Room) bool { return s.hostOf(r).id.IsZero() }).ID, Person: s.aMember().id}
	}),
	draw(func(s *scene) imports.AddAwaitedHost {
		org := anyOf(s.week, weekTrusts...)
		offer := s.importedRoom(org, core.ID{})
		offer.HostName, offer.Email = anyOf(s.week, s.unique("Member%d"), s.aMember().name), s.unique("member%d@example.org")
		s.must(s.leads[org], offer)
		defer s.by(s.coordinator)
		return imports.AddAwaitedHost{Room: s.roomThat(func(r *core.Room) bool { return r.Facts.Import == offer.Facts.Import }).ID}
	}),
	draw(func(s *scene) rooms.ClaimRoom {
		r, host := s.roomToClaim()
		own := s.roomThat(func(r *core.Room) bool { return r.Facts.Host == host.id })
		s.by(host)
		return rooms.ClaimRoom{Room: r.ID, Home: own.Facts.Home}
	}),
	draw(func(s *scene) offering.Claim {
		r, _ := s.roomToClaim()
		return offering.Claim{Room: r.ID}
	}),
	draw(func(s *scene) offering.Offer {
		s.by(s.memberWho(hasComputer))
		return offering.Offer{Street: s.address(), Postcode: "GU2 7XX", Area: "Guildford", Week: 10000}
	}),
	draw(func(s *scene) offering.Send { return offering.Send{Room: s.aRoom().ID} }),
}

var memberDraws = []commandDraw{
	draw(func(s *scene) members.InvitePerson {
		return members.InvitePerson{Name: s.unique("Member%d"), Org: "RTP", Roles: core.RoleHost | core.RoleVolunteer}
	}),
	draw(func(s *scene) imports.ImportPerson {
		return imports.ImportPerson{Name: s.unique("Member%d"), Org: "RXX", Roles: core.RoleHost | core.RoleVolunteer}
	}),
	draw(func(s *scene) imports.AddAwaitedVolunteer {
		who := imports.ImportPerson{Name: anyOf(s.week, s.unique("Member%d"), s.aMember().name), Email: s.unique("member%d@example.org")}
		s.must(s.leads["RXX"], imports.ImportOffer{Facts: s.offerOf(&colleague{org: "RXX"}), Awaited: who})
		s.by(s.coordinator)
		return imports.AddAwaitedVolunteer{Email: who.Email, Discard: s.chance(20)}
	}),
	draw(func(s *scene) amend.SetContact {
		return amend.SetContact{Person: s.aMember().id, Phone: new(s.phone()), LeadsAnswer: anyOf(s.week, core.SwitchKept, core.SwitchOn)}
	}).repeated(3),
	draw(func(s *scene) members.RenameMember {
		who := s.aMember()
		s.by(s.coordinator)
		if !s.impossible {
			s.must(s.coordinator, members.RenameMember{Person: who.id, Name: s.unique(misspelt + "%d")})
		}
		return members.RenameMember{Person: who.id, Name: who.name}
	}),
	draw(func(s *scene) members.ChangeRoles {
		c := s.aMember()
		s.by(s.coordinator, s.twoRoles())
		if c.store != nil && s.chance(50) {
			return members.ChangeRoles{Person: c.id, Org: c.org, Roles: c.roles ^ core.RoleLead}
		}
		return members.ChangeRoles{Person: c.id, Org: anyOf(s.week, weekTrusts...), Roles: c.roles}
	}).repeated(2),
	draw(func(s *scene) leaver.Leave {
		defer s.by(s.coordinator)
		return leaver.Leave{Person: s.aMember().id, Successor: anyOf(s.week, core.ID{}, s.leads["RXX"].id, s.twoRoles().id)}
	}),
	draw(func(s *scene) members.RevokeDevice {
		defer s.by(s.coordinator)
		return members.RevokeDevice{Device: s.memberWho(hasComputer).store.Device(), Reason: core.ReasonLeft}
	}),
	draw(func(s *scene) amend.TakeKept {
		defer s.by(s.coordinator)
		gone := s.memberWho(func(c *colleague) bool { return c.left && c.store != nil })
		return sure(s.coordinator.store.KeptBy(s.t.Context(), gone.store.Device()))
	}),
	draw(func(s *scene) amend.ErasePerson {
		defer s.by(s.coordinator)
		return amend.ErasePerson{Person: s.memberWho(func(c *colleague) bool { return c.left }).id}
	}),
	draw(func(s *scene) merge.Merge {
		s.by(s.coordinator)
		return merge.Merge{Keep: s.memberWho(isCurrent).id, Duplicate: s.duplicate().id}
	}).repeated(2),
	draw(func(s *scene) merge.Undo {
		return merge.Undo{Duplicate: s.memberWho(func(c *colleague) bool { return c.mergedInto != nil && !c.mergedInto.stopped }).id}
	}),
	draw(func(s *scene) merge.KeepListing {
		duplicate := s.duplicate()
		a := s.roomThat(func(r *core.Room) bool { return r.FirstOwner == duplicate.id && len(s.sameBed) == 0 })
		b := s.roomThat(func(r *core.Room) bool { return r.FirstOwner != duplicate.id && s.hostOf(r) == duplicate.mergedInto })
		if s.chance(50) {
			a, b = b, a
		}
		s.impossible = s.impossible || clashAlready(a, b)
		return merge.KeepListing{Keep: a.ID, Other: b.ID}
	}).repeated(2),
}

var safetyDraws = []commandDraw{
	draw(func(s *scene) safety.Policy {
		policy := safety.UsualPolicy()
		policy.Required = true
		s.sometimes()
		return policy
	}).repeated(2),
	draw(func(s *scene) safety.Approve {
		return safety.Approve{People: []core.ID{s.aMember().id}, Checks: safety.AllChecks, Withdraw: s.chance(30)}
	}).repeated(3),
	draw(func(s *scene) safety.StopPlacements {
		s.involveTrust("RXX")
		return safety.StopPlacements{Subject: anyOf(s.week, s.aMember(), s.twoRoles()).id, Why: anyOf(s.week, "", s.words())}
	}).repeated(2),
	draw(func(s *scene) safety.ResumePlacements {
		defer s.by(s.coordinator)
		return safety.ResumePlacements{Subject: s.memberWho(func(c *colleague) bool { return c.stopped }).id, Note: s.words()}
	}),
	draw(func(s *scene) safety.RemoveComputers {
		defer s.by(s.coordinator)
		return safety.RemoveComputers{Subject: s.memberWho(func(c *colleague) bool { return c.stopped && hasComputer(c) }).id}
	}),
	draw(func(s *scene) safety.Report {
		return safety.Report{Booking: s.stayWithHost().ID, Kind: anyOf(s.week, safety.Kinds()[:2]...), Text: s.words()}
	}).repeated(2),
	draw(func(s *scene) safety.Answers {
		b := s.stayWithHost()
		if anyOf(s.week, true, false, false) {
			return safety.Answers{Booking: b.ID, From: core.SideHost, Safe: core.WishYes, Going: safety.GoingBadly}
		}
		return safety.Answers{Booking: b.ID, From: core.SideGuest, Guest: b.Guests()[0], Safe: anyOf(s.week, core.WishYes, core.WishNo)}
	}),
	draw(func(s *scene) safety.MisfileAnswers {
		b := s.stayWithHost()
		if !s.impossible {
			s.attempt(s.coordinator, safety.Answers{Booking: b.ID, From: core.SideGuest, Guest: b.Guests()[0], Safe: core.WishYes})
		}
		return safety.MisfileAnswers{Booking: b.ID}
	}),
	draw(func(s *scene) safety.FollowUpGuest { return safety.FollowUpGuest{Booking: s.stayWithHost().ID} }),
	draw(func(s *scene) safety.FollowUpHost { return safety.FollowUpHost{Booking: s.stayWithHost().ID} }),
	draw(func(s *scene) safety.RecordChoice {
		return safety.RecordChoice{Booking: s.stayIn(core.StateRequested, core.StateAccepted).ID, Agreed: true}
	}),
	draw(func(s *scene) safety.AddNote { return safety.AddNote{Incident: s.anIncident(), Text: s.words()} }),
	draw(func(s *scene) safety.TakeIncident { return safety.TakeIncident{Incident: s.anIncident()} }),
	draw(func(s *scene) safety.CloseIncident {
		return safety.CloseIncident{Incident: s.anIncident(), Outcome: s.words()}
	}).repeated(2),
	draw(func(s *scene) safety.ReopenIncident {
		return safety.ReopenIncident{Incident: s.anIncident(), Text: s.words()}
	}).repeated(3),
	draw(func(s *scene) safety.CorrectIncident {
		defer s.by(s.coordinator)
		return safety.CorrectIncident{Incident: s.anIncident(), Booking: anyOf(s.week, core.ID{}, s.stayWithHost().ID), Text: s.words()}
	}),
	draw(func(s *scene) safety.ShareIncident {
		return safety.ShareIncident{Incident: s.anIncident(), With: s.twoRoles().id}
	}),
}

// clashAlready reports whether two listings were booked for one night before anyone knew that they are one bed. Only a
// lead can settle that.
func clashAlready(a, b *core.Room) bool {
	for _, x := range a.Bookings {
		for _, y := range b.Bookings {
			if x.Held.Overlaps(y.Held) {
				return true
			}
		}
	}
	return false
}
