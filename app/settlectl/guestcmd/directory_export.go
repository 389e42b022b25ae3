package guestcmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/sqlite"
)

type directoryExportCmd struct {
	File string `arg:"" type:"path" help:"The CSV or XLSX file to create."`
	cli.OwnerFlag
}

// Run writes the file.
func (c *directoryExportCmd) Run(e *cli.Env) error {
	return c.WithDirectory(e, func(_ *sqlite.Store, d *directory.Directory) error {
		own := d.Own()
		if err := e.WriteFile(c.File, intake.DirectoryAs(c.File, own)); err != nil {
			return err
		}
		return e.Answer(map[string]any{"file": c.File, "rows": len(own)}, func(p *cli.Paper) {
			p.Printf("Saved %s to %s.\n", plural.Count(len(own), "entry", "entries"), cli.OneLine(c.File))
		})
	})
}
