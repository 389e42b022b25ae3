package sqlite

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace"
)

func (a *asking) clockTasks(ctx context.Context) ([]task, error) {
	off, err := a.clockOff(ctx)
	if off.Ahead == 0 {
		return nil, err
	}
	return []task{{
		kind: marketplace.TaskClock, title: strings.TrimSuffix(off.Sentence(), "."),
		detail: fmt.Sprintf("It says that it is %s, and deadlines here go by it. Settle compares again when it next connects.", a.now),
	}}, err
}

// writtenAgainTasks tell what came of writing work again.
func (a *asking) writtenAgainTasks(ctx context.Context) ([]task, error) {
	n, err := readNote[rewriting](ctx, a, settingAgain)
	if n.at()+toldFor < a.now || !n.What.SetBack && n.What.Left == 0 {
		return nil, err
	}
	title := "Not all work could be written again"
	if n.What.SetBack {
		title = "This computer's data were set back or copied"
	}
	return []task{{kind: marketplace.TaskWrittenAgain, title: title, detail: fmt.Sprintf("Settle found that on %s. %s", n.at(), n.What.sentences())}}, err
}

// WrittenAgain says in sentences what came of it when this computer last gave way or wrote another's work again.
func (s *Store) WrittenAgain(ctx context.Context) (said string, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		n, err := readNote[rewriting](ctx, q, settingAgain)
		said = n.What.sentences()
		return err
	})
	return said, err
}

func (r rewriting) sentences() string {
	var said []string
	if r.SetBack {
		said = append(said, "What the others had from this computer is back, and it goes on under a new key.")
	}
	if r.Again > 0 {
		said = append(said, numbered(r.Again, "change was", "changes were")+" written again.")
	}
	if r.Left > 0 {
		said = append(said, fmt.Sprintf("%s, about %s: look there, and tell whom it concerns.", numbered(r.Left, "change no longer fits", "changes no longer fit"), strings.Join(r.About, ", ")))
	}
	if r.SetBack {
		said = append(said, "If nobody restored or copied anything, tell your registrar.")
	}
	return strings.Join(said, " ")
}

// topics says what entries are about, by the first word of their kinds.
var topics = map[string]string{
	"room": "rooms", "home": "homes", "booking": "bookings", "change": "bookings", "keeper": "nights in a calendar", "arrival": "arrivals",
	"offer": "offers", "pairing": "welcomes", "letter": "messages", "member": "who takes part",
}

// withTopic adds what an entry of a kind is about, once.
func withTopic(about []string, kind string) []string {
	first, _, _ := strings.Cut(kind, ".")
	if topic := orElse(topics[first], "other records"); !slices.Contains(about, topic) {
		return append(about, topic)
	}
	return about
}

// takenTasks are what a fork cut a day ago or more, and no copy has written again.
func (a *asking) takenTasks(ctx context.Context) ([]task, error) {
	devices, err := a.devices(ctx, `SELECT key FROM device WHERE id IN (SELECT device FROM taken WHERE at <= ?) ORDER BY key`, a.now-day)
	if err != nil {
		return nil, err
	}
	var all []task
	for _, id := range devices {
		if !a.sys.AnswersFor(a.me, id) {
			continue
		}
		taken, err := takenOf(ctx, a.querier, a.sys, id)
		if err != nil {
			return nil, err
		}
		if len(taken) == 0 {
			continue
		}
		names, err := a.owners(ctx, id)
		if err != nil {
			return nil, err
		}
		var about []string
		for _, e := range taken {
			about = withTopic(about, e.entry.Kind)
		}
		all = append(all, task{
			kind: marketplace.TaskWriteAgain, about: a.ownerOf(id), title: fmt.Sprintf("%s by %s went missing", numbered(len(taken), "change", "changes"), names[0]),
			detail: fmt.Sprintf("Two computers wrote with one key, so the work of both was set aside. This computer has kept what nobody wrote again: %s, from %s on. Make sure that it was their own work.",
				strings.Join(about, ", "), taken[0].entry.Clock.Instant()),
			ways: []marketplace.Way{{Label: "Write it again", Do: marketplace.WriteAgain{Device: id}}},
		})
	}
	return all, nil
}

// devices reads rows of one device's key each.
func (a *asking) devices(ctx context.Context, query string, args ...any) (all []marketplace.DeviceID, err error) {
	err = a.each(ctx, query, args, func(scan scanner) error {
		var id marketplace.DeviceID
		err := scan(&id)
		all = append(all, id)
		return err
	})
	return all, err
}

// numbered is a number with its noun.
func numbered(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}
