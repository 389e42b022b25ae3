package admincmd

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/mail"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/settlectl/guestcmd"
	"settle.example/settle/app/setup"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// DigestCmd prints the digest.
type DigestCmd struct{}

// Run prints it.
func (c *DigestCmd) Run(e *cli.Env) error {
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		digest, err := s.Digest(e.Ctx)
		if err != nil {
			return err
		}
		if n, err := countWaiting(e, s); err != nil {
			return err
		} else if n > 0 {
			e.Say("This computer cannot apply %s until it receives some earlier changes from other computers. "+
				"Until then, computers that show the same hash may still have different data.", plural.Count(n, "change", "changes"))
		}
		return e.Answer(struct {
			Digest string `json:"digest"`
		}{digest}, func(p *cli.Paper) { p.F("%s\n", digest) })
	})
}

// countWaiting counts the audited entries that lack a dependency.
func countWaiting(e *cli.Env, s *sqlite.Store) (int, error) {
	rows, err := s.Audit(e.Ctx)
	n := 0
	for _, r := range rows {
		if r.Outcome == core.Waiting {
			n++
		}
	}
	return n, err
}

// VerifyCmd checks the data.
type VerifyCmd struct {
	Rebuild bool `help:"Rebuild the records from the change history. This only works if the history is not damaged."`
}

// Run checks it.
func (c *VerifyCmd) Run(e *cli.Env) error {
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		r, err := s.Verify(e.Ctx, nil)
		if err != nil {
			return err
		}
		rebuilt := false
		if r.Stale && c.Rebuild {
			if err := s.Rebuild(e.Ctx); err != nil {
				return err
			}
			if r, err = s.Verify(e.Ctx, nil); err != nil {
				return err
			}
			rebuilt = true
		}
		err = e.Answer(struct {
			Devices    int      `json:"devices"`
			Entries    int      `json:"entries"`
			Signatures int      `json:"signatures"`
			Private    int      `json:"private_parts"`
			Subjects   int      `json:"subjects"`
			Problems   []string `json:"problems"`
			Stale      bool     `json:"stale"`
			Rebuilt    bool     `json:"rebuilt,omitempty"`
		}{r.Devices, r.Entries, r.Signatures, r.Private, r.Subjects, cli.List(r.Problems), r.Stale, rebuilt}, func(p *cli.Paper) {
			p.F("Changes checked: %d. Computers: %d. Signatures: %d. Sets of private details: %d. Records: %d.\n", r.Entries, r.Devices, r.Signatures, r.Private, r.Subjects)
			if len(r.Problems) == 0 {
				p.F("No problems were found.\n")
			}
		})
		if err != nil || len(r.Problems) == 0 {
			return err
		}
		for _, p := range r.Problems {
			e.Say("%s", p)
		}
		if r.Stale {
			e.Say("The change history is not damaged. Run settlectl verify --rebuild to fix the records.")
		}
		return cli.ErrReported
	})
}

// BackupCmd copies all data into one file.
type BackupCmd struct {
	File   string `arg:"" optional:"" type:"path" help:"The backup file to create. It must not already exist."`
	Folder string `xor:"automatic" placeholder:"FOLDER" help:"Back up to this folder now, and then automatically as your records change."`
	Stop   bool   `xor:"automatic,recovery" help:"Stop making automatic backups."`

	MoveRecovery   string `xor:"recovery" placeholder:"FOLDER" help:"Move the recovery file to this folder, away from this computer and its backups."`
	RecoveryIsSafe bool   `xor:"automatic,recovery" help:"As a registrar, record that you have seen the recovery file in a safe place. You only need this if Home asks."`
}

