package ui

import (
	"bytes"
	"context"
	"io"
	"net/url"
	"os"
	"path/filepath"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// KeepApart returns buttons that print the recovery file or move it to a stick. The callback runs on the UI goroutine
// with the new path or an error.
func KeepApart(w fyne.Window, work *Work, file string, moved func(moved string, err error)) fyne.CanvasObject {
	return xwidget.Flow(look.Space16,
		xwidget.NewIconButton(xwidget.Secondary, look.IconPrint, "Open file to print", func() {
			if err := openFile(file); err != nil {
				moved("", marketplace.Errorf(marketplace.Unavailable, "This computer does not have a program that can open "+
					"the file. To print it another way, use the file saved as %s.", file))
			}
		}),
		xwidget.NewIconButton(xwidget.Secondary, look.IconDownload, "Move to a USB stick", func() {
			ChooseFolder(w, work, "Choose the USB stick, or a folder on it", func(folder string) {
				work.Start(func(ctx context.Context) {
					to := filepath.Join(folder, filepath.Base(file))
					err := move(ctx, file, to)
					work.Deliver(func() { moved(to, err) })
				})
			})
		}))
}

func openFile(path string) error {
	u, err := url.Parse(storage.NewFileURI(path).String())
	if err != nil {
		return err
	}
	return fyne.CurrentApp().OpenURL(u)
}

// move removes the source only after the copy is readable in full. It never overwrites a file.
func move(ctx context.Context, from, to string) error {
	if _, err := os.Lstat(to); err == nil {
		return marketplace.Errorf(marketplace.Refused, "A file called %s already exists in %s. "+
			"It may belong to another system. Choose another folder.", filepath.Base(to), filepath.Dir(to))
	}
	content, err := os.ReadFile(from)
	if err != nil {
		return marketplace.Errorf(marketplace.Unavailable, "Settle cannot find the recovery file at %s. "+
			"Check whether it has already been moved.", from)
	}
	if err := WriteWhole(ctx, to, "The recovery file", func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}); err != nil {
		return err
	}
	if there, err := os.ReadFile(to); err != nil || !bytes.Equal(there, content) {
		return marketplace.Errorf(marketplace.Unavailable, "Settle could not read the copy it saved in %s. "+
			"The original file is still on this computer. Try another USB stick.", filepath.Dir(to))
	}
	if err := os.Remove(from); err != nil {
		return marketplace.Errorf(marketplace.Unavailable, "The recovery file has been copied to %s, but the original is "+
			"still on this computer. You need to delete %s.", to, from)
	}
	return nil
}
