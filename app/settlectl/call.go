package main

import (
	"errors"
	"os"
	"reflect"
	"strings"

	"github.com/alecthomas/kong"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/settlectl/guestcmd"
	"settle.example/settle/app/setup"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/safety"
)

// parser returns the parser of the grammar into c.
func parser(c *grammar, e *cli.Env, args []string) (*kong.Kong, error) {
	options := append([]kong.Option{
		kong.Name("settlectl"), kong.Description(description),
		kong.Vars{"version": setup.FullVersion(), "reasons": cli.ReasonsHelp(), "kinds": cli.KindsHelp(), "helps": strings.Join(arrivals.HelpKinds, ", ")},
		kong.Vars{"checks": strings.Join(safety.AllChecks.Codes(), ", ")},
		kong.Writers(e.Out, e.Err), kong.Help(printHelp),
		kong.ConfigureHelp(kong.HelpOptions{Compact: true, NoExpandSubcommands: true, WrapUpperBound: 100}), kong.ExplicitGroups(groups), kong.Exit(os.Exit),
	}, e.Mappers()...)
	return kong.New(c, append(options, kong.IgnoreFields(otherCommands(args)...))...)
}

// otherCommands returns a pattern for the commands that a call does not name: building the whole grammar takes longer
// than most commands. It returns none if the command is unclear, or prints the grammar.
func otherCommands(args []string) []string {
	name := ""
	for i := 0; i < len(args) && name == ""; i++ {
		switch flag, _, joined := strings.Cut(args[i], "="); flag {
		case "--json":
		case "--data", "--now":
			if !joined {
				i++
			}
		default:
			name = args[i]
		}
	}
	var others []string
	found := false
	for f := range reflect.TypeFor[grammar]().Fields() {
		switch group := f.Tag.Get("group"); {
		case group == "":
		case group != "shell" && strings.ToLower(f.Name) == name:
			found = true
		default:
			others = append(others, f.Name)
		}
	}
	if !found {
		return nil
	}
	return []string{`^grammar\.(` + strings.Join(others, "|") + `)$`}
}

// call parses the arguments, does what they say and returns the exit code.
func call(e *cli.Env, args []string) int {
	var c grammar
	k, err := parser(&c, e, args)
	if err != nil {
		return e.Fail(err)
	}
	e.Now = e.NowIn(args)
	parsed, err := k.Parse(guestcmd.RewriteHelpFlag(args))
	if err != nil {
		return e.FailToParse(err)
	}
	e.Command = parsed.Selected()
	e.JSON, e.Now, e.Model = c.JSON, c.Now, k.Model
	if c.Data != nil {
		// An empty name comes from an unset variable. It must not mean the working directory.
		if *c.Data == "" {
			return e.Fail(cli.UsageError{Err: errors.New("enter a folder after --data")})
		}
		e.Dir = kong.ExpandPath(*c.Data)
	}
	if err = e.ResolveOrganisations(parsed); err == nil {
		err = parsed.Run(e)
	}
	return e.Fail(errors.Join(err, e.CloseStore()))
}
