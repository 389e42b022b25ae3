package guestcmd

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers/match"
)

// helpFlags say which help is needed.
type helpFlags struct {
	Kind core.OfferKind `required:"" placeholder:"KIND" help:"The type of help, such as buddy, pickup or mentor."`
	At   time.Time      `placeholder:"INSTANT" help:"For one-off help, the date and time it is needed. Pickups always use the time the flight lands."`
}

func instantOrZero(t time.Time) core.Instant {
	if t.IsZero() {
		return 0
	}
	return core.InstantOf(t)
}

// VolunteersCmd ranks the volunteers for one need.
type VolunteersCmd struct {
	Arrival string `arg:"" help:"The ID of the arrival or colleague. You can enter just the first 6 characters."`
	helpFlags
}

type candidateOut struct {
	Offer     string   `json:"offer"`
	Person    string   `json:"person"`
	Volunteer string   `json:"volunteer"`
	Points    int      `json:"points"`
	Reasons   []string `json:"reasons"`
	Wish      string   `json:"volunteer_wish,omitempty"` // of the person who needs help
	Title     string   `json:"offer_title,omitempty"`
	Note      string   `json:"offer_note,omitempty"`
	cli.ClearanceOut
}

func candidateRow(c match.Candidate, wish string) candidateOut {
	return candidateOut{
		c.Offer.String(), c.Person.String(), c.Name, c.Points, cli.OrEmpty(c.Reasons), wish, c.Title, c.Note, cli.ClearanceOut{Unapproved: c.Unapproved},
	}
}

// Run lists them, the best first.
func (c *VolunteersCmd) Run(e *cli.Env) error {
	return e.WithID(e.ArrivalOrColleague, c.Arrival, func(s *sqlite.Store, id core.ID) error {
		ranking, err := match.Read(e.Ctx, s, match.Rank, match.Need{Arrival: id, Kind: c.Kind, At: instantOrZero(c.At)})
		if err != nil {
			return err
		}
		for _, remark := range []string{match.WishWords(ranking.Wish), ranking.Caution, ranking.Why} {
			if remark != "" {
				e.Say("%s.", cli.OneLine(remark))
			}
		}
		out, cells := []candidateOut{}, [][]string{}
		for _, x := range ranking.Candidates {
			out = append(out, candidateRow(x, ranking.Wish))
			cells = append(cells, []string{cli.ShortID(x.Offer), x.Name, fmt.Sprint(x.Points), strings.Join(x.Reasons, " · "), x.Unapproved, x.Title, x.Note})
		}
		return e.Answer(out, func(p *cli.Paper) { cli.Table(p, "OFFER|VOLUNTEER|POINTS|WHY|CHECK|TITLE|NOTE", cells) })
	})
}

// MatchCmd finds volunteers for many people and asks them.
type MatchCmd struct {
	helpFlags
	Arrivals []string         `placeholder:"all|ID" help:"The people to find volunteers for. Default: everyone who needs this help and does not have an open request."`
	From     core.Date        `placeholder:"DATE" help:"Only include people who land on or after this date."`
	To       core.Date        `placeholder:"DATE" help:"Only include people who land before this date."`
	Org      cli.Organisation `placeholder:"TRUST" help:"Only include people at this organisation."`
	Pin      []string         `placeholder:"ARRIVAL=OFFER" help:"Choose which volunteer to ask first for a particular person. Enter the person's ID and the ID of the volunteer's offer."`
	DryRun   bool             `help:"Show the suggested matches without sending any requests."`
}

type matchOut struct {
	Matched   []matchedOut   `json:"matched"`
	Unmatched []unmatchedOut `json:"unmatched"`
	Recruit   []recruitOut   `json:"recruit"`
}

type matchedOut struct {
	Arrival string `json:"arrival"`
	Name    string `json:"name"`
	candidateOut
}

type unmatchedOut struct {
	Arrival string `json:"arrival"`
	Name    string `json:"name"`
	Why     string `json:"why"`
}

type recruitOut struct {
	Who    string `json:"who"`
	People int    `json:"people"`
}

// Run proposes, and asks unless it is a dry run. A request that is refused does not stop the others.
func (c *MatchCmd) Run(e *cli.Env) error {
	if !c.To.IsZero() && c.To <= c.From {
		return cli.UsageError{Err: errors.New("--to must be after --from")}
	}
	cli.CollectLessOften()
	return cli.UnsentIfStopped(e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		choice, err := c.choice(e, s)
		if err != nil {
			return err
		}
		progress := e.StartMeter("Finding volunteers")
		p, err := match.Read(e.Ctx, s, match.ProposeUntil(e.Ctx, progress.Show), choice)
		progress.Erase()
		if err != nil {
			return err
		}
		if c.DryRun || len(p.Matched) == 0 {
			e.Say("%s No requests were sent.", p.Summary())
			return showMatches(e, p)
		}
		refusals := map[int]error{}
		ask, progress := p.Ask(refusals), e.StartMeter("Checking requests")
		note := ask.Each
		ask.Each = func(i int, id core.ID, err error) {
			note(i, id, err)
			progress.Checked(i+1, len(ask.Requests))
		}
		_, err = e.Do(s, ask)
		progress.Erase()
		if err != nil {
			return err
		}
		p.DropRefused(refusals)
		e.Say("%s %s made. To see the volunteers’ replies, run settlectl searches.",
			p.Summary(), plural.Of(len(ask.Requests)-len(refusals), "request"))
		cli.SayWhoToPhone(e, s, command.TaskAnswerPairing)
		if err := showMatches(e, p); err != nil || len(refusals) == 0 {
			return err
		}
		return cli.ErrPartial
	}))
}

