package guestcmd

import (
	"cmp"
	"fmt"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/sqlite"
)

// DirectoryCmd searches and changes the directory.
type DirectoryCmd struct {
	Search  directorySearchCmd  `cmd:"" default:"withargs" help:"List or search the directory. This is the default."`
	Add     directoryAddCmd     `cmd:"" help:"Add an entry. All members can see it, and it will appear in arrival packs."`
	Edit    directoryEditCmd    `cmd:"" help:"Change an entry. To remove a detail, leave its option empty, such as --phone \"\"."`
	Remove  directoryRemoveCmd  `cmd:"" help:"Remove an entry."`
	Restore directoryRestoreCmd `cmd:"" help:"Restore a removed entry."`
	Export  directoryExportCmd  `cmd:"" help:"Save your organisation's own entries as a spreadsheet that you can edit and import."`
	Erase   directoryEraseCmd   `cmd:"" name:"erase-removed" help:"Permanently erase removed entries, and earlier versions of entries, from every computer. Only coordinators can do this."`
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
	p.Printf("%s  %s\n", cli.ShortID(it.ID), cli.OneLine(it.Name))
	for _, text := range append(strings.Split(it.Description, "\n"), it.Contacts()...) {
		if text != "" {
			p.Printf("    %s\n", cli.OneLine(text))
		}
	}
	if it.Source != "" {
		p.Printf("    Source: %s\n", it.Source)
	}
}

type directorySearchCmd struct {
	Words []string `arg:"" optional:"" help:"Words to search for."`
	cli.OwnerFlag
	categoryFlag
	All bool `help:"Include past events and removed entries."`
}

// Run lists the matching entries.
func (c *directorySearchCmd) Run(e *cli.Env) error {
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
				p.Printf("No entries match your search.\n")
			}
			gap := ""
			for i, it := range found {
				if i == 0 || it.Category != found[i-1].Category {
					p.Printf("%s%s\n", gap, strings.TrimSpace(it.Category.Label()+"\n"+it.Category.Advice()))
					gap = "\n"
				}
				printDirectoryItem(e, p, it)
			}
		})
	})
}
