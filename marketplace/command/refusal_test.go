package command_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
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

// TestNoRefusalLeadsNowhere meets every refusal in the package's source and follows its advice.
func TestNoRefusalLeadsNowhere(t *testing.T) {
	var met []string
	cases := maps.Clone(peopleRefusals)
	maps.Copy(cases, noticeRefusals)
	maps.Copy(cases, moveRefusals)
	maps.Copy(cases, fixture.OwnAnswerRefusals)
	maps.Copy(cases, sharedRefusals)
	maps.Copy(cases, undoRefusals)
	maps.Copy(cases, fixture.RecheckRefusals)
	for _, part := range []fixture.Refusals{arrivalRefusals, requestRefusals, bookingRefusals, roomRefusals, welcomeRefusals, volunteerRefusals, systemRefusals} {
		maps.Copy(cases, part)
	}
	for words, play := range cases {
		t.Run(words, func(t *testing.T) {
			p := fixture.NewPlanned(t)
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

// refusalsInSource returns the format string of each refusal's Errorf, by source position.
func refusalsInSource(t *testing.T) map[string]string {
	names, _ := filepath.Glob("*.go") // the pattern is valid
	all, files := map[string]string{}, token.NewFileSet()
	for _, name := range slices.DeleteFunc(names, func(n string) bool { return strings.HasSuffix(n, "_test.go") }) {
		file, err := parser.ParseFile(files, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(file) {
			call, ok := n.(*ast.CallExpr)
			if !ok || len(call.Args) < 2 {
				continue
			}
			if code, ok := call.Args[0].(*ast.Ident); !ok || !slices.Contains([]string{"Refused", "NotAllowed", "NotFree", "OverCap"}, code.Name) {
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
	if len(all) < 100 {
		t.Fatalf("found %d refusals in the source, want more than 100", len(all))
	}
	return all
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
