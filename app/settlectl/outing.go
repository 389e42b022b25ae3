package main

import (
	"math"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// outingArg is a pairing, or the whole outing that it is part of.
type outingArg struct {
	pairingArg
	All bool `help:"Do this for everyone on the same outing, such as a tour for 6 people. The result is a list."`
}

func (p *outingArg) act(e *env, command func(id core.ID) command.Command) error {
	if !p.All {
		return p.pairingArg.act(e, command)
	}
	return p.forEach(e, func(s *sqlite.Store, id core.ID) error {
		_, err := e.do(s, command(id))
		return err
	})
}

// forEach saves one pairing at a time, so that each is checked with the places that the others have taken.
func (p *outingArg) forEach(e *env, save func(*sqlite.Store, core.ID) error) error {
	return e.with(func(s *sqlite.Store, _ command.Me) error {
		party, err := e.party(s, p.Pairing)
		if err != nil {
			return err
		}
		out := make([]pairingOut, len(party))
		for i, row := range party {
			if err := save(s, row.Pairing); err != nil {
				e.say("This was saved for %d of %d people. It stopped at %s.", i, len(party), line(row.Guest))
				return err
			}
			if party[i], err = e.pairingByID(s, row.Pairing); err != nil {
				return err
			}
			out[i] = pairingRow(&party[i])
		}
		e.sayIfUnconfirmed(party[0])
		return e.answer(out, func(p *paper) { showPairings(p, party) })
	})
}

func (e *env) party(s *sqlite.Store, typed string) ([]volunteers.PairingRow, error) {
	id, err := e.pairing(s, typed)
	if err != nil {
		return nil, err
	}
	first, err := e.pairingByID(s, id)
	if err != nil {
		return nil, err
	}
	if !waiting.Is(first.Kind) {
		return nil, core.Errorf(core.Invalid, "This help is not an outing, such as a tour. Run the command without --all.")
	}
	rows, err := s.Pairings(e.ctx, volunteers.PairingFilter{Offer: first.Offer, Open: true})
	return waiting.Party(first, rows), err
}

// tellOfOuting ends the tasks to tell some guests about an outing.
func (c *toldCmd) tellOfOuting(e *env, s *sqlite.Store) error {
	guests, err := resolveEach(s, c.Guests, e.arrivalOrColleague)
	if err != nil {
		return err
	}
	agenda, err := s.Agenda(e.ctx, today.Query{Kind: waiting.Task, Every: true, Limit: math.MaxInt32})
	if err != nil {
		return err
	}
	var told bookings.RecordNotices
	var out []noticeOut
	for _, task := range agenda.Tasks {
		record := task.Ways()[0].Do.(bookings.RecordNotices)[0]
		named := len(c.About) >= 6 && strings.HasPrefix(string(record.Key.Kind), waiting.NoticePrefix+c.About[:min(len(c.About), 10)])
		if named && slices.Contains(guests, task.About) {
			told = append(told, record)
			out = append(out, noticeOut{About: task.About, Kind: task.Kind, State: notice.Telephoned, At: instant(core.InstantOf(e.time()))})
		}
	}
	if told == nil {
		return core.Errorf(core.Refused, "These guests do not need to be told about this outing. "+
			"To see who does, run settlectl today --kind %s.", waiting.Task)
	}
	if _, err := e.do(s, told); err != nil {
		return err
	}
	return e.answer(out, func(p *paper) { p.f("%s marked as told.\n", plural.Of(len(told), "guest")) })
}
