package ui

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/xwidget"
)

// FileExtension ends the names of invitations and transfer files, so that a double click opens them in Settle.
const FileExtension = ".settle"

// Open shows a file dialog to read one. Extensions are such as "csv"; none lets every file be chosen.
func (s *Shell) Open(title string, extensions []string, chosen func(path string)) {
	s.choose(title, extensions, false, chosen)
}

// folder returns the last used folder, or else the default one.
func (s *Shell) folder() string {
	if f := s.Setting(SettingFolder); f != "" {
		return f
	}
	return defaultFolder()
}

// saveDialog is the dialog that asks where to save a file.
type saveDialog struct {
	shell    *Shell
	name     *xwidget.TextField
	field    *xwidget.Field
	where    *xwidget.Text
	folder   string
	suffix   string
	chosen   func(path string)
	close    func()
	checking bool // so that a second press does not save the file twice
}

// Save asks for a file name and folder, and confirms before overwriting or using the shared folder. It writes nothing itself.
func (s *Shell) Save(title, name string, chosen func(path string)) {
	v := &saveDialog{shell: s, folder: s.folder(), suffix: filepath.Ext(name), chosen: chosen, name: xwidget.NewTextField("")}
	v.name.SetText(name)
	v.name.MaxLength = 120
	label := "File name"
	if v.suffix == "" {
		label = "New folder name"
	}
	v.field = xwidget.NewField(label, "", v.name)
	v.where = xwidget.NewText(xwidget.Body, v.folder)
	other := CompactButton(xwidget.Secondary, "Choose another folder", v.elsewhere)
	folder := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Strong, "Folder"), v.where)
	content := xwidget.VBox(look.Space24, v.field, xwidget.Row(look.Space16, xwidget.Grow(folder), other))
	v.close = s.Dialog(title, content, Verb{Text: "Cancel", Kind: xwidget.Secondary}, Verb{Text: "Save", Kind: xwidget.Primary, Do: v.save})
}

func (v *saveDialog) elsewhere() {
	v.shell.choose("Choose a folder", nil, true, func(folder string) {
		v.folder = folder
		v.where.SetContent(folder)
	})
}

// save checks the name in the background, because a network drive can be slow.
func (v *saveDialog) save() bool {
	if v.checking {
		return false
	}
	name, problem := fileName(v.name.Text(), v.suffix)
	if problem != "" {
		v.field.SetError(problem)
		return false
	}
	v.checking = true
	s, path := v.shell, filepath.Join(v.folder, name)
	s.o.Work.Start(func(ctx context.Context) {
		info, err := os.Stat(path)
		folder := isFolder(filepath.Dir(path))
		done := func() { v.done(path) }
		// A transfer file is encrypted, and an invitation there is refused.
		if v.suffix != FileExtension && savefile.InSharedFolder(ctx, s.o.Store, path) {
			done = func() { v.confirmShared(path) }
		}
		s.o.Work.Deliver(func() {
			v.checking = false
			switch {
			case !folder:
				v.field.SetError("This folder no longer exists. Choose another folder.")
			case err == nil && info.IsDir():
				v.field.SetError("A folder with this name already exists. Choose another name.")
			case err == nil:
				s.Ask(Question{Title: "Replace the file?", Body: name + " already exists. If you replace the file, its " +
					"contents will be lost.", Verb: "Replace file", Keep: "Keep existing file", Destructive: true}, done)
			case errors.Is(err, fs.ErrNotExist):
				done()
			default:
				v.field.SetError("Settle cannot open this folder. Choose another folder.")
			}
		})
	})
	return false
}

func (v *saveDialog) confirmShared(path string) {
	v.shell.Ask(Question{
		Title: "Save in the shared folder?",
		Body:  "You have chosen your scheme’s shared folder. " + savefile.WhoCanOpen + " Save personal details somewhere private instead.",
		Verb:  "Save there anyway", Keep: "Go back", Destructive: true,
	}, func() { v.done(path) })
}

func (v *saveDialog) done(path string) {
	v.close()
	v.shell.SetSetting(SettingFolder, v.folder)
	v.chosen(path)
}

// fileName validates a typed name and adds the suffix. It applies Windows' rules everywhere, because files are passed
// on.
func fileName(typed, suffix string) (name, problem string) {
	name = strings.TrimSpace(typed)
	switch {
	case name == "" || strings.EqualFold(name, suffix):
		return "", "Enter a file name."
	case strings.ContainsAny(name, `/\:*?"<>|`) || strings.ContainsFunc(name, func(r rune) bool { return r < ' ' }):
		return "", "The name cannot include these characters: / \\ : * ? \" < > |"
	case strings.HasPrefix(name, ".") || strings.HasSuffix(name, "."):
		return "", "The name cannot start or end with a full stop."
	}
	if suffix != "" && !strings.EqualFold(filepath.Ext(name), suffix) {
		name += suffix
	}
	return name, ""
}
