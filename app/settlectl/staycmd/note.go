package staycmd

import (
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/sqlite"
)

// NoteCmd writes notes and reminders.
type NoteCmd struct {
	Add      noteAddCmd      `cmd:"" help:"Add a note about a guest or member. They can ask for a copy. If you are worried about someone’s safety, use settlectl incident instead."`
	Remind   noteRemindCmd   `cmd:"" help:"Add a general reminder for your trust’s leads. For anything about a person, use settlectl note add instead."`
	Done     noteDoneCmd     `cmd:"" help:"Mark a note or reminder as done. It stays in the person’s record."`
	PutOff   notePutOffCmd   `cmd:"" help:"Change the date of a reminder."`
	HandOver noteHandOverCmd `cmd:"" help:"Give a reminder to a colleague."`
	Erase    noteEraseCmd    `cmd:"" help:"Erase a note, or your own message on a booking, from every computer."`
}

type noteOut struct {
	Note      string `json:"note"`
	Person    string `json:"person,omitempty"`
	Name      string `json:"name,omitempty"`
	At        string `json:"at"`
	By        string `json:"by"`
	Text      string `json:"text"`
	Due       string `json:"due,omitempty"`
	Owner     string `json:"owner,omitempty"`
	Done      bool   `json:"done"`
	KeptUntil string `json:"kept_until"`
}

func noteOutOf(n *diary.Note) noteOut {
	out := noteOut{
		Note: n.ID.String(), Name: n.AboutName, At: cli.InstantText(n.At), By: n.WriterName, Text: n.Text,
		Due: n.Due.String(), Owner: cli.IDText(n.Owner), Done: n.Done, KeptUntil: n.KeptUntil.String(),
	}
	if n.About != diary.Nobody {
		out.Person = n.About.String()
	}
	return out
}

// NotesCmd lists notes.
type NotesCmd struct {
	Person    string `arg:"" optional:"" help:"The ID or full name of a guest or member. Default: everyone."`
	Reminders bool   `help:"Only list reminders that are not done, including your colleagues’."`
}

// Run lists them, newest first.
func (c *NotesCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) (err error) {
		var person core.ID
		var changes []history.Line
		if c.Person != "" {
			if person, changes, err = personWithHistory(e, s, c.Person); err != nil {
				return err
			}
		}
		all, err := cli.NotesAbout(e, s, person)
		if err != nil {
			return err
		}
		if c.Reminders {
			all = slices.DeleteFunc(diary.Open(all), func(n diary.Note) bool { return n.Due.IsZero() })
		}
		out := notesOut{Notes: []noteOut{}, History: cli.HistoryOf(changes)}
		for _, n := range all {
			out.Notes = append(out.Notes, noteOutOf(&n))
		}
		return e.Answer(out, func(p *cli.Paper) {
			if len(all) == 0 {
				p.Printf("There are no notes to show.\n")
			}
			for _, n := range all {
				cli.ShowNote(p, &n)
			}
			cli.ShowHistory(p, changes)
		})
	})
}

type notesOut struct {
	Notes   []noteOut        `json:"notes"`
	History []cli.HistoryOut `json:"history,omitempty"`
}

type noteAddCmd struct {
	Person string `arg:"" help:"The ID or full name of the guest or member."`
	noteRemindCmd
}

// Run adds a note about the person.
func (c *noteAddCmd) Run(e *cli.Env) error { return c.add(e, &c.Person) }

type noteRemindCmd struct {
	Text  string    `arg:"" help:"The note, in quotation marks."`
	Due   core.Date `placeholder:"DATE" help:"Show the note as a task from this date. Default: today for a general reminder or a colleague, and otherwise never."`
	Owner string    `placeholder:"MEMBER" help:"The ID or full name of the lead or coordinator to remind. Default: you."`
}

// Run adds a general reminder.
func (c *noteRemindCmd) Run(e *cli.Env) error { return c.add(e, nil) }

