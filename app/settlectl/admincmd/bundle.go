package admincmd

import (
	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// BundleExportCmd exports a bundle.
type BundleExportCmd struct {
	File    string `arg:"" type:"path" help:"The transfer file to create. It must not already exist."`
	Since   string `type:"path" placeholder:"FILE" help:"Only include the changes that the other computer is missing. Enter the name of a transfer file that came from that computer."`
	For     string `placeholder:"FILE" help:"Let someone who has not joined yet open the transfer file. Enter their invitation file or code."`
	Photos  bool   `default:"true" negatable:"" help:"Include photos."`
	Replace bool   `help:"Replace any existing file with the same name. The old file is kept until the new one is complete."`
}

// Run saves it.
func (c *BundleExportCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		o := replication.Exporting{NoPhotos: !c.Photos, Replace: c.Replace}
		if c.Since != "" {
			theirs, err := replication.Inspect(e.Ctx, s, c.Since, nil)
			if err != nil {
				return err
			}
			o.Since = &theirs
		}
		if c.For != "" {
			invitation, err := invitationOf(c.For)
			if err != nil {
				return err
			}
			o.For = &invitation
		}
		saved, err := replication.Export(e.Ctx, s, c.File, o)
		if err != nil {
			return err
		}
		return e.Answer(struct {
			File    string `json:"file"`
			Entries uint64 `json:"entries"`
			Photos  int    `json:"photos"`
		}{c.File, saved.Entries, saved.Photos}, func(p *cli.Paper) {
			p.Printf("The transfer file %s contains %s. %s\n", cli.OneLine(c.File), entriesAndPhotos(int(saved.Entries), saved.Photos), saved.WhoCanOpen)
		})
	})
}

// BundleImportCmd imports a bundle.
type BundleImportCmd struct {
	File string `arg:"" type:"path" help:"A transfer file saved by another computer."`
}

// importedOut is what a bundle brought.
type importedOut struct {
	From      string `json:"device"`
	Made      string `json:"made_at"`
	Entries   uint64 `json:"entries"`
	Photos    int    `json:"photos"`
	New       int    `json:"new_entries"`
	NewPhotos int    `json:"new_photos"`
	NewParts  int    `json:"new_private_parts"`
	Known     bool   `json:"known"`    // all of it was here before
	LeftOut   int    `json:"left_out"` // invalid runs
	Copied    int    `json:"copied"`   // devices found to have forked
	Member    bool   `json:"member"`   // this device is now a member
}

// Run imports it.
func (c *BundleImportCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		_, waited, err := replication.WaitsToJoin(e.Ctx, s)
		if err != nil {
			return err
		}
		done, err := replication.Import(e.Ctx, s, c.File, replication.Importing{})
		if err != nil {
			return err
		}
		_, waits, err := replication.WaitsToJoin(e.Ctx, s)
		if err == nil && waited && !waits {
			err = replication.FinishJoining(e.Ctx, s)
		}
		if err != nil {
			return err
		}
		out := importedOut{
			core.DeviceID(done.From).String(), cli.InstantText(core.InstantOf(done.Made)), done.Entries, done.Photos,
			done.New, done.NewPhotos, done.NewParts, done.New+done.NewPhotos+done.NewParts+done.Faults+done.Forks+done.Gaps == 0 && !done.GaveWay, done.Faults, done.Forks, !waits,
		}
		if err := e.Answer(out, func(p *cli.Paper) { out.show(p) }); err != nil {
			return err
		}
		if done.GaveWay {
			if err := printYield(e, s); err != nil {
				return err
			}
		}
		if done.Removed {
			e.Say("%s", computer.FileFromRemoved)
		}
		if done.IsOutdated() {
			e.Say("%s", computer.FileFromOutdated)
		}
		if out.Copied > 0 {
			e.Say("The transfer file shows that the data folder on %s has been copied. "+
				"Settle will ignore any changes made there after the copy. "+
				"They must be saved again on the computer where they were made.", plural.Count(out.Copied, "computer", "computers"))
		}
		if done.Gaps > 0 {
			e.Say("This transfer file depends on an earlier one that you have not imported. " +
				"Ask the sender for a complete file. They can create one by running settlectl bundle export without --since.")
			return cli.ErrPartial
		}
		if out.LeftOut > 0 {
			e.Say("Part of the transfer file is not valid and has not been imported. " +
				"Tell the person who looks after the computer it came from, and ask for a new file.")
			return cli.ErrPartial
		}
		if waits {
			e.Say("This computer has not finished joining yet. Save a transfer file on this computer and take it to your " +
				"Settle registrar (who manages access). Then import the new file that they give you.")
		}
		return nil
	})
}

// show prints the summary.
func (i *importedOut) show(p *cli.Paper) {
	switch {
	case i.Known:
		p.Printf("This computer already has everything in the transfer file. Nothing has changed.\n")
	case i.New+i.NewPhotos > 0:
		p.Printf("Imported %s. The transfer file contains %s in total.\n",
			entriesAndPhotos(i.New, i.NewPhotos), entriesAndPhotos(int(i.Entries), i.Photos))
	case i.NewParts > 0:
		p.Printf("Imported details that were missing from %s.\n", plural.Count(i.NewParts, "change", "changes"))
	}
}

// entriesAndPhotos returns how much a bundle holds or brought. Entries are left out where it brought photos alone.
func entriesAndPhotos(entries, photos int) string {
	switch {
	case photos == 0:
		return plural.Count(entries, "change", "changes")
	case entries == 0:
		return plural.Count(photos, "photo", "photos")
	}
	return plural.Count(entries, "change", "changes") + " and " + plural.Count(photos, "photo", "photos")
}
