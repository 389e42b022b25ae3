package setup

import (
	"context"
	"time"

	"settle.example/settle/app/demo"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// Demo creates a rehearsal system in dir with a year of invented history, and closes it. All of it comes from commands
// on several stores. progress may be nil. The content is the same for the same day; ids and keys are not.
// It opens as its founder, who has every role. [DemoFolder] gives the folders of people who have one each.
//
// It fails with Refused where the folder has a system already. When it fails it leaves nothing behind.
func Demo(ctx context.Context, dir string, ref *assets.Reference, now time.Time, progress func(done, total int)) (err error) {
	return demo.Build(ctx, dir, ref, now, progress)
}

// IsDemo reports whether Demo made the system, in this version or an earlier one.
func IsDemo(ctx context.Context, s *sqlite.Store, me command.Me) (bool, error) {
	return demo.Made(ctx, s, me)
}

// DemoFolder returns the data folder of the host, volunteer, lead, coordinator or guardian of the demo in dir.
// For any other role it returns dir.
func DemoFolder(dir string, role core.Roles) string { return demo.Folder(dir, role) }

// IsDemoRole reports whether dir is a folder that [DemoFolder] gives for one role.
func IsDemoRole(dir string) bool { return demo.IsRole(dir) }

// ShareDemo exchanges changes between one of the demo's folders and its founder, who passes them on to the
// others. The computers that manage a calendar answer at once. It does nothing for any other store.
func ShareDemo(ctx context.Context, store *sqlite.Store, o sqlite.Options) error {
	return demo.Share(ctx, store, func(dir string) (*sqlite.Store, error) { return Open(ctx, dir, o) })
}
