package sharing_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

func openOn(s *smallscheme.Scheme, on *storetest.Computer) *uitest.Desk {
	s.T.Helper()
	desk, _ := putOn(s.Desk(on), &source{Store: on.Store}, three())
	return desk
}

// sendOwnChanges gives the founder a computer's own changes, and none that it has from others.
func sendOwnChanges(s *smallscheme.Scheme, from *storetest.Computer) {
	s.T.Helper()
	ctx := s.T.Context()
	last, err := from.Length(ctx)
	expect.NoError(s.T, err)
	runs, err := from.ReadRuns(ctx, []oplog.Range{{Device: oplog.DeviceID(from.Store.Device()), From: 1, To: last}}, oplog.MaxRun)
	expect.NoError(s.T, err)
	_, err = s.Founder.Append(ctx, runs...)
	expect.NoError(s.T, err)
}

// sendNewerChange gives the founder a computer's next change, of a kind that only a later version has.
func sendNewerChange(s *smallscheme.Scheme, from *storetest.Computer) {
	s.T.Helper()
	ctx := s.T.Context()
	system, key, err := from.Identity(ctx)
	expect.NoError(s.T, err)
	last, err := from.Length(ctx)
	expect.NoError(s.T, err)
	hash, err := from.HashAt(ctx, oplog.Place{Device: key.ID(), Seq: last})
	expect.NoError(s.T, err)
	writer, err := oplog.NewWriter(key, system, oplog.Tip{Seq: last, Hash: hash}, 0)
	expect.NoError(s.T, err)
	facts, err := oplog.Marshal(struct{}{})
	expect.NoError(s.T, err)
	link, err := writer.Append(s.Now.Add(s.Tick), oplog.Draft{Kind: "drone.sent", Version: 1, Facts: facts})
	expect.NoError(s.T, err)
	heads, err := writer.Heads()
	expect.NoError(s.T, err)
	run := oplog.Run{Device: key.ID(), First: link.Seq, Prev: hash, Records: []oplog.Record{link.Record}, Hash: link.Hash, Signature: heads[0].Signature}
	_, err = s.Founder.Append(ctx, &run)
	expect.NoError(s.T, err)
}

func TestItSaysWhichChangesAreNotApplied(t *testing.T) {
	s := smallscheme.New(t)
	s.RejectChanges("Ann Lee")
	tom, host := s.Join("Tom Okafor", "RA2", core.RoleLead), s.Join("Hana Host", "RA2", core.RoleHost)
	guest := s.As(tom).Guest("Adaeze", 35)
	s.Online = []*storetest.Computer{tom, host}
	s.As(tom).Request(s.Room(host.Person), guest, 35)
	sendOwnChanges(s, tom)
	sendNewerChange(s, tom)

	desk := openOn(s, s.Founder)
	uitest.Wants(t, desk.Page(), "Waiting to be applied: 1 change", "Rejected: 3 changes", "Update needed: 1 change")
	uitest.Find(desk.Page(), func(l *xwidget.Link) bool { return l.Text == "View change" }).Tapped(nil)
	uitest.Wants(t, desk.Sheets[0].Content, "Tom Okafor, 5 January 2027",
		"This change relates to a booking. Settle will apply it automatically when the missing information arrives from another computer.")
	uitest.Picture(t, desk, "sharing-not-applied")
}

func TestConflictsAreThoseOfThePerson(t *testing.T) {
	s := smallscheme.New(t)
	host, lead := s.Join("Hana Host", "RA2", core.RoleHost), s.Join("Jane Mercer", "RTP", core.RoleLead)
	room := s.Room(host.Person)
	lost, kept := s.As(lead).Request(room, s.As(lead).Guest("Adaeze", 35), 35), s.Request(room, s.Guest("Farah", 35), 35)
	s.Unshared(host, bookings.AcceptBooking{Booking: lost})
	s.DoubleBook(room, kept)

	for _, on := range []*storetest.Computer{host, lead, s.Founder} {
		desk := openOn(s, on)
		uitest.Wants(t, desk.Page(), "Adaeze", "room in Guildford, 9 February 2027 to 9 March 2027")
		uitest.Press(t, desk, "View double booking")
		expect.Equal(t, desk.Routes, []ui.Route{ui.ToID(ui.PageBooking, lost)})
	}
	uitest.Lacks(t, openOn(s, s.Join("Omar Other", "RXX", core.RoleLead)).Page(), "View double booking")
}
