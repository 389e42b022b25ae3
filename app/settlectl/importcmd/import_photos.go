package importcmd

import (
	"slices"
	"strconv"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
)

// photoFlags choose among the photos in offer emails.
type photoFlags struct {
	Photos []string `placeholder:"PHOTO" help:"Add photos from offer emails to their rooms. Enter all, or their numbers or file names separated by commas. Use --dry-run to list them."`
}

type photoOut struct {
	Number int    `json:"number"`
	Name   string `json:"name"`
	From   string `json:"from"`
	Chosen bool   `json:"chosen"`
}

// choose marks the photos to keep, and lists them all.
func (f photoFlags) choose(e *cli.Env, set intake.PhotoSet) (out []photoOut, _ error) {
	known := []string{"all"}
	for i, p := range set.Photos {
		names := []string{"all", strconv.Itoa(i + 1), p.Name}
		known = append(known, names...)
		p.Keep = slices.ContainsFunc(names, func(name string) bool { return slices.Contains(f.Photos, name) })
		out = append(out, photoOut{i + 1, p.Name, p.From, p.Keep})
		e.Say("Photo %d: “%s” from %s", i+1, p.Name, cli.OneLine(p.From))
	}
	for _, name := range f.Photos {
		if !slices.Contains(known, name) {
			return nil, core.Errorf(core.Invalid, "“%s” is not a photo that Settle can use. Use --dry-run to list them.", cli.OneLine(name))
		}
	}
	if len(out) > 0 && len(f.Photos) == 0 {
		e.Say("To keep photos, add --photos with their numbers, or --photos all. %s", intake.PhotoWarning)
	}
	return out, nil
}
