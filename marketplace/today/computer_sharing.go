package today

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

const (
	taskNoNews        core.TaskKind = "no_news"
	taskBehind        core.TaskKind = "behind"
	taskUnreceived    core.TaskKind = "changes_not_received"
	taskSendFile      core.TaskKind = "send_transfer_file"
	taskFolderProblem core.TaskKind = "folder_problem"
	taskChooseFolder  core.TaskKind = "choose_folder"
	taskUpgrade       core.TaskKind = "upgrade_computers"

	// TaskPassOnStop names the leads who may not have received a stop that the user made.
	TaskPassOnStop core.TaskKind = "pass_on_stop"
	// TaskPassOnCancellation says that a guest's lead may not have received a cancellation or another answer.
	TaskPassOnCancellation core.TaskKind = "pass_on_cancellation"
)

func (r *reader) findSharingTasks() {
	s := &r.rows.Delivery
	switch {
	case s.FolderProblem != "":
		r.addWorded(task{kind: taskFolderProblem}, text{title: "Check the shared folder", detail: s.FolderProblem})
	case s.FolderAsked != "" && s.Folder == "":
		r.addWorded(task{kind: taskChooseFolder}, text{
			title: "Choose the shared folder",
			detail: "Your colleagues share their changes through a folder called " + quoted(s.FolderAsked) + ". " +
				"Make sure that it syncs to this computer, then choose it on the Sharing page. " +
				"Until then, send them a transfer file. If you cannot use the folder, select “I share another way” on that page.",
		})
	}
	r.findWhoNeedsFile()
	r.findMissingNews()
	r.findCutOff()
	if s.Unreceived {
		r.addWorded(task{kind: taskUnreceived}, text{title: computer.UnreceivedWarning, detail: computer.CheckUploads})
	}
	r.findUnheard()
	for _, stop := range r.rows.UnheardStops {
		r.addWorded(task{kind: TaskPassOnStop, about: stop.Subject, urgent: true}, text{
			title: "Tell other leads that placements with " + stop.Name + " are stopped",
			detail: "Phone " + r.listPeople(stop.Leads) + ". They may not have received the stop, so could still place someone. " +
				r.whenStopArrives(stop.Leads),
		})
	}
}

func (r *reader) whenStopArrives(leads []core.ID) string {
	s := &r.rows.Delivery
	cutOff := slices.DeleteFunc(ownersOf(s.CutOff()), func(id core.ID) bool { return !slices.Contains(leads, id) })
	const never = " will not get it until they install the latest version of Settle."
	switch len(cutOff) {
	case 0:
		return "They will get it " + s.Route.When() + "."
	case len(leads):
		return "They" + never
	}
	return r.listPeople(cutOff) + never
}

func (r *reader) findCutOff() {
	cutOff := r.rows.Delivery.CutOff()
	if len(cutOff) == 0 || !r.me.Roles.Has(core.RoleRegistrar) {
		return
	}
	r.add(task{kind: taskUpgrade}, func() text {
		return text{
			title:  computer.NeedUpgrading(len(cutOff)),
			detail: "This affects " + r.listPeople(ownersOf(cutOff)) + ". " + computer.UntilUpgraded,
			also:   "If a computer is no longer used, remove it on the People page.",
		}
	})
}

func ownersOf(computers []computer.Computer) (people []core.ID) {
	for _, c := range computers {
		if !slices.Contains(people, c.Person) {
			people = append(people, c.Person)
		}
	}
	return people
}

func (r *reader) findMissingNews() {
	s, places := &r.rows.Delivery, r.me.Roles.Has(core.RoleLead|core.RoleCoordinator)
	risk := "You may be missing new requests or changes of plan."
	switch {
	case s.IsCatchingUp:
		r.addWorded(task{kind: taskBehind}, r.catchUpText(places))
	case s.IsBehind():
		who := "a recruitment lead"
		if places {
			risk, who = computer.StopMayBeAmongThem, r.whoIsAhead()
		}
		r.addWorded(task{kind: taskBehind}, text{title: computer.BehindWarning, detail: sentences(risk, s.Route.FillGap(who))})
	case r.rows.Idle && !s.IsLongSilent(r.now):
	case s.IsStale(r.now):
		if places {
			risk = computer.StopMayBeMissing
		}
		r.addWorded(task{kind: taskNoNews}, text{title: s.NoNews(), detail: sentences(risk, s.Route.CatchUp())})
	}
}

func (r *reader) catchUpText(placesGuests bool) text {
	t := text{
		title: "Get the changes made since your backup",
		detail: sentences("Until then, this computer will not hold or release any nights, because they may have been booked since.",
			r.advice("Ask a recruitment lead or coordinator to open Settle, and keep it open on this computer.",
				"Send a transfer file to a recruitment lead or coordinator, then import their reply.")),
	}
	if placesGuests {
		t.also = "If no other computer has all the records any more, remove the old ones in People. " +
			"If a guest cannot wait, check with the host by phone and mark the bed as arranged."
	}
	return t
}

func (r *reader) whoIsAhead() string {
	var people []core.ID
	for _, c := range r.rows.Delivery.Others {
		if c.Ahead && c.Person != r.me.Person && !slices.Contains(people, c.Person) {
			people = append(people, c.Person)
		}
	}
	return cmp.Or(r.listPeople(people), "whoever has your other computer")
}

func (r *reader) findWhoNeedsFile() {
	s := &r.rows.Delivery
	people := ownersOf(slices.DeleteFunc(slices.Clone(s.Others), func(c computer.Computer) bool { return !s.NeedsFile(c) }))
	if len(people) == 0 {
		return
	}
	instead := "To share automatically, enter their computer’s address on the Sharing page, or use a shared folder."
	if s.Folder != "" {
		instead = "Or ask them to choose the shared folder on their Sharing page."
	}
	r.add(task{kind: taskSendFile}, func() text {
		return text{
			title: "Send a transfer file to " + r.listPeople(people),
			detail: "They may not have your latest changes. Send the file by email, on Teams or on a USB stick. " +
				"This task stays until you import a file back from them. " + instead,
		}
	})
}

func (r *reader) listPeople(people []core.ID) string {
	const most = 8
	var names []string
	for _, id := range people {
		if id == r.me.Person {
			names = append(names, "your other computer")
		} else {
			names = append(names, r.nameOf(id))
		}
	}
	slices.Sort(names)
	if len(names) > most {
		names = append(names[:most], plural.Of(len(names)-most, "other"))
	}
	return plural.And(names)
}

// advice chooses the words that fit how this computer shares. Opening Settle achieves nothing if that is by hand.
func (r *reader) advice(automatic, byHand string) string {
	if r.rows.Delivery.Route == computer.ByHand {
		return byHand
	}
	return automatic
}
