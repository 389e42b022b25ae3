package importcmd

import (
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/export"
	"settle.example/settle/marketplace/sqlite"
)

// ExportCmd writes what another system can import.
type ExportCmd struct {
	Folder string `arg:"" type:"path" help:"A new or empty folder to save the files in. Settle creates rooms.csv, unavailable.csv, arrivals.csv, offers.csv and, if needed, directory.csv."`
	All    bool   `help:"Also save stays.csv, hosts.csv, volunteers.csv and past-arrivals.csv, and include arrivals who already have a bed."`
	Close  bool   `help:"Pause the exported rooms and offers and close the exported arrivals, so that nothing is booked twice."`
}

// Run writes them.
func (c *ExportCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		ref, err := e.Reference()
		if err != nil {
			return err
		}
		if err := e.CheckPrivate(c.Folder); err != nil {
			return err
		}
		saved, err := export.Save(e.Ctx, s, c.Folder, export.Options{All: c.All, Today: core.DateOf(e.Time()), Reference: ref})
		if err != nil {
			return err
		}
		for _, note := range saved.Notes {
			e.Say("%s", cli.OneLine(note))
		}
		after := saved.Closing
		out := struct {
			Folder string         `json:"folder"`
			Rows   map[string]int `json:"rows"`
			Closed int            `json:"closed"`
		}{Folder: c.Folder, Rows: saved.Rows}
		if c.Close && len(after) > 0 {
			if _, err := s.Do(e.Ctx, command.Batch{Commands: after}); err != nil {
				return err
			}
			out.Closed = len(after)
		}
		return e.Answer(out, func(p *cli.Paper) {
			p.Printf("%s now contains the %s, %s and %s that you have access to.\n", cli.OneLine(c.Folder), plural.Count(out.Rows["rooms"], "room", "rooms"), plural.Count(out.Rows["arrivals"], "arrival", "arrivals"), plural.Count(out.Rows["offers"], "offer", "offers"))
			order := []string{"rooms rooms.csv --unavailable unavailable.csv", "offers offers.csv", "arrivals arrivals.csv"}
			if c.All {
				p.Printf("It also contains %s.\n", saved.History())
				order = slices.Concat([]string{"people hosts.csv", "people volunteers.csv"}, order, []string{"stays stays.csv"})
			}
			p.Printf("In the other system, run these commands in order. Skip any file that has no rows.\n")
			for _, step := range order {
				p.Printf("  settlectl import %s\n", step)
			}
			p.Printf("You will need to invite people to the other system. Completed steps and encrypted answers have not been " +
				"exported. The files contain names and addresses, so delete them when you have imported them.\n")
			if out.Rows["directory"] > 0 {
				p.Printf("To copy the directory, use settlectl import directory directory.csv.\n")
			}
			if !c.Close && len(after) > 0 {
				p.Printf("Bookings can still be made in this system. To prevent double bookings, run settlectl export again " +
					"with --close.\n")
			}
		})
	})
}
