package importer

import (
	"context"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/imports/reimport"
)

// trackerScreen imports a lead's whole spreadsheet.
type trackerScreen struct {
	desk  ui.Desk
	store Store
	route ui.Route

	file    *intake.TrackerFile
	answers intake.Answers
	plan    *intake.Tracker
	problem error // with the file, an answer or the import

	isBusy  bool // importing or undoing
	wasLeft bool // meanwhile, so the end must not take the user from another page
	saved   *intake.TrackerCounts
	last    *intake.Last // the import that has just been made
	earlier []intake.Last
	kept    []intake.KeptRecord // by an undo

	reading, listing ui.Latest
	root             *fyne.Container
	scroll           *xwidget.Scroll
}

var (
	_ ui.Helper  = (*trackerScreen)(nil)
	_ ui.Dropper = (*trackerScreen)(nil)
	_ ui.Paster  = (*trackerScreen)(nil)
	_ ui.Leaver  = (*trackerScreen)(nil)
)

func trackerRoute() ui.Route { return ui.To(ui.PageImport).Set("what", reimport.Tracker) }

// Content builds the page and reads what the route names.
func (s *trackerScreen) Content() fyne.CanvasObject {
	s.root = container.NewStack()
	s.show()
	switch {
	case s.route.Get("text") != "":
		s.Pasted(s.route.Get("text"))
	case s.route.Get("file") != "":
		s.openFile(s.route.Get("file"))
	default:
		s.loadEarlier()
	}
	s.desk.Replace(trackerRoute())
	return s.root
}

// Leave asks before the answers are lost.
func (s *trackerScreen) Leave() string {
	s.wasLeft = s.isBusy
	if s.plan != nil && s.saved == nil && !s.isBusy && s.plan.Counts().Total() > 0 {
		return "You have not imported this tracker yet."
	}
	return ""
}

// Dropped reads a file that was dropped on the window.
func (s *trackerScreen) Dropped(files []fyne.URI) {
	if len(files) > 0 {
		s.openFile(files[0].Path())
	}
}

// Pasted reads rows from the clipboard.
func (s *trackerScreen) Pasted(text string) {
	if strings.TrimSpace(text) == "" {
		s.desk.Toast("There is nothing to paste. First copy your tracker’s rows with their headings.", nil)
		return
	}
	s.read(func() (*intake.TrackerFile, error) { return intake.ReadTracker(origin{}.name(), []byte(text), "") })
}

func (s *trackerScreen) pick() {
	s.desk.Open("Choose your tracker", []string{"csv", "xlsx", "txt", "tsv"}, s.openFile)
}

func (s *trackerScreen) openFile(path string) {
	s.read(func() (*intake.TrackerFile, error) { return intake.ReadTrackerFile(path, "") })
}

func (s *trackerScreen) read(open func() (*intake.TrackerFile, error)) {
	if s.isBusy {
		s.desk.Toast("An import is in progress. Wait for it to finish before you choose another file.", nil)
		return
	}
	s.reset()
	s.wait("Reading the file…")
	ui.Load(s.desk.Work(), &s.reading, func(context.Context) (*intake.TrackerFile, error) { return open() }, func(file *intake.TrackerFile, err error) {
		s.file, s.problem = file, err
		if err != nil {
			s.show()
			return
		}
		s.answers = intake.Answers{Org: s.desk.Me().Org, Reference: s.desk.Reference(), All: map[string]string{}, Columns: map[string]string{}}
		s.makePlan(nil)
	})
}

func (s *trackerScreen) reset() {
	s.file, s.plan, s.problem = nil, nil, nil
	s.saved, s.last, s.kept = nil, nil, nil
}

// makePlan makes a dry run with the answers so far. It then shows the plan, unless next deals with it.
func (s *trackerScreen) makePlan(next func() (handled bool)) {
	file, answers := s.file, s.answers
	answers.All, answers.Columns = maps.Clone(answers.All), maps.Clone(answers.Columns)
	answers.Today = s.desk.Now()
	ui.Load(s.desk.Work(), &s.reading, func(ctx context.Context) (*intake.Tracker, error) {
		return intake.PlanTracker(ctx, s.store, file, answers)
	}, func(plan *intake.Tracker, err error) {
		s.plan, s.problem = plan, err
		if next == nil || !next() {
			s.show()
		}
	})
}

