package safety

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Warning is an open incident, or unhappy answers that nobody has followed up.
type Warning struct {
	Title, Detail string
	Incident      core.ID
	Answers       Answers // if there is no incident
}

// WarningsAbout returns the warnings that the actor may read, incidents first. They are about any of the subjects (members,
// guests and rooms), or involve the record (a booking, guest or member), which may be zero.
//
// The difference is for fairness: a host's report about one guest is on his record, but is no warning for the next guest.
func WarningsAbout(v command.View, record core.ID, subjects ...core.ID) ([]Warning, error) {
	if !isStaff(v.Actor()) {
		return nil, nil
	}
	return withDesk(v, func(d *desk) (all []Warning, _ error) {
		for _, w := range d.openWarnings() {
			isAbout := func(id core.ID) bool { return slices.Contains(w.about, id) }
			if !slices.Contains(w.involves, record) && !slices.ContainsFunc(subjects, isAbout) {
				continue
			}
			if w.Title == "" {
				w.Warning = w.describe(d)
			}
			all = append(all, w.Warning)
		}
		return all, nil
	})
}

// openWarning is only worded when it is first wanted, because names have to be decrypted.
type openWarning struct {
	Warning
	about, involves []core.ID
	describe        func(*desk) Warning
}

// openWarnings reads them once for each snapshot, because a proposal asks about thousands of rooms.
func (d *desk) openWarnings() []*openWarning {
	type key struct{ reader core.Actor }
	all, known := d.index.Memo()[key{d.me}].([]*openWarning)
	if !known {
		all = d.readWarnings()
	}
	if !known && d.err == nil {
		d.index.Memo()[key{d.me}] = all
	}
	return all
}

func (d *desk) readWarnings() (all []*openWarning) {
	for _, x := range slices.Backward(d.incidents()) {
		if x.ended || x.reporterOnly {
			continue
		}
		w := &openWarning{involves: with(d.allRecords(ids(x.party)), with(x.records, x.booking)...), describe: x.warning}
		if x.about == core.SideHost {
			w.about = with(x.duplicates, x.person, x.room)
		} else if x.kind != KindSafety && !x.atRisk { // see [Guards.Reported]
			w.about = x.records
		}
		all = append(all, w)
	}
	for _, c := range d.complaints() {
		all = append(all, &openWarning{about: ids(c.host, c.room), involves: ids(c.Booking, c.Guest), describe: c.warning})
	}
	d.coverRooms(all)
	return all
}

// coverRooms makes a warning about a host apply to each of their rooms.
func (d *desk) coverRooms(all []*openWarning) {
	var hosts []core.ID
	for _, w := range all {
		hosts = with(hosts, w.about...)
	}
	if len(hosts) == 0 {
		return
	}
	for _, r := range d.rooms(command.RoomSet{Hosts: hosts}) {
		for _, w := range all {
			if slices.Contains(w.about, r.Host) {
				w.about = with(w.about, r.ID)
			}
		}
	}
}

func (x *incident) warning(d *desk) Warning {
	owner := "Nobody owns it yet."
	if id := d.ownerOf(x); !id.IsZero() {
		owner = "Owner: " + d.personName(id) + "."
	}
	return Warning{
		Incident: x.id, Title: x.title(d.whoItIsAbout(&x.matter)),
		Detail: "Open since " + x.opened().Date().Long() + ". " + owner + " Read it before you mention it to anyone.",
	}
}

func (c complaint) warning(d *desk) Warning {
	name := d.subjectName(cmp.Or(c.host, c.room))
	host, where := name, "with "+name
	if c.host.IsZero() {
		host, where = "The host of "+name, "in "+name
	}
	if c.From == core.SideGuest {
		title := cmp.Or(d.guestNames(ids(c.Guest)), "A guest") + " is unhappy about staying " + where
		return Warning{Answers: c.Answers, Title: title, Detail: c.Complaint() + " Do not tell the host."}
	}
	return Warning{Answers: c.Answers, Title: host + " is unhappy with hosting", Detail: c.Complaint() + " Do not tell the guest."}
}
