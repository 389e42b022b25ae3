package sqlite_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestARegistrarIsAskedAboutANodeThatJoinsAgain(t *testing.T) {
	w := newLaterWorld(t)
	for _, s := range []*sqlite.Store{w.first, w.next} {
		w.do(s, members.PlaceNode{Addresses: []string{"node.example:7946"}})
		storetest.Exchange(t, w.registrar, s)
	}
	w.do(w.registrar, members.NameNode{Device: storetest.Must(w.first.Me(t.Context())).Device})
	tasks := func() []command.Task {
		return slices.DeleteFunc(storetest.Must(w.registrar.Today(t.Context())).Tasks, func(t command.Task) bool { return t.Kind != "name_node" })
	}
	expect.Len(t, tasks(), 1)
	w.do(w.registrar, tasks()[0].Ways()[0].Do)
	expect.Len(t, tasks(), 0)
}
