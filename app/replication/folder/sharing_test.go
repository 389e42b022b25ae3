package folder_test

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/replication/folder"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/sync/identity"
)

func TestTwoTrustsRequestOneBed(t *testing.T) {
	w, sue := newWorld(t)
	hana, lea := sue.admit("Hana", core.RoleHost).use(), sue.admit("Lea", core.RoleLead).use()
	tom := w.join(sue.invite(members.InvitePerson{Name: "Tom", Org: "RTP", Roles: core.RoleLead})).use()
	room := hana.listRoom()
	w.writes = nil
	w.round(w.all...)
	w.round(w.all...)
	request := func(lead *folderComputer) core.ID {
		nights := core.Range{From: w.today() + 35, To: w.today() + 63}
		return lead.do(bookings.RequestBooking{Room: room, Arrivals: lead.addGuest().Began[:1], Dates: nights}).Began[0]
	}
	first, second := request(tom), request(lea)
	w.round(w.all...)
	w.round(w.all...)
	hana.do(bookings.AcceptBooking{Booking: first})
	_, err := hana.Do(t.Context(), bookings.AcceptBooking{Booking: second})
	expect.NotEqual(t, err, nil)
	w.round(w.all...)
	tom.do(bookings.ConfirmBooking{Booking: first})
	w.round(tom, hana, sue, lea)
	expect.Equal(t, must(hana.BookingDetail(t.Context(), first)).State, core.StateConfirmed)
	expect.AtMost(t, len(w.writes), 15)
}

func TestARollbackLosesNothing(t *testing.T) {
	for _, afterwards := range []int{0, 1, 5} {
		t.Run(fmt.Sprint("3 lost and ", afterwards, " written"), func(t *testing.T) {
			w, sue, tom, _ := newScheme(t)
			image := tom.image()
			for range 3 {
				tom.addGuest()
			}
			w.rest(w.all...)
			expect.NoError(t, tom.Close())
			tom.attach(w.open(image))
			for range afterwards {
				tom.addGuest()
			}
			expect.Contains(t, tom.sync().Problem, "backup or copy")
			w.rest(w.all...)
			expect.Equal(t, sue.guests(), 3+afterwards)
			expect.Len(t, must(sue.Cuts(t.Context())), 0, "forks")
			expect.Len(t, w.names(), 3)
		})
	}
}

func (w *world) names() (all []string) {
	for name := range w.cloud {
		all = append(all, name)
	}
	return all
}

func TestBothCopiesOfADataFolderKeepTheirWork(t *testing.T) {
	for _, atOnce := range []bool{false, true} {
		t.Run(fmt.Sprint("at once ", atOnce), func(t *testing.T) {
			w, sue, tom, _ := newScheme(t)
			twin := w.add("Twin", w.open(tom.image()))
			w.converge(w.all...)
			tom.addGuest()
			twin.addGuest()
			if atOnce {
				tom.pass()
				twin.pass()
			}
			w.rest(w.all...)
			expect.Equal(t, sue.guests(), 2)
			expect.NotEqual(t, tom.Device(), twin.Device())
		})
	}
}

func TestReturningAfter40Days(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	hana.listRoom()
	tom.addGuest()
	w.rest(sue, tom)
	w.wait(40 * day)
	w.rest(sue, tom)
	expect.Len(t, w.names(), 2, "the absent computer's files go")
	isStale := func() bool { return must(hana.Delivery(t.Context())).Warning() != "" }
	hana.sync()
	expect.Equal(t, isStale(), true, "the files are new, but do not have what she lacks")
	w.converge(hana, sue) // and Tom is now away
	expect.Equal(t, isStale(), false)
	expect.Equal(t, hana.vector()[tom.id()], tom.vector()[tom.id()])
}

func TestJoiningWhileTheInviterIsOff(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	lea := sue.admit("Lea", core.RoleLead).use() // Sue's file does not have the invitation
	expect.Contains(t, lea.pass().Company(), "your scheme’s folder")
	tom.addGuest()
	w.converge(tom, lea)
}

func TestAnInvitationOnlyWorksOnce(t *testing.T) {
	w, sue := newWorld(t)
	invitation := sue.invite(members.InvitePerson{Name: "Tom", Org: "RA2", Roles: core.RoleLead})
	tom := w.join(invitation).use()
	w.converge(sue, tom)
	second := w.join(invitation).use()
	guest := tom.addGuest()
	w.converge(sue, tom)
	expect.Contains(t, second.sync().Problem, "already used your invitation")
	expect.Equal(t, second.holds(guest.Refs[0]), false)
	expect.Equal(t, sue.guests(), 1, "the first computer is still a member")
}

func TestOneComputerBridgesForAnother(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	nia := sue.admit("Nia", core.RoleLead)
	guest := nia.addGuest()
	nia.carry(sue)
	w.round(sue, tom)
	expect.Equal(t, tom.holds(guest.Refs[0]), true)
}

