package importer

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/signup"
)

// Store receives the rows and their photos, and invites the people in them.
type Store interface {
	intake.PhotoStore
	thanks.Source
	// InviteMany saves invitations for a mail merge in a new file, and returns what to tell the user.
	InviteMany(ctx context.Context, people []members.KnownMember, path string, now core.Instant,
		progress func(done, all int)) (string, error)
}

type screen struct {
	desk  ui.Desk
	store Store
	route ui.Route
	kind  kind

	open     func(sheet string) (*intake.Table, error) // reads another sheet of the input
	b        input
	recalled bool // the mapping of the last list with this layout is in use
	planned
	photos intake.PhotoSet
	unsure map[int]bool // the columns that were detected with a doubt

	nameless *intake.Table // the list that the user has said has no names

	typedName, typedAddress string // in their fields; the plan may not have used them yet

	importing bool           // the plan is being imported
	ended     error          // why it stopped before its end
	result    *intake.Result // once it is done
	changed   []core.ID      // the records that it added or changed
	last      *intake.Last   // the import that can be undone, or nil

	earlier []intake.Last       // of this kind
	stays   []intake.KeptRecord // what the undo kept
	isPart  bool                // it describes the rooms or offers of a list of people
	invited string              // what became of the invitations

	reading       ui.Latest // and planning, so that a new file cancels every step for the last one
	dates, latest ui.Latest

	root   *fyne.Container
	scroll *xwidget.Scroll
}

var (
	_ ui.Helper  = (*screen)(nil)
	_ ui.Dropper = (*screen)(nil)
	_ ui.Paster  = (*screen)(nil)
	_ ui.Leaver  = (*screen)(nil)
)

// New makes the page for a route. Its route parameters are what (tracker, or see kinds), org, from=clipboard, text, and file, a path.
// With text, emails has the paths of the files that it came from, one on each line.
func New(desk ui.Desk, store Store, r ui.Route) ui.Screen {
	if r.Get("what") == reimport.Tracker {
		return &trackerScreen{desk: desk, store: store, route: r}
	}
	return &screen{desk: desk, store: store, route: r, kind: kindOf(r)}
}

// Content builds the page and reads what the route names.
func (s *screen) Content() fyne.CanvasObject {
	s.root = container.NewStack()
	s.choose()
	switch {
	case s.route.Get("from") == "clipboard":
		s.Pasted(fyne.CurrentApp().Clipboard().Content())
	case s.route.Get("text") != "":
		s.readText(s.route.Get("text"), strings.FieldsFunc(s.route.Get("emails"), func(c rune) bool { return c == '\n' }))
	case s.route.Get("file") != "":
		s.file(s.route.Get("file"))
	default:
		s.loadEarlier()
	}
	// Pasting or dropping again must read the new rows, and not return to these.
	s.desk.Replace(s.route.Set("from", "").Set("file", ""))
	return s.root
}

// Leave asks before a plan that was made and not done is lost.
func (s *screen) Leave() string {
	if s.accepted() > 0 && s.result == nil && !s.importing {
		return "You have not imported this list yet."
	}
	return ""
}

// Dropped reads a file that was dropped on the window, or several emails.
func (s *screen) Dropped(files []fyne.URI) {
	var paths []string
	for _, f := range files {
		paths = append(paths, f.Path())
	}
	if len(paths) > 1 && isSavedEmail(paths[0]) {
		s.readEmails(paths)
	} else if len(paths) > 0 {
		s.file(paths[0])
	}
}

// Pasted reads rows from the clipboard.
func (s *screen) Pasted(text string) { s.readText(text, nil) }

// readText reads rows or offers. paths are the files that the offers came from, if any.
func (s *screen) readText(text string, paths []string) {
	if strings.TrimSpace(text) == "" {
		s.desk.Toast("There is nothing to paste. First copy an offer email, or some spreadsheet rows with their headings.", nil)
		return
	}
	if !s.importing && signup.IsEmail(text) {
		s.kind = peopleKind // whichever import is open
	}
	from := origin{paths: paths, pasted: []byte(text)}
	s.read("", from, func(sheet string) (*intake.Table, error) {
		return intake.ReadList(from.name(), from.pasted, sheet, s.kind.Columns)
	})
}

func (s *screen) file(path string) {
	if !s.importing && isSavedEmail(path) {
		s.kind = peopleKind
	}
	s.read("", origin{paths: []string{path}}, func(sheet string) (*intake.Table, error) {
		return intake.ReadListFile(path, sheet, s.kind.Columns)
	})
}

func (s *screen) pick() {
	s.desk.Open("Choose a file", []string{"csv", "xlsx", "txt", "tsv", "eml", "msg"}, s.file)
}

