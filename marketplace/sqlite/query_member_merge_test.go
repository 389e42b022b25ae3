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
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// twice is a host at RA2 who signed up with two email addresses.
type twice struct {
	*storetest.Plan
	nora, again       core.ID
	ownRoom, sameRoom core.ID
}

const (
	signUpHeading = "Your full name,Work email,Mobile,How can you help?,Address of the room,Postcode,Weekly rent\n"
	firstSignUp   = signUpHeading + "Nora Field,nora@example.org,,A spare room;Buddy;,4 Invented Road,GU2 7XX,90\n"
	secondSignUp  = signUpHeading + "Nora Meadows,nm@example.net,07700 900102,A spare room;Mentor;,Rose Cottage,GU2 7XX,90\n"
)

func newTwice(t *testing.T) *twice {
	p := &twice{Plan: &storetest.Plan{T: t}}
	storetest.SetUpOnce(t, "twice", func() {
		*p.Plan = *storetest.NewPlan(t)
		importSignUps(p.Plan, firstSignUp)
		importSignUps(p.Plan, secondSignUp)
		own, same := roomAt(p.Plan, "4 Invented"), roomAt(p.Plan, "Rose Cottage")
		p.nora, p.again, p.ownRoom, p.sameRoom = own.Owner, same.Owner, own.ID, same.ID
	}, &p.Clock, p.FieldsAnd(&p.nora, &p.again, &p.ownRoom, &p.sameRoom)...)
	return p
}

func (p *twice) merge() { p.Do(p.Founder, merge.Merge{Keep: p.nora, Duplicate: p.again}) }
func (p *twice) undo()  { p.Do(p.Founder, merge.Undo{Duplicate: p.again}) }

func (p *twice) listing(id core.ID) rooms.RoomDetail {
	return storetest.Must(p.Founder.RoomDetail(p.T.Context(), id))
}

func (p *twice) listed(person core.ID) bool {
	return slices.ContainsFunc(storetest.Must(p.Lead.Members(p.T.Context())), func(r query.MemberRow) bool { return r.Person.ID == person })
}

func (p *twice) offers(person core.ID) []volunteers.OfferRow {
	return storetest.Must(p.Founder.Offers(p.T.Context(), volunteers.OfferFilter{Volunteer: person}))
}

func (p *twice) contact(person core.ID) string {
	d := storetest.Must(p.Founder.Contact(p.T.Context(), person))
	return d.Email + "|" + d.Phone
}

func (p *twice) clearance(room core.ID) command.Clearance {
	return storetest.Must(p.Lead.RoomDetail(p.T.Context(), room)).Clearance
}

func (p *twice) refuses(by *sqlite.Store, c command.Command, words string) {
	p.T.Helper()
	if _, err := by.Do(p.T.Context(), c); err == nil || !strings.Contains(err.Error(), words) {
		p.T.Errorf("%T: got %v, want a refusal with %q", c, err, words)
	}
}

func (p *twice) add(name, org string, roles core.Roles) core.ID {
	defer p.Share()
	return core.PersonOf(storetest.Do(p.T, p.Founder, members.InvitePerson{Name: name, Org: org, Roles: roles}).Refs[0])
}

func (p *twice) localLead() *sqlite.Store {
	s := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Lena Local", "RA2", core.RoleLead|members.ImportedRoles)
	storetest.Exchange(p.T, p.Founder, s)
	return s
}

var hostChecks = safety.UsualPolicy().Host

