package repository_test

import (
	"fmt"
	"go/parser"
	"slices"
	"strings"
	"testing"
)

// A rule forbids arrows between packages and says why. Patterns are those of
// matches.
type rule struct {
	from   []string // the packages bound by it
	except []string // and those of them that are not
	only   []string // what they may import themselves; empty means anything
	never  []string // what they may not reach, by whatever way
	direct []string // what they may not import themselves
	tests  bool     // their tests are bound by direct as well
	why    string
}

const (
	fyne       = "fyne.io/..."
	fyneApp    = "fyne.io/fyne/v2/app"
	sqlite     = "github.com/mattn/go-sqlite3"
	memberlist = "github.com/hashicorp/memberlist"
	written    = "~/internal/written"
	plural     = "~/internal/plural"
	measure    = "~/internal/measure"
	store      = "~/marketplace/sqlite/..."
	speakup    = "~/marketplace/speakup"
	letterrows = "~/marketplace/speakup/letterrows"
)

// floors are the packages of the basic rules. Each imports only earlier ones.
var floors = []string{
	"core", "command", "members", "rooms", "guests", "privacy/neverkept", "volunteers", "bookings", "nights", "arrivals", "amend",
	"imports", "duty", "query",
}

func floorRules() (all []rule) {
	below := []string{"std", "~/assets", "~/internal/..."}
	for _, name := range floors {
		floor := "~/marketplace/" + name
		all = append(all, rule{
			from: []string{floor}, only: slices.Clone(below),
			why: "the basic rules import no library, and only earlier ones of: " + strings.Join(floors, ", ") +
				". Put what needs more in a sub-package",
		})
		below = append(below, floor)
	}
	return all
}

