package intake

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/reimport"
)

// recall reads what is known of earlier imports of the plan's list.
func (p *Plan) recall(ctx context.Context, store Store) error {
	var headings []string
	for _, c := range p.Reading.Columns {
		// A form of offers is known by its question about help, so that other questions can be added.
		if c.Field == "kind" || c.Field != "" && p.one != reimport.Offers {
			headings = append(headings, c.Heading)
		}
	}
	name := p.table.Name
	if p.isOwnExport { // it is a copy of one day's records, so it continues no list, whatever it is called
		name = p.table.fingerprint()
		headings = append(headings, name)
	}
	p.list = reimport.ListOf(p.one, name, headings)
	if p.partOf == reimport.Tracker {
		p.list = trackerList
	}
	return inspect(ctx, store, func(v command.View) (err error) {
		p.memory, err = reimport.Read(v, p.list)
		return err
	})
}

const answeredSince = "has been replaced by a later answer that is already in Settle"

// dropOldValues takes out of each row whatever would undo a later change. It returns the rows that still count.
func (p *Plan) dropOldValues(ctx context.Context, store Store, rows []row) (kept []row, _ error) {
	var outdated []*Row
	for batch := range slices.Chunk(rows, batchRows) {
		err := inspect(ctx, store, func(v command.View) error {
			for i := range batch {
				r := &batch[i]
				id, err := r.findRecord(v)
				if r.answered != 0 && r.answered < p.memory.Answered(r.about) {
					outdated = append(outdated, r.source)
					continue
				}
				if r.record = id; err == nil && !id.IsZero() {
					err = p.dropGuesses(v, r)
					if err == nil {
						err = p.dropOld(v, p.pastOf(v, r), id, r)
					}
				}
				if err != nil {
					return err
				}
				if r.command == nil {
					p.Unchanged++
				} else {
					kept = append(kept, *r)
				}
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	p.leaveOut(outdated, answeredSince)
	return kept, nil
}

// findRecord returns the stored record that a row updates, or zero, and sets r.about.
func (r *row) findRecord(v command.View) (id core.ID, err error) {
	var key [16]byte
	switch c := r.command.(type) {
	case imports.ImportPerson:
		id = c.Person
	case imports.ImportArrival:
		id, key = c.Arrival, c.Facts.Import
	case imports.ImportOffer:
		id, key = c.Offer, c.Facts.Import
	case imports.ImportRoom:
		if id = c.Room; !c.New {
			key = c.Facts.Import
		}
	}
	if id.IsZero() && key != [16]byte{} {
		id, err = v.Imported(key)
	}
	if r.about.IsZero() {
		r.about = id
	}
	return id, err
}

// dropGuesses replaces what was assumed about a row with what its record already has. Defaults are for new records.
func (p *Plan) dropGuesses(v command.View, r *row) error {
	said := func(field string) string { return cmp.Or(p.Reading.all[field], p.mapping.cell(r.source, field)) }
	switch c := r.command.(type) {
	case imports.ImportArrival:
		records, err := guests.RecordsOf(v, r.record)
		if err != nil || records[0].Closed && records[0].Reason == core.ReasonAddedByMistake {
			return err
		}
		opened, err := records[0].Opened(v.Opened)
		f, known, ref := &c.Facts, records[0].Facts.Unsealed(opened), p.Reading.reference
		unread := f.Group == assets.OtherStaff && !strings.HasPrefix(strings.ToLower(said("profession")), assets.OtherStaff)
		if (said("profession") == "" || unread) && known.Group != assets.OtherStaff {
			f.Group = known.Group
			c.Alias = alias(ref.StaffGroupLabel(core.PlainGroup(f.Group)), f)
		}
		if guest := r.source.tracked; guest != nil {
			guest.keepRecorded(&c, &known)
		}
		if keepResidence(&c, records[0], said, core.DateOf(v.Now())) {
			c.Alias = ""
			p.remark(r.source, "Settle has kept the arrival date that is already recorded. If it is wrong, change it on the person’s page.")
		}
		nowHere := livesHere(said("arrival_airport")) && !records[0].InUK() && known.Route <= core.RouteInternational
		if said("route") == "" && f.Group == known.Group && !nowHere {
			f.Route = known.Route
		}
		if said("trust_ods") == "" {
			f.Org = known.Org
		}
		r.command = c
		if err != nil {
			return err
		}
		return p.keepWorries(v, r.source, records[0], c.Journey)
	case imports.ImportRoom:
		room, err := v.Room(r.record)
		if err != nil {
			return err
		}
		if room.State != core.RoomRetired || room.Reason != core.ReasonAddedByMistake {
			delete(p.untyped, r.source.Line)
		}
		if said("lat") == "" && c.Facts.Outcode == room.Facts.Outcode {
			c.Facts.Cell = room.Facts.Cell
		}
		r.command = c
		p.warnOfBookedNights(r, room, core.DateOf(v.Now()))
	}
	return nil
}

// dropOld leaves the row without a command if it must change nothing.
func (p *Plan) dropOld(v command.View, past *reimport.Row, id core.ID, r *row) (err error) {
	name := r.name
	switch c := r.command.(type) {
	case imports.ImportPerson:
		err = past.Person(&c)
		r.command, name = c, c.Name
	case imports.ImportArrival:
		if name, err = past.Arrival(id, &c); len(past.Kept) > 0 {
			c.Alias = alias(p.Reading.reference.StaffGroupLabel(core.PlainGroup(c.Facts.Group)), &c.Facts)
		}
		p.remarkPooled(r.source, name, past)
		r.command = c
	case imports.ImportRoom:
		var stored reimport.StoredRoom
		past.CorrectsImports = r.titled != nil && r.titled.wasSwapped
		stored, err = past.Room(id, &c, p.Reading.all["max_nights"]+p.mapping.cell(r.source, "max_nights") != "")
		r.command, name = c, stored.Title
		if c.Address != "" && c.Address != stored.Address {
			p.askIfMoved(v, r)
		}
		p.buildings.compare(r, stored)
		p.cautionPublished(r.source, stored.Title, c.Words.Description)
	case imports.ImportOffer:
		var closed bool
		closed, err = past.Offer(id, &c)
		if r.command = c; closed {
			r.command = nil
			p.remark(r.source, fmt.Sprintf("The offer “%s” from “%s” has been closed in Settle, so it stays closed. "+
				"If it is available again, reopen it on the offer’s page.", c.Facts.Kind.Label(), name))
		}
	}
	if len(r.followUps) > 0 {
		r.name = cmp.Or(r.name, name)
	}
	p.askIfGoesBack(r, name, past)
	p.remarkKept(r.source, name, past)
	return err
}

// remarkPooled says where an arrival's needs or note will differ from the row's.
func (p *Plan) remarkPooled(source *Row, name string, past *reimport.Row) {
	if past.OthersNeeds != 0 {
		p.remark(source, fmt.Sprintf("Settle has kept these needs for “%s”, although they are not in this list: %s. "+
			"If they no longer apply, remove them in Settle.", name, strings.Join(past.OthersNeeds.Labels(), ", ")))
	}
	if past.NoteIsFull {
		p.remark(source, fmt.Sprintf("The list’s note for “%s” has not been added, because their note in Settle would be too long. "+
			"Shorten the note in Settle, then import the list again.", name))
	}
}

// remarkKept says which of a row's cells were not used because they are out of date.
func (p *Plan) remarkKept(source *Row, name string, past *reimport.Row) {
	if len(past.Kept) == 0 {
		return
	}
	if name == "" {
		name = newScreener(p.table, p.Reading).name(source)
	}
	text := fmt.Sprintf("Settle has kept the current %s for “%s”. The list has older details that have since been changed.", plural.And(past.Kept), name)
	if past.Unsure {
		text += " Settle cannot tell what this list said before."
	}
	p.remark(source, text+" If the list is right, change the details in Settle.")
}

// leaveOut accounts for lines that are not used. The parts of one line count once.
func (p *Plan) leaveOut(sources []*Row, why string) {
	var lines []LeftOut
	namer := newScreener(p.table, p.Reading)
	for _, source := range slices.CompactFunc(sources, func(a, b *Row) bool { return a.Line == b.Line }) {
		lines = append(lines, LeftOut{source.Line, namer.name(source), why})
	}
	p.addLeftOut(lines)
}

func (p *Plan) addLeftOut(lines []LeftOut) {
	byLine := func(a, b LeftOut) int { return a.Line - b.Line }
	slices.SortStableFunc(lines, byLine)
	p.LeftOut, p.Remarks = append(p.LeftOut, lines...), append(p.Remarks, describeLines(lines, "left out")...)
	slices.SortStableFunc(p.LeftOut, byLine)
}

// noted is a batch of an import, followed by the statement that says so.
type noted struct {
	batch   command.Batch
	list    reimport.List
	answers []core.FormAnswer // one for each command. About is zero for a new record
}

// Decide implements [command.Command].
func (c noted) Decide(v command.View) ([]core.Draft, error) {
	var answers []core.FormAnswer
	each, written := c.batch.Each, 0
	c.batch.Each = func(i int, drafts []core.Draft, err error) {
		each(i, drafts, err)
		if i < len(c.answers) && c.answers[i].At != 0 && len(drafts) > 0 {
			a := c.answers[i]
			if a.About.IsZero() {
				a.About = bornOf(v.Next(written+len(drafts)-len(afterHome(drafts))), drafts[0].Fact)
			}
			answers = append(answers, a)
		}
		written += len(drafts)
	}
	drafts, err := c.batch.Decide(v)
	if err != nil {
		return nil, err
	}
	return append(drafts, c.list.Statement(v, len(drafts), slices.Compact(answers))...), nil
}

func bornOf(birth core.Ref, first core.Fact) core.ID {
	if _, person := first.(*core.MemberInvited); person {
		return core.PersonOf(birth)
	}
	return core.SubjectOf(birth)
}

// laterAnswers records the times of new answers that changed nothing, so that an earlier answer cannot replace them.
type laterAnswers struct {
	list    reimport.List
	answers []core.FormAnswer
}

// Decide implements [command.Command].
func (c laterAnswers) Decide(v command.View) (drafts []core.Draft, _ error) {
	for some := range slices.Chunk(c.answers, batchRows) {
		drafts = append(drafts, c.list.Statement(v, 0, some)...)
	}
	return drafts, nil
}

// noteAnswers follows the plan's commands. It leaves out the answers that those recorded, which an undo must forget.
func (p *Plan) noteAnswers(ctx context.Context, store Store) error {
	recorded := map[core.FormAnswer]bool{}
	for _, a := range p.answers {
		recorded[a] = true
	}
	answers := slices.DeleteFunc(slices.Compact(p.sameAnswers), func(a core.FormAnswer) bool { return recorded[a] })
	if p.sameAnswers = nil; len(answers) == 0 {
		return nil
	}
	_, err := store.Do(ctx, laterAnswers{p.list, answers})
	return err
}