// confirm plans again, because an answer may have been typed or a colleague may have made a change. It only imports what
// the user has been shown.
func (s *trackerScreen) confirm() {
	shown := s.plan
	s.makePlan(func() bool {
		if s.problem != nil {
			return false
		}
		if missing := s.plan.Unanswered(); len(missing) > 0 {
			s.desk.Toast("Answer this question first: "+missing[0].Text, nil)
			return false
		}
		isAsShown := s.plan.Counts().Total() == shown.Counts().Total() && slices.Equal(s.plan.Refusals(), shown.Refusals())
		if !isAsShown {
			s.desk.Toast("Nothing has been imported yet, because your answers change the result. Check it again.", nil)
			return false
		}
		s.apply()
		return true
	})
}

func (s *trackerScreen) apply() {
	plan := s.plan
	s.isBusy = true
	s.wait("Importing your tracker. You can use other pages while you wait.")

	var saved intake.TrackerCounts
	var last *intake.Last
	s.desk.Long("Importing your tracker", func(ctx context.Context, progress func(int, int)) error {
		before, _, err := intake.LastImport(ctx, s.store)
		if err != nil {
			return err
		}
		saved, err = plan.Apply(ctx, s.store, progress)
		// A cancelled import can be undone too.
		if after, ok, unread := intake.LastImport(context.WithoutCancel(ctx), s.store); unread == nil && ok && after.Number != before.Number {
			last = &after
		}
		return err
	}, func(err error) {
		s.isBusy, s.problem = false, err
		s.saved, s.last = &saved, last
		s.show()
		s.finish()
	})
}

// finish moves on to Arrivals, unless the page has something that the lead must read.
func (s *trackerScreen) finish() {
	needsReading := s.problem != nil || len(s.plan.Refusals()) > 0 || s.saved.Requested > 0
	if needsReading {
		s.desk.Toast("Settle has imported "+s.saved.String()+", but some of the tracker needs checking.", nil)
		return
	}
	var undo func()
	if last := s.last; last != nil {
		undo = func() { s.undo(*last) }
	}
	if !s.wasLeft {
		s.desk.Go(ui.To(ui.PageArrivals))
	}
	s.desk.Toast("Settle has imported "+s.saved.String()+".", undo)
}

// resume continues an import that was stopped. The records that it saved are recognised.
func (s *trackerScreen) resume() {
	s.saved = nil
	s.wait("Checking the rows…")
	s.makePlan(nil)
}

func (s *trackerScreen) undo(last intake.Last) {
	askToUndo(s.desk, last, func() {
		s.isBusy = true
		s.wait("Undoing the import. You can use other pages while you wait.")
		var undone intake.Undone
		s.desk.Long("Undoing the import", func(ctx context.Context, progress func(int, int)) (err error) {
			undone, err = last.Undo(ctx, s.store, progress)
			return err
		}, func(err error) {
			s.reset()
			s.isBusy, s.kept = false, undone.Stays
			switch {
			case err != nil:
				s.desk.Fail(err)
			case len(undone.Stays) > 0:
				s.desk.Toast("The import has been partly undone. Some records were kept, because they have been used or changed.", nil)
			default:
				s.desk.Toast("The import of "+filepath.Base(last.File)+" has been undone.", nil)
			}
			s.show()
			s.loadEarlier()
		})
	})
}

func (s *trackerScreen) loadEarlier() {
	read := func(ctx context.Context) ([]intake.Last, error) { return intake.Imports(ctx, s.store) }
	ui.Load(s.desk.Work(), &s.listing, read, func(all []intake.Last, _ error) {
		s.earlier = slices.DeleteFunc(all, func(l intake.Last) bool { return l.What != reimport.Tracker })
		if s.file == nil && !s.isBusy {
			s.show()
		}
	})
}

// Help says how the import goes.
func (s *trackerScreen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "What Settle reads", Body: "Settle reads your guests, hosts, rooms, stays, hotels, buddies and drivers from every sheet. " +
			"You do not need to tidy the file. Other columns are kept under your own headings, and only leads can see them."},
		{Heading: "What Settle never keeps", Body: "Settle drops columns about passports, visas, health, religion, ethnicity, " +
			"dates of birth and bank accounts."},
		{Heading: "Rent that has been paid", Body: "Choose the last month that hosts were paid for in full. " +
			"Rent owed then starts with the next month, and includes guests who have since left."},
		{Heading: "Importing it again", Body: "You can import the same tracker again after you edit it. Settle adds new rows, " +
			"and asks before it changes a booking. It does not undo changes that were made in Settle."},
		{Heading: "Undoing an import", Body: "One undo reverses the whole import. Records that have changed since then are kept."},
	}
}
