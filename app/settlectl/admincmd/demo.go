package admincmd

import (
	"errors"
	"os"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/sqlite"
)

// DemoCmd founds the demo system.
type DemoCmd struct{}

// Run founds it in the data folder, or in a new one where none was named, and shares a booking between three of its computers.
func (c *DemoCmd) Run(e *cli.Env) error {
	cli.CollectLessOften()
	ref, err := assets.Builtin()
	if err != nil {
		return err
	}
	dir, made := e.Dir, false
	if dir == "" {
		if dir, err = os.MkdirTemp("", "settle-demo-"); err != nil {
			return err
		}
		made = true
	}
	if err := demo.Build(e.Ctx, dir, ref, e.Time(), nil); err != nil {
		if made {
			err = errors.Join(err, os.RemoveAll(dir))
		}
		return err
	}
	e.Dir = dir
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		came, err := shareDemoBooking(e, s, me, dir)
		if err != nil {
			return err
		}
		return printDemo(e, s, me, dir, came)
	})
}
