package guestcmd

import (
	"errors"
	"fmt"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// VolunteerCmd shows or changes what applies to all of a volunteer's offers.
type VolunteerCmd struct {
	Person     string   `arg:"" optional:"" help:"The ID of the volunteer. You can enter just the first 6 characters. Default: you."`
	Limit      *int     `placeholder:"N" help:"The maximum number of people to support at one time, across all offers. Use 0 to remove the limit."`
	Away       []string `placeholder:"FIRST..LAST" help:"Add dates when you are away, such as 2027-02-01..2027-02-14. Enter “none” to clear all these dates."`
	BlockRooms bool     `help:"Also block the rooms that you host on the dates in --away. Nights that are already booked stay booked."`
	FromAbroad *string  `enum:"yes,no" placeholder:"yes|no" help:"Whether to let other staff know that you have also moved to the UK from overseas."`
	Group      *string  `help:"Your staff group, such as nurse."`
	Workplace  *string  `help:"The name or code of your hospital or other workplace."`
}

type volunteerOut struct {
	Person     string    `json:"person"`
	Name       string    `json:"name"`
	Limit      int       `json:"limit"`
	Supporting int       `json:"supporting"`
	Asked      int       `json:"asked_in_14_days"`
	Away       []awayOut `json:"away"`
	FromAbroad bool      `json:"from_abroad"`
	Group      string    `json:"group"`
	Workplace  string    `json:"workplace"`
}

type awayOut struct {
	First core.Date `json:"first"`
	Last  core.Date `json:"last"`
}

// Run saves what is given, and shows the volunteer.
func (c *VolunteerCmd) Run(e *cli.Env) error {
	if c.BlockRooms && c.Away == nil {
		return cli.UsageError{Err: errors.New("use --block-rooms with --away")}
	}
	return e.WithReference(func(s *sqlite.Store, _ command.Me, ref *assets.Reference) (err error) {
		var person core.ID
		if c.Person != "" {
			if person, err = e.Person(s, c.Person); err != nil {
				return err
			}
		}
		if c.Limit != nil || c.Away != nil || c.FromAbroad != nil || c.Group != nil || c.Workplace != nil {
			if err := c.save(e, s, person); err != nil {
				return err
			}
		}
		w, err := match.Read(e.Ctx, s, match.WorkloadOf, person)
		if err != nil {
			return err
		}
		out := volunteerOut{w.Person.String(), w.Name, w.Limit, w.Supporting, w.Asked, []awayOut{}, w.FromAbroad, w.Group, w.Site}
		limit, away := "Set separately for each offer", []string{}
		if w.Limit > 0 {
			limit = fmt.Sprintf("%d at a time", w.Limit)
		}
		for _, r := range w.Away {
			out.Away, away = append(out.Away, awayOut{r.From, r.To - 1}), append(away, r.From.Long()+" to "+(r.To-1).Long())
		}
		return e.Answer(out, func(p *cli.Paper) {
			cli.Pairs(p, "Volunteer", w.Name, "Limit", limit, "Supporting", fmt.Sprint(w.Supporting), "Requests in the last 14 days", fmt.Sprint(w.Asked),
				"Away", strings.Join(away, ", "), "Moved to the UK from overseas", cli.YesOrBlank(w.FromAbroad), "Staff group", w.Group, "Workplace", ref.SiteName(w.Site))
		})
	})
}

func (c *VolunteerCmd) save(e *cli.Env, s *sqlite.Store, person core.ID) error {
	w, err := match.Read(e.Ctx, s, match.WorkloadOf, person)
	if err != nil {
		return err
	}
	cli.SetIfGiven(&w.Limit, c.Limit)
	if c.FromAbroad != nil {
		w.FromAbroad = *c.FromAbroad == "yes"
	}
	if err := readJob(e, &w.Group, &w.Site, c.Group, c.Workplace); err != nil {
		return err
	}
	edit := match.EditProfile{Person: person, Edit: func(p *volunteers.VolunteerProfile) { *p = w.VolunteerProfile }}
	for _, typed := range c.Away {
		if typed == "none" {
			w.Away = nil
			continue
		}
		days, err := daysAway(e, typed)
		if err != nil {
			return err
		}
		w.Away = append(w.Away, days)
		if c.BlockRooms {
			edit.Block = append(edit.Block, days)
		}
	}
	_, err = e.Do(s, edit)
	return err
}

func daysAway(e *cli.Env, typed string) (days core.Range, err error) {
	first, last, several := strings.Cut(typed, "..")
	if !several {
		last = first
	}
	if days.From, err = e.Date(first); err == nil {
		days.To, err = e.Date(last)
	}
	if err != nil {
		return days, core.Errorf(core.Invalid, "Check --away: %v.", err)
	}
	days.To++
	return days, nil
}

// readJob sets a staff group and a workplace from the flags that were given. An empty one clears the value.
func readJob(e *cli.Env, group, site, typedGroup, typedSite *string) (err error) {
	if typedGroup != nil {
		if *group, err = cli.StaffGroup(e, *typedGroup); err != nil {
			return err
		}
	}
	if cli.SetIfGiven(site, typedSite); typedSite == nil || *typedSite == "" {
		return nil
	}
	place, err := e.PlaceNamed(*typedSite)
	if *site = place.Code; err == nil && place.Kind != assets.PlaceSite {
		return core.Errorf(core.Invalid, "Settle cannot find the workplace %q. "+
			"To find its code, run settlectl workplaces.", cli.OneLine(cli.Clip(*typedSite)))
	}
	return err
}
