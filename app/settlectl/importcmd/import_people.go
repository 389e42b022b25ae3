package importcmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/imports/intake"
)

// printChanges prints an import's changes and possible duplicates.
func printChanges(e *cli.Env, p *intake.Plan) {
	for i, c := range p.Changes {
		if i == maxPrinted {
			e.Say("There are %d more changes.", len(p.Changes)-maxPrinted)
			break
		}
		e.Say("Line %d: %s", c.Line, cli.Line(c.String()))
	}
	for i, a := range p.Alike {
		if i == maxPrinted {
			e.Say("There are %d more possible duplicates.", len(p.Alike)-maxPrinted)
			break
		}
		e.Say("Line %d: %s%s", a.Line, cli.Line(a.String()), joining(a))
	}
}

// joining returns the command line that merges two duplicates, once both are stored.
func joining(a intake.Alike) string {
	if a.Arrival.IsZero() {
		return ""
	}
	return " To merge them, run: settlectl arrival " + cli.Short(a.Arrival) + " --same-as " + cli.Short(a.Known.Arrival)
}