var rules = append(floorRules(), []rule{
	{
		from: []string{"~"}, only: []string{"std", "fyne.io/...", "github.com/go-gl/glfw/...", "~/app"},
		why: "main.go only opens the door: what is behind it is wired in app, where tests reach it; GLFW gives Orca its keys",
	},
	{
		from: []string{"~/..."}, except: []string{"~"}, tests: true,
		direct: []string{fyneApp, "github.com/go-gl/..."},
		why:    "only main.go may bring OpenGL in, so that every test builds and runs without it",
	},
	{
		from: []string{"~/marketplace/core"}, only: []string{"std", plural},
		why: "every version must fold the same entries alike, whatever its libraries and reference data",
	},
	{
		from: []string{written, plural, measure}, only: []string{"std", measure},
		why: "what people write is read alike in files, fields, flags and searches, so the package for it must be light enough for all of them",
	},
	{
		from: []string{"~/marketplace/..."}, except: []string{store},
		never: []string{"~/sync/...", "~/app/...", store, "database/sql/...", sqlite, fyne},
		why:   "the market decides what is true; how that is stored, sent and shown is decided elsewhere",
	},
	{
		from: []string{store},
		only: []string{
			"std", "~/internal/...", "~/assets", "~/marketplace/...", "~/sync/oplog", "~/sync/identity", "~/sync/excerpt",
			sqlite, "golang.org/x/sys/...", "golang.org/x/image/...", "golang.org/x/text/...", "github.com/klauspost/compress/...", "github.com/gofrs/flock",
		},
		why: "the store keeps the log and its projections, signs and seals what it writes: it knows the market with its reference data, the log's bytes and the keys, no window and no network",
	},
	{
		from: []string{"~/..."}, except: []string{store}, direct: []string{"database/sql/...", sqlite},
		why: "one package talks to the database, so that one place answers for durability",
	},
	{
		from: []string{"~/sync/..."}, never: []string{"~/marketplace/...", "~/app/...", "~/assets/...", "database/sql/...", sqlite, fyne},
		why: "replication carries entries without understanding them: it must work for kinds that are not thought of yet",
	},
	{
		from: []string{"~/sync/oplog"}, never: []string{"~/sync/identity", "~/sync/replica", "~/sync/gossip", "~/sync/simnet"}, direct: []string{"net/...", "os/..."},
		why: "the log is pure: bytes in, bytes out, so that its vectors prove it on any machine",
	},
	{
		from: []string{"~/sync/identity"}, never: []string{"~/sync/replica", "~/sync/gossip", "~/sync/simnet"}, direct: []string{"net/..."},
		why: "keys and seals are the ground that replication stands on, not the other way round",
	},
	{
		from: []string{"~/sync/replica"}, never: []string{"~/sync/gossip", "~/sync/simnet", memberlist}, direct: []string{"net/...", "os/..."},
		why: "the engine is a state machine: with network, disk and clock outside, a failure replays byte for byte",
	},
	{
		from: []string{"~/..."}, except: []string{"~/sync/gossip"}, direct: []string{memberlist},
		why: "gossip only hints; behind one package it can be changed without touching what is true",
	},
	{
		from: []string{"~/app/screen/...", "~/app/ui/..."}, except: []string{"~/app/ui/uitest/smallscheme"},
		never: []string{store, "~/sync/...", "database/sql/...", sqlite, memberlist}, direct: []string{"net", "net/http/...", "os/exec"},
		why: "a screen asks through the small interface it declares: it never waits for a query or a network of its own",
	},
	{
		from: []string{"~/app/xwidget/..."}, never: []string{"~/marketplace/...", "~/sync/...", "~/app/ui/...", "~/app/screen/...", "~/assets/..."},
		why: "a widget shows what it is given: without domain types it can be used and tested anywhere",
	},
	{
		from: []string{"~/app/desktop/access/..."}, never: []string{fyne, "~/marketplace/..."}, direct: []string{"log/..."},
		why: "screen readers get only the description of the window, which has personal details and must not be logged",
	},
	{
		from: []string{"~/app/look/..."}, never: []string{"~/marketplace/...", "~/sync/...", "~/app/ui/...", "~/app/xwidget/..."},
		why: "the theme lies under every widget",
	},
	{
		from: []string{"~/app/settlectl/..."}, never: []string{fyne, "github.com/go-gl/...", "~/app/ui/...", "~/app/xwidget/...", "~/app/look/..."},
		why: "settlectl runs on servers that have no display and no OpenGL",
	},
	{
		from: []string{speakup}, only: []string{"std", plural, "~/marketplace/core", "~/marketplace/command", "~/marketplace/members", letterrows}, direct: []string{"log/...", "os/...", "net/..."},
		why: "a concern leaves its package only on a screen or in a sealed letter: never in a report, a notice, a file or a log",
	},
	{
		from: []string{"~/..."}, direct: []string{speakup},
		except: []string{"~/app", "~/app/settlectl/safetycmd", "~/app/settlectl/admincmd", "~/app/demo", "~/app/screen/concerns", "~/marketplace/sqlite"},
		why:    "no task, report or notice may mention or count concerns; an always-on computer only writes cover for them, and the store only asks which letters must outlast their expiry",
	},
	{
		from: []string{"~/..."}, except: []string{speakup, "~/marketplace/sqlite"}, direct: []string{letterrows},
		why: "only package speakup may ask the store to open concerns",
	},
	{
		from: []string{"~/marketplace/notice", "~/app/mail"}, never: []string{speakup, letterrows},
		why: "an email leaves the system, so nothing that writes or sends one may reach a concern",
	},
	{
		from: []string{"~/internal/..."}, never: []string{"~/app/...", "~/marketplace/...", "~/sync/...", "~/assets/..."},
		why: "small helpers lie under everything else, so anything may use them; what needs the rules goes with its feature",
	},
	{
		from: []string{"~/app/ui/..."}, never: []string{"~/app/screen/..."},
		why: "the shell and the shared forms serve every screen, so they know none",
	},
	{
		from: []string{"~/assets/..."}, only: []string{"std", "~/assets/...", written, plural, measure},
		why: "reference data is for everyone, so it depends on no one",
	},
}...)

// TestArrows walks the real graph.
func TestArrows(t *testing.T) {
	for _, broken := range violations(load(t), rules) {
		t.Error(broken)
	}
}

// violations lists every forbidden arrow in g, each with its reason.
func violations(g graph, rules []rule) []string {
	var found []string
	for _, p := range g.ours() {
		for _, r := range rules {
			if !matchesAny(r.from, p.ImportPath) || matchesAny(r.except, p.ImportPath) {
				continue
			}
			for _, arrow := range r.broken(g, p) {
				found = append(found, fmt.Sprintf("%s\n\tis forbidden: %s", arrow, r.why))
			}
		}
		for _, dep := range p.Imports {
			if a, b := screen(p.ImportPath), screen(dep); a != "" && b != "" && a != b {
				found = append(found, arrows([]string{p.ImportPath, dep})+
					"\n\tis forbidden: screens meet in the shell, by a Route, and never know one another")
			}
		}
	}
	return found
}

