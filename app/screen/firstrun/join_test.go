package firstrun_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func field(w fyne.Window, label string) *xwidget.Field {
	return uitest.Find(w.Content(), func(f *xwidget.Field) bool { return f.Label == label })
}

func TestACodeIsTypedShownAndUsed(t *testing.T) {
	b := &backend{}
	w := start(t, b)
	press(t, w, "Join")
	uitest.Keep(t, w, "join")
	press(t, w, "Continue")
	code := field(w, "Type or paste the code")
	if code.Error == "" || len(b.typed) != 0 {
		t.Fatal("an empty code was taken")
	}
	code.Control.(*xwidget.TextField).SetText("SETTLE1 0VVVV")
	b.err = core.Errorf(core.Invalid, "This is not a whole Settle invitation. Check line 1 of the code for a typing mistake.")
	press(t, w, "Continue")
	code = field(w, "Type or paste the code")
	if !strings.Contains(code.Error, "line 1") || code.Control.(*xwidget.TextField).Text() != "SETTLE1 0VVVV" {
		t.Fatalf("it says %q and keeps %q", code.Error, code.Control.(*xwidget.TextField).Text())
	}
	uitest.Keep(t, w, "join-slip")
	b.err = nil
	press(t, w, "Continue")
	uitest.Keep(t, w, "invited")
	uitest.Wants(t, w.Content(), "Surrey Heartlands", "Tom Price", "Until 7 December 2026")
	uitest.Lacks(t, w.Content(), "node.invented.example", "registrar")
	press(t, w, "Join")
	if b.joined != 1 || b.opened != 1 {
		t.Fatalf("joined %d, opened %d", b.joined, b.opened)
	}
}

