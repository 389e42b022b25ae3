package ui

import (
	"context"
	"errors"
	"log/slog"
	"reflect"
	"runtime"

	"settle.example/settle/marketplace/core"
)

// LogFailure logs a fault of Settle or of the computer, but not a refusal, which its message explains. job is the
// function or command that failed. Only its name in the code is logged, because titles contain people's names.
func LogFailure(job any, err error) {
	if err == nil || errors.Is(err, context.Canceled) {
		return
	}
	level := slog.LevelError
	if e, ok := errors.AsType[*core.Error](err); ok {
		if e.Code != core.Unavailable && e.Code != core.Damaged {
			return
		}
		level = slog.LevelWarn
	}
	name := reflect.TypeOf(job).String()
	if v := reflect.ValueOf(job); v.Kind() == reflect.Func {
		name = runtime.FuncForPC(v.Pointer()).Name()
	}
	slog.LogAttrs(context.Background(), level, "failed", slog.String("job", name), slog.Any("error", err))
}
