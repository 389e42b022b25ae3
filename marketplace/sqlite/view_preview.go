package sqlite

import (
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// Rules ask for these at run time, to tell a command's view from a query's.
var (
	_ marketplace.PastView     = (*view)(nil)
	_ marketplace.RefusingView = (*view)(nil)
	_ marketplace.QueryView    = trialView{}
	_ payment.View             = trialView{}
)

// previewView lets a query try a command that folds its own drafts. Nothing that it numbers is ever written.
type previewView struct{ trialView }

func (v trialView) WithPast() marketplace.PastView { return previewView{v} }

// Next numbers the drafts after any entry that this computer can have written.
func (v previewView) Next(n int) marketplace.Ref {
	return marketplace.Ref{Device: v.a.self, Seq: maxSeq/2 + uint64(n)}
}

func (v previewView) History(subject marketplace.ID) ([]*marketplace.Entry, error) {
	stored, err := entriesWhere(v.ctx, v.a.querier, "aggregate = "+numberOf, subject)
	all := foldable(stored)
	if v.a.mask.hides(subject) {
		all = slices.DeleteFunc(all, func(e *marketplace.Entry) bool { return v.a.mask.later[e.Ref] })
	}
	return all, err
}

var errNoPreview = marketplace.Errorf(marketplace.Unavailable, "Settle cannot preview this change.")

func (previewView) Written(marketplace.DeviceID, uint64, uint64) ([]*marketplace.Entry, error) {
	return nil, errNoPreview
}

func (previewView) AskedFor(marketplace.ID) (marketplace.Clock, error) { return 0, errNoPreview }