// broken returns the arrows of p that r forbids.
func (r rule) broken(g graph, p *listed) []string {
	var found []string
	if steps := g.chain(p.ImportPath, func(dep string) bool { return matchesAny(r.never, dep) }); steps != nil {
		found = append(found, arrows(steps))
	}
	imports := p.Imports
	if r.tests {
		imports = slices.Concat(p.Imports, p.TestImports, p.XTestImports)
	}
	for _, dep := range imports {
		barred := matchesAny(r.direct, dep) || len(r.only) > 0 && dep != "C" && !matchesAny(r.only, dep)
		if barred {
			found = append(found, arrows([]string{p.ImportPath, dep}))
		}
	}
	return found
}

// screen names the screen that a package belongs to, or "" for none.
func screen(path string) string {
	rest, ok := strings.CutPrefix(path, module+"/app/screen/")
	if !ok {
		return ""
	}
	name, _, _ := strings.Cut(rest, "/")
	return name
}

func TestAFeatureHasOneFolder(t *testing.T) {
	for _, p := range load(t).ours() {
		path := short(p.ImportPath)
		if path == "marketplace" || strings.Contains(path+"/", "/internal/") {
			t.Errorf("move %s into the folder of its feature", path)
		}
	}
}

// mostRecompiled is how many other packages one package's tests may make Go compile again.
const mostRecompiled = 4

// A test inside a package makes a second version of it. Go then compiles every package between that version and the
// tests again, which for a basic rule is the store and most of the marketplace.
func TestNoTestRecompilesMuchOfSettle(t *testing.T) {
	g := load(t)
	for _, p := range g.ours() {
		if len(p.TestGoFiles) == 0 {
			continue
		}
		again := g.between(p.XTestImports, p.ImportPath)
		if len(again) > mostRecompiled {
			t.Errorf("move %s to package %s_test, and test what is public: a test inside %s makes Go compile these again: %s",
				strings.Join(p.TestGoFiles, ", "), p.Name, short(p.ImportPath), strings.Join(again, ", "))
		}
	}
}

