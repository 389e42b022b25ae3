package repository_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

var (
	markdownLink    = regexp.MustCompile(`\]\(([^):\s]+)\)`) // web addresses have a colon
	markdownHeading = regexp.MustCompile(`(?m)^#+ (.*)`)
	notInAnchor     = regexp.MustCompile(`[^\w -]`)
)

// walkRepository visits every file and folder, apart from hidden folders and what a build writes.
func walkRepository(t *testing.T, visit func(name string, entry fs.DirEntry)) {
	t.Helper()
	expect.NoError(t, fs.WalkDir(os.DirFS(top), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if entry.IsDir() && (name[0] == '.' || name == "bin" || name == "dist") {
			return fs.SkipDir
		}
		visit(name, entry)
		return nil
	}))
}

// markdownPages returns the text of every page in the repository, by path.
func markdownPages(t *testing.T) map[string]string {
	t.Helper()
	pages := map[string]string{}
	walkRepository(t, func(name string, _ fs.DirEntry) {
		if path.Ext(name) == ".md" {
			text, err := os.ReadFile(path.Join(top, name))
			expect.NoError(t, err)
			pages[name] = string(text)
		}
	})
	return pages
}

func hasAnchor(page, anchor string) bool {
	return slices.ContainsFunc(markdownHeading.FindAllStringSubmatch(page, -1), func(heading []string) bool {
		return strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(heading[1]), ""), " ", "-") == anchor
	})
}

func TestLinksWorkAndPicturesAreShown(t *testing.T) {
	pages, linked := markdownPages(t), map[string]bool{}
	for name, text := range pages {
		for _, link := range markdownLink.FindAllStringSubmatch(text, -1) {
			file, anchor, _ := strings.Cut(link[1], "#")
			target := name
			if file != "" {
				target = path.Join(path.Dir(name), file)
			}
			linked[target] = true
			if _, err := os.Stat(path.Join(top, target)); err != nil || anchor != "" && !hasAnchor(pages[target], anchor) {
				t.Errorf("%s links to %s, which does not exist", name, link[1])
			}
		}
	}
	pictures, err := os.ReadDir(path.Join(top, "docs/screens"))
	expect.NoError(t, err)
	for _, picture := range pictures {
		if name := "docs/screens/" + picture.Name(); !linked[name] {
			t.Errorf("no page shows %s, so delete it", name)
		}
	}
}

func TestTheDocsStayShort(t *testing.T) {
	const mostInPage, mostInAll = 2500, 41000
	total := 0
	for name, text := range markdownPages(t) {
		if !strings.HasPrefix(name, "docs/") {
			continue
		}
		words := len(strings.Fields(text))
		total += words
		if words > mostInPage {
			t.Errorf("%s has %d words, and may have %d", name, words, mostInPage)
		}
	}
	if total > mostInAll {
		t.Errorf("the docs have %d words, and may have %d", total, mostInAll)
	}
}