// add also says who can read the note.
func (c *noteRemindCmd) add(e *cli.Env, person *string) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) (err error) {
		add := diary.Add{About: diary.Nobody, Text: c.Text, Due: c.Due}
		if person != nil {
			add.About, _, err = cli.FindAnyone(e, s, *person)
		}
		if err == nil && c.Owner != "" {
			add.Owner, _, err = cli.FindAnyone(e, s, c.Owner)
		}
		if err != nil {
			return err
		}
		receipt, err := e.Do(s, add)
		if err != nil {
			return err
		}
		var added []diary.Note
		err = s.WithView(e.Ctx, func(v command.View) error {
			form, err := diary.FormFor(v, add.About)
			if err != nil {
				return err
			}
			e.Say("%s", form.Advice)
			added, err = diary.JustAdded(v, receipt.Began[0])
			return err
		})
		if err != nil {
			return err
		}
		return answerFound(e, receipt.Began[0], added)
	})
}

func notesWithID(e *cli.Env, s *sqlite.Store, prefix string) (all []diary.Note, err error) {
	err = s.WithView(e.Ctx, func(v command.View) error {
		all, err = diary.WithID(v, strings.ToLower(strings.TrimSpace(prefix)))
		return err
	})
	return all, err
}

// answerNote shows a note as a command has left it.
func answerNote(e *cli.Env, s *sqlite.Store, id core.ID) error {
	found, err := notesWithID(e, s, id.String())
	if err != nil {
		return err
	}
	return answerFound(e, id, found)
}

func answerFound(e *cli.Env, id core.ID, found []diary.Note) error {
	if len(found) > 0 {
		return e.Answer(noteOutOf(&found[0]), func(p *cli.Paper) { cli.ShowNote(p, &found[0]) })
	}
	return e.Answer(map[string]any{"note": id, "erased": true}, func(p *cli.Paper) {
		p.Printf("The note has been erased. Other computers erase it when they next share changes. Someone may already have read it.\n")
	})
}

type noteArg struct {
	Note string `arg:"" help:"The ID of the note, from settlectl notes. You can enter just the first 6 characters."`
}

func (a noteArg) change(e *cli.Env, s *sqlite.Store, command func(note core.ID) command.Command) error {
	id, err := cli.Pick("a note", a.Note, func(int) ([]core.ID, error) {
		found, err := notesWithID(e, s, a.Note)
		return cli.IDs(found, err, func(n diary.Note) core.ID { return n.ID })
	})
	if err != nil {
		return err
	}
	if _, err := e.Do(s, command(id)); err != nil {
		return err
	}
	return answerNote(e, s, id)
}

type noteDoneCmd struct {
	noteArg
	Undo bool `help:"Reopen the note."`
}

// Run marks it.
func (c *noteDoneCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		return c.change(e, s, func(id core.ID) command.Command { return diary.MarkDone{Note: id, Reopen: c.Undo} })
	})
}

type notePutOffCmd struct {
	noteArg
	Due core.Date `required:"" placeholder:"DATE" help:"The new date."`
}

// Run changes the date.
func (c *notePutOffCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		return c.change(e, s, func(id core.ID) command.Command { return diary.PutOff{Note: id, Due: c.Due} })
	})
}

type noteHandOverCmd struct {
	noteArg
	Owner string `required:"" placeholder:"MEMBER" help:"The ID or full name of the lead or coordinator to remind."`
}

// Run changes the owner.
func (c *noteHandOverCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		owner, _, err := cli.FindAnyone(e, s, c.Owner)
		if err != nil {
			return err
		}
		return c.change(e, s, func(id core.ID) command.Command { return diary.HandOver{Note: id, Owner: owner} })
	})
}

type noteEraseCmd struct {
	noteArg
	Booking string `placeholder:"ID" help:"Erase your message on this booking instead. To list your messages, run settlectl book erase-message."`
}

// Run erases it.
func (c *noteEraseCmd) Run(e *cli.Env) error {
	if c.Booking != "" {
		message := bookEraseMessageCmd{bookingArg: bookingArg{Booking: c.Booking}, Message: c.Note}
		return message.Run(e)
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		return c.change(e, s, func(id core.ID) command.Command { return diary.Erase{Note: id} })
	})
}

func personWithHistory(e *cli.Env, s *sqlite.Store, typed string) (person core.ID, lines []history.Line, _ error) {
	ref, err := e.Reference()
	if err != nil {
		return person, nil, err
	}
	person, isMember, err := cli.FindAnyone(e, s, typed)
	switch {
	case err != nil:
	case isMember:
		lines, err = history.OfMember(e.Ctx, s, person)
	default:
		lines, err = history.OfGuest(e.Ctx, s, ref, person)
	}
	return person, lines, err
}
