//go:build trials

package changetest_test

import (
	"reflect"
	"time"

	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// step is part of a change. It is given the stages that the row applies to.
type step struct {
	command string
	by      person
	run     func(*world, []stage)
}

// each runs a command once for each record that the stages have.
func each[C command.Command](who person, record func(scene) core.ID, command func(scene) C) step {
	return step{reflect.TypeFor[C]().String(), who, func(w *world, stages []stage) {
		done := map[core.ID]bool{{}: true}
		for _, at := range stages {
			s := scene{w, at}
			if id := record(s); !done[id] {
				done[id] = true
				w.do(who, command(s))
			}
		}
	}}
}

func by[C command.Command](who person, command func(scene) C) step {
	return each(who, func(s scene) core.ID { return s.member }, command)
}

func eachGuest[C command.Command](who person, command func(scene) C) step {
	return each(who, func(s scene) core.ID { return s.guest }, command)
}

func eachRoom[C command.Command](who person, command func(scene) C) step {
	return each(who, func(s scene) core.ID { return s.listingIf(s.isBed()) }, command)
}

func eachOffer[C command.Command](who person, command func(scene) C) step {
	return each(who, func(s scene) core.ID { return s.listingIf(!s.isBed()) }, command)
}

func (s stage) listingIf(wanted bool) core.ID {
	if wanted {
		return s.listing
	}
	return core.ID{}
}

func wait(days int) step {
	return step{run: func(w *world, _ []stage) { w.Now = w.Now.AddDate(0, 0, days) }}
}

var (
	stop           = by(coordinator, func(s scene) safety.StopPlacements { return safety.StopPlacements{Subject: s.member} })
	leave          = by(coordinator, func(s scene) leaver.Leave { return leaver.Leave{Person: s.member} })
	mergeDuplicate = by(coordinator, func(s scene) merge.Merge {
		return merge.Merge{Keep: s.member, Duplicate: s.duplicate}
	})
	loseComputer = by(coordinator, func(s scene) members.RevokeDevice {
		return members.RevokeDevice{Device: s.on[host].Store.Device(), Reason: core.ReasonLost}
	})
	withdrawApproval = by(theirLead, func(s scene) safety.Approve {
		return safety.Approve{People: []core.ID{s.member}, Checks: usualChecks, Withdraw: true}
	})
	closeRecord = eachGuest(lead, func(s scene) arrivals.CloseArrival {
		return arrivals.CloseArrival{Arrival: s.guest, Reason: core.ReasonArrivalCancelled}
	})
	arrangeTwice = eachGuest(lead, func(s scene) arrivals.Arrange {
		c := arrivals.Arrange{Arrival: s.guest, Gap: s.need()}
		if s.progress == underWay {
			c.Nights.From = s.today() + 1
		}
		return c
	})
	// Otherwise the task about a taxi would pass for news of the bed.
	rebookTaxis = step{run: func(w *world, stages []stage) {
		w.Now = w.Now.Add(time.Minute)
		for _, s := range stages {
			if s.help != core.OfferPickup {
				must(w.on[lead].Do(w.T.Context(), arrivals.Arrange{Arrival: s.guest, Gap: core.GapPickup}))
			}
		}
	}}
)

func approve(daysFromNow core.Date) step {
	return by(theirLead, func(s scene) safety.Approve {
		return safety.Approve{People: []core.ID{s.member}, Checks: usualChecks, On: s.today() + daysFromNow}
	})
}

func policy(edit func(*safety.Policy)) step {
	return by(coordinator, func(scene) safety.Policy {
		p := approvalRequired()
		edit(&p)
		return p
	})
}

func roles(org string, roles core.Roles) step {
	return by(coordinator, func(s scene) members.ChangeRoles {
		return members.ChangeRoles{Person: s.member, Org: org, Roles: roles}
	})
}

func lodgerLimit(n int) step {
	return by(host, func(s scene) rooms.ChangeHome { return rooms.ChangeHome{Home: s.home, LodgerLimit: n} })
}

func editRoom(edit func(*core.RoomFacts)) step {
	return eachRoom(host, func(s scene) rooms.ChangeRoom {
		facts := s.roomFacts()
		edit(&facts)
		return rooms.ChangeRoom{Room: s.listing, Facts: facts}
	})
}

func importRoom(edit func(*imports.ImportRoom)) step {
	return eachRoom(theirLead, func(s scene) imports.ImportRoom {
		c := s.importedRoom()
		edit(&c)
		return c
	})
}

func moveRoom(who person, to core.RoomState) step {
	return eachRoom(who, func(s scene) rooms.SetListingState {
		return rooms.SetListingState{Room: s.listing, To: to, Reason: core.ReasonOther}
	})
}

func block(from core.Date) step {
	return eachRoom(host, func(s scene) rooms.BlockDates { return rooms.BlockDates{Room: s.listing, Ranges: s.days(from, from+2)} })
}

func editOffer(edit func(scene, *core.OfferFacts)) step {
	return eachOffer(host, func(s scene) volunteers.ChangeOffer {
		facts := s.offerFacts()
		edit(s, &facts)
		return volunteers.ChangeOffer{Offer: s.listing, Facts: facts}
	})
}

func moveOffer(to core.OfferState) step {
	return eachOffer(host, func(s scene) volunteers.MoveOffer { return volunteers.MoveOffer{Offer: s.listing, To: to} })
}

func editGuest(edit func(*core.ArrivalFacts)) step {
	return eachGuest(lead, func(s scene) arrivals.ChangeArrival {
		facts := s.guestFacts()
		edit(&facts)
		return arrivals.ChangeArrival{Arrival: s.guest, Facts: facts}
	})
}

func editPersonal(edit func(*core.Personal)) step {
	return eachGuest(lead, func(s scene) arrivals.EditPersonal { return arrivals.EditPersonal{Arrival: s.guest, Edit: edit} })
}
