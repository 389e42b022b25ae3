package main

import (
	"errors"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/sqlite"
)

// guardianCmd shows the Freedom to Speak Up guardians, or sets the details of one.
type guardianCmd struct {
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
		o := guardianOut{Person: idText(g.Person), Name: g.Name, Org: g.Org, Phone: g.Phone, Hours: g.Hours, Deputy: g.Deputy}
		for _, c := range g.Reading() {
			o.ReadsConcerns, o.Computers, o.Since = true, o.Computers+1, c.Since
		}
		out = append(out, o)
	}
	return out
}

// Run shows the guardians, after any change.
func (c *guardianCmd) Run(e *env) error {
	if !c.Set && *c != (guardianCmd{All: c.All}) {
		return usageError{errors.New("add --set to change a guardian's details")}
	}
	return e.with(func(s *sqlite.Store, _ command.Me) error {
		if c.Set {
			if err := c.saveDetails(e, s); err != nil {
				return err
			}
		}
		all, err := s.Guardians(e.ctx)
		if err != nil {
			return err
		}
		all = slices.DeleteFunc(all, func(g members.Guardian) bool { return !g.Serving || !g.Local && !c.All && c.Person == "" })
		return e.answer(guardiansOut(all), func(p *paper) {
			if len(speakup.Local(all)) == 0 {
				p.f("%s\n\n", speakup.NoGuardian)
			}
			for _, g := range all {
				p.f("%s, %s\n  %s\n  %s\n\n", line(g.Label()), line(g.OrgName), line(g.Contact()), speakup.ReadsSince(g))
			}
			p.f("%s\n%s\n", speakup.Emergency, command.RuleOn("speak_up_advice", core.DateOf(e.time())))
		})
	})
}

func (c *guardianCmd) saveDetails(e *env, s *sqlite.Store) (err error) {
	var of members.Guardian
	if c.Person != "" {
		if of, err = e.guardianNamed(s, c.Person); err != nil {
			return err
		}
	}
	d, err := speakup.DetailsOf(e.ctx, s, of.Person)
	if err != nil {
		return err
	}
	setIfGiven(&d.Phone, c.Phone)
	setIfGiven(&d.Hours, c.Hours)
	setIfGiven(&d.Deputy, c.Deputy)
	setIfGiven(&d.ReadsHere, c.ReadsConcerns)
	_, err = e.do(s, d)
	return err
}

func setIfGiven[T any](value, flag *T) {
	if flag != nil {
		*value = *flag
	}
}

// guardianNamed finds a serving guardian by full name or ID. It never guesses.
func (e *env) guardianNamed(s *sqlite.Store, typed string) (members.Guardian, error) {
	all, err := s.Guardians(e.ctx)
	if err != nil {
		return members.Guardian{}, err
	}
	all = slices.DeleteFunc(all, func(g members.Guardian) bool {
		byID := len(typed) >= minIDDigits && strings.HasPrefix(g.Person.String(), strings.ToLower(typed))
		return !g.Serving || !byID && !strings.EqualFold(g.Name, strings.TrimSpace(typed))
	})
	if len(all) != 1 {
		return members.Guardian{}, core.Errorf(core.NotFound,
			"Settle is not sure which guardian you mean by %q. Enter a full name from settlectl guardian --all, or an ID "+
				"from settlectl members.", line(clip(typed)))
	}
	return all[0], nil
}
