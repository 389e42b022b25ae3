package safetycmd

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// ApproveCmd records checks of hosts and volunteers.
type ApproveCmd struct {
	People   []string  `arg:"" name:"person" help:"The IDs of the hosts or volunteers. You can enter just the first 6 characters."`
	Checks   []string  `required:"" placeholder:"CHECK" help:"The checks that were made, separated by commas: ${checks}."`
	On       core.Date `year:"past" xor:"on" placeholder:"DATE" help:"The date the checks were made. Default: today."`
	Room     string    `placeholder:"ROOM" help:"A room in the home that was seen. You need this if the host has more than one home. With --withdraw, the default is every home."`
	Withdraw bool      `xor:"on" help:"Withdraw these checks, if they were recorded by mistake."`
	cli.DifferentPersonFlag
}

// Run records them and prints where each person now stands.
func (c *ApproveCmd) Run(e *cli.Env) error {
	c.PassAnswer(e)
	checks, err := safety.ParseChecks(c.Checks...)
	if err != nil {
		return err
	}
	if c.Room != "" && (len(c.People) > 1 || checks&safety.CheckHome == 0) {
		return cli.UsageError{Err: errors.New("use --room with one person and the home check")}
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) (err error) {
		approve := safety.Approve{Checks: checks, On: c.On, Withdraw: c.Withdraw}
		if approve.People, err = cli.ResolveEach(s, c.People, e.Person); err != nil {
			return err
		}
		if c.Room != "" {
			if approve.Room, err = e.Room(s, c.Room); err != nil {
				return err
			}
		}
		if _, err := e.Do(s, approve); err != nil {
			return err
		}
		all, policy, err := readApprovals(e, s)
		if err != nil {
			return err
		}
		all = slices.DeleteFunc(all, func(a safety.Approval) bool { return !slices.Contains(approve.People, a.Person) })
		for _, id := range approve.People {
			if !slices.ContainsFunc(all, func(a safety.Approval) bool { return a.Person == id }) {
				e.Say("The change for %s has been saved, but they do not need approval at the moment.", cli.ShortID(id))
			}
		}
		return e.Answer(approvalsOut(all, policy), func(p *cli.Paper) { showApprovals(p, all, me) })
	})
}

// ApprovalsCmd lists where hosts and volunteers stand, and sets the policy.
type ApprovalsCmd struct {
	Require         string   `enum:",yes,no" default:"" placeholder:"yes|no" help:"Choose whether hosts and volunteers must be approved before anyone is placed with them. With no, Settle only warns you. Only coordinators can change this."`
	HostChecks      []string `placeholder:"CHECK" help:"Set the checks that hosts need, separated by commas: ${checks}."`
	VolunteerChecks []string `placeholder:"CHECK" help:"Set the checks that volunteers need."`
	DriverChecks    []string `placeholder:"CHECK" help:"Set the checks that drivers need."`
}

// Run changes the policy where asked to, and lists the approvals.
func (c *ApprovalsCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		if err := c.setPolicy(e, s); err != nil {
			return err
		}
		all, policy, err := readApprovals(e, s)
		if err != nil {
			return err
		}
		return e.Answer(approvalsOut(all, policy), func(p *cli.Paper) {
			showPolicy(p, policy)
			if p.Printf("\n"); len(all) == 0 {
				p.Printf("There are no hosts or volunteers to show.\n")
			}
			showApprovals(p, all, me)
		})
	})
}

func (c *ApprovalsCmd) setPolicy(e *cli.Env, s *sqlite.Store) error {
	if c.Require == "" && c.HostChecks == nil && c.VolunteerChecks == nil && c.DriverChecks == nil {
		return nil
	}
	policy, err := safety.ReadAll(e.Ctx, s, safety.PolicyOf)
	if err != nil {
		return err
	}
	if c.Require != "" {
		policy.Required = c.Require == "yes"
	}
	set := func(needed *safety.Checks, codes []string) (err error) {
		if codes != nil {
			*needed, err = safety.ParseChecks(codes...)
		}
		return err
	}
	err = cmp.Or(set(&policy.Host, c.HostChecks), set(&policy.Volunteer, c.VolunteerChecks), set(&policy.Driver, c.DriverChecks))
	if err == nil {
		_, err = e.Do(s, policy)
	}
	return err
}

func readApprovals(e *cli.Env, s *sqlite.Store) ([]safety.Approval, safety.Policy, error) {
	policy, err := safety.ReadAll(e.Ctx, s, safety.PolicyOf)
	if err != nil {
		return nil, policy, err
	}
	all, err := safety.ReadAll(e.Ctx, s, safety.Approvals)
	return all, policy, err
}

type approvalOut struct {
	Person   string          `json:"person"`
	Name     string          `json:"name"`
	State    safety.Standing `json:"state"`
	Until    string          `json:"until"`
	Org      string          `json:"org"`
	As       []string        `json:"as"`
	Required bool            `json:"required"`
	Needed   []string        `json:"needed"`
	Missing  []string        `json:"missing"`
	Made     []checkOut      `json:"checks"`
}

type checkOut struct {
	Check   string    `json:"check"`
	On      core.Date `json:"on"`
	Outcode string    `json:"outcode,omitempty"`
}

func approvalsOut(all []safety.Approval, policy safety.Policy) []approvalOut {
	out := []approvalOut{}
	for _, a := range all {
		made := []checkOut{}
		for _, c := range a.Made {
			made = append(made, checkOut{cli.Only(c.Check.Codes()), c.On, c.Outcode})
		}
		out = append(out, approvalOut{
			Person: a.Person.String(), Name: a.Name, State: a.State, Until: a.Until.String(), Org: a.Org, As: approvedAs(a),
			Required: policy.Required, Needed: a.Needed.Codes(), Missing: a.Missing.Codes(), Made: made,
		})
	}
	return out
}

func approvedAs(a safety.Approval) []string {
	all := []string{cli.If(a.Host, "host"), cli.If(a.Volunteer, "volunteer"), cli.If(a.Driver, "driver")}
	return slices.DeleteFunc(all, func(role string) bool { return role == "" })
}

func showPolicy(p *cli.Paper, policy safety.Policy) {
	if policy.Required {
		p.Printf("Approval is required. Nobody can be placed with a host or volunteer who is not approved.\n")
	} else {
		p.Printf("Approval is not required. Settle warns leads about hosts and volunteers who are not approved.\n")
	}
	codes := func(c safety.Checks) string { return strings.Join(c.Codes(), ", ") }
	cli.Pairs(p, "Checks for hosts", codes(policy.Host), "Checks for volunteers", codes(policy.Volunteer),
		"Checks for drivers", codes(policy.Driver))
}

func showApprovals(p *cli.Paper, all []safety.Approval, me command.Me) {
	var rows [][]string
	for _, a := range all {
		progress := a.Progress()
		if a.Person == me.Person {
			progress = a.OwnProgress()
		}
		rows = append(rows, []string{cli.ShortID(a.Person), a.Name, a.Org, plural.And(approvedAs(a)), progress})
	}
	if len(rows) > 0 {
		cli.Table(p, "PERSON|NAME|ORGANISATION|ROLE|APPROVAL", rows)
	}
}
