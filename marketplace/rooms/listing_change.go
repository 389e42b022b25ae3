package rooms

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ChangeRoom replaces a listing's facts, and its texts, contacts and safety dates if they are given. Host,
// organisation, supply and import key never change. [SetListingState] changes the state, except that a move to another house pauses it.
type ChangeRoom struct {
	Room     core.ID
	Facts    core.RoomFacts
	Words    *RoomWords        // nil keeps the current values
	Contact  *ContactChange    // likewise, field by field
	Safety   *RoomSafety       // likewise; an empty field removes the value
	Declared *core.Declaration // nil keeps the current values
	Week     core.Pence        // a rent that changes together with what it includes or with the area; zero keeps it
	Was      *RoomDetail       // what the form loaded; fields that the user left alone keep their current value

	homeMoved  bool // the room's home has just been given the address of another house
	UndoesMove bool // the change brings back the checks of the house that it returns to
}

// Decide implements [command.Command].
func (c ChangeRoom) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	standing, err := r.Words(v.Text)
	if err != nil {
		return nil, err
	}
	c.rebaseOn(r, standing)
	if err := c.dropClearedChecks(v, r); err != nil {
		return nil, err
	}
	moves, err := c.LeavesHouse(v, r)
	if err != nil {
		return nil, err
	}
	if moves {
		return c.relocate(v, r, standing)
	}
	return c.change(v, r, standing)
}

// change drafts the change of a room whose texts are standing.
func (c ChangeRoom) change(v command.View, r *core.Room, standing map[core.Field]string) ([]core.Draft, error) {
	today := core.DateOf(v.Now())
	if c.Words != nil {
		c.Words = new(*c.Words) // the caller may decide again
		c.Words.reconcilePets(&c.Facts, HouseholdIn(standing[core.FieldHousehold], r.Facts.Features).Pets)
	}
	declared := r.Declared()
	if c.Declared != nil {
		declared = *c.Declared
	}
	facts, err := c.facts(v, r, declared.Premises)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(checkRoomFacts(v, &facts), declared.Check(facts.Supply, today)); err != nil {
		return nil, err
	}
	priced, err := c.price(v.System(), r, &facts, today)
	if err != nil {
		return nil, err
	}
	if r.State == core.RoomLive && !facts.Ready() {
		return nil, core.Errorf(core.Refused, "A published room must meet all the listing conditions. "+
			"Pause the listing first, or add these details: %s.", facts.Guards.MissingWords()).On("guards")
	}
	text := maps.Clone(standing)
	if c.Words != nil {
		if text, err = c.Words.text(); err != nil {
			return nil, err
		}
	} else if text[core.FieldTitle] == "" {
		return nil, core.Errorf(core.Refused, "The room’s title is not available on this computer. "+
			"Enter the title and description again to save your change.").On("title")
	}
	text[core.FieldTitle] = retitled(text[core.FieldTitle], r.Facts.Bathroom, facts.Bathroom)
	var contact, safety map[core.Field]string
	if c.Contact != nil {
		contact, err = c.Contact.fields()
		if err := cmp.Or(err, checkNumber(v, r, contact[core.FieldPhone])); err != nil {
			return nil, err
		}
	}
	if c.Safety != nil {
		if safety, err = c.Safety.fields(facts.NeedsElectricalReport(declared.Premises), today); err != nil {
			return nil, err
		}
		blankFields(safety, core.FieldVouchedBy, core.FieldGasSafety, core.FieldSmokeAlarm, core.FieldCOAlarm, core.FieldElectrical)
		if err := c.dropUnchanged(v, r, safety); err != nil {
			return nil, err
		}
	}
	if len(contact) == 0 && safety == nil && maps.Equal(text, standing) && reflect.DeepEqual(facts, r.Facts.Clone()) {
		return append(priced, declarationDrafts(declared, r.ID, r.Declared())...), nil
	}
	private := core.Private{Text: text, Seal: ListingSeals(&facts, contact, safety)}
	edited, err := editDraft(v, r, &facts, private)
	if err != nil {
		return nil, err
	}
	drafts := []core.Draft{{Subject: r.ID, Fact: &core.RoomChanged{Facts: facts}, Private: private}, edited}
	if c.Safety != nil {
		drafts = append(drafts, checkedDrafts(r.ID, r.CheckedUntil, c.Safety.until(facts.NeedsElectricalReport(declared.Premises)))...)
	}
	drafts = append(drafts, declarationDrafts(declared, r.ID, r.Declared())...)
	return orderPrice(v.System(), r, facts.Area, priced, drafts, today)
}