var merges = map[string]func(*twice){
	"everything belongs to one person, and goes back": func(p *twice) {
		moveGuestTo(p.Plan, p.sameRoom)
		state := func() string {
			return fmt.Sprintln(p.listed(p.again), p.Stay(p.Lead).HostName, len(p.offers(p.nora)), p.offers(p.again)[0].Volunteer, p.contact(p.nora))
		}
		before := state()
		p.merge()
		p.Equal(state(), "false Nora Field 2 Nora Field nora@example.org|07700 900102\n")
		p.undo()
		p.Equal(state(), before)
		p.Equal(p.listing(p.sameRoom).Owner, p.again)
		p.merge()
		p.Equal(p.listed(p.again), false)
	},
	"either form finds the one person again": func(p *twice) {
		p.merge()
		for _, form := range []string{secondSignUp, firstSignUp} {
			s := importSignUps(p.Plan, form)
			p.Equal(fmt.Sprint(s.Accepted(), s.People.Rejected, s.Rooms.Rejected, s.Offers.Rejected), "0 [] [] []")
			p.Equal(fmt.Sprint(s.People.Changes, s.Rooms.Changes, s.Offers.Changes), "[] [] []")
		}
	},
	"a stop on either record holds for both, even after an undo": func(p *twice) {
		p.Do(p.Lead, safety.StopPlacements{Subject: p.again, Why: "He came into her room at night."})
		p.merge()
		p.Equal([2]bool{p.clearance(p.ownRoom).Stopped, p.clearance(p.sameRoom).Stopped}, [2]bool{true, true})
		for _, o := range p.offers(p.nora) {
			p.Equal(o.Clearance.Stopped, true)
		}
		expect.Len(p.T, storetest.Must(safety.ReadAll(p.T.Context(), p.Lead, safety.Stops)), 1)
		p.Equal(storetest.Must(safety.ReadAll(p.T.Context(), p.Lead, safety.Incidents))[0].Person, p.nora)
		p.undo()
		expect.Len(p.T, storetest.Must(safety.ReadAll(p.T.Context(), p.Lead, safety.Stops)), 2)
		p.Equal(storetest.Must(safety.ReadAll(p.T.Context(), p.Lead, safety.Incidents))[0].Person, p.again)
	},
	"a stop that crossed with the merge holds, and one decision resumes": func(p *twice) {
		storetest.Do(p.T, p.Lead, safety.StopPlacements{Subject: p.again})
		p.merge()
		p.Equal(p.clearance(p.ownRoom).Stopped, true)
		p.Do(p.Founder, safety.ResumePlacements{Subject: p.nora, Note: "Investigated"})
		p.Equal([2]bool{p.clearance(p.ownRoom).Stopped, p.clearance(p.sameRoom).Stopped}, [2]bool{false, false})
	},
	"a visit approves only the home that was seen, and goes back": func(p *twice) {
		approved := func() [2]bool {
			return [2]bool{p.clearance(p.ownRoom).Unapproved == "", p.clearance(p.sameRoom).Unapproved == ""}
		}
		p.Do(p.Founder, safety.Approve{People: []core.ID{p.again}, Checks: hostChecks})
		p.merge()
		p.Equal(approved(), [2]bool{false, true})
		p.undo()
		p.Equal(approved(), [2]bool{false, true})
		expect.Len(p.T, storetest.Must(safety.Read(p.T.Context(), p.Founder, safety.ApprovalOf, p.nora)).Made, 0)
	},
	"a visit before any room was listed approves no other home": func(p *twice) {
		p.again = p.add("N Field", "RA2", core.RoleHost)
		p.Do(p.Founder, safety.Approve{People: []core.ID{p.again}, Checks: hostChecks})
		p.merge()
		p.Equal(p.clearance(p.ownRoom).Unapproved == "", false)
	},
	"checks that a lead recorded for their own duplicate do not count": func(p *twice) {
		lena := p.localLead()
		storetest.Do(p.T, lena, safety.Approve{People: []core.ID{p.again}, Checks: hostChecks})
		p.nora = p.Person(lena)
		p.refuses(lena, merge.Merge{Keep: p.nora, Duplicate: p.again}, "your own records")
		storetest.Exchange(p.T, p.Founder, lena)
		p.merge()
		p.Equal(p.clearance(p.sameRoom).Unapproved == "", false)
		p.Equal(p.contact(p.nora), "|")
	},
	"nobody gains a role or takes over a member with a computer": func(p *twice) {
		sian := p.Person(p.Host)
		p.refuses(p.Founder, merge.Merge{Keep: p.nora, Duplicate: sian}, "has been used on a computer")
		p.refuses(p.Founder, merge.Merge{Keep: p.add("Nora F", "RA2", core.RoleHost), Duplicate: p.again}, "does not give anyone a role")
		p.refuses(p.Founder, merge.Merge{Keep: p.nora, Duplicate: p.add("N F", "RA2", core.RoleLead)}, "a role other than")
		p.refuses(p.Founder, merge.Merge{Keep: p.nora, Duplicate: p.add("N F", "RXX", core.RoleHost)}, "different organisations")
		p.refuses(p.Lead, merge.Merge{Keep: p.nora, Duplicate: p.again}, "Only a lead at")
		p.refuses(p.Host, merge.Merge{Keep: sian, Duplicate: p.again}, "Only a lead at")
		p.Do(p.Founder, unchecked{Fact: &core.MemberMerged{Person: sian, Into: p.nora, Org: "RA2"}})
		p.Equal(p.listed(sian), true)
	},
	"only merges that would succeed are offered": func(p *twice) {
		elsewhere, sian := p.add("N F", "RXX", core.RoleHost), p.Person(p.Host)
		all := storetest.Must(safety.Read(p.T.Context(), p.Founder, merge.Possible, p.nora))
		p.Equal(all[p.again], merge.Merge{Keep: p.nora, Duplicate: p.again})
		p.Equal([2]merge.Merge{all[elsewhere], all[p.nora]}, [2]merge.Merge{})
		p.Equal(all[sian].Duplicate == sian, false)
		p.Equal(len(storetest.Must(safety.Read(p.T.Context(), p.Lead, merge.Possible, p.nora))), 0)
	},
	"two leads merge in opposite directions": func(p *twice) {
		lena := p.localLead()
		p.merge()
		storetest.Do(p.T, lena, merge.Merge{Keep: p.again, Duplicate: p.nora})
		storetest.Exchange(p.T, p.Founder, lena)
		p.Share()
		p.Equal([2]bool{p.listed(p.nora), p.listed(p.again)}, [2]bool{true, false})
		p.Equal([2]core.ID{p.listing(p.ownRoom).Owner, p.listing(p.sameRoom).Owner}, [2]core.ID{p.nora, p.nora})
	},
	"one bed under both records is shown and put right": func(p *twice) {
		moveGuestTo(p.Plan, p.sameRoom)
		p.merge()
		pairs := storetest.Must(safety.Read(p.T.Context(), p.Founder, merge.SameBeds, p.nora))
		expect.Len(p.T, pairs, 1)
		p.Equal([2]core.ID{pairs[0].Own.ListedFor, pairs[0].Other.ListedFor}, [2]core.ID{p.nora, p.again})
		p.Equal(fmt.Sprint(pairs[0].Own.Room, pairs[0].Other.Room, pairs[0].Other.Bookings), fmt.Sprint(p.ownRoom, p.sameRoom, 1))
		expect.Len(p.T, storetest.Must(safety.Read(p.T.Context(), p.Host, merge.SameBeds, p.nora)), 0)
		p.Do(p.Founder, merge.KeepListing{Keep: p.ownRoom, Other: p.sameRoom})
		p.Equal(fmt.Sprint(p.listing(p.sameRoom).State, p.Stay(p.Lead).State), fmt.Sprint(core.RoomPaused, core.StateConfirmed))
		p.Equal(p.listing(p.ownRoom).Blocks[0].Range, p.Dates)
		expect.Len(p.T, storetest.Must(safety.Read(p.T.Context(), p.Founder, merge.SameBeds, p.nora)), 0)
	},
	"leaving closes the offers of both records": func(p *twice) {
		p.merge()
		p.Do(p.Founder, members.ChangeRoles{Person: p.nora, Org: "RA2"})
		for _, o := range p.offers(p.nora) {
			p.Equal(o.State, core.OfferClosed)
		}
	},
	"subject access and erasing cover both records": func(p *twice) {
		p.merge()
		record := func() string {
			return fmt.Sprint(*storetest.Must(held.ReadMember(p.T.Context(), p.Founder, storetest.Must(assets.Builtin()), p.nora)))
		}
		details := []string{"Nora Meadows", "nm@example.net", "Rose Cottage", "nora@example.org", "4 Invented Road"}
		for _, want := range []bool{true, false} {
			for _, detail := range details {
				expect.Equal(p.T, strings.Contains(record(), detail), want, detail)
			}
			p.Clock.Time = p.Clock.Time.Add(time.Minute)
			storetest.Do(p.T, p.Founder, amend.ErasePerson{Person: p.nora})
		}
		p.Equal(p.contact(p.again), "|")
		p.Equal(importSignUps(p.Plan, secondSignUp).Accepted(), 0)
		p.refuses(p.Founder, merge.Undo{Duplicate: p.again}, "have been erased")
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
		moveGuestTo(p.Plan, listing.Other)
		address := p.Stay(p.Lead).Address
		p.Do(p.Founder, merge.Merge{Keep: p.nora, Duplicate: p.again})
		p.Do(p.Founder, listing)
		expect.NotEqual(t, p.Stay(p.Lead).Address, address)
		p.Do(p.Founder, merge.Undo{Duplicate: p.again})
		p.Equal(p.Stay(p.Lead).Address, address)
	}
}

