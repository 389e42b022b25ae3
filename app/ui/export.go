package ui

import (
	"context"
	"io"

	"settle.example/settle/marketplace/privacy/accesslog"
)

// RecordExport adds an export to the access log.
func (s *Shell) RecordExport(ctx context.Context, x accesslog.Export) error {
	return x.Record(ctx, s.o.Store)
}

// WriteExport is [WriteWhole] for personal details. The file is kept only once the access log has recorded it.
func WriteExport(ctx context.Context, desk Desk, x accesslog.Export, path, what string, write func(io.Writer) error) error {
	return WriteWhole(ctx, path, what, func(w io.Writer) error {
		if err := write(w); err != nil {
			return err
		}
		return desk.RecordExport(ctx, x)
	})
}
