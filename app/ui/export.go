package ui

import (
	"context"
	"io"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/accesslog"
)

// exporter is a [Desk] that can add to the access log. The shell is one.
type exporter interface {
	RecordExport(ctx context.Context, x accesslog.Export) error
}

var _ exporter = (*Shell)(nil)

// RecordExport adds an export to the access log.
func (s *Shell) RecordExport(ctx context.Context, x accesslog.Export) error {
	return x.Record(ctx, s.o.Store)
}

// RecordExport adds to the access log that personal details are being saved. Do not call it on the UI goroutine.
func RecordExport(ctx context.Context, desk Desk, x accesslog.Export) error {
	to, ok := desk.(exporter)
	if !ok {
		return marketplace.Errorf(marketplace.Unavailable, "Settle could not add this file to the access log.")
	}
	return to.RecordExport(ctx, x)
}

// WriteExport is [WriteWhole] for personal details. The file is kept only once the access log has recorded it.
func WriteExport(ctx context.Context, desk Desk, x accesslog.Export, path, what string, write func(io.Writer) error) error {
	return WriteWhole(ctx, path, what, func(w io.Writer) error {
		if err := write(w); err != nil {
			return err
		}
		return RecordExport(ctx, desk, x)
	})
}
