package ui

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestEveryJobIsComplete(t *testing.T) {
	for block := range strings.SplitSeq(withoutComments(jobsFile), "\n\n") {
		lines := strings.Split(block, "\n")
		if len(lines) < 3 {
			t.Fatalf("%q has too few lines", block)
		}
		who, routes, _ := strings.Cut(lines[1], ": ")
		if _, err := core.ParseRoles(who); err != nil && who != "everyone" || routes == "" {
			t.Errorf("%s: cannot read %q", lines[0], lines[1])
		}
		for name := range strings.SplitSeq(lines[2], ", ") {
			if left := strings.Join(searchTerms(name), " "); slices.Contains([]string{"", "no", "guest", "room", "bed"}, left) {
				t.Errorf("%s: %q is only %q without its filler, so it would match too much", lines[0], name, left)
			}
		}
	}
}

func TestEveryLabelThatAJobQuotesExists(t *testing.T) {
	var source strings.Builder
	for _, folder := range []string{"../../app", "../../marketplace/arrivals/catchup"} {
		files := os.DirFS(folder)
		expect.NoError(t, fs.WalkDir(files, ".", func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			text, err := fs.ReadFile(files, path)
			source.Write(text)
			return err
		}))
	}
	labels := regexp.MustCompile(`“(.*?)”`).FindAllStringSubmatch(withoutComments(jobsFile), -1)
	if len(labels) == 0 {
		t.Fatal("found no labels in the jobs")
	}
	for _, quoted := range labels {
		if !strings.Contains(source.String(), `"`+quoted[1]+`"`) {
			t.Errorf("nothing in the window is labelled %s", quoted[0])
		}
	}
}

func titlesFor(roles core.Roles) (titles []string) {
	for _, job := range JobsFor(roles) {
		titles = append(titles, job.Title)
	}
	return titles
}

func TestJobsAreOnlyForTheirRoles(t *testing.T) {
	for title, roles := range map[string][]core.Roles{
		"Pay hosts":                 {core.RoleLead, core.RoleCoordinator},
		"Change someone’s roles":    {core.RoleRegistrar, core.RoleCoordinator},
		"Read concerns sent to you": {core.RoleGuardian},
		"Block nights in your room": {core.RoleHost},
		"Stop helping someone":      {core.RoleVolunteer},
	} {
		for role := core.RoleHost; role <= core.RoleGuardian; role <<= 1 {
			expect.Equal(t, slices.Contains(titlesFor(role), title), slices.Contains(roles, role), title, role)
		}
	}
	titles := titlesFor(core.RoleHost | core.RoleCoordinator | core.RoleRegistrar)
	slices.Sort(titles)
	expect.Equal(t, len(slices.Compact(slices.Clone(titles))), len(titles), "someone with several roles gets each job once")
}
