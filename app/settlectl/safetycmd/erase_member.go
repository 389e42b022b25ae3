package safetycmd

import (
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

type erasedMemberOut struct {
	Member   core.ID `json:"member"`
	Waiting  int     `json:"waiting"` // items that are still here
	Rooms    int     `json:"rooms"`
	Offers   int     `json:"offers"`
	NameKept bool    `json:"name_kept"` // they set up the system
	Stopped  bool    `json:"stopped"`   // as far as the user may know
}

// eraseMember erases a member's details, and says what is left.
func eraseMember(e *cli.Env, s *sqlite.Store, id core.ID) error {
	if _, err := e.Do(s, amend.ErasePerson{Person: id}); err != nil {
		return err
	}
	out, computers := erasedMemberOut{Member: id}, 0
	err := s.WithView(e.Ctx, func(v command.View) error {
		m, err := amend.RecordsOfMember(v, id)
		if err != nil {
			return err
		}
		sys := v.System()
		out.Rooms, out.Offers, out.NameKept = len(m.Rooms), len(m.Offers), m.Person.Name == sys.Founded
		out.Waiting = len(slices.DeleteFunc(m.Entries, func(x *core.Entry) bool { return x.Ref == sys.Founded }))
		for _, d := range sys.Devices {
			if d.Person == id && !d.Revoked {
				computers++
			}
		}
		stops, err := safety.Stops(v)
		out.Stopped = slices.ContainsFunc(stops, func(stop safety.Stop) bool { return stop.Person == id })
		return err
	})
	if err != nil {
		return err
	}
	return e.Answer(out, func(p *cli.Paper) { out.show(p, computers) })
}

// These are said after erasing an arrival or a member.
const (
	erasedHere = "This person’s details have been erased from this computer. " +
		"They will be erased from each of the other computers when this change reaches it. " +
		"Removed computers and earlier backups keep what they have.\n"
	keptAfterErasing = "Backups, packs and other saved files still contain this person’s details.\n" +
		"Settle keeps any incidents that involve this person until each incident’s own deletion date.\n" +
		"Settle also keeps " + diary.LeftAfterErasing + ".\n"
)

func (out *erasedMemberOut) show(p *cli.Paper, computers int) {
	p.Printf(erasedHere)
	if out.Waiting > 0 {
		p.Printf("Settle still has %s that colleagues entered or that another host needs. "+
			"Anything that colleagues entered will be erased when they or a coordinator next connect.\n", plural.Of(out.Waiting, "item"))
	}
	if out.Rooms+out.Offers > 0 {
		p.Printf("Their rooms and offers of help are no longer available. Settle declines any requests that were waiting.\n")
	}
	if out.NameKept {
		p.Printf("Their name cannot be erased, because they set up this system.\n")
	}
	if out.Stopped {
		p.Printf("Placements with this person are still stopped. The stop keeps their name and address until placements are resumed.\n")
	}
	p.Printf(keptAfterErasing)
	if computers > 0 {
		p.Printf("Their computers have not been removed. After each one has connected, you can remove it with settlectl revoke.\n")
	}
}
