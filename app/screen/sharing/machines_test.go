package sharing_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/screen/sharing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
)

// computers is a network that only lists them.
type computers struct {
	sharing.Network
	all []sharing.Machine
}

func (c computers) State(context.Context) (sharing.State, error) {
	return sharing.State{Machines: c.all}, nil
}

func TestAComputerThatIsCutOffComesFirstAndSaysWhatToDo(t *testing.T) {
	scheme := smallscheme.New(t)
	desk := scheme.Desk(scheme.Founder)
	network := computers{all: []sharing.Machine{
		{Person: "Ann Lee", Linked: true, InStep: true},
		{Person: "Tom Okafor", ByFile: true, HasAll: true, CutOff: true},
	}}
	desk.Put(sharing.New(desk, &source{Store: scheme.Founder.Store}, network, func() time.Time { return scheme.Now }))
	said := uitest.Said(desk.Page())
	uitest.Wants(t, desk.Page(), "1 computer needs the latest version of Settle", "stopped placements", "Needs upgrading")
	expect.Lacks(t, said, "Has your changes")
	expect.Equal(t, strings.Index(said, "Tom Okafor") < strings.Index(said, "Ann Lee"), true)
}
