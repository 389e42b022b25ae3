package members

import (
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// KnownAs returns the member who has a name and phone number or, failing that, the name and no number. It is zero
// if there are several, or if they have left.
func KnownAs(v command.View, name, phone string) (core.ID, error) {
	merges, err := v.Index().Merges()
	if err != nil {
		return core.ID{}, err
	}
	byNumber := map[string][]core.ID{}
	for id, p := range v.System().Persons {
		text, err := v.Text(p.Name)
		if err != nil {
			return core.ID{}, err
		}
		if written.Fold(text[core.FieldName]) != written.Fold(name) || merges.Kept(id) != id {
			continue
		}
		contact, err := ContactOf(v, id)
		if err != nil {
			return core.ID{}, err
		}
		number := written.SameTelephone(contact.Phone)
		byNumber[number] = append(byNumber[number], id)
	}
	found := byNumber[written.SameTelephone(phone)]
	if found == nil {
		found = byNumber[""]
	}
	if len(found) != 1 || v.System().HasLeft(found[0], 0) {
		return core.ID{}, nil
	}
	return found[0], nil
}
