package guestcmd

import (
	"cmp"
	"errors"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/sqlite"
)

// directoryFlags holds an entry's details. A flag that is not given changes nothing.
type directoryFlags struct {
	Name *string `placeholder:"TEXT" help:"Name of the service, group or event."`
	categoryFlag
	Description *string   `placeholder:"TEXT" help:"A description of what is offered and who it is for."`
	Phone       *string   `placeholder:"TEXT" help:"Phone number."`
	Email       *string   `placeholder:"TEXT" help:"Email address."`
	Website     *string   `placeholder:"TEXT" help:"Website address."`
	Address     *string   `placeholder:"TEXT" help:"Address or meeting place."`
	Date        core.Date `placeholder:"DATE" help:"The date of the event, or its first day. The event is hidden when it is over."`
	LastDay     core.Date `placeholder:"DATE" help:"The last day of an event that lasts several days. To make it a 1-day event again, enter its first day."`
	Times       *string   `placeholder:"TEXT" help:"Opening hours or meeting times."`
}

func (f *directoryFlags) applyTo(it *directory.Item) error {
	category, err := f.parse()
	if it.Category = cmp.Or(category, it.Category); it.Category != directory.Event || !f.Date.IsZero() {
		it.Date = f.Date
	}
	if it.Category != directory.Event || !f.LastDay.IsZero() {
		it.LastDay = f.LastDay
	}
	for detail, flag := range map[*string]*string{
		&it.Name: f.Name, &it.Description: f.Description, &it.Phone: f.Phone, &it.Email: f.Email,
		&it.Website: f.Website, &it.Address: f.Address, &it.Times: f.Times,
	} {
		if flag != nil {
			*detail = *flag
		}
	}
	return err
}

type directoryAddCmd struct {
	directoryFlags
	cli.OwnerFlag
}

// Run adds it, as a service or an event unless the category is given.
func (c *directoryAddCmd) Run(e *cli.Env) error {
	if c.Name == nil {
		return cli.UsageError{Err: errors.New("enter a name with --name")}
	}
	return saveDirectoryItem(c.OwnerFlag, e, func(*directory.Directory) (it directory.Item, err error) {
		if it.Category = directory.Service; !c.Date.IsZero() {
			it.Category = directory.Event
		}
		err = c.applyTo(&it)
		return it, err
	})
}

func saveDirectoryItem(f cli.OwnerFlag, e *cli.Env, item func(*directory.Directory) (directory.Item, error)) error {
	return f.WithOwner(e, func(s *sqlite.Store, org string) error {
		d, err := s.Directory(e.Ctx, org)
		if err != nil {
			return err
		}
		it, err := item(d)
		if err != nil {
			return err
		}
		save := d.Save(it)
		if _, err := e.Do(s, save); err != nil {
			return err
		}
		if d.Inherits(it.ID) && org != "" {
			e.Say("This change only applies to %s. A coordinator can change the entry for everyone with --org system.", org)
		}
		if d, err = s.Directory(e.Ctx, org); err != nil {
			return err
		}
		it, _ = d.Item(save.Item.ID)
		return e.Answer(directoryItemOf(it), func(p *cli.Paper) { printDirectoryItem(e, p, it) })
	})
}

type directoryEntryArg struct {
	Entry string `arg:"" help:"The ID of the entry. You can enter just the first 6 characters."`
	cli.OwnerFlag
}

func (a directoryEntryArg) change(e *cli.Env, edit func(*directory.Item) error) error {
	return saveDirectoryItem(a.OwnerFlag, e, func(d *directory.Directory) (directory.Item, error) {
		all := d.Find(directory.Filter{All: true})
		id, err := cli.Pick("an entry", a.Entry, func(offset int) ([]core.ID, error) {
			return cli.IDs(all[offset:], nil, func(it directory.Item) core.ID { return it.ID })
		})
		it, ok := d.Item(id)
		if err != nil || !ok {
			return it, cmp.Or[error](err, core.Errorf(core.NotFound, "This entry is not in the directory. "+
				"Check the ID, and the organisation you entered with --org."))
		}
		err = edit(&it)
		return it, err
	})
}

type directoryEditCmd struct {
	directoryEntryArg
	directoryFlags
}

// Run changes it.
func (c *directoryEditCmd) Run(e *cli.Env) error { return c.change(e, c.applyTo) }

type directoryRemoveCmd struct{ directoryEntryArg }

// Run removes it.
func (c *directoryRemoveCmd) Run(e *cli.Env) error {
	return c.change(e, func(it *directory.Item) error { it.Removed = true; return nil })
}

type directoryRestoreCmd struct{ directoryEntryArg }

// Run restores it.
func (c *directoryRestoreCmd) Run(e *cli.Env) error {
	return c.change(e, func(it *directory.Item) error { it.Removed = false; return nil })
}

type directoryEraseCmd struct{}

// Run erases them.
func (*directoryEraseCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		r, err := e.Do(s, directory.EraseHistory{})
		if err != nil {
			return err
		}
		return e.Answer(map[string]bool{"erased": len(r.Refs) > 0}, func(p *cli.Paper) {
			p.Printf("All removed entries and earlier versions have been erased.\n")
		})
	})
}
