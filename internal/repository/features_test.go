package repository_test

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

var (
	treeBlock    = regexp.MustCompile("(?s)```\n([a-z/]+/\\s.*?)```")
	treeLine     = regexp.MustCompile(`(?m)^( *)(\S+)/(?: |$)`)
	linkTarget   = regexp.MustCompile(`\]\([^)]*\)|https?://\S+`)
	pathLike     = regexp.MustCompile(`[\w./*-]*\w`)
	testName     = regexp.MustCompile(`\b(?:Test|Benchmark|Fuzz)[A-Z]\w*`)
	testFunction = regexp.MustCompile(`(?m)^func (` + testName.String() + `)\(`)
)

// treeFolders returns the folders in the READMEs' trees, from the top of the repository.
func treeFolders(t *testing.T) (all []string) {
	t.Helper()
	pages := markdownPages(t)
	for _, name := range []string{"app/README.md", "internal/README.md", "marketplace/README.md"} {
		for _, tree := range treeBlock.FindAllStringSubmatch(pages[name], -1) {
			var parents []string
			for _, line := range treeLine.FindAllStringSubmatch(tree[1], -1) {
				depth := len(line[1]) / 2
				expect.AtLeast(t, len(parents), depth, name, line[0])
				parents = append(parents[:depth], line[2])
				all = append(all, path.Join(parents...))
			}
		}
	}
	return all
}

func TestTheTreesOnlyNameWhatExists(t *testing.T) {
	folders := treeFolders(t)
	expect.AtLeast(t, len(folders), 100)
	for _, folder := range folders {
		if _, err := os.Stat(path.Join(top, folder)); err != nil {
			t.Errorf("a README's tree has %s, which does not exist", folder)
		}
	}
}

func TestEveryPackageIsInATree(t *testing.T) {
	folders := treeFolders(t)
	walkRepository(t, func(name string, _ fs.DirEntry) {
		folder := path.Dir(name)
		first, _, _ := strings.Cut(name, "/")
		if path.Ext(name) != ".go" || strings.Contains(name, "/testdata/") || slices.Contains(folders, folder) {
			return
		}
		if first == "app" || first == "internal" || first == "marketplace" {
			t.Errorf("add %s to the tree in %s/README.md", folder, first)
			folders = append(folders, folder)
		}
	})
}

// currentPages leaves out the changelog, which describes earlier versions, and links, which have their own test.
func currentPages(t *testing.T) map[string]string {
	t.Helper()
	pages := markdownPages(t)
	delete(pages, "CHANGELOG.md")
	for name, text := range pages {
		pages[name] = linkTarget.ReplaceAllString(text, "]")
	}
	return pages
}

// A page may leave out the start of a path, as in "sqlite/do.go". Capitals mark a placeholder, as in "NAME_test.go".
func TestPagesOnlyNamePathsThatExist(t *testing.T) {
	endings, folders, found := map[string]bool{}, map[string]bool{}, 0
	walkRepository(t, func(name string, entry fs.DirEntry) {
		if entry.IsDir() && !strings.Contains(name, "/testdata/") {
			folders[entry.Name()] = true
		}
		for more := true; more; _, name, more = strings.Cut(name, "/") {
			endings[name] = true
		}
	})
	exists := func(pattern string) bool {
		return endings[pattern] || slices.ContainsFunc(slices.Collect(maps.Keys(endings)), func(name string) bool {
			matched, _ := path.Match(pattern, name) // a bad pattern matches nothing
			return matched
		})
	}
	for page, text := range currentPages(t) {
		for _, word := range pathLike.FindAllString(text, -1) {
			name := path.Clean(word)
			if strings.HasPrefix(name, "../") {
				name = path.Join(path.Dir(page), name)
			}
			first, _, hasFolder := strings.Cut(name, "/")
			if isPath := path.Ext(name) == ".go" || hasFolder && folders[first]; !isPath || name != strings.ToLower(name) {
				continue
			}
			found++
			if !exists(name) {
				t.Errorf("%s names %s, which does not exist", page, word)
			}
		}
	}
	expect.AtLeast(t, found, 200)
}

// A page may give only the start of a name, as -run allows.
func TestPagesOnlyNameTestsThatExist(t *testing.T) {
	var tests []string
	walkRepository(t, func(name string, _ fs.DirEntry) {
		if !strings.HasSuffix(name, "_test.go") {
			return
		}
		source, err := os.ReadFile(path.Join(top, name))
		expect.NoError(t, err)
		for _, match := range testFunction.FindAllSubmatch(source, -1) {
			tests = append(tests, string(match[1]))
		}
	})
	found := 0
	for page, text := range currentPages(t) {
		for _, name := range testName.FindAllString(text, -1) {
			found++
			if !slices.ContainsFunc(tests, func(test string) bool { return strings.HasPrefix(test, name) }) {
				t.Errorf("%s names %s, which does not exist", page, name)
			}
		}
	}
	expect.AtLeast(t, found, 20)
}
