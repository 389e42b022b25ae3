package admincmd

import (
	"cmp"
	"errors"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/replication/folder"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// FolderUseCmd chooses the shared folder.
type FolderUseCmd struct {
	Path string `arg:"" type:"path" help:"The shared folder, as it appears on this computer. It must already exist."`
	New  bool   `help:"Use the folder even if your colleagues’ files are not in it."`
}

// folderOut is the result of a pass over the shared folder.
type folderOut struct {
	Path      string `json:"path"`
	Computers int    `json:"other_computers"`
	Skipped   int    `json:"files_skipped"`
	Problem   string `json:"problem,omitempty"`
}

func folderOutOf(r folder.Report) folderOut {
	return folderOut{r.Path, r.Readers, r.Skipped, r.Problem}
}

// Run chooses it and makes a first pass.
func (c *FolderUseCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		report, err := replication.SharedFolder(s, nil).Use(e.Ctx, c.Path, c.New)
		if errors.Is(err, computer.ErrUnfamiliarFolder) {
			return core.Errorf(core.Refused, "%s To use it anyway, add --new.", cli.OneLine(core.Sentence(err)))
		}
		if err != nil {
			return err
		}
		if err := e.Answer(folderOutOf(report), func(p *cli.Paper) {
			p.Printf("This computer now uses the shared folder %s. %s\n", cli.OneLine(report.Path), report.Company())
			p.Printf("Settle checks it while the window or settlectl node is running. Otherwise, run settlectl sync --once.\n")
		}); err != nil {
			return err
		}
		return sayProblems(e, report)
	})
}

// FolderStopCmd stops using the shared folder.
type FolderStopCmd struct{}

// Run stops.
func (c *FolderStopCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		if err := replication.SharedFolder(s, nil).Stop(e.Ctx); err != nil {
			return err
		}
		return e.Answer(folderOut{}, func(p *cli.Paper) {
			p.Printf("This computer is not using a shared folder now. Nothing has been deleted.\n")
		})
	})
}

func sayProblems(e *cli.Env, r folder.Report) error {
	if r.Skipped > 0 {
		e.Say("%s incomplete, damaged or too large. Nothing is lost, because computers send any missing changes again.",
			plural.Count(r.Skipped, "file in the shared folder is", "files in the shared folder are"))
	}
	if r.Problem != "" {
		e.Say("%s", cli.OneLine(r.Problem))
	}
	if r.Failed {
		return cli.ErrReported
	}
	return nil
}

// askForFolder tells someone who has just joined about the folder in their invitation.
func askForFolder(e *cli.Env, s *sqlite.Store) error {
	name, err := s.Setting(e.Ctx, computer.SettingFolderAsked)
	if name != "" {
		e.Say("Your colleagues share changes through a folder called “%s”. To use it, run settlectl folder use PATH.", cli.OneLine(name))
	}
	return err
}

// networkBesideFolder is how long to wait for a connection when there is also a folder.
const networkBesideFolder = 5 * time.Second

// catchUpWithFolder makes one pass. If there is a computer to call, it does so before and afterwards, to bridge the two.
func catchUpWithFolder(e *cli.Env, s *sqlite.Store, o replication.Options, timeout time.Duration) error {
	before, _, err := s.Holdings(e.Ctx)
	if err != nil {
		return err
	}
	known, err := s.Addresses(e.Ctx)
	if err != nil {
		return err
	}
	var linked replication.Status
	inStep := false
	if len(known)+len(o.Peers) > 0 {
		if linked, inStep, err = syncOnce(e, s, o, min(timeout, networkBesideFolder)); err != nil {
			return err
		}
	}
	key := s.Device()
	report, err := replication.SharedFolder(s, nil).Flush(e.Ctx)
	if err == nil && s.Device() != key {
		err = printYield(e, s)
	}
	if err == nil && linked.Linked() > 0 {
		linked, inStep, err = syncOnce(e, s, o, timeout)
	}
	if err != nil {
		return err
	}
	return printPass(e, s, report, syncOut{InStep: inStep, Peers: linked.InStep}, before)
}

func printPass(e *cli.Env, s *sqlite.Store, report folder.Report, out syncOut, before uint64) error {
	after, _, err := s.Holdings(e.Ctx)
	if err != nil {
		return err
	}
	status, err := replication.CurrentStatus(e.Ctx, s)
	if err != nil {
		return err
	}
	standing, err := s.Delivery(e.Ctx)
	if err != nil {
		return err
	}
	out.Entries, out.Waits, out.Photos = after, status.Waits(), status.Photos
	out.New = out.Entries - min(before, out.Entries)
	if err := e.Answer(struct {
		syncOut
		Folder folderOut `json:"folder"`
	}{out, folderOutOf(report)}, func(p *cli.Paper) {
		p.Printf("This computer has %s in total (%d new).\n", plural.Of(int(out.Entries), "change"), out.New)
		if out.InStep {
			p.Printf("It is up to date with %s over the network.\n", plural.Of(out.Peers, "other computer"))
		}
		if report.Joining && !report.Failed {
			p.Printf("%s\n", report.Company())
		} else if !report.Failed {
			p.Printf("Settle has saved a file in the shared folder. %s\n", cmp.Or(standing.Reached(), report.Company()))
		}
	}); err != nil {
		return err
	}
	if !report.Failed && !report.Joining {
		e.Warn(standing.Advice())
	}
	return sayProblems(e, report)
}
