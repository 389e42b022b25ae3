package command_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
)

// way does what the refusal's button does.
func way(s *fixture.Refusal) *fixture.Refusal {
	s.T.Helper()
	expect.NotEqual(s.T, command.WayIn(s.Err), nil)
	return s.Do(s.Who, command.WayIn(s.Err).Do)
}

// holds expects what the refusal said would come by itself.
func holds(s *fixture.Refusal, so bool) { s.Followed = so }

// TestNoRefusalLeadsNowhere meets every refusal in the source of the basic rules, and follows its advice.
func TestNoRefusalLeadsNowhere(t *testing.T) {
	var met []string
	cases := maps.Clone(peopleRefusals)
	maps.Copy(cases, noticeRefusals)
	maps.Copy(cases, moveRefusals)
	maps.Copy(cases, ownAnswerRefusals)
	maps.Copy(cases, sharedRefusals)
	maps.Copy(cases, undoRefusals)
	maps.Copy(cases, recheckRefusals)
	for _, part := range []refusals{arrivalRefusals, requestRefusals, bookingRefusals, roomRefusals, welcomeRefusals, volunteerRefusals, systemRefusals} {
		maps.Copy(cases, part)
	}
	for words, play := range cases {
		t.Run(words, func(t *testing.T) {
			p := fixture.NewPlanned(t)
			p.AssumeNo(markettest.Departures)
			s := &fixture.Refusal{Planned: p, T: t, RoomID: p.RoomIDs()[0], OfferID: p.OfferIDs()[0], OtherArrival: p.Lead.Arrival()}
			play(s)
			met = append(met, s.Err.Message)
			expect.Contains(t, s.Err.Message, words)
			expect.Equal(t, s.Followed, true)
		})
	}
	if len(met) < len(cases) { // a case failed, or only some were asked for
		return
	}
	verb := regexp.MustCompile(`%[a-z%]`)
	for at, format := range refusalsInSource(t) {
		if !slices.ContainsFunc(met, regexp.MustCompile("^"+verb.ReplaceAllString(regexp.QuoteMeta(format), ".*")).MatchString) {
			t.Errorf("%s: no case meets %q and follows its advice", at, format)
		}
	}
}

// basicRules are the packages in which every refusal needs a case.
var basicRules = []string{
	"core", "command", "members", "rooms", "guests", "volunteers", "bookings", "nights", "arrivals", "amend", "imports", "duty", "query",
}

// refusalsInSource returns the format string of each refusal's Errorf, by source position.
func refusalsInSource(t *testing.T) map[string]string {
	all, files := map[string]string{}, token.NewFileSet()
	for _, name := range sourceFiles(t, basicRules) {
		file, err := parser.ParseFile(files, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(file) {
			call, ok := n.(*ast.CallExpr)
			if !ok || len(call.Args) < 2 || !isRefusalCode(call.Args[0]) {
				continue
			}
			at := files.Position(call.Pos()).String()
			text, ok := literal(call.Args[1])
			if !ok {
				t.Fatalf("%s: write the refusal as a literal, or literals joined by +", at)
			}
			all[at] = text
		}
	}
	if len(all) < 200 {
		t.Fatalf("found %d refusals in the source, want at least 200", len(all))
	}
	return all
}

// sourceFiles returns the Go files of these packages of the marketplace, without their tests.
func sourceFiles(t *testing.T, packages []string) (all []string) {
	for _, dir := range packages {
		names, _ := filepath.Glob(filepath.Join("..", dir, "*.go")) // the pattern is valid
		names = slices.DeleteFunc(names, func(n string) bool { return strings.HasSuffix(n, "_test.go") })
		if len(names) == 0 {
			t.Fatalf("found no source in marketplace/%s", dir)
		}
		all = append(all, names...)
	}
	return all
}

// isRefusalCode reports whether e names the code of a refusal, inside or outside package core.
func isRefusalCode(e ast.Expr) bool {
	name := strings.TrimPrefix(types.ExprString(e), "core.")
	return slices.Contains([]string{"Refused", "NotAllowed", "NotFree", "OverCap"}, name)
}

// literal returns the text of a string literal, or of several joined by +.
func literal(e ast.Expr) (string, bool) {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, err := strconv.Unquote(e.Value)
		return text, err == nil
	case *ast.BinaryExpr:
		left, leftOK := literal(e.X)
		right, rightOK := literal(e.Y)
		return left + right, leftOK && rightOK
	}
	return "", false
}

// refusals holds the cases, keyed by part of the refusal that each triggers. Each then follows its advice.
type refusals map[string]func(*fixture.Refusal)
