package safetycmd

import (
	"errors"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/sqlite"
)

// GuardianCmd shows the Freedom to Speak Up guardians, or sets the details of one.
type GuardianCmd struct {
	All           bool    `help:"Show the Freedom to Speak Up guardians for all organisations."`
	Set           bool    `help:"Enter your own details as a guardian. Any details you leave out will not change."`
	Phone         *string `placeholder:"TEXT" help:"Your work phone number. All staff can see this."`
	Hours         *string `placeholder:"TEXT" help:"The days and times when people can phone you."`
	Deputy        *bool   `negatable:"" help:"Record that you are a deputy guardian."`
	ReadsConcerns *bool   `negatable:"" help:"Receive concerns on this computer. Only do this if nobody else uses the computer."`
	Person        string  `placeholder:"GUARDIAN" help:"Enter details on behalf of a guardian who has not added their own. Give their name or ID. Only Settle registrars can do this."`
}

type guardianOut struct {
	Person        string    `json:"person"`
	Name          string    `json:"name"`
	Org           string    `json:"org"`
	Phone         string    `json:"phone"`
	Hours         string    `json:"hours"`
	Deputy        bool      `json:"deputy"`
	ReadsConcerns bool      `json:"reads_concerns"`
	Computers     int       `json:"computers"`
	Since         core.Date `json:"since,omitzero"` // of the newest computer
}

func guardiansOut(all []members.Guardian) []guardianOut {
	out := []guardianOut{}
	for _, g := range all {
		o := guardianOut{Person: cli.IDText(g.Person), Name: g.Name, Org: g.Org, Phone: g.Phone, Hours: g.Hours, Deputy: g.Deputy}
		for _, c := range g.Reading() {
			o.ReadsConcerns, o.Computers, o.Since = true, o.Computers+1, c.Since
		}
		out = append(out, o)
	}
	return out
}

// Run shows the guardians, after any change.
func (c *GuardianCmd) Run(e *cli.Env) error {
	if !c.Set && *c != (GuardianCmd{All: c.All}) {
		return cli.UsageError{Err: errors.New("add --set to change a guardian's details")}
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		if c.Set {
			if err := c.saveDetails(e, s); err != nil {
				return err
			}
		}
		all, err := s.Guardians(e.Ctx)
		if err != nil {
			return err
		}
		all = slices.DeleteFunc(all, func(g members.Guardian) bool { return !g.Serving || !g.Local && !c.All && c.Person == "" })
		return e.Answer(guardiansOut(all), func(p *cli.Paper) {
			if len(speakup.Local(all)) == 0 {
				p.Printf("%s\n\n", speakup.NoGuardian)
			}
			for _, g := range all {
				p.Printf("%s, %s\n  %s\n  %s\n\n", cli.OneLine(g.Label()), cli.OneLine(g.OrgName), cli.OneLine(g.Contact()), speakup.ReadsSince(g))
			}
			p.Printf("%s\n%s\n", speakup.Emergency, command.RuleOn("speak_up_advice", core.DateOf(e.Time())))
		})
	})
}

func (c *GuardianCmd) saveDetails(e *cli.Env, s *sqlite.Store) (err error) {
	var of members.Guardian
	if c.Person != "" {
		if of, err = guardianNamed(e, s, c.Person); err != nil {
			return err
		}
	}
	d, err := speakup.DetailsOf(e.Ctx, s, of.Person)
	if err != nil {
		return err
	}
	cli.SetIfGiven(&d.Phone, c.Phone)
	cli.SetIfGiven(&d.Hours, c.Hours)
	cli.SetIfGiven(&d.Deputy, c.Deputy)
	cli.SetIfGiven(&d.ReadsHere, c.ReadsConcerns)
	_, err = e.Do(s, d)
	return err
}

// guardianNamed finds a serving guardian by full name or ID. It never guesses.
func guardianNamed(e *cli.Env, s *sqlite.Store, typed string) (members.Guardian, error) {
	all, err := s.Guardians(e.Ctx)
	if err != nil {
		return members.Guardian{}, err
	}
	all = slices.DeleteFunc(all, func(g members.Guardian) bool {
		byID := len(typed) >= cli.MinIDDigits && strings.HasPrefix(g.Person.String(), strings.ToLower(typed))
		return !g.Serving || !byID && !strings.EqualFold(g.Name, strings.TrimSpace(typed))
	})
	if len(all) != 1 {
		return members.Guardian{}, core.Errorf(core.NotFound,
			"Settle is not sure which guardian you mean by %q. Enter a full name from settlectl guardian --all, or an ID "+
				"from settlectl members.", cli.OneLine(cli.Clip(typed)))
	}
	return all[0], nil
}
