package guestcmd

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/sqlite"
)

func (f OwnerFlag) WithDirectory(e *cli.Env, do func(*sqlite.Store, *directory.Directory) error) error {
	return f.with(e, func(s *sqlite.Store, org string) error {
		d, err := s.Directory(e.Ctx, org)
		if err != nil {
			return err
		}
		return do(s, d)
	})
}

type categoryFlag struct {
	Category string `aliases:"kind" placeholder:"NAME" help:"The category: event, wellbeing, coaching, service, network, community, union, landlord or worship."`
}

func (f categoryFlag) parse() (directory.Category, error) {
	category, ok := directory.ParseCategory(f.Category)
	if !ok && f.Category != "" {
		var names []string
		for _, c := range directory.Categories() {
			names = append(names, string(c))
		}
		return "", cli.UsageError{Err: fmt.Errorf("enter one of these categories after --category: %s", strings.Join(names, ", "))}
	}
	return category, nil
}

type directoryItemOut struct {
	Entry       string             `json:"entry"`
	Name        string             `json:"name"`
	Category    directory.Category `json:"category"`
	Description string             `json:"description"`
	Phone       string             `json:"phone"`
	Email       string             `json:"email"`
	Website     string             `json:"website"`
	Address     string             `json:"address"`
	Date        string             `json:"date,omitempty"`
	Times       string             `json:"times"`
	By          string             `json:"by"` // an organisation's code, "system" or "settle"
	Source      string             `json:"source,omitempty"`
	Removed     bool               `json:"removed"`
	LastDay     string             `json:"last_day,omitempty"`
}

func directoryItemOf(it directory.Item) directoryItemOut {
	by := cmp.Or(it.Org, "system")
	if it.Source != "" {
		by = "settle"
	}
	return directoryItemOut{
		it.ID.String(), it.Name, it.Category, it.Description, it.Phone, it.Email, it.Website, it.Address, it.Date.String(),
		it.Times, by, it.Source, it.Removed, it.LastDay.String(),
	}
}

func printDirectoryItem(e *cli.Env, p *cli.Paper, it directory.Item) {
	switch {
	case it.Removed:
		it.Name += " (removed)"
	case it.Past(core.DateOf(e.Time())):
		it.Name += " (past event)"
	}
	p.F("%s  %s\n", cli.Short(it.ID), cli.Line(it.Name))
	for _, text := range append(strings.Split(it.Description, "\n"), it.Contacts()...) {
		if text != "" {
			p.F("    %s\n", cli.Line(text))
		}
	}
	if it.Source != "" {
		p.F("    Source: %s\n", it.Source)
	}
}

type DirectorySearchCmd struct {
	Words []string `arg:"" optional:"" help:"Words to search for."`
	OwnerFlag
	categoryFlag
	All bool `help:"Include past events and removed entries."`
}

// Run lists the matching entries.
func (c *DirectorySearchCmd) Run(e *cli.Env) error {
	category, err := c.parse()
	if err != nil {
		return err
	}
	return c.WithDirectory(e, func(_ *sqlite.Store, d *directory.Directory) error {
		found := d.Find(directory.Filter{Words: strings.Join(c.Words, " "), Category: category, From: core.DateOf(e.Time()), All: c.All})
		out := []directoryItemOut{}
		for _, it := range found {
			out = append(out, directoryItemOf(it))
		}
		return e.Answer(out, func(p *cli.Paper) {
			if len(found) == 0 {
				p.F("No entries match your search.\n")
			}
			gap := ""
			for i, it := range found {
				if i == 0 || it.Category != found[i-1].Category {
					p.F("%s%s\n", gap, strings.TrimSpace(it.Category.Label()+"\n"+it.Category.Advice()))
					gap = "\n"
				}
				printDirectoryItem(e, p, it)
			}
		})
	})
}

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

type DirectoryAddCmd struct {
	directoryFlags
	OwnerFlag
}

// Run adds it, as a service or an event unless the category is given.
func (c *DirectoryAddCmd) Run(e *cli.Env) error {
	if c.Name == nil {
		return cli.UsageError{Err: errors.New("enter a name with --name")}
	}
	return c.saveItem(e, func(*directory.Directory) (it directory.Item, err error) {
		if it.Category = directory.Service; !c.Date.IsZero() {
			it.Category = directory.Event
		}
		err = c.applyTo(&it)
		return it, err
	})
}

func (f OwnerFlag) saveItem(e *cli.Env, item func(*directory.Directory) (directory.Item, error)) error {
	return f.with(e, func(s *sqlite.Store, org string) error {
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
	OwnerFlag
}

func (a directoryEntryArg) change(e *cli.Env, edit func(*directory.Item) error) error {
	return a.saveItem(e, func(d *directory.Directory) (directory.Item, error) {
		all := d.Find(directory.Filter{All: true})
		id, err := cli.Pick("an entry", a.Entry, func(offset int) ([]core.ID, error) {
			return cli.Ids(all[offset:], nil, func(it directory.Item) core.ID { return it.ID })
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

type DirectoryEditCmd struct {
	directoryEntryArg
	directoryFlags
}

// Run changes it.
func (c *DirectoryEditCmd) Run(e *cli.Env) error { return c.change(e, c.applyTo) }

type DirectoryRemoveCmd struct{ directoryEntryArg }

// Run removes it.
func (c *DirectoryRemoveCmd) Run(e *cli.Env) error {
	return c.change(e, func(it *directory.Item) error { it.Removed = true; return nil })
}

type DirectoryRestoreCmd struct{ directoryEntryArg }

// Run restores it.
func (c *DirectoryRestoreCmd) Run(e *cli.Env) error {
	return c.change(e, func(it *directory.Item) error { it.Removed = false; return nil })
}

type DirectoryEraseCmd struct{}

// Run erases them.
func (*DirectoryEraseCmd) Run(e *cli.Env) error {
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		r, err := e.Do(s, directory.EraseHistory{})
		if err != nil {
			return err
		}
		return e.Answer(map[string]bool{"erased": len(r.Refs) > 0}, func(p *cli.Paper) {
			p.F("All removed entries and earlier versions have been erased.\n")
		})
	})
}
