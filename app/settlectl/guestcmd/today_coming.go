package guestcmd

import (
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/today"
)

// comingOut is a guest or pickup that the user has agreed to.
type comingOut struct {
	taskOut
	Close   bool     `json:"today_or_tomorrow"`
	Changes []string `json:"changes"`
}

func comingsOut(all []today.Coming) []comingOut {
	out := []comingOut{}
	for _, c := range all {
		out = append(out, comingOut{tasksOut([]command.Task{c.Task})[0], c.Close, cli.OrEmpty(c.Changes)})
	}
	return out
}

// comingBeyond returns the plans that are not among some tasks.
func comingBeyond(a *today.Agenda, shown []command.Task) (all []today.Coming) {
	return slices.DeleteFunc(slices.Clone(a.Coming), func(c today.Coming) bool { return slices.ContainsFunc(shown, c.Is) })
}

func showComing(p *cli.Paper, all []today.Coming, later int) {
	for _, c := range all {
		p.Printf("%s\n", cli.OneLine(c.Title))
		for _, change := range c.Changes {
			p.Printf("    %s\n", cli.OneLine(change))
		}
		for _, l := range c.Lines {
			p.Printf("    %s: %s\n", l.Label, cli.OneLine(l.Value))
		}
	}
	if later > 0 {
		p.Printf("%s: %s\n", plural.Count(later, "later arrangement", "later arrangements"), cli.ShellLine("today --all"))
	}
}
