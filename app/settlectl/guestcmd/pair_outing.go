package guestcmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// outingArg is a pairing, or the whole outing that it is part of.
type outingArg struct {
	pairingArg
	All bool `help:"Do this for everyone on the same outing, such as a tour for 6 people. The result is a list."`
}

func (p *outingArg) act(e *cli.Env, command func(id core.ID) command.Command) error {
	if !p.All {
		return p.pairingArg.act(e, command)
	}
	return p.forEach(e, func(s *sqlite.Store, id core.ID) error {
		_, err := e.Do(s, command(id))
		return err
	})
}

// forEach saves one pairing at a time, so that each is checked with the places that the others have taken.
func (p *outingArg) forEach(e *cli.Env, save func(*sqlite.Store, core.ID) error) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		party, err := outingParty(e, s, p.Pairing)
		if err != nil {
			return err
		}
		out := make([]pairingOut, len(party))
		for i, row := range party {
			if err := save(s, row.Pairing); err != nil {
				e.Say("This was saved for %d of %d people. It stopped at %s.", i, len(party), cli.OneLine(row.Guest))
				return err
			}
			if party[i], err = pairingByID(e, s, row.Pairing); err != nil {
				return err
			}
			out[i] = pairingRow(&party[i])
		}
		sayIfUnconfirmed(e, party[0])
		return e.Answer(out, func(p *cli.Paper) { showPairings(p, party) })
	})
}

func outingParty(e *cli.Env, s *sqlite.Store, typed string) ([]volunteers.PairingRow, error) {
	id, err := e.Pairing(s, typed)
	if err != nil {
		return nil, err
	}
	first, err := pairingByID(e, s, id)
	if err != nil {
		return nil, err
	}
	if !waiting.IsOuting(first.Kind) {
		return nil, core.Errorf(core.Invalid, "This help is not an outing, such as a tour. Run the command without --all.")
	}
	rows, err := s.Pairings(e.Ctx, volunteers.PairingFilter{Offer: first.Offer, Open: true})
	return waiting.OutingParty(first, rows), err
}