// Run copies it.
func (c *BackupCmd) Run(e *cli.Env) error {
	if automatic := c.Folder != "" || c.MoveRecovery != "" || c.Stop || c.RecoveryIsSafe; automatic == (c.File != "") {
		return cli.UsageError{Err: errors.New("enter either a file for the backup, --folder FOLDER, --move-recovery FOLDER or --stop")}
	}
	return e.With(func(s *sqlite.Store, me command.Me) error {
		switch {
		case c.RecoveryIsSafe:
			return recordRecoveryIsSafe(e, s, me)
		case c.Stop:
			return stopBackups(e, s)
		case c.File == "":
			return c.setUp(e, s)
		}
		if err := e.CheckPrivate(c.File); err != nil {
			return err
		}
		recorded, err := setup.Backup(e.Ctx, s, c.File, nil)
		damaged := errors.Is(err, sqlite.ErrBackedUpDamage)
		if damaged {
			e.Say("%s", core.Sentence(err))
		} else if err != nil {
			return err
		}
		if !recorded {
			e.Say("This backup is not in the access log, because this computer cannot save changes.")
		}
		info, err := os.Stat(c.File)
		if err != nil {
			return err
		}
		err = e.Answer(struct {
			File    string `json:"file"`
			Bytes   int64  `json:"bytes"`
			Damaged bool   `json:"damaged,omitempty"`
		}{c.File, info.Size(), damaged}, func(p *cli.Paper) {
			p.F("The backup has been saved as %s. It is encrypted, so restoring it on another "+
				"computer needs the recovery file from when the system was set up. Store the 2 files separately.\n", c.File)
		})
		if err == nil && damaged {
			return cli.ErrPartial
		}
		return err
	})
}

// StatusCmd summarises the local data.
type StatusCmd struct{}

