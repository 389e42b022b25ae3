package main

import (
	"strings"

	"github.com/alecthomas/kong"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/setup"
)

// examples are in the manual page, and in the help of the commands that they start with.
var examples = []string{
	`settlectl found --system "Surrey Heartlands" --org RA2 --person "Ada Price" --rehearsal`,
	`settlectl import rooms rooms.csv --unavailable busy.csv --rejects rejects.csv`,
	`settlectl import arrivals arrivals.xlsx --dry-run`,
	`settlectl search rooms --arrive 2027-12-07 --leave 2028-01-04 --near "Royal Surrey" --with wifi,desk`,
	`settlectl book request --room 1a2b3c --arrival 4d5e6f --arrive 2027-12-07 --leave 2028-01-04`,
	`settlectl place --within 10 --dry-run`,
	`settlectl owed --month 2027-01 --out rent.xlsx`,
	`settlectl bundle export /media/stick/here.bundle --since /media/stick/there.bundle`,
	`settlectl report nights --by month,host_org --format pdf --out nights.pdf`,
}

type helpCmd struct {
	Command []string `arg:"" optional:"" help:"The command to explain. Default: list all commands."`
}

// Run prints what --help would.
func (c *helpCmd) Run(parsed *kong.Context, e *cli.Env) error {
	asked, err := kong.Trace(parsed.Kong, append(c.Command, "--help"))
	if err != nil {
		return err
	}
	e.Command = asked.Selected()
	if asked.Error != nil {
		return cli.UsageError{Err: asked.Error}
	}
	return asked.PrintUsage(false)
}

type versionCmd struct{}

// Run prints the version.
func (*versionCmd) Run(e *cli.Env) error {
	return e.Answer(map[string]string{"version": setup.FullVersion()}, func(p *cli.Paper) { p.Printf("%s\n", setup.FullVersion()) })
}

// printHelp adds a command's examples, and puts its own flags first.
func printHelp(options kong.HelpOptions, parsed *kong.Context) error {
	for _, flag := range parsed.Model.Flags {
		flag.Group = &kong.Group{Key: "global", Title: "Flags for all commands:"}
	}
	command, heading := parsed.Selected(), "\n\nFor example:\n"
	for _, example := range examples {
		if command != nil && strings.HasPrefix(example, cli.FullName(command)+" ") {
			command.Detail += heading + "\n\t" + example
			heading = ""
		}
	}
	options.FlagsLast = true
	return kong.DefaultHelpPrinter(options, parsed)
}
