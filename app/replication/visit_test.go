package replication_test

import (
	"errors"
	"io"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
)

func admissionAt(t *testing.T, on, of *sqlite.Store) sqlite.Admission {
	return sure(on.Admission(t.Context(), oplog.DeviceID(of.Device())))
}

// holds reports whether one store has all of another's log.
func holds(t *testing.T, on, of *sqlite.Store) bool {
	return sure(on.Vector(t.Context()))[oplog.DeviceID(of.Device())] == sure(of.Length(t.Context()))
}

func TestALeadFetchesFromAHostWhoCannotDial(t *testing.T) {
	founder := found(t)
	ann := admitted(t, founder, host)
	tom := admitted(t, founder, lead) // whom she has never heard of
	photo := room(t, ann)
	listening := start(t, ann)
	defer stop(t, listening)
	dialling := start(t, tom, at(ann, listening))
	defer stop(t, dialling)

	eventually(t, "he has her room and its photo", func() bool {
		_, here, err := tom.Blob(t.Context(), photo)
		return err == nil && here && holds(t, tom, ann)
	})
	eventually(t, "she knows that it is shared", func() bool { return listening.Look(t.Context()).Waits() == 0 })
	expect.Equal(t, listening.Look(t.Context()).Pool, 0)
	expect.Len(t, sure(ann.Heads(t.Context())), 1)
}

func TestAHostsReceiptDoesNotMakeALeadsWorkShared(t *testing.T) {
	founder := found(t)
	ann := admitted(t, founder, host)
	listening := start(t, ann)
	defer stop(t, listening)
	do(t, founder, anArrival())
	once(t, founder, at(ann, listening)) // there is nobody else to share with

	admitted(t, founder, lead)
	do(t, founder, anArrival())
	o := loopback()
	o.Listen, o.Peers = "", []gossip.Address{at(ann, listening)}
	status, done, err := replication.SyncOnce(t.Context(), founder, o, time.Second)
	expect.NoError(t, err)
	expect.Equal(t, done, false)
	expect.AtLeast(t, status.Waits(), 1)
}

func TestTheRecordsComeAndGoWithAFullRole(t *testing.T) {
	founder := found(t)
	ann := admitted(t, founder, host)
	room(t, ann)
	guest := do(t, founder, anArrival()).Began[0]
	service := start(t, founder)
	defer stop(t, service)
	session := replication.Connect(t.Context(), ann, replication.Options{Peers: []gossip.Address{at(founder, service)}, Tune: loopback().Tune}, nil)
	defer session.Close()
	change := members.ChangeRoles{Person: sure(ann.Me(t.Context())).Person, Org: "RA2", Roles: core.RoleHost | core.RoleLead}

	do(t, founder, change)
	eventually(t, "she is a lead with every record", func() bool { return sure(ann.Me(t.Context())).Roles == change.Roles })
	equal(t, founder, ann)
	sure(ann.ArrivalDetail(t.Context(), guest))

	change.Roles = core.RoleHost
	do(t, founder, change)
	eventually(t, "only her own log is left", func() bool { return len(sure(ann.Heads(t.Context()))) == 1 })
	expect.Equal(t, sure(ann.Homes(t.Context()))[0].Address, "1 Mill Lane, Guildford")
	expect.Len(t, sure(ann.Verify(t.Context(), nil)).Problems, 0)
}

func TestAnUpgradedNodeAndItsHostsHearOfItsRole(t *testing.T) {
	founder := found(t)
	node, ann := admitted(t, founder, lead), admitted(t, founder, members.InvitePerson{Name: "Ann Lee", Org: "RA2", Roles: core.RoleLead})
	do(t, founder, anArrival())
	for s, roles := range map[*sqlite.Store]core.Roles{node: core.RoleVolunteer, ann: core.RoleHost} {
		do(t, founder, members.ChangeRoles{Person: sure(s.Me(t.Context())).Person, Org: "RA2", Roles: roles})
	}
	hand(t, founder, node) // whole logs without a full role, as an earlier version left them
	hand(t, founder, ann)
	do(t, founder, members.NameNode{Device: node.Device()})
	service := start(t, founder)
	once(t, node, at(founder, service))
	stop(t, service)
	expect.Equal(t, sure(node.Me(t.Context())).Roles, core.RoleVolunteer|core.RoleAlwaysOn)
	equal(t, founder, node)

	room(t, ann)
	service = start(t, node)
	defer stop(t, service)
	expect.Equal(t, admissionAt(t, ann, node), sqlite.AdmissionPartial)
	once(t, ann, at(node, service))
	expect.Equal(t, holds(t, node, ann), true)
	expect.Len(t, sure(ann.Heads(t.Context())), 1)
}

func TestARemovedHostIsToldOnHerNextVisit(t *testing.T) {
	founder := found(t)
	ann := admitted(t, founder, host)
	do(t, founder, members.RevokeDevice{Device: ann.Device(), Reason: core.ReasonLost})
	service := start(t, founder)
	defer stop(t, service)
	o := loopback()
	o.Listen, o.Peers = "", []gossip.Address{at(founder, service)}
	status, _, err := replication.SyncOnce(t.Context(), ann, o, time.Minute)
	expect.NoError(t, err)
	expect.Equal(t, status.Trouble, replication.TroubleRevoked)
}

func TestAnUnknownSourceIsToldNothing(t *testing.T) {
	founder := found(t)
	ann := admitted(t, founder, host)
	tom := admitted(t, founder, lead)
	room(t, ann)
	errSeen := errors.New("seen")
	var first []byte
	_, err := replication.Visit(t.Context(), ann, tom, func(request []byte) ([]byte, error) {
		first = request
		return nil, errSeen
	})
	expect.Equal(t, errors.Is(err, errSeen), true, err)
	done := sure(replication.ImportPlain(t.Context(), founder, first))
	expect.Len(t, done.Held, 0)
	expect.Equal(t, done.New, 0)
	expect.Equal(t, done.Entries, 0, "her totals would date her acceptances")
	expect.Equal(t, done.Photos, 0)
	expect.Lacks(t, string(first), string(new(founder.Device())[:]))
}

func TestAStrangerWhoCallsAHostGetsOnlyARefusal(t *testing.T) {
	ann := admitted(t, found(t), host)
	listening := start(t, ann)
	defer stop(t, listening)
	who, onlyOwn := []byte{0, 0, 0, 1, 2}, []byte{0, 0, 0, 2, 4, 6}
	conn := dialLog(t, found(t), listening)
	defer conn.Close()
	sure(conn.Write(who))
	expect.NoError(t, conn.SetReadDeadline(time.Now().Add(5*time.Second)))
	said, _ := io.ReadAll(conn) // whatever came before the end or the deadline
	expect.Equal(t, said, onlyOwn)
}

func TestHerWorkDoesNotOvertakeARemoval(t *testing.T) {
	founder := found(t)
	tom, gone, ann := admitted(t, founder, lead), admitted(t, founder, alwaysOn), admitted(t, founder, host)
	carry(t, founder, tom)
	visit := func(source *sqlite.Store) bool {
		return sure(replication.Visit(t.Context(), ann, source, func(message []byte) ([]byte, error) { return message, nil })).InStep
	}
	do(t, founder, members.RevokeDevice{Device: gone.Device(), Reason: core.ReasonLost})
	visit(founder)
	room(t, ann)
	expect.Equal(t, visit(tom), false)
	expect.Equal(t, holds(t, tom, ann), false)

	carry(t, founder, tom)
	expect.Equal(t, visit(tom), true)
	expect.Equal(t, holds(t, tom, ann), true)
}
