package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// twice is a host at RA2 who signed up with two email addresses.
type twice struct {
	*plan
	nora, again       core.ID
	ownRoom, sameRoom core.ID
}

const (
	signUpHeading = "Your full name,Work email,Mobile,How can you help?,Address of the room,Postcode,Weekly rent\n"
	firstSignUp   = signUpHeading + "Nora Field,nora@example.org,,A spare room;Buddy;,4 Invented Road,GU2 7XX,90\n"
	secondSignUp  = signUpHeading + "Nora Meadows,nm@example.net,07700 900102,A spare room;Mentor;,Rose Cottage,GU2 7XX,90\n"
)

func newTwice(t *testing.T) *twice {
	p := &twice{plan: &plan{t: t}}
	setUpOnce(t, "twice", func() {
		*p.plan = *newPlan(t)
		p.signUp(firstSignUp)
		p.signUp(secondSignUp)
		own, same := p.roomAt("4 Invented"), p.roomAt("Rose Cottage")
		p.nora, p.again, p.ownRoom, p.sameRoom = own.Owner, same.Owner, own.ID, same.ID
	}, &p.c, p.fieldsAnd(&p.nora, &p.again, &p.ownRoom, &p.sameRoom)...)
	return p
}

func (p *twice) merge() { p.do(p.founder, merge.Merge{Keep: p.nora, Duplicate: p.again}) }
func (p *twice) undo()  { p.do(p.founder, merge.Undo{Duplicate: p.again}) }

func (p *twice) listing(id core.ID) rooms.RoomDetail {
	return sure(p.founder.RoomDetail(p.t.Context(), id))
}

func (p *twice) listed(person core.ID) bool {
	return slices.ContainsFunc(sure(p.lead.Members(p.t.Context())), func(r query.MemberRow) bool { return r.Person.ID == person })
}

func (p *twice) offers(person core.ID) []volunteers.OfferRow {
	return sure(p.founder.Offers(p.t.Context(), volunteers.OfferFilter{Volunteer: person}))
}

func (p *twice) contact(person core.ID) string {
	d := sure(p.founder.Contact(p.t.Context(), person))
	return d.Email + "|" + d.Phone
}

func (p *twice) clearance(room core.ID) command.Clearance {
	return sure(p.lead.RoomDetail(p.t.Context(), room)).Clearance
}

func (p *twice) refuses(by *sqlite.Store, c command.Command, words string) {
	p.t.Helper()
	if _, err := by.Do(p.t.Context(), c); err == nil || !strings.Contains(err.Error(), words) {
		p.t.Errorf("%T: got %v, want a refusal with %q", c, err, words)
	}
}

func (p *twice) add(name, org string, roles core.Roles) core.ID {
	defer p.meet()
	return core.PersonOf(do(p.t, p.founder, members.InvitePerson{Name: name, Org: org, Roles: roles}).Refs[0])
}

func (p *twice) localLead() *sqlite.Store {
	s := invite(p.t, p.founder, p.c, p.t.TempDir(), "Lena Local", "RA2", core.RoleLead|members.ImportedRoles)
	even(p.t, p.founder, s)
	return s
}

var hostChecks = safety.UsualPolicy().Host

