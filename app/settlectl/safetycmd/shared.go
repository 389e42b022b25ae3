package safetycmd

import (
	"cmp"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers/match"
)

// StepOut is a step in the history of a booking, an incident or a person.
type StepOut struct {
	At   string `json:"at"`
	Who  string `json:"who"`
	What string `json:"what"`
}

func RecordedColleague(e *cli.Env, s *sqlite.Store, typed string) (*match.Colleague, error) {
	all, err := match.Read(e.Ctx, s, match.Colleagues, "")
	id, err := cli.Pick("a colleague", typed, func(offset int) ([]core.ID, error) {
		return cli.Ids(all[min(offset, len(all)):], err, func(c match.Colleague) core.ID { return c.Colleague })
	})
	if i := slices.IndexFunc(all, func(c match.Colleague) bool { return c.Colleague == id }); i >= 0 && err == nil {
		return &all[i], nil
	}
	return nil, cmp.Or(err, error(core.Errorf(core.NotFound, "There is no colleague with this ID. "+
		"Run settlectl colleague list to check the ID.")))
}

func ArrivalOrColleague(e *cli.Env, s *sqlite.Store, typed string) (core.ID, error) {
	id, err := e.Arrival(s, typed)
	if core.CodeOf(err) == core.NotFound {
		if c, missing := RecordedColleague(e, s, typed); missing == nil {
			return c.Colleague, nil
		}
	}
	return id, err
}

// RemindOfFolder follows a removal.
func RemindOfFolder(e *cli.Env, s *sqlite.Store, advice string) {
	if path, _ := s.Setting(e.Ctx, computer.SettingFolder); path != "" { // the removal itself has been saved
		e.Warn(advice)
	}
}
