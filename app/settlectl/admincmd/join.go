package admincmd

import (
	"errors"
	"os"
	"strings"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/setup"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// JoinCmd joins with an invitation.
type JoinCmd struct {
	Invitation string        `arg:"" help:"The invitation file or code."`
	Timeout    time.Duration `default:"1m" help:"How long to wait for a response from other computers, such as 30s."`
	networkFlags
	contactFlags
}

// Run joins and waits for admission.
func (c *JoinCmd) Run(e *cli.Env) error {
	if c.Timeout <= 0 {
		return cli.UsageError{Err: errors.New("--timeout must be a length of time, such as 30s")}
	}
	if err := c.check(); err != nil {
		return err
	}
	invitation, err := invitationOf(c.Invitation)
	if err != nil {
		return err
	}
	dir, err := e.Folder()
	if err != nil {
		return err
	}
	var s *sqlite.Store
	if err := e.Unlocking(func(o sqlite.Options) (err error) {
		s, err = replication.Join(e.Ctx, dir, invitation, cli.NowAsUsage(o))
		return err
	}); err != nil {
		return err
	}
	if s.Kept() != "" {
		e.Say("%s", setup.KeptAside(cli.OneLine(s.Kept())))
	}
	if invitation.HasRecords() || invitation.Folder() != "" { // there may be nobody to reach
		c.Timeout = min(c.Timeout, 5*time.Second)
	}
	return errors.Join(c.finish(e, s, invitation.Folder() != ""), s.Close())
}

// invitationOf reads a file of that name, or a code.
func invitationOf(text string) (replication.Invitation, error) {
	if info, err := os.Stat(text); err == nil && disk.IsOrdinaryFile(info.Mode()) {
		return replication.ReadInvitation(text)
	}
	if !strings.HasPrefix(strings.ToUpper(strings.TrimSpace(text)), "SETTLE") {
		return replication.Invitation{}, core.Errorf(core.Invalid, "%s is not an invitation code, and Settle "+
			"cannot find a file with that name. Check where you saved the invitation file, or enter the code, which starts "+
			"with SETTLE.", cli.OneLine(text))
	}
	return replication.ParseInvitation(text)
}

func (c *JoinCmd) finish(e *cli.Env, s *sqlite.Store, byFolder bool) error {
	o, err := c.options(e, command.Me{})
	if err != nil {
		return err
	}
	status, inStep, err := syncOnce(e, s, o, c.Timeout)
	if err != nil {
		return err
	}
	_, waits, err := replication.WaitsToJoin(e.Ctx, s)
	if err != nil {
		return err
	}
	// Choosing the folder is the usual next step, and not a failure.
	byFolder = byFolder && status.Trouble == replication.TroubleNone
	if waits {
		sentence := notInStep(status)
		if status.Trouble == replication.TroubleUsed {
			e.Say("%s When you get a new invitation, run settlectl join again.", sentence)
			return cli.ErrReported
		}
		if byFolder {
			e.Say("Your invitation has been saved, but this computer has not joined yet. First choose the shared folder.")
		} else {
			e.Say("%s Your invitation has been saved. To try again, run settlectl sync --once. "+
				"To keep trying automatically, run settlectl node. If there is no network, use settlectl bundle to join with a "+
				"transfer file.", sentence)
		}
		if c.contactFlags != (contactFlags{}) {
			e.Say("Your contact details have not been saved. When this computer has joined, enter them with settlectl member contact.")
		}
	} else if err := replication.FinishJoining(e.Ctx, s); err != nil {
		return err
	} else if c.contactFlags != (contactFlags{}) {
		if err := c.save(e, s); err != nil {
			return err
		}
		if _, inStep, err = syncOnce(e, s, o, c.Timeout); err != nil { // so that the leads have them
			return err
		}
	}
	me, err := s.Me(e.Ctx)
	if err != nil {
		return err
	}
	if err := askForFolder(e, s); err != nil {
		return err
	}
	if !waits {
		if err := sayStepsLeft(e, s); err != nil {
			return err
		}
	}
	if err := e.Answer(struct {
		Device string `json:"device"`
		Member bool   `json:"member"`
		InStep bool   `json:"in_step"`
		System string `json:"system,omitempty"`
		Person string `json:"person,omitempty"`
	}{s.Device().String(), !waits, inStep, me.System, me.Name}, func(p *cli.Paper) {
		if !waits {
			p.Printf("This computer has joined %s. It is set up for %s.\n", cli.OneLine(me.System), cli.OneLine(me.Name))
		}
	}); err != nil || !waits || byFolder && c.contactFlags == (contactFlags{}) {
		return err
	}
	return cli.ErrReported
}

// sayStepsLeft prints what somebody still has to do for a computer that has joined again.
func sayStepsLeft(e *cli.Env, s *sqlite.Store) error {
	if len(s.FormerKeys()) == 0 {
		return nil
	}
	home, err := s.Today(e.Ctx)
	for _, task := range home.Tasks {
		if task.Kind == today.TaskRejoined {
			e.Say("%s. %s", task.Title, cli.OneLine(task.Detail))
		}
	}
	return err
}