// read reads a table and plans its import.
func (s *screen) read(sheet string, from origin, open func(sheet string) (*intake.Table, error)) {
	if s.importing {
		s.desk.Toast("An import is in progress. Wait for it to finish before you choose another file.", nil)
		return
	}
	s.b.table, s.planned, s.result = nil, planned{}, nil
	s.wait("Reading the file…")
	var photos intake.PhotoSet
	ui.Load(s.desk.Work(), &s.reading, func(ctx context.Context) (*intake.Table, error) {
		t, err := open(sheet)
		if err == nil {
			photos, err = intake.ReadPhotos(ctx, t, from.paths, from.pasted)
		}
		return t, err
	}, func(t *intake.Table, err error) {
		if err != nil {
			s.trouble(err)
			return
		}
		if s.kind.Name == intake.Arrivals.Name && t.NamesPlaces() { // as arrivals alone, they would seem to have no beds
			s.desk.Go(from.addTo(trackerRoute()))
			return
		}
		s.open, s.photos, s.unsure = open, photos, map[int]bool{}
		s.typedName, s.typedAddress = "", "" // this may be another building
		s.recall(t)
	})
}

// recall applies the mapping of the last list with the same layout, if any.
func (s *screen) recall(t *intake.Table) {
	a := s.defaultAnswers()
	type read struct {
		*intake.Reading
		with intake.Answers
		ok   bool
	}
	ui.Load(s.desk.Work(), &s.reading, func(ctx context.Context) (r read, err error) {
		r.Reading, r.with, r.ok, err = intake.Remembered(ctx, s.store, s.kind.Name, t, a)
		return r, err
	}, func(r read, err error) {
		s.b.table = t
		if s.recalled = err == nil && r.ok; !s.recalled {
			s.b.answers = a
			s.detectColumns()
			return
		}
		s.b.read, s.b.answers = r.Reading, r.with
		if s.kind.done == ui.PageDirectory { // all exports have one layout, so the last trust is no guide
			delete(s.b.answers.All, s.kind.OrgField)
		}
		s.makePlan()
	})
}

// defaultAnswers returns the default answers for a new list.
func (s *screen) defaultAnswers() intake.Answers {
	return intake.Answers{Org: cmp.Or(s.route.Get("org"), s.desk.Me().Org), Today: s.desk.Now(), Reference: s.desk.Reference(), All: map[string]string{}, Columns: map[string]string{}}
}

// detectColumns detects the columns that the user has not mapped.
func (s *screen) detectColumns() {
	s.b.read = intake.Understand(s.b.table, s.kind.Columns, s.b.answers)
	for i, c := range s.b.read.Columns {
		if c.Field != "" && !c.Sure {
			s.unsure[i] = true
		}
	}
	s.makePlan()
}

// makePlan plans the import.
func (s *screen) makePlan() {
	at := s.scroll.Offset() // where the choice was made
	s.planned, s.result, s.ended, s.invited, s.changed = planned{}, nil, nil, "", nil
	s.wait("Checking the rows…")
	if s.b.listName = s.typedName; s.kind.Name == intake.Rooms.Name {
		s.b.answers.All["address"] = s.typedAddress
	}
	if s.b.table.FromEmail() && s.b.answers.All[intake.AskDraft] == "" {
		s.b.answers.All[intake.AskDraft] = "yes" // so that an offer is only rejected by choice
	}
	b := s.b
	ui.Load(s.desk.Work(), &s.reading, func(ctx context.Context) (planned, error) { return s.planFor(ctx, b) }, func(p planned, err error) {
		if s.planned = p; p.plan != nil {
			s.b.read = p.plan.Reading
		} else {
			s.b.read = intake.Describe(b.table, b.read.Mapping, b.answers)
		}
		s.show(err)
		s.scroll.ScrollToOffset(at)
	})
}

// pickDates adds the dates on which rooms are not free.
func (s *screen) pickDates() {
	s.desk.Open("Choose the file of unavailable dates", []string{"csv", "xlsx"}, func(path string) {
		ui.Load(s.desk.Work(), &s.dates, func(context.Context) (*intake.Table, error) {
			return intake.ReadListFile(path, "", intake.UnavailableColumns)
		}, func(t *intake.Table, err error) {
			if err == nil {
				err = intake.Map(t, intake.UnavailableColumns).Check(t, intake.UnavailableColumns)
			}
			if err != nil {
				s.desk.Fail(err)
				return
			}
			s.b.unavailable = t
			s.desk.Toast("The dates in "+filepath.Base(path)+" will be imported with the rooms.", nil)
			if s.b.table != nil {
				s.makePlan()
			}
		})
	})
}

