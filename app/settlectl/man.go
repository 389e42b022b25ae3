package main

import (
	"strings"

	"github.com/alecthomas/kong"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/setup"
)

// manCmd prints the manual page.
type manCmd struct{}

// Run prints it in the man macros of roff.
func (c *manCmd) Run(e *cli.Env) error {
	p := &cli.Paper{W: e.Out}
	p.Printf(".TH SETTLECTL 1 \"\" \"Settle %s\" \"Settle\"\n", setup.Version)
	writeSection(p, "NAME", "settlectl \\- command line tool to find rooms and volunteer help for colleagues from overseas")
	writeSection(p, "SYNOPSIS", ".B settlectl\n[\\fIflags\\fR] \\fIcommand\\fR")
	writeSection(p, "DESCRIPTION", roff(description)+"\n"+roff(manDescription))
	p.Printf(".SH FLAGS\n")
	writeFlags(p, e.Model.Flags)
	for _, g := range groups {
		p.Printf(".SH %s\n", strings.ToUpper(roff(g.Title)))
		for _, n := range e.Model.Children {
			if n.Group != nil && n.Group.Key == g.Key && !n.Hidden {
				writeCommand(p, n)
			}
		}
	}
	for _, s := range manSections {
		writeSection(p, s[0], s[1])
	}
	return p.Err
}

const manDescription = "settlectl uses the same data folder as the desktop app, and you can run both at the same time. " +
	"Results are printed to standard output as a table, or as a single JSON value with --json. " +
	"Messages are printed to standard error."

// manSections follow the commands.
var manSections = [][2]string{
	{"IDS", "Every room, arrival, booking, offer and match has an ID, which is shown in lists. " +
		"You can shorten an ID to its first 6 or more characters, if no other ID starts the same way."},
	{"JSON", "Field names are in snake_case. An ID field is named after the type of record, such as room. " +
		"Dates are YYYY\\-MM\\-DD, times are RFC 3339 in UTC, and money is in whole pence. " +
		"Figures that are withheld appear as null."},
	{"EXIT STATUS", ".IP 0 4\nThe command was successful.\n.IP 1 4\nThe command failed, for example because of a disk " +
		"problem, file permissions or damaged data.\n.IP 2 4\nThe command was entered incorrectly, or refers to something " +
		"that does not exist.\n.IP 3 4\nA rule prevented the action. For example, the rent is over the cap, the room is " +
		"unavailable or you do not have permission.\n.IP 4 4\nThe command was partly successful, such as an import with " +
		"rejected rows."},
	{"ENVIRONMENT", ".IP SETTLE_PASSPHRASE_FILE 4\nA file whose first line is the passphrase for the data folder. " +
		"If this is not set, you are asked for the passphrase in the terminal.\n.IP SETTLE_KEYRING 4\nSet this to off to " +
		"keep the key out of the computer's password store, for example on a server or in a script."},
	{"FILES", ".IP \"Linux\" 10\n$XDG_DATA_HOME/settle, or ~/.local/share/settle if that variable is not set\n.IP \"macOS\" " +
		"10\n~/Library/Application Support/Settle\n.IP \"Windows\" 10\n%LocalAppData%\\eSettle"},
	{"EXAMPLES", ".nf\n" + roff(strings.Join(examples, "\n")) + "\n.fi"},
}

func writeFlags(p *cli.Paper, flags []*kong.Flag) {
	for _, f := range flags {
		if f.Hidden {
			continue
		}
		value := ""
		if !f.IsBool() {
			value = " \\fI" + roff(f.FormatPlaceHolder()) + "\\fR"
		}
		p.Printf(".TP\n\\fB\\-\\-%s\\fR%s\n%s\n", roff(f.Name), value, roff(f.Help))
	}
}

// writeCommand writes a command with its arguments and flags, or its subcommands.
func writeCommand(p *cli.Paper, n *kong.Node) {
	var leaves []*kong.Node
	if leaves = n.Leaves(true); len(leaves) == 0 {
		leaves = []*kong.Node{n}
	}
	for _, leaf := range leaves {
		arguments := ""
		for _, a := range leaf.Positional {
			arguments += " \\fI" + roff(strings.ToUpper(a.Name)) + "\\fR"
		}
		p.Printf(".SS settlectl %s%s\n%s\n", roff(cli.CommandPath(leaf)), arguments, roff(leaf.Help))
		writeFlags(p, leaf.Flags)
	}
}

// roff escapes a text for roff.
func roff(s string) string {
	s = strings.NewReplacer(`\`, `\e`, "-", `\-`).Replace(s)
	if strings.HasPrefix(s, ".") || strings.HasPrefix(s, "'") {
		s = `\&` + s
	}
	return s
}

func writeSection(p *cli.Paper, name, text string) { p.Printf(".SH %s\n%s\n", name, text) }