// facts returns the listing's new facts.
func (c ChangeRoom) facts(v command.View, r *core.Room, p core.Premises) (core.RoomFacts, error) {
	facts := c.Facts.Clone()
	was := &r.Facts
	facts.Host, facts.HostOrg, facts.Supply, facts.Import = was.Host, was.HostOrg, was.Supply, was.Import
	facts.Outcode = strings.ToUpper(strings.TrimSpace(facts.Outcode))
	safety := was.Guards & (core.Vouched | core.SafetyDated)
	if report := facts.NeedsElectricalReport(p); c.Safety != nil {
		safety = c.Safety.Guards(report)
	} else if report && !was.NeedsElectricalReport(r.Declared().Premises) {
		current, err := r.Opened(v.Opened)
		if err != nil {
			return facts, err
		}
		if current[core.FieldElectrical] == "" {
			safety &^= core.SafetyDated
		}
	}
	facts.Guards = answeredGuards(&facts) | safety
	facts.Pending = was.Pending && facts.Guards != core.AllGuards
	return facts, nil
}

// price checks the rent against the cap if it changes, the area changes or it includes fewer services. It drafts a
// RoomPriced for a new rent, or if the old cap version would not allow the rent in the new area.
func (c ChangeRoom) price(sys *core.System, r *core.Room, next *core.RoomFacts, today core.Date) ([]core.Draft, error) {
	week, fewer := cmp.Or(c.Week, r.Week), r.Facts.Included&^next.Included&PricedServices != 0
	if week == 0 || c.Week == 0 && next.Area == r.Facts.Area && !fewer {
		return nil, nil
	}
	policy, err := CheckRent(sys, week, next, today)
	if err != nil {
		return nil, err
	}
	if outcome, _ := core.UnderCap(sys, r.Cap, next.Area, week, today); outcome == core.Applied && week == r.Week {
		return nil, nil
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.RoomPriced{Week: week, Cap: policy}}}, nil
}

// orderPrice puts a new rent before the change if the old area allows it, otherwise after the change.
func orderPrice(sys *core.System, r *core.Room, area string, priced, change []core.Draft, today core.Date) ([]core.Draft, error) {
	if len(priced) == 0 {
		return change, nil
	}
	p := priced[0].Fact.(*core.RoomPriced)
	if outcome, _ := core.UnderCap(sys, p.Cap, r.Facts.Area, p.Week, today); outcome == core.Applied {
		return append(priced, change...), nil
	}
	if outcome, _ := core.UnderCap(sys, r.Cap, area, r.Week, today); r.Week > 0 && outcome != core.Applied {
		// The fold checks a move against the cap that the room was priced under, which may lack the new area. So set a
		// rent that suits both areas under the new cap first.
		policy, _ := sys.CapByRef(p.Cap)
		limit, _, ok := policy.Limit(r.Facts.Area)
		if !ok {
			return nil, core.Errorf(core.Refused, "You cannot change this room’s rental area, because there is no rent cap for %s. "+
				"Ask your coordinator to restore the missing areas.", core.Excerpt(r.Facts.Area)).On("area")
		}
		change = slices.Insert(change, 0, core.Draft{Subject: r.ID, Fact: &core.RoomPriced{Week: min(r.Week, limit), Cap: p.Cap}})
	}
	return append(change, priced...), nil
}

// blankFields sets missing fields to "", so that they override earlier values.
func blankFields(fields map[core.Field]string, names ...core.Field) {
	for _, f := range names {
		fields[f] += ""
	}
}

