package guestcmd

import (
	"fmt"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite"
)

// tell follows a volunteer's acceptance.
func (c *pairAcceptCmd) tell(e *cli.Env, s *sqlite.Store, pairing core.ID) error {
	if !c.Told {
		return nil
	}
	result, err := phonecall.AfterVolunteer(e.Ctx, s, pairing)
	if err != nil {
		return err
	}
	return EndCall(e, s, result)
}

// EndCall prints what to say, and records that it was said. Nobody counts as told of something that is not confirmed.
func EndCall(e *cli.Env, s *sqlite.Store, result phonecall.Result) error {
	n := result.ToTell
	switch {
	case result.State != phonecall.Booked:
		e.WarnOnce("They have not been recorded as told. Only give them the guest’s details once it is confirmed.")
		return nil
	case n == nil:
		e.WarnOnce(phonecall.NothingToTell)
		return nil
	}
	e.Warn(n.ToPassOn())
	if _, err := e.Do(s, n.Told(core.InstantOf(e.Time()))); err != nil {
		return phonecall.NotRecorded(err)
	}
	return nil
}

// join merges two arrivals and returns the one that remains.
func join(e *cli.Env, s *sqlite.Store, id core.ID, other string) (core.ID, error) {
	twin, err := e.Arrival(s, other)
	if err != nil {
		return id, err
	}
	var choices written.Choices
	r, err := s.Do(e.Ctx, amend.SamePerson{Arrival: id, Other: twin, Choices: &choices})
	if err != nil {
		return id, err
	}
	NameDropped(e, &choices)
	return r.Subjects[0], nil // the remaining arrival is changed first
}

// NameDropped reports the values that a merge has not kept.
func NameDropped(e *cli.Env, choices *written.Choices) {
	for _, d := range choices.Found {
		e.Warn(d.Sentence())
	}
}

// SayCover says what a lead can do about a booking or match that is waiting for a colleague's computer.
func SayCover(e *cli.Env, cover command.Way) {
	if cover.Say != "" {
		e.Say("%s", cli.Line(cover.Say))
	}
	if cover.Do != nil {
		e.Say("%s: %s", cover.Label, cli.CommandLine(cover.Do))
	}
}

// HouseholdFlags go together, or a pack could say that only adults live in a home with children.
type HouseholdFlags struct {
	Adults   uint8 `and:"household" placeholder:"N" help:"The number of adults who live in the home. Use this with --children."`
	Children uint8 `and:"household" placeholder:"N" help:"The number of children who live in the home, or 0."`
}

func ShowNote(p *cli.Paper, n *diary.Note) {
	p.F("%s  %s: %s\n", cli.Short(n.ID), cli.Line(n.Title()), cli.Line(n.Text))
	p.F("    %s\n", cli.Line(strings.TrimSpace(n.Status()+" "+n.Signature())))
}

// NotesAbout returns everyone's notes for a zero person.
func NotesAbout(e *cli.Env, s *sqlite.Store, person core.ID) (all []diary.Note, err error) {
	err = s.WithView(e.Ctx, func(v command.View) error {
		if person.IsZero() {
			all, err = diary.Search(v, "", 0)
		} else {
			all, err = diary.About(v, person)
		}
		return err
	})
	return all, err
}

// TriesOut counts the phone calls that nobody answered.
type TriesOut struct {
	Tries     int    `json:"unanswered_calls,omitempty"`
	LastTried string `json:"last_tried_at,omitempty"`
}

func TriesOf(t arrivals.Tries) TriesOut { return TriesOut{t.Count, cli.Instant(t.Last)} }

// SayWhoToPhone follows a round of requests, which are saved whether or not this succeeds.
func SayWhoToPhone(e *cli.Env, s *sqlite.Store, kind core.TaskKind) {
	defer e.StartMeter("Checking who needs a phone call").Erase()
	all, err := s.Notices(e.Ctx, core.ID{})
	if tally := notice.TallyOf(all, kind); err == nil && tally.ToPhone > 0 {
		e.Say("%s To see who to phone, run settlectl notices --phone. "+
			"To email them yourself, run settlectl notices --drafts FOLDER.", tally)
	}
}

// StaffGroup reads a staff group's code or label.
func StaffGroup(e *cli.Env, typed string) (string, error) {
	ref, err := e.Reference()
	if err != nil || typed == "" {
		return "", err
	}
	var codes []string
	for _, g := range ref.StaffGroups() {
		if strings.EqualFold(typed, g.Code) || strings.EqualFold(typed, g.Code+"s") || strings.EqualFold(typed, g.Label) {
			return g.Code, nil
		}
		codes = append(codes, g.Code)
	}
	return "", cli.UsageError{Err: fmt.Errorf("--group must be one of %s", strings.Join(codes, ", "))}
}
