package forms

import (
	"cmp"
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// PickupLabel is the question, and the button that asks it.
const PickupLabel = "Who will meet them?"

// PickupData is what [Pickup] reads.
type PickupData interface {
	ui.ContactSource
	ArrivalDetail(ctx context.Context, id core.ID) (arrivals.ArrivalDetail, error)
}

// Pickup asks who will meet someone at the airport. The answer is shown in their arrival pack.
type Pickup struct {
	Arrival       core.ID
	FindVolunteer func() // if set, a volunteer is one of the answers
	Saved         func() // optional
}

type recordedPickup struct {
	guest arrivals.ArrivalDetail
	own   members.ContactDetails
}

// Open reads what is recorded, and then asks.
func (d Pickup) Open(desk ui.Desk, data PickupData) {
	me := desk.Me()
	read := func(ctx context.Context) (r recordedPickup, err error) {
		if r.guest, err = data.ArrivalDetail(ctx, d.Arrival); err != nil {
			return r, err
		}
		r.own, err = listing.OwnContact(ctx, data, me)
		return r, err
	}
	ui.LoadOrFail(desk, new(ui.Latest), read, func(r recordedPickup) { d.present(desk, r) })
}

func (d Pickup) present(desk ui.Desk, r recordedPickup) {
	myPhone := cmp.Or(r.own.AsLead().Phone, desk.Setting(ui.SettingPhone))
	q := newPickupQuestions(desk, r.guest.Personal, myPhone, d.FindVolunteer != nil)
	var dismiss func()
	dismiss = ui.ActForm{
		Title: "Pickup for " + cmp.Or(r.guest.Name, r.guest.Alias, "this person"), Verb: "Save", Cancel: "Cancel", Toast: "The pickup has been recorded.",
		Content: []fyne.CanvasObject{q.content}, Fields: q.fields(),
		Command: func() command.Command {
			if q.who.Value() == byVolunteer {
				dismiss()
				d.FindVolunteer()
				return nil
			}
			if q.who.Value() == byTaxi {
				q.firm.required("Enter the taxi firm")
			}
			pickup := q.read()
			return command.Batch{Commands: arrangePickup(d.Arrival, func(p *core.Personal) { p.SetPickup(pickup) })}
		},
		Done: func(command.Receipt) {
			if d.Saved != nil {
				d.Saved()
			}
		},
	}.ShowClosable(desk)
	q.focusMissingNumber()
}

// PickupForAll completes a form that records the same pickup for several people.
func PickupForAll(desk ui.Desk, people []core.ID, form ui.ActForm) ui.ActForm {
	q := newPickupQuestions(desk, core.Personal{}, desk.Setting(ui.SettingPhone), false)
	q.who.SetValue(byTaxi)
	q.showDetails()
	form.Content, form.Fields = []fyne.CanvasObject{q.content}, q.fields()
	form.Command = func() command.Command {
		var all command.Batch
		edit := arrivals.AddingPickup(q.read())
		for _, arrival := range people {
			all.Commands = append(all.Commands, arrangePickup(arrival, edit)...)
		}
		return all
	}
	return form
}

func arrangePickup(arrival core.ID, edit func(*core.Personal)) []command.Command {
	return []command.Command{
		arrivals.Arrange{Arrival: arrival, Gap: core.GapPickup},
		arrivals.EditPersonal{Arrival: arrival, Edit: edit},
	}
}