// PriceRoom sets the rent, under the cap in force today. Bookings already agreed keep theirs.
type PriceRoom struct {
	Room core.ID
	Week core.Pence
	// Publish also publishes a room that [core.Room.AwaitsRent]. It has no effect on any other.
	Publish bool
}

// Decide implements [command.Command].
func (c PriceRoom) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	policy, err := CheckRent(v.System(), c.Week, &r.Facts, core.DateOf(v.Now()))
	if err != nil {
		return nil, err
	}
	if r.Week == c.Week && r.Cap == policy {
		return nil, nil
	}
	drafts := []core.Draft{{Subject: r.ID, Fact: &core.RoomPriced{Week: c.Week, Cap: policy}}}
	if c.Publish && r.AwaitsRent() {
		drafts = append(drafts, core.Draft{Subject: r.ID, Fact: &core.RoomMoved{To: core.RoomLive}})
	}
	return drafts, nil
}

// RoomToChange returns the room, where the actor may change its listing and calendar.
func RoomToChange(v command.View, id core.ID) (*core.Room, error) {
	r, err := v.Room(id)
	if err != nil {
		return nil, err
	}
	if !r.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) {
		if r.Facts.Host.IsZero() {
			return nil, core.Errorf(core.NotAllowed, "The host has not claimed this room yet, so only a lead at %s or a coordinator "+
				"can change it.", command.OrgLabel(r.Facts.HostOrg))
		}
		if sys := v.System(); !sys.Reachable(r.Facts.Host) && !sys.HasLeft(r.Facts.Host, core.RoleHost) {
			return nil, core.Errorf(core.NotAllowed, "Only its host can change this listing, and they no longer have Settle on a computer. "+
				"A lead can offer the room again for them. Ask a coordinator to suspend this listing once its stays have ended.")
		}
		return nil, core.Errorf(core.NotAllowed, "Only the host can change this room. If you cannot reach them, ask a coordinator to "+
			"suspend the listing.")
	}
	return r, nil
}

// editDraft drafts the RecordEdited for a change of the room. The change's seals hold only the edited fields.
func editDraft(v command.View, r *core.Room, next *core.RoomFacts, private core.Private) (core.Draft, error) {
	fact := &core.RecordEdited{Of: r.ID, Facts: core.ChangedFacts(&r.Facts, next)}
	err := core.RoomShape.Describe(fact, r.Text, r.Merged.Value(), v.Text, private.Text)
	for _, s := range private.Seal {
		fact.Fields = append(fact.Fields, slices.Sorted(maps.Keys(s.Fields))...)
	}
	return core.Draft{Fact: fact}, err
}

// rebaseOn replaces the values that the user left unchanged with the current ones.
func (c *ChangeRoom) rebaseOn(r *core.Room, current map[core.Field]string) {
	if c.Was == nil {
		return
	}
	c.Facts = core.RebaseFacts(r.Facts, c.Was.Facts, c.Facts)
	if c.Words != nil && current[core.FieldTitle] != "" {
		c.Words = &RoomWords{
			Title:          core.Rebase(current[core.FieldTitle], c.Was.Title, c.Words.Title),
			Description:    core.Rebase(current[core.FieldDescription], c.Was.Description, c.Words.Description),
			HouseRules:     core.Rebase(current[core.FieldHouseRules], c.Was.Rules, c.Words.HouseRules),
			HouseholdNotes: core.Rebase(HouseholdIn(current[core.FieldHousehold], r.Facts.Features), c.Was.Household, c.Words.HouseholdNotes),
		}
	}
}

// dropUnchanged removes the safety answers that the user did not edit, so that they overwrite no concurrent edit.
func (c *ChangeRoom) dropUnchanged(v command.View, r *core.Room, safety map[core.Field]string) error {
	seen, err := r.Opened(v.Opened)
	if c.Was != nil {
		seen = c.Was.Safety
	}
	maps.DeleteFunc(safety, func(f core.Field, text string) bool { return seen[f] == text })
	return err
}
