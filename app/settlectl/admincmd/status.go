package admincmd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/mail"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// StatusCmd summarises the local data.
type StatusCmd struct{}

// Run records it.
func (c *StatusCmd) Run(e *cli.Env) error {
	cli.CollectLessOften()
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		e.SayIfOwnRecords(me)
		entries, writers, err := s.Holdings(e.Ctx)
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
		shared, err := replication.CurrentStatus(e.Ctx, s)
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
			sharedAt = cli.InstantText(core.InstantOf(shared.SharedAt))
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
			me.System, me.Rehearsal, me.Person.String(), me.Name, me.Org, cli.OrEmpty(me.Roles.Names()), me.Device.String(), s.Dir(), size, writers,
			entries, counts[core.Waiting], counts[core.Unreadable], counts[core.Void], s.Recovery().Path != "",
			shared.Connected, shared.Listens, shared.Linked(), shared.InStep, shared.Waits(), sharedAt, string(shared.Trouble), shared.TroubleAt,
			shared.Proxy, shared.Photos, shared.PhotosForNode, int64(shared.Clock.Ahead.Seconds()), emails,
			standing.Route, standing.IsStale(standing.Now), standing.IsBehind(), standing.Unreceived, standing.FolderProblem,
			backupsOf(backups),
		}
		return e.Answer(out, func(p *cli.Paper) {
			cli.Pairs(p, "System", out.System, "You", fmt.Sprintf("%s, %s (%s)", me.Name, me.OrgName, strings.Join(out.Roles, ", ")), "Data folder", out.Folder,
				"This computer", s.Device().String()[:cli.ShortDigits],
				"Size", fmt.Sprintf("%.1f MiB", float64(size)/(1<<20)), "Known computers", fmt.Sprint(out.Devices), "Changes", fmt.Sprint(out.Entries),
				"Changes waiting for earlier changes", fmt.Sprint(out.Waiting), "Changes that need a Settle update", fmt.Sprint(out.Unreadable), "Changes not applied", fmt.Sprint(out.NoEffect),
				"Connected", cli.YesOrBlank(out.Connected), "Other computers", fmt.Sprintf("%d connected, %d up to date", out.Linked, out.InStep), "Waiting to be shared", fmt.Sprint(out.Waits))
			said := deliveryWords(shared, standing)
			for _, sentence := range append(said, shared.Clock.Sentence(), shared.Clock.Consequence(), troubleWords(shared), emails.Sentence()) {
				if sentence != "" {
					p.Printf("%s\n", sentence)
				}
			}
			for _, peer := range shared.Peers {
				if idle, told := peer.TakesNothing(time.Now()); told {
					p.Printf("Computer %s %s. See settlectl peers.\n", peer.Device.String()[:cli.ShortDigits], takesNothing(idle))
				}
			}
			showBackups(p, backups)
			if out.Recovery {
				p.Printf("The recovery file is still in the data folder. To move it somewhere safe, run %s.\n", cli.MoveRecoveryLine)
			}
		})
	})
}

// deliveryWords says how far this computer's changes have got. Some sentences may be empty.
func deliveryWords(s replication.Status, standing computer.Standing) (said []string) {
	if standing.Route != computer.ByFolder || s.Waits() > 0 {
		said = append(said, sharedWords(s))
	}
	said = append(said, standing.Reached(), cli.OneLine(standing.FolderProblem))
	if standing.Route == computer.ByHand && s.Waits() > 0 {
		said = append(said, computer.UntilFileReturns)
	}
	return append(said, standing.Advice())
}

// sharedWords describes the changes that no peer holds yet.
func sharedWords(s replication.Status) string {
	switch {
	case s.Waits() > 0:
		return computer.OnlyHere(int(s.Changes()), s.Photos) + "."
	case s.PhotosForNode > 0:
		return computer.PhotosOnTheirWay(s.PhotosForNode) + "."
	case s.SharedAt.IsZero():
		return "All changes have been shared."
	}
	return "All changes have been shared (last shared on " + core.InstantOf(s.SharedAt).String() + ")."
}