// recordingStore wraps the store and notes which records are imported.
type recordingStore struct {
	Store
	changed []core.ID
}

// Do implements [intake.Store].
func (n *recordingStore) Do(ctx context.Context, c command.Command) (command.Receipt, error) {
	r, err := n.Store.Do(ctx, c)
	n.changed = append(n.changed, r.Subjects...)
	return r, err
}

// do runs or resumes the import, and remembers the mapping for lists with the same layout.
func (s *screen) do() {
	if s.typedName != s.b.listName || s.typedAddress != s.b.answers.All["address"] {
		s.desk.Toast("Nothing has been imported yet, because you changed the list name or the rooms’ address. "+
			"Check the rooms again, then import them.", nil)
		s.makePlan()
		return
	}
	plan, b, store := s.planned, s.b, &recordingStore{Store: s.store, changed: s.changed}
	s.importing = true
	s.wait("Importing the list. You can use other pages while you wait.")
	photos := s.photos
	var came intake.Result
	var last *intake.Last
	continues := s.result != nil && s.last != nil
	s.desk.Long(s.kind.title, func(ctx context.Context, progress func(int, int)) (err error) {
		before, _, err := intake.LastImport(ctx, s.store)
		if err != nil {
			return err
		}
		came, err = plan.apply(ctx, store, photos, progress)
		ctx = context.WithoutCancel(ctx) // a cancelled import must be undoable too
		if l, ok, wrong := intake.LastImport(ctx, s.store); wrong == nil && ok && (continues || l.Number != before.Number) {
			last = &l // or Undo would reverse an earlier import
		}
		return errors.Join(err, intake.Remember(ctx, s.store, s.kind.Name, b.table, b.read, b.answers))
	}, func(err error) {
		s.importing, s.result, s.ended, s.changed, s.last = false, &came, err, store.changed, last
		s.show(nil)
		if err == nil {
			s.desk.Toast(s.outcome(), nil)
		}
	})
}

// undo undoes one of this computer's imports, after confirmation.
func (s *screen) undo(last intake.Last) {
	askToUndo(s.desk, last, func() {
		s.importing = true
		s.wait("Undoing the import. You can use other pages while you wait.")
		var undone intake.Undone
		s.desk.Long("Undoing the import", func(ctx context.Context, progress func(int, int)) (err error) {
			undone, err = last.Undo(ctx, s.store, progress)
			return err
		}, func(err error) {
			s.importing, s.result, s.planned, s.last = false, nil, planned{}, nil
			s.stays, s.earlier = undone.Stays, nil
			if err != nil {
				s.desk.Fail(err)
			} else if undone.Taken == 0 {
				s.desk.Toast("Nothing has been undone.", nil)
			} else {
				s.desk.Toast("The import of "+s.kind.countUndone(undone.Taken)+" has been undone.", nil)
			}
			s.choose()
			s.loadEarlier()
		})
	})
}

// saveRejects writes the refused rows with their reasons.
func (s *screen) saveRejects() {
	plan := s.plan
	name := strings.TrimSuffix(filepath.Base(s.b.table.Name), filepath.Ext(s.b.table.Name)) + "-rejects.csv"
	file := ui.FileToSave{
		Title: "Save the rejected rows", Name: name, What: "The list of rejected rows", Advice: "Correct them in that file, then import it.",
	}
	file.Save(s.desk, func(ctx context.Context, path string) error {
		export := accesslog.Of(accesslog.RejectedRows, len(plan.Rejected))
		return ui.WriteExport(ctx, s.desk, export, path, file.What, plan.RejectsAs(path))
	})
}

func (s *screen) put(parts ...fyne.CanvasObject) {
	header := xwidget.NewPageHeader(s.kind.title, s.kind.line, s.action()...)
	page := xwidget.NewPage(header, xwidget.VBox(look.PageGap, parts...))
	s.root.Objects = []fyne.CanvasObject{page}
	s.root.Refresh()
	for _, o := range page.Objects {
		if scroll, ok := o.(*xwidget.Scroll); ok {
			s.scroll = scroll
		}
	}
}

func (s *screen) wait(sentence string) {
	s.put(xwidget.NewCard(xwidget.NewText(xwidget.Muted, sentence)))
}