// Run records it.
func (c *StatusCmd) Run(e *cli.Env) error {
	guestcmd.CollectLessOften()
	return e.With(func(s *sqlite.Store, me command.Me) error {
		vector, err := s.Vector(e.Ctx)
		if err != nil {
			return err
		}
		audit, err := s.Audit(e.Ctx)
		if err != nil {
			return err
		}
		counts := map[core.Outcome]int{}
		for _, r := range audit {
			counts[r.Outcome]++
		}
		size := int64(0)
		if files, err := filepath.Glob(filepath.Join(s.Dir(), "settle.db*")); err == nil {
			for _, f := range files {
				if info, err := os.Stat(f); err == nil {
					size += info.Size()
				}
			}
		}
		shared, err := replication.Now(e.Ctx, s)
		if err != nil {
			return err
		}
		standing, err := s.Delivery(e.Ctx)
		if err != nil {
			return err
		}
		emails := mail.ReadStatus(e.Ctx, s)
		if !shared.Connected {
			emails = emails.Stopped()
		}
		sharedAt := ""
		if !shared.SharedAt.IsZero() {
			sharedAt = cli.Instant(core.InstantOf(shared.SharedAt))
		}
		backups, err := backup.Plan(e.Ctx, s)
		if err != nil {
			return err
		}
		out := struct {
			System     string   `json:"system"`
			Rehearsal  bool     `json:"rehearsal"`
			Person     string   `json:"person"`
			Name       string   `json:"name"`
			Org        string   `json:"org"`
			Roles      []string `json:"roles"`
			Device     string   `json:"device"`
			Folder     string   `json:"folder"`
			Bytes      int64    `json:"bytes"`
			Devices    int      `json:"devices"`
			Entries    uint64   `json:"entries"`
			Waiting    int      `json:"waiting"`
			Unreadable int      `json:"needs_newer_settle"`
			NoEffect   int      `json:"without_effect"`
			Recovery   bool     `json:"recovery_file_beside_data"`
			Connected  bool     `json:"connected"`
			Listens    string   `json:"listens,omitempty"`
			Linked     int      `json:"linked"`
			InStep     int      `json:"in_step"`
			Waits      uint64   `json:"waits_to_be_shared"`
			SharedAt   string   `json:"shared_at,omitempty"`
			Trouble    string   `json:"trouble,omitempty"`
			TroubleAt  string   `json:"trouble_at,omitempty"`
			Proxy      string   `json:"proxy_problem,omitempty"`
			Photos     int      `json:"photos_to_be_shared"`
			ForNode    int      `json:"photos_for_node,omitempty"`
			Clock      int64    `json:"clock_ahead_seconds,omitempty"`

			Mail mail.Status `json:"mail,omitzero"`

			Route         computer.Route `json:"shares_by,omitempty"`
			NoNews        bool           `json:"no_news,omitempty"`
			Behind        bool           `json:"behind,omitempty"`
			NotSending    bool           `json:"changes_not_received,omitempty"`
			FolderProblem string         `json:"folder_problem,omitempty"`

			Backups backupsOut `json:"automatic_backups,omitzero"`
		}{
			me.System, me.Rehearsal, me.Person.String(), me.Name, me.Org, cli.List(me.Roles.Names()), me.Device.String(), s.Dir(), size, len(vector),
			vector.Entries(), counts[core.Waiting], counts[core.Unreadable], counts[core.Void], s.Recovery().Path != "",
			shared.Connected, shared.Listens, shared.Linked(), shared.InStep, shared.Waits(), sharedAt, string(shared.Trouble), shared.TroubleAt,
			shared.Proxy, shared.Photos, shared.PhotosForNode, int64(shared.Clock.Ahead.Seconds()), emails,
			standing.Route, standing.IsStale(standing.Now), standing.IsBehind(), standing.Unreceived, standing.FolderProblem,
			backupsOf(backups),
		}
		return e.Answer(out, func(p *cli.Paper) {
			cli.Lines(p, "System", out.System, "You", fmt.Sprintf("%s, %s (%s)", me.Name, me.OrgName, strings.Join(out.Roles, ", ")), "Data folder", out.Folder,
				"This computer", s.Device().String()[:cli.ShortDigits],
				"Size", fmt.Sprintf("%.1f MiB", float64(size)/(1<<20)), "Known computers", fmt.Sprint(out.Devices), "Changes", fmt.Sprint(out.Entries),
				"Changes waiting for earlier changes", fmt.Sprint(out.Waiting), "Changes that need a Settle update", fmt.Sprint(out.Unreadable), "Changes not applied", fmt.Sprint(out.NoEffect),
				"Connected", cli.Yes(out.Connected), "Other computers", fmt.Sprintf("%d connected, %d up to date", out.Linked, out.InStep), "Waiting to be shared", fmt.Sprint(out.Waits))
			said := deliveryWords(shared, standing)
			for _, sentence := range append(said, shared.Clock.Sentence(), shared.Clock.Consequence(), trouble(shared), emails.Sentence()) {
				if sentence != "" {
					p.F("%s\n", sentence)
				}
			}
			for _, peer := range shared.Peers {
				if idle, told := peer.TakesNothing(time.Now()); told {
					p.F("Computer %s %s. See settlectl peers.\n", peer.Device.String()[:cli.ShortDigits], takesNothing(idle))
				}
			}
			showBackups(p, backups)
			if out.Recovery {
				p.F("The recovery file is still in the data folder. To move it somewhere safe, run %s.\n", cli.MoveRecoveryLine)
			}
		})
	})
}

// deliveryWords says how far this computer's changes have got. Some sentences may be empty.
func deliveryWords(s replication.Status, standing computer.Standing) (said []string) {
	if standing.Route != computer.Folder || s.Waits() > 0 {
		said = append(said, sharedWords(s))
	}
	said = append(said, standing.Reached(), cli.Line(standing.FolderProblem))
	if standing.Route == computer.Hand && s.Waits() > 0 {
		said = append(said, computer.UntilFileReturns)
	}
	return append(said, standing.Advice())
}

// sharedWords describes the changes that no peer holds yet.
func sharedWords(s replication.Status) string {
	switch {
	case s.Waits() > 0:
		return members.OnlyHere(int(s.Changes()), s.Photos) + "."
	case s.PhotosForNode > 0:
		return members.PhotosOnTheirWay(s.PhotosForNode) + "."
	case s.SharedAt.IsZero():
		return "All changes have been shared."
	}
	return "All changes have been shared (last shared on " + core.InstantOf(s.SharedAt).String() + ")."
}
