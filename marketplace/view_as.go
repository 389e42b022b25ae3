package marketplace

import "settle.example/settle/marketplace/internal/storeparts"

// ViewAs returns the outermost layer of a view that is a T, such as a [PastView] or a [StatementView]. Use it instead of a
// type assertion, which sees only the wrapper. A view that wraps another must have the method Unwrap() View.
func ViewAs[T any](v View) (found T, ok bool) {
	for {
		if found, ok = v.(T); ok {
			return found, true
		}
		wrapper, wraps := v.(interface{ Unwrap() View })
		if !wraps {
			return found, false
		}
		v = wrapper.Unwrap()
	}
}

// HelpIndexOf returns the index behind a view, or nil if it has none.
func HelpIndexOf(v View) HelpIndex {
	if holder, ok := ViewAs[storeparts.Indexed[HelpIndex]](v); ok {
		return holder.HelpIndex()
	}
	index, _ := ViewAs[HelpIndex](v)
	return index
}

func (b *batchView) Unwrap() View   { return b.View }
func (d dryRun) Unwrap() View       { return d.View }
func (v importedView) Unwrap() View { return v.View }
func (s *lostCache) Unwrap() View   { return s.View }
