package app

import (
	"testing"

	"settle.example/settle/app/screen/packscreen"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/volunteers"
)

func TestAPackIsSavedAndMarkedWithTheLastConfirmation(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	d.putDemo()
	first.Open()
	d.untilItSays("Leave the demo")
	d.outside = d.store
	meera := firstOf[guests.ArrivalRow](t)(d.store.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Meera"})).Arrival
	read := func() *pack.Pack {
		p, err := pack.Read(t.Context(), d.store, meera, d.o.Now)
		expect.NoError(t, err)
		return p
	}
	isSent := func() bool {
		on, changed := read().Sent()
		return !on.IsZero() && changed == ""
	}
	d.do(read().Journey.Tick(core.StepPack, core.StepOpen, 0))

	desk := tour{uitest.New(t), d.screens()}
	desk.Person, desk.Time = d.shell.Me(), d.o.Now
	desk.Do = func(c command.Command) (command.Receipt, error) { return d.store.Do(t.Context(), c) }
	save := func() {
		desk.Dialogs = nil
		desk.open(ui.To(ui.PageCallSheet).Set("text", "meera"))
		uitest.Press(t, desk.Desk, "Save 1 email and 1 pack")
		expect.Len(t, desk.Drafts("*.eml"), 2)
		expect.Equal(t, isSent(), false, "saving is not sending")
	}

	save()
	pairings, err := d.store.Pairings(t.Context(), volunteers.PairingFilter{Arrival: meera, Open: true})
	expect.NoError(t, err)
	for _, p := range pairings {
		if p.Kind == core.OfferPickup {
			d.do(volunteers.GivePhone{Pairing: p.Pairing, Phone: "07700 900123"})
		}
	}
	uitest.All[*xwidget.CheckBox](desk.Dialogs[0].Content)[0].Checked = false
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, isSent(), false, "the saved pack has the driver’s old number")
	expect.Contains(t, core.Sentence(desk.Failed[0]), "Meera Krishnan")

	save()
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, isSent(), true)
	expect.Len(t, desk.Drafts("*"), 0)
	uitest.Lacks(t, desk.open(ui.To(ui.PageCallSheet).Set("text", "meera")), "Save 1 email")
}

func TestAnEmailedPackStaysOnlyUntilItIsNotNeeded(t *testing.T) {
	for name, ends := range map[string]func(guest core.ID) command.Command{
		"sent": func(guest core.ID) command.Command {
			return arrivals.TickStep{Arrival: guest, Step: core.StepPack, State: core.StepDone}
		},
		"erased": func(guest core.ID) command.Command { return amend.EraseSubject{Subject: guest} },
	} {
		t.Run(name, func(t *testing.T) {
			d, source, guest := addedGuest(t)
			_, err := source.Do(t.Context(), arrivals.EditPersonal{Arrival: guest.ID, Edit: func(p *core.Personal) { p.Email = "ancy@example.org" }})
			expect.NoError(t, err)
			d.Data = source.Dir()
			d.Put(packscreen.New(d, source, ui.ToID(ui.PagePack, guest.ID)))
			uitest.Press(t, d, "Email pack")
			uitest.Wants(t, d.Page(), "Ready to send", "Open folder")
			expect.Len(t, d.Drafts("*.eml"), 1)
			_, err = source.Do(t.Context(), ends(guest.ID))
			expect.NoError(t, err)
			expect.Len(t, d.Drafts("*.eml"), 0)
		})
	}
}