func TestSomeoneWhoSignsUpAgainIsStillStopped(t *testing.T) {
	for _, erased := range []bool{false, true} {
		p := &twice{Plan: storetest.NewPlan(t)}
		isStopped := func(person core.ID) bool {
			return slices.ContainsFunc(storetest.Must(safety.ReadAll(t.Context(), p.Lead, safety.Stops)), func(s safety.Stop) bool { return s.Person == person })
		}
		dev, earlier := p.add("Dev Driver", "RA2", core.RoleVolunteer), p.add("Dev Driver", "RXX", core.RoleVolunteer)
		p.SetDay(-20)
		p.Do(p.Lead, safety.StopPlacements{Subject: dev})
		if erased {
			p.Do(p.Founder, amend.ErasePerson{Person: dev})
		}
		again := p.add("DRIVER, Dév", "RTP", core.RoleVolunteer)
		expect.Equal(t, isStopped(again), true)
		expect.Equal(t, isStopped(earlier), false)
		p.WantTask(p.Founder, "has signed up with the same name")

		p.Do(p.Founder, safety.ResumePlacements{Subject: again, Note: "He is someone else."})
		expect.Equal(t, isStopped(p.add("Devi Driver", "RA2", core.RoleVolunteer)), false)
		expect.Equal(t, isStopped(again), false)
	}
}
