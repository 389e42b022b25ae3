package ui

import (
	_ "embed" // jobs.txt and words.txt
	"strings"

	"settle.example/settle/marketplace/core"
)

//go:embed jobs.txt
var jobsFile string

// Job is something that a person wants to do, and where they start. Search finds it by the words that people use.
type Job struct {
	Title  string
	Names  []string // other ways to say it
	Routes []string // the job starts at the first that the user can open
	Steps  string   // empty if the page needs no explanation
}

// JobsFor returns the jobs of someone with these roles. Where 2 jobs have one title, they get the first.
func JobsFor(roles core.Roles) (all []Job) {
	listed := map[string]bool{}
	for block := range strings.SplitSeq(withoutComments(jobsFile), "\n\n") {
		title, rest, _ := strings.Cut(block, "\n")
		where, rest, _ := strings.Cut(rest, "\n")
		names, steps, _ := strings.Cut(rest, "\n")
		who, routes, _ := strings.Cut(where, ": ")
		if listed[title] || !isJobFor(roles, who) {
			continue
		}
		listed[title] = true
		all = append(all, Job{Title: title, Names: strings.Split(names, ", "), Routes: strings.Fields(routes), Steps: steps})
	}
	return all
}

func isJobFor(roles core.Roles, who string) bool {
	if roles.Has(core.RoleCoordinator) {
		roles |= core.RoleLead
	}
	wanted, _ := core.ParseRoles(who) // a test checks the file
	return who == "everyone" || roles.Has(wanted)
}

func withoutComments(file string) string {
	var kept strings.Builder
	for line := range strings.Lines(strings.ReplaceAll(file, "\r", "")) {
		if !strings.HasPrefix(line, "#") {
			kept.WriteString(line)
		}
	}
	return strings.TrimSpace(kept.String())
}
