package command

import "settle.example/settle/marketplace/core"

// PastView is a command's [View], which can also read single entries.
type PastView interface {
	View
	// History returns every entry of a subject, in fold order.
	History(subject core.ID) ([]*core.Entry, error)
	// Written returns the entries of a device's log from one seq to another.
	Written(device core.DeviceID, from, to uint64) ([]*core.Entry, error)
	// AskedFor returns when a room or a volunteer was last asked for the arrival; zero where none ever was.
	AskedFor(arrival core.ID) (core.Clock, error)
}

// RefusingView is a command's [View], which knows whether the store would refuse to write some drafts.
type RefusingView interface {
	RefusalOf(View, []core.Draft) error
}

// QueryView is a query's [View], on which commands are only tried.
type QueryView interface {
	WithPast() PastView
}

// ViewAs returns the outermost layer of a view that is a T, such as a [PastView] or a [QueryView]. Use it instead of a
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

// PastOf unwraps v and returns it as a PastView.
func PastOf(v View) (PastView, error) {
	if past, ok := ViewAs[PastView](v); ok {
		return past, nil
	}
	return nil, core.Errorf(core.Unavailable, "Settle cannot look up earlier changes at the moment.")
}

// WithPast lets a query's view read the past. It returns a command's view as it is.
func WithPast(v View) View {
	if preview, ok := ViewAs[QueryView](v); ok {
		return preview.WithPast()
	}
	return v
}