// TestArrowsAreSeen gives the rules a small tree with one forbidden arrow
// each, so that a rule that has gone blind is noticed.
func TestArrowsAreSeen(t *testing.T) {
	cases := []struct {
		name string
		tree map[string][]string
		want string // "" means that nothing is forbidden
	}{
		{"a sound tree", map[string][]string{
			"~": {"~/app", fyneApp}, "~/app": {"~/marketplace/sqlite", "~/app/screen/home"},
			"~/app/screen/home": {"~/marketplace/rooms", "~/app/xwidget"}, "~/marketplace/sqlite": {"~/marketplace/rooms", "~/sync/oplog", sqlite, "database/sql"},
			"~/marketplace/rooms": {"time"}, "~/app/xwidget": {"~/app/look", "fyne.io/fyne/v2"},
		}, ""},
		{"the domain uses a library", map[string][]string{"~/marketplace/rooms": {"golang.org/x/text/language"}}, "marketplace/rooms → golang.org/x/text/language"},
		{"the domain reaches SQL through another", map[string][]string{
			"~/marketplace/report": {"~/marketplace/x"}, "~/marketplace/x": {"example.org/orm"}, "example.org/orm": {"database/sql"},
		}, "marketplace/report → marketplace/x → example.org/orm → database/sql"},
		{"replication knows the market", map[string][]string{"~/sync/replica": {"~/marketplace/rooms"}}, "sync/replica → marketplace/rooms"},
		{"the log opens a connection", map[string][]string{"~/sync/oplog": {"net"}}, "sync/oplog → net"},
		{"the engine opens a connection", map[string][]string{"~/sync/replica": {"net/http"}}, "sync/replica → net/http"},
		{"a screen asks the database", map[string][]string{"~/app/screen/find": {"~/marketplace/sqlite"}}, "app/screen/find → marketplace/sqlite"},
		{"a screen knows another", map[string][]string{"~/app/screen/find": {"~/app/screen/home"}}, "app/screen/find → app/screen/home"},
		{"a widget reads a date", map[string][]string{"~/app/xwidget": {"~/internal/written"}, "~/assets": {"~/internal/written"}, "~/marketplace/rooms": {"~/internal/written"}}, ""},
		{"what people write needs a library", map[string][]string{"~/internal/written": {"golang.org/x/text/cases"}}, "internal/written → golang.org/x/text/cases"},
		{"a widget knows a room", map[string][]string{"~/app/xwidget": {"~/marketplace/rooms"}}, "app/xwidget → marketplace/rooms"},
		{"OpenGL outside main.go", map[string][]string{"~/app": {fyneApp}}, "app → fyne.io/fyne/v2/app"},
		{"a window in settlectl", map[string][]string{"~/app/settlectl": {"~/app"}, "~/app": {"fyne.io/fyne/v2"}}, "app/settlectl → app → fyne.io/fyne/v2"},
		{"main.go skips app", map[string][]string{"~": {"~/marketplace/sqlite"}}, "main.go → marketplace/sqlite"},
		{"gossip in two places", map[string][]string{"~/app": {memberlist}}, "app → github.com/hashicorp/memberlist"},
		{"the store knows a window", map[string][]string{"~/marketplace/sqlite": {"fyne.io/fyne/v2"}}, "marketplace/sqlite → fyne.io/fyne/v2"},
		{"reference data knows the market", map[string][]string{"~/assets": {"~/marketplace/rooms"}}, "assets → marketplace/rooms"},
		{"the theme knows a widget", map[string][]string{"~/app/look": {"~/app/xwidget"}}, "app/look → app/xwidget"},
		{"a report counts concerns", map[string][]string{"~/marketplace/report": {speakup}}, "marketplace/report → marketplace/speakup"},
		{"a concern becomes a notice", map[string][]string{speakup: {"~/marketplace/notice"}}, "marketplace/speakup → marketplace/notice"},
		{"a helper knows the market", map[string][]string{"~/internal/disk": {"~/marketplace/rooms"}}, "internal/disk → marketplace/rooms"},
		{"a rule knows a later one", map[string][]string{"~/marketplace/rooms": {"~/marketplace/bookings"}}, "marketplace/rooms → marketplace/bookings"},
		{"a fold reads reference data", map[string][]string{"~/marketplace/core": {"~/assets"}}, "marketplace/core → assets"},
		{"a rule asks the store", map[string][]string{"~/marketplace/today": {"~/marketplace/sqlite"}}, "marketplace/today → marketplace/sqlite"},
		{"a form knows a screen", map[string][]string{"~/app/ui/forms": {"~/app/screen/home"}}, "app/ui/forms → app/screen/home"},
		{"keys know the engine", map[string][]string{"~/sync/identity": {"~/sync/replica"}}, "sync/identity → sync/replica"},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			g := graph{}
			for path, imports := range c.tree {
				p := &listed{ImportPath: strings.Replace(path, "~", module, 1)}
				for _, dep := range imports {
					p.Imports = append(p.Imports, strings.Replace(dep, "~", module, 1))
				}
				g[p.ImportPath] = p
			}
			got := violations(g, rules)
			if c.want == "" && len(got) > 0 {
				t.Errorf("a sound tree was refused:\n%s", strings.Join(got, "\n"))
			}
			if all := strings.Join(got, "\n"); !strings.Contains(all, c.want) {
				t.Errorf("the arrow %q was not seen; seen:\n%s", c.want, all)
			}
		})
	}
}

// TestPackageComments wants each package to say what it is for, in one file.
func TestPackageComments(t *testing.T) {
	for _, p := range load(t).ours() {
		var said []string
		for _, name := range slices.Concat(p.GoFiles, p.CgoFiles) {
			f := parse(t, p, name, parser.ParseComments|parser.PackageClauseOnly)
			if f.Doc != nil && strings.TrimSpace(f.Doc.Text()) != "" {
				said = append(said, name)
			}
		}
		switch {
		case len(p.GoFiles)+len(p.CgoFiles) == 0: // tests only
		case len(said) == 0:
			t.Errorf("%s has no package comment: say in a sentence what it is for, above the package clause of its main file", short(p.ImportPath))
		case len(said) > 1:
			t.Errorf("%s has a package comment in %s: keep it in one place", short(p.ImportPath), strings.Join(said, " and "))
		}
	}
}