func TestARemovedComputerLocksAndCanBeInvitedAgain(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	old, person := maps.Clone(w.cloud), must(hana.Me(t.Context())).Person
	sue.do(members.RevokeDevice{Device: hana.Device()})
	w.converge(sue, tom)
	expect.Contains(t, hana.sync().Problem, "has been removed")
	clear(hana.disk.Files)
	for name, content := range old {
		hana.disk.Put(name, content)
	}
	hana.pass()
	expect.Equal(t, hana.isLocked(), true, "after putting old files back")

	expect.NoError(t, replication.JoinAgain(t.Context(), hana.Store, sue.invite(members.InvitePerson{Person: person})))
	w.rest(w.all...)
	expect.Equal(t, hana.isLocked(), false)
}

func TestSomeoneWhoIsNotYetAReaderCannotPassABookingOn(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	nia := sue.admit("Nia", core.RoleLead)
	nia.carry(sue)
	w.rest(sue, tom, hana)
	sue.carry(nia)
	sue.do(members.RevokeDevice{Device: hana.Device()})
	w.converge(sue, tom)
	guest := tom.addGuest().Refs[0]
	tom.sync()
	last := nia.queue[len(nia.queue)-1]
	carried := filepath.Join(t.TempDir(), last.name)
	expect.NoError(t, os.WriteFile(carried, last.content, 0o600))
	_, err := replication.Import(t.Context(), nia.Store, carried, replication.Importing{})
	expect.Contains(t, core.Sentence(err), "depends on changes")
	nia.disk.Put(last.name, last.content) // only Tom's file has arrived
	must(nia.shared.Use(t.Context(), w.path, false))
	expect.Equal(t, nia.holds(guest), false)
	w.converge(tom, nia)
}

// unsign re-encrypts a file for a computer with its signature spoilt, as anyone who knows that computer's key could.
func (c *folderComputer) unsign() {
	_, key := c.identity()
	for _, d := range c.queue {
		if plain := c.decrypt(d.content); plain != nil {
			plain[len(plain)-2]++
			c.disk.Put(d.name, must(folder.Encrypt(plain, []identity.Recipient{key.Recipient()})))
		}
	}
	c.pass()
}

func TestUnsignedFilesDoNothing(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	tom.addGuest()
	w.round(tom, sue)
	tom.unsign()
	expect.AtLeast(t, tom.status().Waits(), 1, "after an unsigned receipt")
	sue.do(members.RevokeDevice{Device: hana.Device()})
	sue.sync()
	hana.unsign()
	expect.Equal(t, hana.isLocked(), false, "after an unsigned notice")
}

func TestAFileFromTheFolderCanBeImportedByHand(t *testing.T) {
	_, sue, tom, _ := newScheme(t)
	tom.addGuest()
	tom.sync()
	content, file := sue.queue[len(sue.queue)-1].content, filepath.Join(t.TempDir(), "copy.settle")
	expect.Equal(t, len(sue.decrypt(content)), 32<<10, "padding")
	expect.NoError(t, os.WriteFile(file, content, 0o600))
	must(replication.Import(t.Context(), sue.Store, file, replication.Importing{}))
	expect.Equal(t, sue.guests(), 1)
}

func TestAConcernWaitsForTheNextFile(t *testing.T) {
	w, sue, _, hana := newScheme(t)
	concern := hana.raiseConcern()
	w.round(hana, sue)
	expect.Equal(t, sue.holds(concern), false)
	w.wait(time.Hour)
	w.round(hana, sue)
	expect.Equal(t, sue.holds(concern), true)
}

func TestPhotosComeFromTheirOwnerOrADayLater(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	const photos = 40 // more than fit in one file
	var room core.ID
	for n := range photos {
		if n%5 == 0 {
			room = hana.listRoom()
		}
		jpeg := append([]byte("\xff\xd8\xff"), bytes.Repeat([]byte{byte(n)}, 250<<10)...)
		hana.do(rooms.AddPhoto{Room: room, Photo: must(hana.PutPhoto(t.Context(), jpeg)), Width: 800, Height: 600, Size: len(jpeg)})
	}
	w.converge(hana, sue) // Tom is on leave
	expect.Len(t, must(sue.MissingBlobs(t.Context(), 100)), 0)
	expect.Equal(t, hana.status().Photos, 0, "photos without a receipt")
	for _, file := range w.writes {
		expect.AtMost(t, file.size, 8<<20)
	}
	w.writes = nil
	hana.listRoom()
	hana.sync()
	expect.Len(t, w.writes, 1, "a change does not send the photos again")

	clear(w.cloud)
	w.converge(sue, tom)
	expect.Len(t, must(tom.MissingBlobs(t.Context(), 100)), photos)
	w.wait(day)
	w.converge(sue, tom)
	expect.Len(t, must(tom.MissingBlobs(t.Context(), 100)), 0)
}
