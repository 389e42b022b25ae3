//go:build trials

package changes_test

import (
	"reflect"
	"time"

	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/leaver"
	"settle.example/settle/marketplace/membermerge"
	"settle.example/settle/marketplace/safety"
)

// step is part of a change. It is given the stages that the row applies to.
type step struct {
	command string
	by      person
	run     func(*world, []stage)
}

// each runs a command once for each record that the stages have.
func each[C m.Command](who person, record func(scene) m.ID, command func(scene) C) step {
	return step{reflect.TypeFor[C]().String(), who, func(w *world, stages []stage) {
		done := map[m.ID]bool{{}: true}
		for _, at := range stages {
			s := scene{w, at}
			if id := record(s); !done[id] {
				done[id] = true
				w.do(who, command(s))
			}
		}
	}}
}

func by[C m.Command](who person, command func(scene) C) step {
	return each(who, func(s scene) m.ID { return s.member }, command)
}

func eachGuest[C m.Command](who person, command func(scene) C) step {
	return each(who, func(s scene) m.ID { return s.guest }, command)
}

func eachRoom[C m.Command](who person, command func(scene) C) step {
	return each(who, func(s scene) m.ID { return s.listingIf(s.isBed()) }, command)
}

func eachOffer[C m.Command](who person, command func(scene) C) step {
	return each(who, func(s scene) m.ID { return s.listingIf(!s.isBed()) }, command)
}

func (s stage) listingIf(wanted bool) m.ID {
	if wanted {
		return s.listing
	}
	return m.ID{}
}

func wait(days int) step {
	return step{run: func(w *world, _ []stage) { w.Now = w.Now.AddDate(0, 0, days) }}
}

var (
	stop  = by(coordinator, func(s scene) safety.StopPlacements { return safety.StopPlacements{Subject: s.member} })
	leave = by(coordinator, func(s scene) leaver.Leave { return leaver.Leave{Person: s.member} })
	merge = by(coordinator, func(s scene) membermerge.Merge {
		return membermerge.Merge{Keep: s.member, Duplicate: s.duplicate}
	})
	loseComputer = by(coordinator, func(s scene) m.RevokeDevice {
		return m.RevokeDevice{Device: s.on[host].Store.Device(), Reason: m.ReasonLost}
	})
	withdrawApproval = by(theirLead, func(s scene) safety.Approve {
		return safety.Approve{People: []m.ID{s.member}, Checks: usualChecks, Withdraw: true}
	})
	closeRecord = eachGuest(lead, func(s scene) m.CloseArrival {
		return m.CloseArrival{Arrival: s.guest, Reason: m.ReasonArrivalCancelled}
	})
	arrangeTwice = eachGuest(lead, func(s scene) m.Arrange {
		c := m.Arrange{Arrival: s.guest, Gap: s.need()}
		if s.progress == underWay {
			c.Nights.From = s.today() + 1
		}
		return c
	})
	// Otherwise the task about a taxi would pass for news of the bed.
	rebookTaxis = step{run: func(w *world, stages []stage) {
		w.Now = w.Now.Add(time.Minute)
		for _, s := range stages {
			if s.help != m.OfferPickup {
				must(w.on[lead].Do(w.T.Context(), m.Arrange{Arrival: s.guest, Gap: m.GapPickup}))
			}
		}
	}}
)

func approve(daysFromNow m.Date) step {
	return by(theirLead, func(s scene) safety.Approve {
		return safety.Approve{People: []m.ID{s.member}, Checks: usualChecks, On: s.today() + daysFromNow}
	})
}

func policy(edit func(*safety.Policy)) step {
	return by(coordinator, func(scene) safety.Policy {
		p := approvalRequired()
		edit(&p)
		return p
	})
}

func roles(org string, roles m.Roles) step {
	return by(coordinator, func(s scene) m.ChangeRoles { return m.ChangeRoles{Person: s.member, Org: org, Roles: roles} })
}

func lodgerLimit(n int) step {
	return by(host, func(s scene) m.ChangeHome { return m.ChangeHome{Home: s.home, LodgerLimit: n} })
}

func editRoom(edit func(*m.RoomFacts)) step {
	return eachRoom(host, func(s scene) m.ChangeRoom {
		facts := s.roomFacts()
		edit(&facts)
		return m.ChangeRoom{Room: s.listing, Facts: facts}
	})
}

func importRoom(edit func(*m.ImportRoom)) step {
	return eachRoom(theirLead, func(s scene) m.ImportRoom {
		c := s.importedRoom()
		edit(&c)
		return c
	})
}

func moveRoom(who person, to m.RoomState) step {
	return eachRoom(who, func(s scene) m.MoveRoom { return m.MoveRoom{Room: s.listing, To: to, Reason: m.ReasonOther} })
}

func block(from m.Date) step {
	return eachRoom(host, func(s scene) m.BlockDates { return m.BlockDates{Room: s.listing, Ranges: s.days(from, from+2)} })
}

func editOffer(edit func(scene, *m.OfferFacts)) step {
	return eachOffer(host, func(s scene) m.ChangeOffer {
		facts := s.offerFacts()
		edit(s, &facts)
		return m.ChangeOffer{Offer: s.listing, Facts: facts}
	})
}

func moveOffer(to m.OfferState) step {
	return eachOffer(host, func(s scene) m.MoveOffer { return m.MoveOffer{Offer: s.listing, To: to} })
}

func editGuest(edit func(*m.ArrivalFacts)) step {
	return eachGuest(lead, func(s scene) m.ChangeArrival {
		facts := s.guestFacts()
		edit(&facts)
		return m.ChangeArrival{Arrival: s.guest, Facts: facts}
	})
}

func editPersonal(edit func(*m.Personal)) step {
	return eachGuest(lead, func(s scene) m.EditPersonal { return m.EditPersonal{Arrival: s.guest, Edit: edit} })
}
