package cli

import (
	"errors"
	"strings"

	"github.com/alecthomas/kong"

	"settle.example/settle/app/setup"
)

// Examples are in the manual page, and in the help of the commands that they start with.
var Examples = []string{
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

type HelpCmd struct {
	Command []string `arg:"" optional:"" help:"The command to explain. Default: list all commands."`
}

// Run prints what --help would.
func (c *HelpCmd) Run(parsed *kong.Context, e *Env) error {
	asked, err := kong.Trace(parsed.Kong, append(c.Command, "--help"))
	if err != nil {
		return err
	}
	e.Command = asked.Selected()
	if asked.Error != nil {
		return UsageError{Err: asked.Error}
	}
	return asked.PrintUsage(false)
}

type VersionCmd struct{}

// Run prints the version.
func (*VersionCmd) Run(e *Env) error {
	return e.Answer(map[string]string{"version": setup.FullVersion()}, func(p *Paper) { p.F("%s\n", setup.FullVersion()) })
}

// PrintHelp adds a command's examples, and puts its own flags first.
func PrintHelp(options kong.HelpOptions, parsed *kong.Context) error {
	for _, flag := range parsed.Model.Flags {
		flag.Group = &kong.Group{Key: "global", Title: "Flags for all commands:"}
	}
	command, heading := parsed.Selected(), "\n\nFor example:\n"
	for _, example := range Examples {
		if command != nil && strings.HasPrefix(example, fullName(command)+" ") {
			command.Detail += heading + "\n\t" + example
			heading = ""
		}
	}
	options.FlagsLast = true
	return kong.DefaultHelpPrinter(options, parsed)
}

// FailToParse reports wrong usage and returns the exit code. If only the command is missing, it lists the choices.
func (e *Env) FailToParse(err error) int {
	wrong, ok := errors.AsType[*kong.ParseError](err)
	if !ok {
		return e.Fail(err)
	}
	parsed := wrong.Context
	e.Command = parsed.Selected()
	if parsed.Error != nil || e.Command != nil && e.Command.Leaf() {
		return e.Fail(UsageError{Err: wrong})
	}
	parsed.Stdout = e.Err
	_ = parsed.PrintUsage(false) // there is nowhere to report this error
	return exitUsage
}

func fullName(command *kong.Node) string {
	if command == nil {
		return "settlectl"
	}
	return "settlectl " + Path(command)
}
