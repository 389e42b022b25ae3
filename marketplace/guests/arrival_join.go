package guests

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// KeptRecord follows an arrival's joins to the record that stays. It stops at a link that the other record does not
// confirm, because that entry may not have arrived, or its author may not speak for both.
func KeptRecord(v command.View, id core.ID) (*core.Arrival, error) {
	a, err := v.Arrival(id)
	for n := 0; err == nil && !a.JoinedTo.IsZero() && n < core.MaxJoined; n++ {
		next, err := v.Arrival(a.JoinedTo)
		if err != nil || !slices.Contains(next.Absorbed, a.ID) {
			return a, command.UnlessMissing(err)
		}
		a = next
	}
	return a, err
}

// RecordsOf returns all the records of the person whom an arrival describes. The one that stays comes first.
func RecordsOf(v command.View, id core.ID) ([]*core.Arrival, error) {
	kept, err := KeptRecord(v, id)
	if err != nil {
		return nil, err
	}
	all := []*core.Arrival{kept}
	for i := 0; i < len(all); i++ {
		for _, id := range all[i].Absorbed {
			a, err := v.Arrival(id)
			if command.UnlessMissing(err) != nil {
				return nil, err
			}
			if err == nil && a.JoinedTo == all[i].ID && id != kept.ID {
				all = append(all, a)
			}
		}
	}
	return all, nil
}
