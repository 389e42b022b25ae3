package firstrun

import (
	"cmp"
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// Joining is the progress of joining.
type Joining struct {
	Linked  int    // computers that answer
	Entries int    // that are here
	Lacks   int    // entries still to fetch from them
	Problem string // what blocks joining, or ""
	Digits  string // that this computer's id begins with

	AskedFolder string // the name of the shared folder in the invitation, until one is chosen
	Folder      string // the name of the chosen one
}

// Waiting is shown from joining until admission.
type Waiting struct {
	p         *page
	about     Invitation
	now       *xwidget.Text
	next      *xwidget.Text
	panel     *xwidget.ProgressPanel
	problem   *fyne.Container
	result    *fyne.Container // the last job's result
	folder    *xwidget.Button
	folderRow *fyne.Container
	last      Joining
	shown     string
	adding    ui.Latest

	stopping bool // so the records are being deleted, or have been
}

// NewWaiting puts the page into the window.
func NewWaiting(window fyne.Window, work *ui.Work, about Invitation, b Backend) *Waiting {
	p := &page{window: window, work: work, backend: b, column: xwidget.Stack()}
	w := &Waiting{p: p, about: about}
	p.start, p.again = w.build, w.build
	window.SetContent(p.frame())
	window.SetOnDropped(func(_ fyne.Position, files []fyne.URI) {
		if len(files) == 1 && files[0].Scheme() == "file" {
			w.Open(files[0].Path())
		}
	})
	w.build()
	return w
}

func (w *Waiting) build() {
	w.now, w.next = xwidget.NewText(xwidget.Strong, ""), xwidget.NewText(xwidget.Muted, "")
	w.panel = xwidget.NewProgressPanel("Downloading shared records", nil)
	w.problem, w.result = xwidget.VBox(0), xwidget.VBox(0)
	w.panel.Finish() // it is only shown with a total
	w.panel.Hide()
	w.problem.Hide()
	w.result.Hide()
	w.shown, w.stopping = "", false
	w.folder = xwidget.NewButton(xwidget.Primary, "", w.chooseFolder)
	w.folderRow = xwidget.Row(0, w.folder)
	title := "Joining " + w.about.name()
	hello := "Settle is waiting for a colleague’s computer to let you in. " +
		"If you close Settle, it will continue the next time you open it."
	inviter := cmp.Or(w.about.Sender, "the person who invited you")
	if w.about.Person != "" {
		hello = "Welcome, " + w.about.Person + ". " + hello
	}
	address := xwidget.NewTextField("node.trust.example:7946")
	address.MaxLength = 120
	field := xwidget.NewField("Another network address", "If "+inviter+" gives you another address, enter it here", address)
	add := func() { w.add(address, field) }
	address.OnSubmitted = func(string) { add() }
	w.p.put(look.ReadableWidth,
		xwidget.NewTitle(title),
		xwidget.NewText(xwidget.Muted, hello),
		xwidget.NewCard(xwidget.VBox(look.Space16, w.now, w.panel, w.next, w.problem, w.result, w.folderRow)),
		xwidget.NewTitledCard("If Settle cannot connect", xwidget.VBox(look.Space16,
			xwidget.NewText(xwidget.Body, "Ask "+inviter+" for a transfer file, which lets you join without "+
				"a network. Import the file or drag it onto this window. "+
				"They may need a transfer file from you first. "+
				"If you are sent a new invitation, select “Stop joining” below and start again."),
			xwidget.Flow(look.Space16, xwidget.NewIconButton(xwidget.Secondary, look.IconUpload, "Import a transfer file", w.choose),
				xwidget.NewIconButton(xwidget.Secondary, look.IconDownload, "Save a transfer file", w.save)),
			field, xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Add address", add)))),
		xwidget.Flow(look.Space16, xwidget.NewButton(xwidget.Secondary, "Close and continue later", w.p.window.Close),
			xwidget.NewButton(xwidget.Secondary, "Stop joining", w.stop)))
	w.Show(w.last)
}

// Show updates the progress.
func (w *Waiting) Show(j Joining) {
	w.last = j
	w.folderRow.Hidden = j.AskedFolder+j.Folder == ""
	if j.Folder == "" {
		w.folder.Kind = xwidget.Primary
		w.folder.SetText("Choose the shared folder")
	} else {
		w.folder.Kind = xwidget.Secondary
		w.folder.SetText("Choose another folder")
	}
	now, next := w.words(j)
	if j.Digits != "" {
		next += " Your registrar may ask for this computer’s ID, which starts with " + j.Digits + "."
	}
	w.now.SetContent(now)
	w.next.SetContent(next)
	w.panel.Hidden = j.Linked == 0 || j.Lacks == 0
	if !w.panel.Hidden {
		w.panel.SetProgress(j.Entries, j.Entries+j.Lacks)
	}
	if j.Problem != w.shown {
		w.shown = j.Problem
		w.problem.Objects = nil
		if j.Problem != "" {
			w.problem.Add(xwidget.NewBanner(xwidget.BannerWarning, "", j.Problem))
		}
		w.problem.Hidden = j.Problem == ""
	}
	w.p.column.Refresh()
}

func (w *Waiting) words(j Joining) (now, next string) {
	name := w.about.name()
	switch {
	case j.Linked > 0 && j.Lacks > 0:
		return "Connected to " + name + ".", plural.Number(j.Entries) + " of " +
			plural.Count(j.Entries+j.Lacks, "change", "changes") + " received."
	case j.Linked > 0:
		return "Connected to " + name + ".", "Your invitation is being checked."
	case j.Folder != "":
		return "Waiting for a reply in the folder “" + j.Folder + "”.", computer.WaitsForInviter
	case j.AskedFolder != "":
		return "Choose the shared folder called “" + j.AskedFolder + "”.", "If it is not on this computer yet, open it in Teams or " +
			"SharePoint and select Sync. If you cannot find it, ask the person who invited you."
	case len(w.about.Addresses) > 0:
		return "Connecting to " + name + "…", "Settle is trying to connect to " + strings.Join(w.about.Addresses, ", ") + "."
	case w.about.NoDiscovery:
		return "Settle needs a network address or a transfer file.", "Your invitation does not include a network address. " +
			"Ask " + cmp.Or(w.about.Sender, "the person who invited you") + " for an address or a transfer file."
	}
	return "Connecting to " + name + "…", "Settle is searching the local network."
}

func (w *Waiting) chooseFolder() {
	ui.ChooseFolder(w.p.window, w.p.work, "Choose the shared folder", func(path string) {
		w.long("Checking the folder", func(ctx context.Context, _ func(int, int)) (string, error) {
			return "Settle has saved your request to join.", w.p.backend.UseFolder(ctx, path)
		})
	})
}

func (w *Waiting) choose() {
	ui.ChooseFile(w.p.window, w.p.work, "Select the transfer file", nil, w.Open)
}

// Open imports a transfer file, or uses a new invitation.
func (w *Waiting) Open(path string) {
	w.long("Importing the transfer file", func(ctx context.Context, progress func(int, int)) (string, error) {
		return w.p.backend.ReadBundle(ctx, path, progress)
	})
}

func (w *Waiting) save() {
	ui.ChooseFolder(w.p.window, w.p.work, "Select a folder for the transfer file", func(folder string) {
		w.long("Saving the transfer file", func(ctx context.Context, progress func(int, int)) (string, error) {
			return w.p.backend.SaveBundle(ctx, folder, progress)
		})
	})
}

// long runs a long job and shows its result on this page.
func (w *Waiting) long(title string, do func(context.Context, func(int, int)) (string, error)) {
	if w.stopping {
		return
	}
	var panel *xwidget.ProgressPanel
	w.p.work.Start(func(ctx context.Context) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		w.p.work.Deliver(func() {
			panel = xwidget.NewProgressPanel(title, cancel)
			w.p.put(520, panel)
		})
		sentence, err := do(ctx, func(done, total int) {
			w.p.work.Deliver(func() { panel.SetProgress(done, total) })
		})
		ui.LogFailure(do, err)
		cancelled := ctx.Err() != nil
		w.p.work.Deliver(func() {
			panel.Finish()
			if w.stopping {
				return
			}
			w.build()
			switch {
			case err == nil:
				w.result.Add(xwidget.NewText(xwidget.Strong, sentence))
			case !cancelled:
				w.result.Add(xwidget.NewBanner(xwidget.BannerError, "", core.Sentence(err)))
			}
			w.result.Hidden = len(w.result.Objects) == 0
			w.p.column.Refresh()
		})
	})
}

func (w *Waiting) add(address *xwidget.TextField, field *xwidget.Field) {
	typed := strings.TrimSpace(address.Text())
	if typed == "" {
		field.SetError("Enter a network address")
		return
	}
	ui.Load(w.p.work, &w.adding, func(ctx context.Context) (struct{}, error) { return struct{}{}, w.p.backend.AddAddress(ctx, typed) },
		func(_ struct{}, err error) {
			field.SetError("")
			if err != nil {
				field.SetError(core.Sentence(err))
				return
			}
			address.SetText("")
			w.about.Addresses = append(w.about.Addresses, typed)
			w.Show(w.last)
		})
}

// stop cancels joining, after confirmation.
func (w *Waiting) stop() {
	xwidget.NewQuestion("Stop joining?", "Settle will delete the records it has downloaded to this computer. "+
		"You may need a new invitation to join later.",
		xwidget.Destructive, "Stop joining", "Continue joining", func() {
			w.stopping = true
			w.p.run("Deleting the records", nil, func(ctx context.Context, _ func(int, int)) (string, error) { return "", w.p.backend.StopJoining(ctx) })
		}).ShowIn(w.p.window.Canvas())
}
