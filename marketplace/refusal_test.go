package marketplace_test

import (
	"errors"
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
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// refusals holds the cases, keyed by part of the refusal that each triggers. Each then follows its advice.
type refusals map[string]func(*refusal)

// refusal is a plan that holds, a second newcomer without one, and what was refused last.
type refusal struct {
	*planned
	t                  *testing.T
	room, offer, other m.ID

	who      *markettest.Device
	command  m.Command
	err      *m.Error
	followed bool
}

// no expects a refusal. A way that it names as a command must pass.
func (s *refusal) no(d *markettest.Device, c m.Command) *refusal {
	s.t.Helper()
	s.Later()
	_, err := d.Try(c)
	if !errors.As(err, &s.err) {
		s.t.Fatalf("%T: got %v, want a refusal", c, err)
	}
	s.who, s.command = d, c
	if w := m.WayIn(s.err); w != nil && !w.Open {
		s.may(d, w.Do)
	}
	return s
}

// may expects that a command would be accepted, and leaves it undone.
func (s *refusal) may(d *markettest.Device, c m.Command) *refusal {
	s.t.Helper()
	_, err := c.Decide(d.View())
	expect.NoError(s.t, err, c)
	s.followed = true
	return s
}

func (s *refusal) do(d *markettest.Device, c m.Command) *refusal {
	s.t.Helper()
	s.Later()
	d.Do(c)
	return s
}

// way does what the refusal's button does.
func (s *refusal) way() *refusal {
	s.t.Helper()
	expect.NotEqual(s.t, m.WayIn(s.err), nil)
	return s.do(s.who, m.WayIn(s.err).Do)
}

// by expects that each of these may do what was refused.
func (s *refusal) by(all ...*markettest.Device) {
	s.t.Helper()
	for _, d := range all {
		s.may(d, s.command)
	}
}

// again expects that what was refused passes now.
func (s *refusal) again() { s.t.Helper(); s.by(s.who) }

// holds expects what the refusal said would come by itself.
func (s *refusal) holds(so bool) { s.followed = so }

// final expects that the refusal says that nothing is left to do.
func (s *refusal) final() {
	s.followed = regexp.MustCompile(`already|nothing to|do not need to (do anything|choose)`).MatchString(s.err.Message)
}

// TestNoRefusalLeadsNowhere meets every refusal in the package's source and follows its advice.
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
			p := newPlanned(t)
			s := &refusal{planned: p, t: t, room: p.RoomIDs()[0], offer: p.OfferIDs()[0], other: p.lead.Arrival()}
			play(s)
			met = append(met, s.err.Message)
			expect.Contains(t, s.err.Message, words)
			expect.Equal(t, s.followed, true)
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
