package report

import "settle.example/settle/marketplace/command"

// PracticeMark is on every page of a practice system's PDFs and web pages, which can name real trusts.
const PracticeMark = "Practice only. Everything here is made up."

const privateMark = "For a private meeting"

// SystemOf returns the system's name for [Report.System]. It says if the system is for practice.
func SystemOf(me command.Me) string {
	if me.Rehearsal {
		return me.System + " (practice system)"
	}
	return me.System
}

// MadeBy names the user's system. A practice document also says so in its title, so that nobody signs it or acts on it.
func (r Report) MadeBy(me command.Me) Report {
	r.System, r.Practice = SystemOf(me), me.Rehearsal
	if me.Rehearsal {
		r.Title = "[Practice] " + r.Title
	}
	return r
}
