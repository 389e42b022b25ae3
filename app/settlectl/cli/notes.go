package cli

import (
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/sqlite"
)

// ShowNote prints the short ID, title and text on one line, and the status and signature on the next.
func ShowNote(p *Paper, n *diary.Note) {
	p.Printf("%s  %s: %s\n", ShortID(n.ID), OneLine(n.Title()), OneLine(n.Text))
	p.Printf("    %s\n", OneLine(strings.TrimSpace(n.Status()+" "+n.Signature())))
}

// NotesAbout returns everyone's notes for a zero person.
func NotesAbout(e *Env, s *sqlite.Store, person core.ID) (all []diary.Note, err error) {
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
