package reportcmd

import (
	"errors"
	"slices"

	"github.com/alecthomas/kong"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/progress/recorded"
	"settle.example/settle/marketplace/sqlite"
)

// PledgeCmd groups the commands that show and change the action plan.
type PledgeCmd struct {
	List   pledgeListCmd   `cmd:"" default:"withargs" help:"Show the action plan and suggested pledges."`
	Add    pledgeAddCmd    `cmd:"" help:"Add a pledge."`
	Change pledgeChangeCmd `cmd:"" help:"Change the wording, owner or due date of a pledge."`
	Done   pledgeStateCmd  `cmd:"" help:"Mark a pledge as done."`
	Drop   pledgeStateCmd  `cmd:"" help:"Mark a pledge as dropped because it will not go ahead."`
	Reopen pledgeStateCmd  `cmd:"" help:"Reopen a pledge that was marked as done or dropped."`
}

type pledgeOut struct {
	Pledge    core.ID          `json:"pledge"`
	Org       string           `json:"org"`
	Text      string           `json:"text"`
	Item      string           `json:"item,omitempty"`
	Owner     core.ID          `json:"owner"`
	OwnerName string           `json:"owner_name"`
	Due       core.Date        `json:"due"`
	State     core.PledgeState `json:"state"`
	Overdue   bool             `json:"overdue"`
}

func pledgesOut(p *progress.Progress, pledges []recorded.Pledge) ([]pledgeOut, func(*cli.Paper)) {
	out := []pledgeOut{}
	var rows [][]string
	for _, x := range pledges {
		out = append(out, pledgeOut{x.ID, x.Org, x.Text, x.Item, x.Owner, x.OwnerName, x.Due, x.State, x.Overdue(p.Today)})
		rows = append(rows, []string{cli.ShortID(x.ID), x.Org, p.Status(x), x.Due.Short(), progress.OwnerOf(x), x.Text})
	}
	return out, func(p *cli.Paper) { cli.Table(p, "ID|ORG|STATUS|DUE|OWNER|PLEDGE", rows) }
}

type pledgeListCmd struct {
	All bool `help:"Show pledges from all organisations."`
	ownOrgFlag
}

// Run lists the pledges.
func (c *pledgeListCmd) Run(e *cli.Env) error {
	return withProgress(e, c.Org, func(_ *sqlite.Store, progress *progress.Progress, org string) error {
		if c.All {
			return e.Answer(pledgesOut(progress, progress.Pledges))
		}
		out, show := pledgesOut(progress, progress.Plan(org))
		return e.Answer(out, func(p *cli.Paper) {
			if len(out) == 0 {
				p.Printf("There are no pledges yet. Add one with settlectl pledge add.\n")
			} else {
				show(p)
			}
			for _, s := range progress.Suggestions(org) {
				p.Printf("\nSuggested: %s\n    %s\n", s.Suggestion, cli.ShellLine("pledge add --org", org, "--item", s.Key, "--due DATE"))
			}
		})
	})
}

type pledgeAddCmd struct {
	Text  string    `arg:"" optional:"" help:"The wording of the pledge, starting with 'I will' or 'We will'. Default: the suggested pledge for the item you choose with --item."`
	Due   core.Date `required:"" placeholder:"DATE" help:"The date the pledge is due."`
	Item  string    `help:"The self-assessment item that the pledge relates to, such as “welcome”."`
	Owner string    `placeholder:"PERSON" help:"The person responsible for the pledge, by name or ID. Default: you."`
	ownOrgFlag
}

// Run adds the pledge.
func (c *pledgeAddCmd) Run(e *cli.Env) error {
	if c.Text == "" && c.Item != "" {
		_, item, err := progress.FindItem(c.Item)
		if err != nil {
			return cli.UsageError{Err: err}
		}
		c.Text = item.Pledge
	}
	return withProgress(e, c.Org, func(s *sqlite.Store, _ *progress.Progress, org string) error {
		owner, err := cli.FindMember(e, s, c.Owner)
		if err != nil {
			return err
		}
		receipt, err := e.Do(s, progress.MakePledge{Org: org, Text: c.Text, Item: c.Item, Owner: owner, Due: c.Due})
		if err != nil {
			return err
		}
		return showPledge(e, s, receipt.Began[0])
	})
}

type pledgeChangeCmd struct {
	Pledge string    `arg:"" help:"The ID of the pledge. You can enter just the first 6 characters."`
	Text   string    `help:"The new wording."`
	Due    core.Date `placeholder:"DATE" help:"The new due date."`
	Owner  string    `placeholder:"PERSON" help:"The new owner, by name or ID."`
}

// Run changes the pledge.
func (c *pledgeChangeCmd) Run(e *cli.Env) error {
	if *c == (pledgeChangeCmd{Pledge: c.Pledge}) {
		return cli.UsageError{Err: errors.New("use --text, --due or --owner to choose what to change")}
	}
	return changePledge(e, c.Pledge, c.Owner, progress.ChangePledge{Text: c.Text, Due: c.Due})
}

type pledgeStateCmd struct {
	Pledge string `arg:"" help:"The ID of the pledge. You can enter just the first 6 characters."`
}

// Run gives the pledge the state that the command names.
func (c *pledgeStateCmd) Run(e *cli.Env, parsed *kong.Context) error {
	states := map[string]core.PledgeState{
		"done": core.PledgeDone, "drop": core.PledgeDropped, "reopen": core.PledgeOpen,
	}
	return changePledge(e, c.Pledge, "", progress.ChangePledge{State: states[parsed.Selected().Name]})
}

func changePledge(e *cli.Env, typed, owner string, change progress.ChangePledge) error {
	return withProgress(e, "", func(s *sqlite.Store, p *progress.Progress, _ string) (err error) {
		change.Pledge, err = cli.Pick("a pledge", typed, func(offset int) ([]core.ID, error) {
			page := p.Pledges[offset:min(offset+cli.PageRows, len(p.Pledges))]
			return cli.IDs(page, nil, func(x recorded.Pledge) core.ID { return x.ID })
		})
		if err != nil {
			return err
		}
		if change.Owner, err = cli.FindMember(e, s, owner); err != nil {
			return err
		}
		if _, err := e.Do(s, change); err != nil {
			return err
		}
		return showPledge(e, s, change.Pledge)
	})
}

func showPledge(e *cli.Env, s *sqlite.Store, id core.ID) error {
	p, err := progress.Read(e.Ctx, s, e.Time())
	if err != nil {
		return err
	}
	out, show := pledgesOut(p, slices.DeleteFunc(p.Pledges, func(x recorded.Pledge) bool { return x.ID != id }))
	if len(out) == 0 {
		return core.Errorf(core.NotFound, "Settle cannot find this pledge in the action plan. "+
			"Run settlectl status to check for problems on this computer.")
	}
	return e.Answer(out[0], show)
}
