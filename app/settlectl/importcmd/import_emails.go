package importcmd

import (
	"io"
	"os"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/sqlite"
)

// table reads the file, or standard input for "-".
func (c *importFlags) table(e *cli.Env, columns []intake.Column) (*intake.Table, error) {
	if c.File != "-" {
		c.paths = []string{c.File}
		return intake.ReadListFile(c.File, c.Sheet, columns)
	}
	if cli.AtTerminal() {
		e.Say("Paste the text. To finish, press Ctrl+D on a new line. On Windows, press Ctrl+Z and then Enter.")
	}
	data, err := e.ReadInput(io.LimitReader(os.Stdin, spreadsheet.MaxBytes+1))
	if err != nil {
		return nil, err
	}
	c.pasted = data
	return intake.ReadList("Standard input", data, c.Sheet, columns)
}

// emailsAnswer is the result for the people, with those for their rooms and offers.
type emailsAnswer struct {
	importAnswer
	Rooms  *importAnswer `json:"rooms,omitempty"`
	Offers *importAnswer `json:"offers,omitempty"`

	Photos      []photoOut `json:"photos,omitempty"`
	Attachments []string   `json:"attachment_notes,omitempty"`
}

// importEmails imports the people in offer emails together with their rooms and offers, as the window does.
func (c *PeopleCmd) importEmails(e *cli.Env, s *sqlite.Store, t *intake.Table, a intake.Answers) error {
	all, err := intake.PlanSignUps(e.Ctx, s, t, nil, a)
	if err == nil {
		err = all.RoomsProblem
	}
	if err == nil && c.Rejects != "" {
		err = core.Errorf(core.Invalid, "You cannot use --rejects with emails. Correct the email’s text and import it again.")
	}
	if err != nil {
		return err
	}
	photos, notes, err := c.applyWithPhotos(e, s, t, all)
	if err != nil {
		return err
	}
	for _, note := range notes {
		e.Say("%s", cli.OneLine(note))
	}
	ofRooms := func(field string) bool { return field != intake.AskSender && field != intake.AskGoBack }
	all.People.Asks = slices.DeleteFunc(slices.Clone(all.People.Asks), ofRooms) // they are printed with the rooms
	var said string
	rejected := 0
	report := func(what string, p *intake.Plan) *importAnswer {
		if p == nil {
			return nil
		}
		c.printProblems(e, p)
		said, rejected = said+what+": "+p.Result().String()+"\n", rejected+p.Result().Rejected
		return new(c.answerFor(t, p, p.Result()))
	}
	answer := emailsAnswer{*report("People", all.People), report("Rooms", all.Rooms), report("Offers", all.Offers), photos, notes}
	if !c.DryRun && all.People.New > 0 {
		said += "To draft a reply, run: settlectl thank NAME --for offer\n"
	}
	if c.afterwards != nil {
		if err := c.afterwards(s, all.People, &answer.importAnswer); err != nil {
			return err
		}
	}
	if err := e.Answer(answer, func(out *cli.Paper) { out.Printf("%s", said) }); err != nil || rejected == 0 {
		return err
	}
	return cli.ErrPartial
}

// applyWithPhotos saves the offers, unless this is a dry run. Its notes say what has become of their attachments.
func (c *PeopleCmd) applyWithPhotos(e *cli.Env, s *sqlite.Store, t *intake.Table, all *intake.SignUps) (_ []photoOut, notes []string, _ error) {
	set, err := intake.ReadPhotos(e.Ctx, t, c.paths, c.pasted)
	if err != nil {
		return nil, nil, err
	}
	photos, err := c.choose(e, set)
	if err != nil || c.DryRun {
		return photos, set.Unusable, err
	}
	_, err = set.Import(e.Ctx, s, all, nil)
	return photos, set.Outcome(), err
}
