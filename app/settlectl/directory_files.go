package main

import (
	"maps"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/sqlite"
)

// importDirectoryCmd imports entries of the directory.
type importDirectoryCmd struct {
	importFlags
	ownerFlag
}

// Run imports them.
func (c *importDirectoryCmd) Run(e *env) error {
	if c.Source != "" {
		e.say("You do not need --source for the directory, so Settle has ignored it. Entries are matched by their ID or name.")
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
	ownerFlag
}

// Run writes the file.
func (c *directoryExportCmd) Run(e *env) error {
	return c.withDirectory(e, func(_ *sqlite.Store, d *directory.Directory) error {
		own := d.Own()
		if err := e.writeFile(c.File, intake.DirectoryAs(c.File, own)); err != nil {
			return err
		}
		return e.answer(map[string]any{"file": c.File, "rows": len(own)}, func(p *paper) {
			p.f("Saved %s to %s.\n", plural.Count(len(own), "entry", "entries"), line(c.File))
		})
	})
}
