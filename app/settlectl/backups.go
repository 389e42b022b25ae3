package main

import (
	"settle.example/settle/app/internal/autobackup"
	"settle.example/settle/internal/backupplan"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// backupsOut is the state of automatic backups. It is zero while they are off.
type backupsOut struct {
	Folder  string `json:"folder"`
	File    string `json:"file,omitempty"` // that this command made
	MadeAt  string `json:"made_at,omitempty"`
	Problem string `json:"problem,omitempty"`
}

func backupsOf(p backupplan.Plan) backupsOut {
	if p.Folder == "" {
		return backupsOut{}
	}
	return backupsOut{Folder: p.Folder, MadeAt: instant(marketplace.InstantOf(p.Made)), Problem: p.Problem}
}

func showBackups(p *paper, plan backupplan.Plan) {
	for _, sentence := range []string{plan.Sentence(), plan.Problem} {
		if sentence != "" {
			p.f("%s\n", line(sentence))
		}
	}
}

func (e *env) useBackupFolder(s *sqlite.Store, folder string) error {
	if err := autobackup.Use(e.ctx, s, folder, e.time()); err != nil {
		return err
	}
	plan, err := autobackup.Plan(e.ctx, s)
	if err != nil {
		return err
	}
	out := backupsOf(plan)
	if n := len(plan.Files); n > 0 {
		out.File = plan.Files[n-1]
	}
	return e.answer(out, func(p *paper) {
		showBackups(p, plan)
		p.f("Backups are made while Settle or settlectl node is running, and after other settlectl commands.\n" +
			"Parts of a backup are not encrypted, so do not share the folder. To restore a backup on a new computer, " +
			"you will also need your scheme’s recovery file. Keep that file somewhere else.\n")
	})
}

func (e *env) stopBackups(s *sqlite.Store) error {
	if err := autobackup.Stop(e.ctx, s); err != nil {
		return err
	}
	return e.answer(backupsOut{}, func(p *paper) { p.f("Automatic backups are off. Your existing backups have been kept.\n") })
}

// backUpIfDue serves people who never leave Settle running. The command has succeeded, whatever happens here.
func (e *env) backUpIfDue() {
	if problem := autobackup.MakeIfDue(e.ctx, e.store, e.time()); problem != "" {
		e.say("%s", line(problem))
	}
}
