package admincmd

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// SyncCmd syncs with peers once.
type SyncCmd struct {
	Once    bool          `help:"Stop as soon as this computer is up to date with the computers it can reach."`
	Timeout time.Duration `default:"1m" help:"How long to wait for data before stopping, such as 30s (30 seconds)."`
	networkFlags
}

// syncOut is a sync's result.
type syncOut struct {
	InStep  bool   `json:"in_step"`
	Peers   int    `json:"peers_in_step"`
	Entries uint64 `json:"entries"`
	New     uint64 `json:"new_entries"`
	Waits   uint64 `json:"waits_to_be_shared"`
	Photos  int    `json:"photos_to_be_shared"` // of those that wait
}

// Run syncs.
func (c *SyncCmd) Run(e *cli.Env) error {
	if !c.Once {
		return cli.UsageError{Err: errors.New("add --once to share changes now, or run settlectl node to stay connected")}
	}
	if c.Timeout <= 0 {
		return cli.UsageError{Err: errors.New("--timeout must be a length of time, such as 30s")}
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		o, err := c.options(e, me)
		if err != nil {
			return err
		}
		if path, err := replication.SharedFolder(s, nil).Path(e.Ctx); err != nil {
			return err
		} else if path != "" {
			return catchUpWithFolder(e, s, o, c.Timeout)
		}
		return catchUp(e, s, o, c.Timeout)
	})
}

// catchUp syncs with every reachable peer and prints the result.
func catchUp(e *cli.Env, s *sqlite.Store, o replication.Options, timeout time.Duration) error {
	before, _, err := s.Holdings(e.Ctx)
	if err != nil {
		return err
	}
	status, done, err := syncOnce(e, s, o, timeout)
	if err != nil {
		return err
	}
	after, _, err := s.Holdings(e.Ctx)
	if err != nil {
		return err
	}
	out := syncOut{done, status.InStep, after, after - min(before, after), status.Waits(), status.Photos}
	if err := e.Answer(out, func(p *cli.Paper) {
		if !done {
			p.Printf("This computer has %s in total (%d new).\n", plural.Count(int(out.Entries), "change", "changes"), out.New)
			return
		}
		p.Printf("This computer is up to date with %[3]s. It now has %[1]s in total (%[2]d new).\n", plural.Count(int(out.Entries), "change", "changes"), out.New, plural.Count(out.Peers, "other computer", "other computers"))
	}); err != nil || done {
		return err
	}
	e.Say("%s", notInStep(status))
	return cli.ErrReported
}

// syncOnce syncs once and reports any findings about this device.
func syncOnce(e *cli.Env, s *sqlite.Store, o replication.Options, timeout time.Duration) (replication.Status, bool, error) {
	was := s.Device()
	status, done, err := replication.SyncOnce(e.Ctx, s, o, timeout)
	if err == nil && s.Device() != was {
		err = printYield(e, s)
	}
	if sentence := status.Clock.Sentence(); sentence != "" {
		e.Say("%s %s", sentence, status.Clock.Consequence())
	}
	return status, done, err
}

// printYield reports that the local log yielded to a fork.
func printYield(e *cli.Env, s *sqlite.Store) error {
	said, err := s.WrittenAgain(e.Ctx)
	e.Say("This computer's data seems to have come from a backup or copy. %s", said)
	return err
}

// notInStep explains an incomplete sync: a refusal, pending entries, or peers that did not respond.
func notInStep(s replication.Status) string {
	var lacks, owes uint64
	for _, p := range s.Peers {
		if p.Linked {
			lacks, owes = max(lacks, p.Lacks), max(owes, p.Owes)
		}
	}
	onlyPhotos := s.Linked() > 0 && lacks+owes+s.Changes() == 0
	switch sentence := troubleWords(s); {
	case s.Trouble == replication.TroubleCopied, s.Trouble == replication.TroubleDisk,
		s.Trouble == replication.TroubleRevoked, s.Trouble == replication.TroubleUsed: // the refused link may not have closed yet
		return sentence
	case onlyPhotos && s.Photos > 0:
		return computer.OnlyHere(0, s.Photos) + ". All other changes have been shared. " +
			"Sharing will continue when you connect again."
	case onlyPhotos && s.PhotosForNode > 0:
		return computer.PhotosOnTheirWay(s.PhotosForNode) + ". Sharing will continue when you connect again."
	case s.Linked() > 0 && lacks > 0:
		return fmt.Sprintf("This computer has received %d of %d changes so far. Sharing will continue when you connect again.", s.Entries, s.Entries+lacks)
	case s.Linked() > 0 && owes > 0:
		return fmt.Sprintf("%s still waiting to be sent. Sharing will continue when you connect again.", areOf(owes))
	case s.Linked() > 0:
		return "The other computer has not yet confirmed that it saved everything. Its disk may be slow or full. " +
			"Nothing has been lost. Connect again later."
	case sentence != "":
		return sentence
	}
	return nobodyAnswered(s)
}

func areOf(n uint64) string {
	if n == 1 {
		return "1 change is"
	}
	return fmt.Sprintf("%d changes are", n)
}

// nobodyAnswered lists the addresses dialled and the time of the last contact.
func nobodyAnswered(s replication.Status) string {
	called := "This computer does not have an address for any other computer. Enter one with --join"
	switch {
	case len(s.Silent) > 0:
		called = "There was no response from " + cli.OneLine(strings.Join(s.Silent, ", "))
	case slices.ContainsFunc(s.Peers, func(p replication.Peer) bool { return p.Address != "" }):
		called = "None of the other computers responded at their saved addresses"
	}
	var last time.Time
	for _, p := range s.Peers {
		if p.Seen.After(last) {
			last = p.Seen
		}
	}
	if !last.IsZero() {
		called += ". The last connection to another computer was on " + core.InstantOf(last).String()
	}
	return called + ". Nothing has been lost. Try again when the network is available."
}
