package intake

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// A followUp is a command that needs a row's saved record. An undo does not reverse it, so the preview must say so.
type followUp struct {
	ask     string // the field of Answers.All that must be "yes" first, if any
	offer   string // for the top of the preview until then, with a place for the lines
	caution string // replaces the offer
	change  string // what it does to an existing record
	command func(record core.ID) command.Command
}

// dropDoneFollowUps keeps those that would change the row's record. drafts are the row's own.
func (r *row) dropDoneFollowUps(v command.View, drafts []core.Draft) {
	newOwner := slices.ContainsFunc(drafts, func(d core.Draft) bool {
		_, ok := d.Fact.(*core.RoomOwner)
		return ok
	})
	if r.record.IsZero() || r.gainsHost || newOwner { // a dry run cannot try them yet
		return
	}
	r.followUps = slices.DeleteFunc(r.followUps, func(f followUp) bool {
		drafts, err := f.command(r.record).Decide(v)
		if err != nil {
			r.remark = core.Sentence(err)
		}
		return len(drafts) == 0
	})
}

// askAboutFollowUps keeps those that the user has agreed to, and adds them to the row's change.
func (p *Plan) askAboutFollowUps(r *row) {
	var agreed []followUp
	for _, f := range r.followUps {
		if f.ask != "" {
			p.ask(f.ask)
		}
		said := f.offer
		if f.ask == "" || p.Reading.all[f.ask] == "yes" {
			agreed, said = append(agreed, f), f.caution
		}
		if lines := p.lacking[said]; !slices.Contains(lines, r.source.Line) {
			p.lacking[said] = append(lines, r.source.Line)
		}
	}
	if r.followUps = agreed; len(agreed) == 0 || r.record.IsZero() {
		return
	}
	if r.change.Subject.IsZero() {
		r.change = Change{Line: r.source.Line, Subject: r.record, Name: r.name}
	}
	for _, f := range agreed {
		r.change.add("%s", f.change)
	}
}

// followUp does the follow-ups of the saved rows. Each row's come in separate transactions, to build on each other.
func (p *Plan) followUp(ctx context.Context, store Store) error {
	for {
		var round []command.Command
		var rows []*row
		for _, i := range slices.Sorted(maps.Keys(p.following)) {
			if r := p.following[i]; len(r.followUps) > 0 && !r.record.IsZero() && len(round) < batchRows {
				round, rows = append(round, r.followUps[0].command(r.record)), append(rows, r)
			}
		}
		if len(round) == 0 {
			return nil
		}
		outcomes, _, err := runBatch(ctx, store, round, func(b command.Batch) command.Command { return b })
		if err != nil {
			return err
		}
		for i, r := range rows {
			if r.followUps = r.followUps[1:]; outcomes[i].err != nil {
				p.remark(r.source, core.Sentence(outcomes[i].err))
			}
		}
	}
}