// TestWhatIsWrongWithAFileStandsThere chooses a file that is no invitation.
func TestWhatIsWrongWithAFileStandsThere(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	if err := os.WriteFile(filepath.Join(home, "Invitation.txt"), []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
	b := &backend{err: core.Errorf(core.Invalid, "This is not a whole Settle invitation because the end is missing.")}
	w := start(t, b)
	press(t, w, "Join")
	press(t, w, "Select file")
	w.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	if uitest.Find(w.Content(), func(b *xwidget.Banner) bool { return strings.Contains(b.Message, "the end is missing") }) == nil {
		t.Error("it is not said")
	}
	if code := field(w, "Type or paste the code"); code.Error != "" {
		t.Errorf("of the code it says %q", code.Error)
	}
}

func TestSeveralFilesOnTheWindowAreTooMany(t *testing.T) {
	b := &backend{}
	w := start(t, b)
	w.drop("/tmp/invitation", "/tmp/photo.jpg")
	uitest.Wants(t, w.Content(), "You can only add 1 file. Use the invitation file that you were sent.")
	if len(b.read) != 0 {
		t.Errorf("%v was read", b.read)
	}
	w.drop("/tmp/invitation")
	if len(b.read) != 1 {
		t.Errorf("%v was read, want the one", b.read)
	}
}

// waiting puts the page that stands while a computer joins.
func waiting(t *testing.T, b *backend) (fyne.Window, *firstrun.Waiting) {
	t.Helper()
	uitest.Theme(look.Light)
	w := test.NewWindow(nil)
	t.Cleanup(w.Close)
	work := ui.InlineWork()
	t.Cleanup(work.Close)
	w.SetPadded(false)
	w.Resize(fyne.NewSize(1280, 800))
	page := firstrun.NewWaiting(w, work, invitation, b)
	w.Resize(fyne.NewSize(1280, 800))
	return w, page
}

func TestItSaysHowFarJoiningHasCome(t *testing.T) {
	w, page := waiting(t, &backend{})
	uitest.Wants(t, w.Content(), "Joining Surrey Heartlands", "Connecting to Surrey Heartlands…", "Settle is trying to connect to node.invented.example:7946")
	uitest.Keep(t, w, "joining")
	page.Show(firstrun.Joining{Linked: 1, Entries: 1204, Lacks: 17_149})
	uitest.Wants(t, w.Content(), "Connected to Surrey Heartlands.", "1,204 of 18,353 changes received.")
	uitest.Keep(t, w, "joining-found")
	page.Show(firstrun.Joining{Problem: "The computer that answered has not heard of your invitation yet."})
	problem := uitest.Find(w.Content(), func(*xwidget.Banner) bool { return true })
	expect.NotEqual(t, problem, nil)
	expect.Contains(t, problem.Message, "has not heard")
	uitest.Keep(t, w, "joining-problem")
	page.Show(firstrun.Joining{Linked: 1})
	if uitest.Find(w.Content(), func(*xwidget.Banner) bool { return true }) != nil {
		t.Error("the problem is over and still shown")
	}
}

func TestAnAddressCanBeAddedWhileJoining(t *testing.T) {
	b := &backend{err: core.Errorf(core.Invalid, "“x” is not an address.")}
	w, page := waiting(t, b)
	address := field(w, "Another network address").Control.(*xwidget.TextField)
	press(t, w, "Add address")
	if len(b.added) != 0 {
		t.Error("nothing was added as an address")
	}
	address.SetText("x")
	page.Show(firstrun.Joining{}) // what is typed stays
	press(t, w, "Add address")
	if got := field(w, "Another network address").Error; got != "“x” is not an address." || address.Text() != "x" {
		t.Errorf("it says %q", got)
	}
	b.err = nil
	address.SetText("10.0.0.7:7946")
	press(t, w, "Add address")
	uitest.Wants(t, w.Content(), "Settle is trying to connect to node.invented.example:7946, 10.0.0.7:7946")
}

func TestJoiningIsStoppedOnlyWhenOneSaysSo(t *testing.T) {
	b := &backend{}
	w, page := waiting(t, b)
	press(t, w, "Stop joining")
	if b.stopped != 0 {
		t.Fatal("it did not wait for an answer")
	}
	dialog := w.Canvas().Overlays().Top()
	uitest.Find(dialog, func(x *xwidget.Button) bool { return x.Text == "Stop joining" }).Tapped(nil)
	if b.stopped != 1 || b.opened != 1 {
		t.Errorf("stopped %d, opened %d", b.stopped, b.opened)
	}
	page.Open("records.settle") // dropped before the start page is back
	expect.Len(t, b.read, 0)
}

func TestADeletedProfileIsPointedOutBeforeJoining(t *testing.T) {
	const warning = "ask your IT team for a folder that will not be deleted"
	w := uitest.New(t).Window()
	uitest.Lacks(t, firstrun.NewStart(w, ui.InlineWork(), nil, &backend{}).Content(), warning)
	start := firstrun.NewStart(w, ui.InlineWork(), nil, &backend{temporary: true})
	w.SetContent(start.Content())
	uitest.Wants(t, w.Content(), "How would you like to start?", warning)
	start.Open("/invented/invitation.settle")
	uitest.Wants(t, w.Content(), "You have been invited to join", warning)
}

func TestACodeThatNamesNobodyJoinsAtOnce(t *testing.T) {
	b := &backend{}
	w := start(t, b)
	press(t, w, "Join")
	field(w, "Type or paste the code").Control.(*xwidget.TextField).SetText(bareCode)
	press(t, w, "Continue")
	if b.joined != 1 || b.opened != 1 {
		t.Fatalf("joined %d, opened %d", b.joined, b.opened)
	}
}

func TestSomeoneWhoJoinsThroughAFolderIsToldWhatTheyWaitFor(t *testing.T) {
	w, page := waiting(t, &backend{})
	uitest.Lacks(t, w.Content(), "Choose the shared folder")
	page.Show(firstrun.Joining{AskedFolder: "Surrey rooms"})
	uitest.Wants(t, w.Content(), "Choose the shared folder called “Surrey rooms”")
	page.Show(firstrun.Joining{Folder: "Surrey rooms"})
	uitest.Wants(t, w.Content(), "when a recruitment lead or coordinator next opens Settle", "Choose another folder")
}
