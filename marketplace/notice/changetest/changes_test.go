//go:build trials

package changetest_test

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/cryptotest"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/today"
)

type row struct {
	name  string
	cells []string
	steps []step
	trial
}

// trial is where and when a change is looked at.
type trial struct {
	setting
	daysLater int
}

func change(name, cells string, steps ...step) row {
	return row{name: name, cells: strings.Fields(strings.ReplaceAll(cells, "|", "")), steps: steps}
}

func (r row) in(s setting) row {
	r.setting = s
	return r
}

func (r row) overnight() row {
	r.daysLater = 1
	return r
}

var letters = [...]string{lead: "L", theirLead: "T", host: "H"}

// leavesOpen reports whether no cell depends on what someone hears, which saves reading their tasks.
func (r row) leavesOpen(who person) bool {
	return !slices.ContainsFunc(r.cells, func(cell string) bool {
		return !strings.ContainsAny(cell, "-"+strings.ToLower(letters[who]))
	})
}

func table() []row {
	return slices.Concat(memberChanges, homeChanges, roomChanges, volunteerChanges, guestChanges, expiries)
}

func TestEveryChangeAtEveryStage(t *testing.T) { try(t, table()) }

// try compares each changed world with one in which the same time passed and nothing happened.
func try(t *testing.T, rows []row) {
	cryptotest.SetGlobalRandom(t, 1)
	worlds, unchanged := map[setting]*world{}, map[trial][]outcome{}
	for _, r := range rows {
		if worlds[r.setting] == nil {
			worlds[r.setting] = build(t, r.setting)
		}
	}
	for _, r := range rows {
		t.Run(r.name, func(t *testing.T) {
			expect.Len(t, r.cells, len(columns))
			control := r.trial
			control.lapsing = false
			if unchanged[control] == nil {
				nothing := change("nothing", harmless)
				nothing.trial = control
				unchanged[control] = worlds[control.setting].clone(t).play(nothing)
			}
			cryptotest.SetGlobalRandom(t, 2)
			for i, got := range worlds[r.setting].clone(t).play(r) {
				if faults := judge(r.cells[i], columns[i], unchanged[control][i], got); len(faults) > 0 {
					t.Errorf("%s (%s): %s", columns[i].name, r.cells[i], strings.Join(faults, "; "))
				}
			}
		})
	}
}

// outcome is what people can see of one stage.
type outcome struct {
	news   [people][]string // kinds of task and notice
	state  string
	open   bool
	inPack bool
	resend bool // the pack that was sent is out of date
}

func judge(cell string, at stage, before, after outcome) (faults []string) {
	if cell == "-" {
		return nil
	}
	has := func(marks string) bool { return strings.ContainsAny(cell, marks) }
	for who := lead; who < people; who++ {
		letter := letters[who]
		news := without(after.news[who], before.news[who])
		switch {
		case len(news) == 0 && has(letter):
			faults = append(faults, fmt.Sprint(letter, " hears nothing new, and has ", after.news[who]))
		case len(news) > 0 && !has(letter+strings.ToLower(letter)):
			faults = append(faults, fmt.Sprint(letter, " hears ", news))
		}
	}
	if has("x") && after.open || !has("x") && after.state != before.state {
		faults = append(faults, "it is "+after.state)
	}
	if want := at.isAgreed() && !has("#"); after.inPack != want && !has("?") {
		faults = append(faults, fmt.Sprint("named in the pack: ", after.inPack))
	}
	if has("P") && !after.resend || after.resend && !has("PLl?") {
		faults = append(faults, fmt.Sprint("the pack is to be sent again: ", after.resend))
	}
	return faults
}

// without removes one item for each that is old, so a second task of the same kind is news.
func without(all, old []string) []string {
	rest := slices.Clone(all)
	for _, item := range old {
		if i := slices.Index(rest, item); i >= 0 {
			rest = slices.Delete(rest, i, i+1)
		}
	}
	return rest
}

func (w *world) apply(r row) {
	var stages []stage
	for i, cell := range r.cells {
		if cell != "-" {
			stages = append(stages, w.stages[i])
		}
	}
	for _, s := range r.steps {
		s.run(w, stages)
	}
	w.share()
}

