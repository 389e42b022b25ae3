package ui

// errand is a job that took the user away from a page, to which finishing it returns.
type errand struct {
	depth     int  // the length of the history, up to and including that page. It is zero if there is no errand
	oneDialog bool // it is the form that the route opens. Anything else is a new job
}

// follow starts, continues or ends the errand as the user goes from one route to the next.
func (e *errand) follow(from, to Route, depth int) {
	opensForm := to.Get("do") != "" && to.Get("do") != "ask" && to.Page != PageRoom
	findsRoom := (to.Page == PageFind || to.Page == PageRoom) && to.Get("arrival") != ""
	switch {
	case !opensForm && !findsRoom && to.Get("then") != "back", from.Page == to.Page && from.ID == to.ID:
		*e = errand{}
	case e.depth == 0:
		*e = errand{depth, opensForm}
	default:
		e.oneDialog = opensForm
	}
}

// takeForm returns the errand for a dialog that is opening, and leaves none for any later one.
func (e *errand) takeForm() (taken errand) {
	if e.oneDialog {
		taken, *e = *e, errand{}
	}
	return taken
}

// Finished returns to the page on which a job began. It does nothing if the job began on this page.
func Finished(desk Desk) {
	if s, ok := desk.(*Shell); ok && !s.errand.oneDialog {
		s.finish(s.errand)
	}
}

// finish stays if the job has led to another page or dialog.
func (s *Shell) finish(e errand) {
	if e.depth == 0 || e.depth > len(s.history) || s.over.open() || s.unsaved() != "" {
		return
	}
	s.history = s.history[:e.depth]
	s.Back()
}