// action returns the import button, once there is something to import.
func (s *screen) action() []fyne.CanvasObject {
	switch {
	case s.importing, s.result == nil && len(s.possibleNames()) > 0:
		return nil
	case s.result != nil && s.ended == nil:
		return s.next()
	case s.result == nil && len(s.parts()) > 0 && s.accepted()+len(s.photos.Photos) > 0,
		s.result == nil && s.mayHaveNote():
		return []fyne.CanvasObject{xwidget.NewButton(xwidget.Primary, "Import all", s.do)}
	case s.result == nil && s.accepted() > 0:
		return []fyne.CanvasObject{xwidget.NewButton(xwidget.Primary, "Import "+s.kind.count(s.plan.Accepted()), s.do)}
	case s.result == nil && s.plan != nil && len(s.plan.Reminders) > 0:
		return []fyne.CanvasObject{xwidget.NewButton(xwidget.Primary, "Save "+plural.Count(len(s.plan.Reminders), "reminder", "reminders"), s.do)}
	}
	return nil
}

func (s *screen) trouble(err error) {
	s.put(xwidget.NewBanner(xwidget.BannerError, "", core.Sentence(err)), s.source())
}

// choose shows the page before there is any input.
func (s *screen) choose() {
	s.b.table = nil
	parts := []fyne.CanvasObject{}
	if left := messageCard("Records that were kept", s.stays, func(l intake.KeptRecord) fyne.CanvasObject {
		if l.Name != "" {
			l.Why = l.Name + ": " + l.Why
		}
		return with(l.Why, "View "+s.kind.one, func() { s.desk.Go(s.kind.page(l.Subject)) })
	}); left != nil {
		parts = append(parts, left)
	}
	parts = append(parts, s.source())
	if len(s.earlier) > 0 {
		parts = append(parts, s.earlierCard())
	}
	s.put(parts...)
}

// Help says how an import goes.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Files you can import", Body: "You can import a CSV file or an Excel workbook (.xlsx), or paste rows from a spreadsheet. You do not need to remove titles or totals, or change how dates and rents are written."},
		{Heading: "Columns", Body: "Settle recognises columns by their headings and contents, and lists any columns it has " +
			"ignored. You can change what each column is used for. Settle remembers your choices for the next list with " +
			"the same headings."},
		{Heading: "Crossed-out, withdrawn and hidden rows", Body: "Rows that are crossed out or have a status such as " +
			"“Withdrawn” are left out. Hidden rows are imported, because a filter may have hidden them. " +
			"Settle lists all these rows. Under “Withdrawn or hidden rows”, you can choose to import them all or leave " +
			"them all out."},
		{Heading: "Sign-up forms", Body: "Select “hosts and volunteers”, then choose the file exported from your form. " +
			"Settle adds each person, their room and each type of help they ticked. " +
			"It uses email addresses to identify people. If the room details look wrong, select “Leave out the rooms”. " +
			"Then import the file again from the Our rooms page."},
		{Heading: "Offers that come by email", Body: "Copy the whole email and press Ctrl+V. You can paste several emails at once. " +
			"You do not need to remove greetings, signatures or replies. To keep its photos, save the email and choose the file instead."},
		{Heading: "Addresses", Body: "Addresses, email addresses and phone numbers are encrypted. " +
			"If an address changes, you only need to update it once for all the rooms at that address."},
		{Heading: "Team and questionnaire answers", Body: "A list of arrivals can include each person’s lead, pastoral support, manager, supervisor, first working day and questionnaire answers. An empty cell does not change anything."},
		{Heading: "Before anything is saved", Body: "You can check which rows are new, changed, rejected or left out. " +
			"A rejected row does not stop the other rows being imported."},
		{Heading: "Rejected rows", Body: "Save the rejected rows, correct them in a spreadsheet and import that file. " +
			"You do not need to delete the column that explains why they were rejected."},
		{Heading: "Importing a list again", Body: "Settle recognises people by their reference number, email address, " +
			"phone number, or name and landing date. It updates their details instead of adding them twice."},
		{Heading: "Buildings with the same room numbers", Body: "Settle recognises rooms by their room number or " +
			"reference. Enter a list name, such as “Oak House”, to keep a second building separate. " +
			"Use exactly the same name each time you import that building."},
		{Heading: "Undoing an import", Body: "You can undo recent imports on this computer, in any order. " +
			"Records that have changed since then, or are still in use, are kept."},
		{Heading: "Stays", Body: "A finished stay counts in reports at the rent that was paid. It causes no emails, tasks or rent owed. " +
			"A current stay becomes a booking, so import its host and room first. " +
			"A future stay becomes a request, unless its status is “Confirmed”."},
	}
}

// addTo returns a route that reads the same input.
func (o origin) addTo(r ui.Route) ui.Route {
	if len(o.paths) > 0 {
		return r.Set("file", o.paths[0])
	}
	return r.Set("text", string(o.pasted))
}
