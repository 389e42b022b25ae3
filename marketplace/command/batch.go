package command

import "settle.example/settle/marketplace/core"

// Batch runs several commands in one transaction. A command sees the records that earlier ones created, so a new room
// can be blocked. It does not see their changes to records that existed before the batch.
type Batch struct {
	Commands []Command
	// Each, if set, receives each command's result, and refused commands are skipped. If it is nil, one refusal fails the
	// whole batch. It must only record the results.
	Each func(i int, drafts []core.Draft, err error)
}

// Decide implements [Command].
func (c Batch) Decide(v View) ([]core.Draft, error) {
	b := NewBatchView(v)
	store, refuses := ViewAs[RefusingView](v) // it checks again when it writes
	for i, command := range c.Commands {
		drafts, err := command.Decide(b)
		if err == nil && c.Each != nil && refuses && len(drafts) > 0 {
			err = store.RefusalOf(b, drafts)
		}
		switch {
		case err != nil && (c.Each == nil || !IsRefusal(err)):
			return nil, err
		case err != nil:
			drafts = nil
		}
		if c.Each != nil {
			c.Each(i, drafts, err)
		}
		b.Take(drafts)
	}
	return b.Drafts, nil
}

// Preview is a dry run of a [Batch].
type Preview Batch

// Decide implements [Command]. It returns no drafts.
func (c Preview) Decide(v View) ([]core.Draft, error) {
	_, err := Batch(c).Decide(v)
	return nil, err
}
