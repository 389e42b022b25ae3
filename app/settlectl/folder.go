package main

import (
	"cmp"
	"errors"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/replication/folder"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// folderUseCmd chooses the shared folder.
type folderUseCmd struct {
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
func (c *folderUseCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, _ command.Me) error {
		report, err := replication.SharedFolder(s, nil).Use(e.ctx, c.Path, c.New)
		if errors.Is(err, computer.ErrUnfamiliarFolder) {
			return core.Errorf(core.Refused, "%s To use it anyway, add --new.", line(core.Sentence(err)))
		}
		if err != nil {
			return err
		}
		if err := e.answer(folderOutOf(report), func(p *paper) {
			p.f("This computer now uses the shared folder %s. %s\n", line(report.Path), report.Company())
			p.f("Settle checks it while the window or settlectl node is running. Otherwise, run settlectl sync --once.\n")
		}); err != nil {
			return err
		}
		return e.sayProblems(report)
	})
}

// folderStopCmd stops using the shared folder.
type folderStopCmd struct{}

// Run stops.
func (c *folderStopCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, _ command.Me) error {
		if err := replication.SharedFolder(s, nil).Stop(e.ctx); err != nil {
			return err
		}
		return e.answer(folderOut{}, func(p *paper) {
			p.f("This computer is not using a shared folder now. Nothing has been deleted.\n")
		})
	})
}

func (e *env) sayProblems(r folder.Report) error {
	if r.Skipped > 0 {
		e.say("%s incomplete, damaged or too large. Nothing is lost, because computers send any missing changes again.",
			plural.Count(r.Skipped, "file in the shared folder is", "files in the shared folder are"))
	}
	if r.Problem != "" {
		e.say("%s", line(r.Problem))
	}
	if r.Failed {
		return errReported
	}
	return nil
}

// askForFolder tells someone who has just joined about the folder in their invitation.
func (e *env) askForFolder(s *sqlite.Store) error {
	name, err := s.Setting(e.ctx, computer.SettingFolderAsked)
	if name != "" {
		e.say("Your colleagues share changes through a folder called “%s”. To use it, run settlectl folder use PATH.", line(name))
	}
	return err
}

// networkBesideFolder is how long to wait for a connection when there is also a folder.
const networkBesideFolder = 5 * time.Second

// catchUpWithFolder makes one pass. If there is a computer to call, it does so before and afterwards, to bridge the two.
func (e *env) catchUpWithFolder(s *sqlite.Store, o replication.Options, timeout time.Duration) error {
	before, err := s.Vector(e.ctx)
	if err != nil {
		return err
	}
	known, err := s.Addresses(e.ctx)
	if err != nil {
		return err
	}
	var linked replication.Status
	inStep := false
	if len(known)+len(o.Peers) > 0 {
		if linked, inStep, err = e.once(s, o, min(timeout, networkBesideFolder)); err != nil {
			return err
		}
	}
	key := s.Device()
	report, err := replication.SharedFolder(s, nil).Flush(e.ctx)
	if err == nil && s.Device() != key {
		err = e.printYield(s)
	}
	if err == nil && linked.Linked() > 0 {
		linked, inStep, err = e.once(s, o, timeout)
	}
	if err != nil {
		return err
	}
	return e.printPass(s, report, syncOut{InStep: inStep, Peers: linked.InStep}, before.Entries())
}

func (e *env) printPass(s *sqlite.Store, report folder.Report, out syncOut, before uint64) error {
	after, err := s.Vector(e.ctx)
	if err != nil {
		return err
	}
	status, err := replication.Now(e.ctx, s)
	if err != nil {
		return err
	}
	standing, err := s.Delivery(e.ctx)
	if err != nil {
		return err
	}
	out.Entries, out.Waits, out.Photos = after.Entries(), status.Waits(), status.Photos
	out.New = out.Entries - min(before, out.Entries)
	if err := e.answer(struct {
		syncOut
		Folder folderOut `json:"folder"`
	}{out, folderOutOf(report)}, func(p *paper) {
		p.f("This computer has %s in total (%d new).\n", plural.Of(int(out.Entries), "change"), out.New)
		if out.InStep {
			p.f("It is up to date with %s over the network.\n", plural.Of(out.Peers, "other computer"))
		}
		if !report.Failed {
			p.f("Settle has saved a file in the shared folder. %s\n", cmp.Or(standing.Reached(), report.Company()))
		}
	}); err != nil {
		return err
	}
	if !report.Failed {
		e.warn(standing.Advice())
	}
	return e.sayProblems(report)
}

// remindOfFolder follows a removal.
func (e *env) remindOfFolder(s *sqlite.Store, advice string) {
	if path, _ := s.Setting(e.ctx, computer.SettingFolder); path != "" { // the removal itself has been saved
		e.warn(advice)
	}
}
