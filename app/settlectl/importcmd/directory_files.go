package importcmd

import (
	"maps"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/settlectl/guestcmd"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/sqlite"
)

// ImportDirectoryCmd imports entries of the directory.
type ImportDirectoryCmd struct {
	importFlags
	guestcmd.OwnerFlag
}

// Run imports them.
func (c *ImportDirectoryCmd) Run(e *cli.Env) error {
	if c.Source != "" {
		e.Say("You do not need --source for the directory, so Settle has ignored it. Entries are matched by their ID or name.")
	}
	c.prepare = func(l *intake.List) error {
		l.Answers.All = map[string]string{intake.Directory.OrgField: c.Org}
		maps.Copy(l.Answers.All, c.All)
		return nil
	}
	return c.run(e, intake.Directory)
}

type directoryExportCmd struct {
	File string `arg:"" type:"path" help:"The CSV or XLSX file to create."`
	guestcmd.OwnerFlag
}

// Run writes the file.
func (c *directoryExportCmd) Run(e *cli.Env) error {
	return c.WithDirectory(e, func(_ *sqlite.Store, d *directory.Directory) error {
		own := d.Own()
		if err := e.WriteFile(c.File, intake.DirectoryAs(c.File, own)); err != nil {
			return err
		}
		return e.Answer(map[string]any{"file": c.File, "rows": len(own)}, func(p *cli.Paper) {
			p.F("Saved %s to %s.\n", plural.Count(len(own), "entry", "entries"), cli.Line(c.File))
		})
	})
}
