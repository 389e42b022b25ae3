package progress_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/query"
)

// trusts is a system with a lead and two hosts at one trust, and a lead at another.
type trusts struct {
	*markettest.World
	t                             *testing.T
	lead, host, colleague, remote *markettest.Device
}

const org = "RA2"

func newTrusts(t *testing.T) *trusts {
	w := markettest.NewWorld(t)
	return &trusts{
		w, t, w.Join("Lena Ward", org, core.RoleLead), w.Join("Hal Moss", org, core.RoleHost),
		w.Join("Ida Penn", org, core.RoleHost), w.Join("Rob Vale", "RXX", core.RoleLead),
	}
}

// viewSource supplies what [Read] needs from a computer's view.
type viewSource struct {
	progress.Source
	v command.View
}

func (s viewSource) Me(context.Context) (command.Me, error) {
	return command.Me{Actor: s.v.Actor()}, nil
}

func (viewSource) Organisations(context.Context) ([]members.OrgRow, error) { return nil, nil }

func (s viewSource) ProgressFacts(context.Context) (f query.ProgressFacts, err error) {
	f.System = s.v.System()
	if f.Assessments, err = s.v.Statements(core.AssessmentGiven{}.Kind()); err != nil {
		return f, err
	}
	if f.Figures, err = s.v.Statements(core.FiguresGiven{}.Kind()); err != nil {
		return f, err
	}
	f.Pledges, err = query.PledgesOf(f.System, s.v.Statements, core.DateOf(s.v.Now()))
	return f, err
}

func (w *trusts) progressOf(d *markettest.Device) *progress.Progress {
	w.t.Helper()
	p, err := progress.Read(w.t.Context(), viewSource{v: d.View()}, w.Now())
	expect.NoError(w.t, err)
	return p
}

func (w *trusts) progress() *progress.Progress { return w.progressOf(w.lead) }

func (w *trusts) refuses(d *markettest.Device, c command.Command, code core.Code, words string) {
	w.t.Helper()
	_, err := d.Try(c)
	if err == nil {
		w.t.Fatalf("%+v was not refused, want %q", c, words)
	}
	expect.Equal(w.t, core.CodeOf(err), code, err)
	expect.Contains(w.t, core.Sentence(err), words)
}
