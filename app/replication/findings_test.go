package replication_test

import (
	"bytes"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"io"
	"math/big"
	"slices"
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/replica/replicatest"
)

// callAsEarlier greets a service with protocol 2, and waits for the refusal.
func callAsEarlier(t *testing.T, from *sqlite.Store, to *replication.Service) {
	t.Helper()
	system, _, err := from.Identity(t.Context())
	expect.NoError(t, err)
	conn := dialLog(t, from, to)
	defer conn.Close()
	sure(conn.Write(slices.Concat([]byte{0, 0, 0, 74, 1, 2}, system[:], make([]byte, 32+8))))
	expect.Equal(t, bytes.HasSuffix(sure(io.ReadAll(conn)), []byte{0, 0, 0, 2, 4, 4}), true, "refused for its protocol")
}

// dialLog connects with a store's key, for a test that writes the frames itself.
func dialLog(t *testing.T, from *sqlite.Store, to *replication.Service) *tls.Conn {
	t.Helper()
	_, key, err := from.Identity(t.Context())
	expect.NoError(t, err)
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	certificate := sure(x509.CreateCertificate(rand.Reader, template, template, key.Public(), key))
	return sure(tls.Dial("tcp", to.Address(), &tls.Config{
		Certificates:       []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: key}},
		NextProtos:         []string{"settle-log/1"},
		InsecureSkipVerify: true, // a device's certificate has no names
	}))
}

func cutOff(t *testing.T, s *sqlite.Store) (all []core.DeviceID) {
	t.Helper()
	for _, c := range sure(s.Delivery(t.Context())).CutOff() {
		all = append(all, c.Device)
	}
	return all
}

func upgradeTasks(t *testing.T, s *sqlite.Store) []command.Task {
	t.Helper()
	return sure(s.Agenda(t.Context(), today.Query{Kind: "upgrade_computers", Limit: 10})).Tasks
}

// admitted returns a new member's store, which holds the same as the registrar's.
func admitted(t *testing.T, registrar *sqlite.Store, who members.InvitePerson) *sqlite.Store {
	t.Helper()
	service := start(t, registrar)
	defer stop(t, service)
	s := join(t, invited(t, registrar, who))
	once(t, s, at(registrar, service))
	return s
}

func TestTheRegistrarHearsOfComputersThatAnotherRefused(t *testing.T) {
	registrar := found(t)
	tom, ann := admitted(t, registrar, lead), admitted(t, registrar, host)
	node := admitted(t, registrar, alwaysOn)
	stranger := join(t, invited(t, registrar, members.InvitePerson{Name: "Sam Reed", Org: "RA2", Roles: core.RoleHost}))
	carry(t, registrar, node)
	before := sure(node.Length(t.Context()))
	service := start(t, node)
	for _, caller := range []*sqlite.Store{tom, ann, stranger, tom} {
		callAsEarlier(t, caller, service)
		service.Look(t.Context())
	}
	stop(t, service)
	expect.Equal(t, sure(node.Length(t.Context())), before+2, "one entry for each member")

	carry(t, node, registrar)
	tasks := upgradeTasks(t, registrar)
	expect.Len(t, tasks, 1)
	expect.Equal(t, tasks[0].Title, "2 computers need the latest version of Settle")
	expect.Contains(t, tasks[0].Detail, "Ann Lee and Tom Price")
	expect.Len(t, upgradeTasks(t, node), 0, "only a registrar has the task")

	service = start(t, node)
	once(t, tom, at(node, service))
	stop(t, service)
	carry(t, node, registrar)
	expect.Equal(t, cutOff(t, registrar), []core.DeviceID{ann.Device()}, "once Tom has upgraded")

	do(t, registrar, members.RevokeDevice{Device: ann.Device()})
	expect.Len(t, upgradeTasks(t, registrar), 0, "once Ann’s computer has been removed")
}

func TestATransferFileOfVersion1IsImportedAndNamesItsComputer(t *testing.T) {
	registrar := found(t)
	tom := admitted(t, registrar, lead)
	guest := do(t, tom, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(now().AddDate(0, 1, 0)), Nights: 28},
		Personal: core.Personal{Given: "Ada", Family: "Osei"},
	}).Began[0]
	_, key, err := registrar.Identity(t.Context())
	expect.NoError(t, err)
	file := must(bundle(t, tom, replication.Exporting{}))
	replicatest.RewriteAsVersion1(t, file, key)

	done := take(t, registrar, file)
	expect.Equal(t, done.IsOutdated(), true)
	expect.Equal(t, sure(registrar.Arrivals(t.Context(), guests.ArrivalFilter{}))[0].Arrival, guest)
	expect.Equal(t, cutOff(t, registrar), []core.DeviceID{tom.Device()})

	carry(t, tom, registrar)
	expect.Len(t, cutOff(t, registrar), 0)
}
