package importcmd

import (
	"maps"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/imports/intake"
)

// DirectoryCmd imports entries of the directory.
type DirectoryCmd struct {
	importFlags
	cli.OwnerFlag
}

// Run imports them.
func (c *DirectoryCmd) Run(e *cli.Env) error {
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
