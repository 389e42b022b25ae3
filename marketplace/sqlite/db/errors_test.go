package db

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"github.com/mattn/go-sqlite3"

	"settle.example/settle/marketplace/core"
)

func TestErrorsOfTheMachine(t *testing.T) {
	for name, c := range map[string]struct {
		err  error
		code core.Code
		says string
	}{
		"disk full":           {sqlite3.Error{Code: sqlite3.ErrFull}, core.Unavailable, "disk is full"},
		"no space in a write": {sqlite3.Error{Code: sqlite3.ErrIoErr, SystemErrno: diskFull[0]}, core.Unavailable, "disk is full"},
		"no space in a copy":  {&fs.PathError{Op: "write", Path: "x", Err: diskFull[0]}, core.Unavailable, "disk is full"},
		"read-only database":  {sqlite3.Error{Code: sqlite3.ErrReadonly}, core.Unavailable, "does not have permission to write"},
		"read-only folder":    {sqlite3.Error{Code: sqlite3.ErrCantOpen}, core.Unavailable, "does not have permission to write"},
		"no permission":       {&fs.PathError{Op: "open", Path: "x", Err: fs.ErrPermission}, core.Unavailable, "does not have permission to write"},
		"read-only disk":      {&fs.PathError{Op: "open", Path: "x", Err: readOnly[0]}, core.Unavailable, "does not have permission to write"},
		"busy":                {sqlite3.Error{Code: sqlite3.ErrBusy}, core.Unavailable, "is using the data"},
		"corrupt":             {sqlite3.Error{Code: sqlite3.ErrCorrupt}, core.Damaged, "settlectl restore"},
		"not a database":      {sqlite3.Error{Code: sqlite3.ErrNotADB}, core.Damaged, "settlectl restore"},
		"disk fails":          {sqlite3.Error{Code: sqlite3.ErrIoErr}, core.Unavailable, "Check the disk"},
	} {
		t.Run(name, func(t *testing.T) {
			err := Explain(fmt.Errorf("deep inside: %w", c.err))
			if s := err.Error(); !strings.HasSuffix(s, ".") || strings.Contains(s, "deep inside") {
				t.Errorf("got %q, want a sentence for a person", s)
			}
			if core.CodeOf(err) != c.code || !strings.Contains(err.Error(), c.says) || !errors.Is(err, c.err) {
				t.Errorf("%s: %v", core.CodeOf(err), err)
			}
		})
	}
	if err := Explain(context.Canceled); !errors.Is(err, context.Canceled) {
		t.Errorf("a cancelled context becomes %v", err)
	}
}
