package sqlite

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// Rules ask for these at run time, to tell a command's view from a query's.
var (
	_ command.PastView     = (*view)(nil)
	_ command.RefusingView = (*view)(nil)
	_ command.QueryView    = trialView{}
	_ payment.View         = trialView{}
)

// previewView lets a query try a command that folds its own drafts. Nothing that it numbers is ever written.
type previewView struct{ trialView }

func (v trialView) WithPast() command.PastView { return previewView{v} }

// Next numbers the drafts after any entry that this computer can have written.
func (v previewView) Next(n int) core.Ref {
	return core.Ref{Device: v.a.self, Seq: maxSeq/2 + uint64(n)}
}

func (v previewView) History(subject core.ID) ([]*core.Entry, error) {
	stored, err := entriesWhere(v.ctx, v.a.querier, "aggregate = record(?)", subject)
	all := foldable(stored)
	if v.a.mask.hides(subject) {
		all = slices.DeleteFunc(all, func(e *core.Entry) bool { return v.a.mask.later[e.Ref] })
	}
	return all, err
}

var errNoPreview = core.Errorf(core.Unavailable, "Settle cannot preview this change.")

func (previewView) Written(core.DeviceID, uint64, uint64) ([]*core.Entry, error) {
	return nil, errNoPreview
}

func (previewView) AskedFor(core.ID) (core.Clock, error) { return 0, errNoPreview }