func (c *MatchCmd) choice(e *cli.Env, s *sqlite.Store) (choice match.Choice, err error) {
	choice = match.Choice{Kind: c.Kind, At: instantOrZero(c.At), From: c.From, To: c.To, Org: string(c.Org)}
	if !slices.Contains(c.Arrivals, "all") {
		if choice.Arrivals, err = cli.ResolveEach(s, c.Arrivals, e.ArrivalOrColleague); err != nil {
			return choice, err
		}
	}
	choice.Order = map[core.ID][]core.ID{}
	for _, typed := range c.Pin {
		who, which, _ := strings.Cut(typed, "=")
		id, err := e.ArrivalOrColleague(s, who)
		if err == nil {
			choice.Order[id], err = cli.ResolveEach(s, []string{which}, e.Offer)
		}
		if err != nil {
			return choice, err
		}
	}
	return choice, nil
}

func showMatches(e *cli.Env, proposal *match.Proposal) error {
	out, cells := matchOut{[]matchedOut{}, []unmatchedOut{}, []recruitOut{}}, [][]string{}
	for _, l := range proposal.Matched {
		first := l.Volunteers[0]
		out.Matched = append(out.Matched, matchedOut{l.Arrival.String(), l.Name, candidateRow(first, l.Wish)})
		cells = append(cells, []string{
			cli.ShortID(l.Arrival), l.Name, l.When(), first.Name, strings.Join(first.Reasons, " · "), first.Unapproved,
		})
	}
	for _, l := range proposal.Unmatched {
		out.Unmatched = append(out.Unmatched, unmatchedOut{l.Arrival.String(), l.Name, l.Why})
		cells = append(cells, []string{cli.ShortID(l.Arrival), l.Name, l.When(), "None", l.Why, ""})
	}
	var shortages [][]string
	for _, x := range proposal.Recruit {
		out.Recruit, shortages = append(out.Recruit, recruitOut(x)), append(shortages, []string{x.Who, fmt.Sprint(x.People)})
	}
	return e.Answer(out, func(p *cli.Paper) {
		cli.Table(p, "ARRIVAL|NAME|ARRIVES|VOLUNTEER|WHY|CHECK", cells)
		if len(shortages) > 0 {
			p.Printf("\n")
			cli.Table(p, "VOLUNTEERS TO RECRUIT|PEOPLE WAITING", shortages)
		}
	})
}

// SearchesCmd follows the volunteers who are asked in turn.
type SearchesCmd struct {
	Stop []string        `placeholder:"all|ARRIVAL" help:"Stop searching for volunteers for these people, and withdraw unanswered requests."`
	Kind *core.OfferKind `placeholder:"KIND" help:"Only include this type of help."`
}

type searchForHelpOut struct {
	Arrival  string             `json:"arrival"`
	Name     string             `json:"name"`
	Kind     string             `json:"kind"`
	State    bookings.CallState `json:"state"`
	Pairings []string           `json:"pairings"`
	Words    string             `json:"words"`
}

// Run stops those that are named, and lists the searches.
func (c *SearchesCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		if err := c.stop(e, s); err != nil {
			return err
		}
		all, err := c.read(e, s, nil)
		if err != nil {
			return err
		}
		out, cells := []searchForHelpOut{}, [][]string{}
		for _, x := range all {
			row := searchForHelpOut{x.Arrival.String(), x.Name, x.Kind.String(), x.State, []string{}, x.Words}
			for _, answer := range x.Open {
				row.Pairings = append(row.Pairings, answer.Pairing.String())
			}
			out, cells = append(out, row), append(cells, []string{cli.ShortID(x.Arrival), x.Name, x.Kind.Label(), x.Words})
		}
		return e.Answer(out, func(p *cli.Paper) { cli.Table(p, "ARRIVAL|NAME|HELP|PROGRESS", cells) })
	})
}

func (c *SearchesCmd) read(e *cli.Env, s *sqlite.Store, people []core.ID) ([]match.Search, error) {
	all, err := match.Read(e.Ctx, s, match.Searches, people)
	return slices.DeleteFunc(all, func(x match.Search) bool { return c.Kind != nil && x.Kind != *c.Kind }), err
}

func (c *SearchesCmd) stop(e *cli.Env, s *sqlite.Store) (err error) {
	var people []core.ID
	if !slices.Contains(c.Stop, "all") {
		if people, err = cli.ResolveEach(s, c.Stop, e.ArrivalOrColleague); err != nil || people == nil {
			return err
		}
	}
	all, err := c.read(e, s, people)
	if err != nil {
		return err
	}
	var batch command.Batch
	for _, x := range all {
		batch.Commands = append(batch.Commands, match.StopSearch{Arrival: x.Arrival, Kind: x.Kind})
	}
	_, err = e.Do(s, batch)
	return err
}