func (w *world) play(r row) []outcome {
	if w.crossed {
		w.cross(r)
	} else {
		w.apply(r)
	}
	w.Now = w.Now.AddDate(0, 0, r.daysLater)

	outcomes := make([]outcome, len(w.stages))
	for i, s := range w.stages {
		outcomes[i].state, outcomes[i].open = w.stateOf(s)
		if cell := r.cells[i]; !strings.ContainsAny(cell, "-?") || strings.Contains(cell, "P") {
			outcomes[i].inPack, outcomes[i].resend = w.readPack(s)
		}
	}
	w.listen(r, func(who person, about core.ID, kind core.TaskKind) {
		// Something that names no stage counts for all of them. The guest's lead needs to know which guest is affected.
		general := who != lead && !slices.ContainsFunc(w.stages, func(s stage) bool { return s.involves(about) })
		for i, s := range w.stages {
			if general || s.involves(about) {
				outcomes[i].news[who] = append(outcomes[i].news[who], string(kind))
			}
		}
	})
	return outcomes
}

func (s stage) involves(id core.ID) bool {
	return id == s.guest || id == s.listing || id == s.agreement
}

var timeOfDay = regexp.MustCompile(`\d\d:\d\d`)

// listen reports every task and notice. A lead's task to phone the host is how the host hears.
func (w *world) listen(r row, hear func(who person, about core.ID, kind core.TaskKind)) {
	for who := lead; who < people; who++ {
		if !slices.Contains(w.Online, w.on[who]) || who != lead && r.leavesOpen(who) {
			continue
		}
		for _, task := range w.tasks(who) {
			switch task.Kind {
			case notice.TaskTelephone:
				hear(host, task.About, task.Kind)
			case command.TaskPlaceArrival, command.TaskConfirmBooking: // she has one until she confirms, so different advice is news
				hear(who, task.About, task.Kind+core.TaskKind(": "+timeOfDay.ReplaceAllString(task.Detail, "")))
			case arrivals.TaskJourneySteps: // routine, apart from sending the pack again
			default:
				hear(who, task.About, task.Kind)
			}
		}
	}
	for _, n := range must(w.on[lead].Notices(w.T.Context(), core.ID{})) {
		if n.Current {
			hear(host, n.Key.About, "notice:"+n.Key.Kind)
		}
	}
}

func (w *world) tasks(who person) []command.Task {
	return must(w.on[who].Agenda(w.T.Context(), today.Query{Every: true, Limit: 500})).Tasks
}

func (w *world) stateOf(s stage) (state string, open bool) {
	expect.NoError(w.T, w.on[lead].WithView(w.T.Context(), func(v command.View) error {
		state = "void"
		if s.isBed() {
			if b, ok := must(v.Room(s.listing)).BookingByID(s.agreement); ok {
				is := b.StateAt(core.InstantOf(w.Now))
				state, open = is.Label(), is.Open()
			}
		} else if p, ok := must(v.Offer(s.listing)).PairingByID(s.agreement); ok {
			is := p.StateAt(core.InstantOf(w.Now))
			state, open = is.Label(), is == core.PairingAsked || is == core.PairingAccepted
		}
		return nil
	}))
	return state, open
}

func (w *world) readPack(s stage) (named, outOfDate bool) {
	if !s.isAgreed() {
		return false, false
	}
	p, err := pack.Read(w.T.Context(), w.on[lead].Store, s.guest, w.Now)
	if err != nil {
		expect.NotEqual(w.T, core.CodeOf(err), "internal", err)
		return false, false
	}
	wanted := strings.Fields(memberName)[0]
	if s.isBed() {
		wanted = address
	}
	_, changed := p.Sent()
	return strings.Contains(fmt.Sprint(p.Document()), wanted), changed != ""
}

// decideMethod requires a list of results, which leaves out BatchView.Decide.
var decideMethod = regexp.MustCompile(`(?m)^func \((?:\w+ )?\*?(\w+)(?:\[.*\])?\) Decide\([^)]*\) \(`)

func TestEveryCommandHasARow(t *testing.T) {
	listed := map[string]int{}
	for _, r := range table() {
		for _, s := range r.steps {
			listed[s.command] = 1
		}
	}
	delete(listed, "") // steps that only prepare
	for _, names := range noRow {
		for name := range strings.FieldsSeq(names) {
			listed[name]++
		}
	}
	source := os.DirFS("../../..")
	expect.NoError(t, fs.WalkDir(source, ".", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go") {
			return err
		}
		text, err := fs.ReadFile(source, file)
		for _, method := range decideMethod.FindAllSubmatch(text, -1) {
			name := path.Base(path.Dir(file)) + "." + string(method[1])
			if listed[name] != 1 {
				t.Errorf("%s needs either a row or a reason in noRow", name)
			}
			delete(listed, name)
		}
		return err
	}))
	for name := range listed {
		t.Errorf("%s is no longer a command", name)
	}
}
