package marketplace

import (
	"maps"
	"slices"
)

var roomShape = recordShape{
	fields: []Field{FieldTitle, FieldDescription, FieldHouseRules},
	facts: map[uint]string{
		1: "home", 5: "postcode", 7: "rental area", 8: "bed", 9: "bathroom", 10: "shared space", 11: "what it has", 12: "what the rent includes",
		13: "number of guests", 14: "household", 15: "least nights", 16: "most nights", 17: "notice", 18: "days between guests",
		19: "what it needs to go live",
	},
}

// Words is the room's title, description and house rules, put together from the entries that hold them.
func (r *Room) Words(text func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	return gatherFields(r.Text, r.Merged.Value().Apart, text)
}

// takeRules copies what is never merged, because rules rest on it. It tells whether the result is valid.
func (f *RoomFacts) takeRules(next *RoomFacts) bool {
	if f.Area != next.Area {
		f.Outcode, f.Cell = next.Outcode, next.Cell
	}
	f.Home, f.Area, f.Guards, f.Pending = next.Home, next.Area, next.Guards, next.Pending
	return f.valid()
}

// edited says what a change of the room means. Its seals hold only what it changes.
func (r *Room) edited(v View, next *RoomFacts, private Private) (Draft, error) {
	fact := &RecordEdited{Of: r.ID, Facts: changedFacts(&r.Facts, next)}
	err := roomShape.describe(fact, r.Text, r.Merged.Value(), v.Text, private.Text)
	for _, s := range private.Seal {
		fact.Fields = append(fact.Fields, slices.Sorted(maps.Keys(s.Fields))...)
	}
	return Draft{Fact: fact}, err
}

// keepNews puts what stands now where the person left what they saw as it was.
func (c *ChangeRoom) keepNews(r *Room, stands map[Field]string) {
	if c.Was == nil {
		return
	}
	c.Facts = rebaseFacts(r.Facts, c.Was.Facts, c.Facts)
	if c.Words != nil && stands[FieldTitle] != "" {
		c.Words = &RoomWords{
			Title:       rebase(stands[FieldTitle], c.Was.Title, c.Words.Title),
			Description: rebase(stands[FieldDescription], c.Was.Description, c.Words.Description),
			HouseRules:  rebase(stands[FieldHouseRules], c.Was.Rules, c.Words.HouseRules),
		}
	}
}

// dropUnchanged removes the safety answers that the person left as they were, so that they replace nobody else's.
func (c *ChangeRoom) dropUnchanged(v View, r *Room, safety map[Field]string) error {
	seen, err := r.Opened(v.Opened)
	if c.Was != nil {
		seen = c.Was.Safety
	}
	maps.DeleteFunc(safety, func(f Field, text string) bool { return seen[f] == text })
	return err
}