var merges = map[string]func(*twice){
	"everything belongs to one person, and goes back": func(p *twice) {
		p.moveTo(p.sameRoom)
		state := func() string {
			return fmt.Sprintln(p.listed(p.again), p.stay(p.lead).HostName, len(p.offers(p.nora)), p.offers(p.again)[0].Volunteer, p.contact(p.nora))
		}
		before := state()
		p.merge()
		p.equal(state(), "false Nora Field 2 Nora Field nora@example.org|07700 900102\n")
		p.undo()
		p.equal(state(), before)
		p.equal(p.listing(p.sameRoom).Owner, p.again)
		p.merge()
		p.equal(p.listed(p.again), false)
	},
	"either form finds the one person again": func(p *twice) {
		p.merge()
		for _, form := range []string{secondSignUp, firstSignUp} {
			s := p.signUp(form)
			p.equal(fmt.Sprint(s.Accepted(), s.People.Rejected, s.Rooms.Rejected, s.Offers.Rejected), "0 [] [] []")
			p.equal(fmt.Sprint(s.People.Changes, s.Rooms.Changes, s.Offers.Changes), "[] [] []")
		}
	},
	"a stop on either record holds for both, even after an undo": func(p *twice) {
		p.do(p.lead, safety.StopPlacements{Subject: p.again, Why: "He came into her room at night."})
		p.merge()
		p.equal([2]bool{p.clearance(p.ownRoom).Stopped, p.clearance(p.sameRoom).Stopped}, [2]bool{true, true})
		for _, o := range p.offers(p.nora) {
			p.equal(o.Clearance.Stopped, true)
		}
		expect.Len(p.t, sure(safety.ReadAll(p.t.Context(), p.lead, safety.Stops)), 1)
		p.equal(sure(safety.ReadAll(p.t.Context(), p.lead, safety.Incidents))[0].Person, p.nora)
		p.undo()
		expect.Len(p.t, sure(safety.ReadAll(p.t.Context(), p.lead, safety.Stops)), 2)
		p.equal(sure(safety.ReadAll(p.t.Context(), p.lead, safety.Incidents))[0].Person, p.again)
	},
	"a stop that crossed with the merge holds, and one decision resumes": func(p *twice) {
		do(p.t, p.lead, safety.StopPlacements{Subject: p.again})
		p.merge()
		p.equal(p.clearance(p.ownRoom).Stopped, true)
		p.do(p.founder, safety.ResumePlacements{Subject: p.nora, Note: "Investigated"})
		p.equal([2]bool{p.clearance(p.ownRoom).Stopped, p.clearance(p.sameRoom).Stopped}, [2]bool{false, false})
	},
	"a visit approves only the home that was seen, and goes back": func(p *twice) {
		approved := func() [2]bool {
			return [2]bool{p.clearance(p.ownRoom).Unapproved == "", p.clearance(p.sameRoom).Unapproved == ""}
		}
		p.do(p.founder, safety.Approve{People: []core.ID{p.again}, Checks: hostChecks})
		p.merge()
		p.equal(approved(), [2]bool{false, true})
		p.undo()
		p.equal(approved(), [2]bool{false, true})
		expect.Len(p.t, sure(safety.Read(p.t.Context(), p.founder, safety.ApprovalOf, p.nora)).Made, 0)
	},
	"a visit before any room was listed approves no other home": func(p *twice) {
		p.again = p.add("N Field", "RA2", core.RoleHost)
		p.do(p.founder, safety.Approve{People: []core.ID{p.again}, Checks: hostChecks})
		p.merge()
		p.equal(p.clearance(p.ownRoom).Unapproved == "", false)
	},
	"checks that a lead recorded for their own duplicate do not count": func(p *twice) {
		lena := p.localLead()
		do(p.t, lena, safety.Approve{People: []core.ID{p.again}, Checks: hostChecks})
		p.nora = p.person(lena)
		p.refuses(lena, merge.Merge{Keep: p.nora, Duplicate: p.again}, "your own records")
		even(p.t, p.founder, lena)
		p.merge()
		p.equal(p.clearance(p.sameRoom).Unapproved == "", false)
		p.equal(p.contact(p.nora), "|")
	},
	"nobody gains a role or takes over a member with a computer": func(p *twice) {
		sian := p.person(p.host)
		p.refuses(p.founder, merge.Merge{Keep: p.nora, Duplicate: sian}, "has been used on a computer")
		p.refuses(p.founder, merge.Merge{Keep: p.add("Nora F", "RA2", core.RoleHost), Duplicate: p.again}, "does not give anyone a role")
		p.refuses(p.founder, merge.Merge{Keep: p.nora, Duplicate: p.add("N F", "RA2", core.RoleLead)}, "a role other than")
		p.refuses(p.founder, merge.Merge{Keep: p.nora, Duplicate: p.add("N F", "RXX", core.RoleHost)}, "different organisations")
		p.refuses(p.lead, merge.Merge{Keep: p.nora, Duplicate: p.again}, "Only a lead at")
		p.refuses(p.host, merge.Merge{Keep: sian, Duplicate: p.again}, "Only a lead at")
		p.do(p.founder, unchecked{Fact: &core.MemberMerged{Person: sian, Into: p.nora, Org: "RA2"}})
		p.equal(p.listed(sian), true)
	},
	"only merges that would succeed are offered": func(p *twice) {
		elsewhere, sian := p.add("N F", "RXX", core.RoleHost), p.person(p.host)
		all := sure(safety.Read(p.t.Context(), p.founder, merge.Possible, p.nora))
		p.equal(all[p.again], merge.Merge{Keep: p.nora, Duplicate: p.again})
		p.equal([2]merge.Merge{all[elsewhere], all[p.nora]}, [2]merge.Merge{})
		p.equal(all[sian].Duplicate == sian, false)
		p.equal(len(sure(safety.Read(p.t.Context(), p.lead, merge.Possible, p.nora))), 0)
	},
	"two leads merge in opposite directions": func(p *twice) {
		lena := p.localLead()
		p.merge()
		do(p.t, lena, merge.Merge{Keep: p.again, Duplicate: p.nora})
		even(p.t, p.founder, lena)
		p.meet()
		p.equal([2]bool{p.listed(p.nora), p.listed(p.again)}, [2]bool{true, false})
		p.equal([2]core.ID{p.listing(p.ownRoom).Owner, p.listing(p.sameRoom).Owner}, [2]core.ID{p.nora, p.nora})
	},
	"one bed under both records is shown and put right": func(p *twice) {
		p.moveTo(p.sameRoom)
		p.merge()
		pairs := sure(safety.Read(p.t.Context(), p.founder, merge.SameBeds, p.nora))
		expect.Len(p.t, pairs, 1)
		p.equal([2]core.ID{pairs[0].Own.ListedFor, pairs[0].Other.ListedFor}, [2]core.ID{p.nora, p.again})
		p.equal(fmt.Sprint(pairs[0].Own.Room, pairs[0].Other.Room, pairs[0].Other.Bookings), fmt.Sprint(p.ownRoom, p.sameRoom, 1))
		expect.Len(p.t, sure(safety.Read(p.t.Context(), p.host, merge.SameBeds, p.nora)), 0)
		p.do(p.founder, merge.KeepListing{Keep: p.ownRoom, Other: p.sameRoom})
		p.equal(fmt.Sprint(p.listing(p.sameRoom).State, p.stay(p.lead).State), fmt.Sprint(core.RoomPaused, core.StateConfirmed))
		p.equal(p.listing(p.ownRoom).Blocks[0].Range, p.dates)
		expect.Len(p.t, sure(safety.Read(p.t.Context(), p.founder, merge.SameBeds, p.nora)), 0)
	},
	"leaving closes the offers of both records": func(p *twice) {
		p.merge()
		p.do(p.founder, members.ChangeRoles{Person: p.nora, Org: "RA2"})
		for _, o := range p.offers(p.nora) {
			p.equal(o.State, core.OfferClosed)
		}
	},
	"subject access and erasing cover both records": func(p *twice) {
		p.merge()
		record := func() string {
			return fmt.Sprint(*sure(held.ReadMember(p.t.Context(), p.founder, sure(assets.Builtin()), p.nora)))
		}
		details := []string{"Nora Meadows", "nm@example.net", "Rose Cottage", "nora@example.org", "4 Invented Road"}
		for _, want := range []bool{true, false} {
			for _, detail := range details {
				expect.Equal(p.t, strings.Contains(record(), detail), want, detail)
			}
			p.c.now = p.c.now.Add(time.Minute)
			do(p.t, p.founder, amend.ErasePerson{Person: p.nora})
		}
		p.equal(p.contact(p.again), "|")
		p.equal(p.signUp(secondSignUp).Accepted(), 0)
		p.refuses(p.founder, merge.Undo{Duplicate: p.again}, "have been erased")
	},
}

// unchecked is a command that skips the checks of the real one.
type unchecked core.Draft

func (d unchecked) Decide(command.View) ([]core.Draft, error) {
	return []core.Draft{core.Draft(d)}, nil
}

func TestMergingTwoRecordsOfAHost(t *testing.T) {
	for name, play := range merges {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play(newTwice(t))
		})
	}
}

func TestUndoingAMergeGivesBothRoomsTheirOwnAddress(t *testing.T) {
	t.Parallel()
	for _, keepsOwn := range []bool{true, false} {
		p := newTwice(t)
		listing := merge.KeepListing{Keep: p.sameRoom, Other: p.ownRoom}
		if keepsOwn {
			listing.Keep, listing.Other = listing.Other, listing.Keep
		}
		p.moveTo(listing.Other)
		address := p.stay(p.lead).Address
		p.do(p.founder, merge.Merge{Keep: p.nora, Duplicate: p.again})
		p.do(p.founder, listing)
		expect.NotEqual(t, p.stay(p.lead).Address, address)
		p.do(p.founder, merge.Undo{Duplicate: p.again})
		p.equal(p.stay(p.lead).Address, address)
	}
}
