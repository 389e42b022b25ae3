package app

import (
	"context"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/query"
)

// askContact asks someone who has just joined for their contact details.
func (a *App) askContact(me command.Me) {
	if !a.newMember {
		return
	}
	a.newMember = false
	store, shell := a.store, a.shell
	ui.Load(a.shellWork, new(ui.Latest), func(ctx context.Context) (bool, error) {
		contact, err := store.Contact(ctx, me.Person)
		if err != nil || me.AlwaysOn || !contact.EmailIn.IsZero() || !contact.PhoneIn.IsZero() {
			return false, err
		}
		members, err := store.Members(ctx) // someone with another computer has been asked there
		return slices.ContainsFunc(members, func(m query.MemberRow) bool { return m.This && len(m.Devices) == 1 }), err
	}, func(ask bool, err error) {
		if ask && err == nil {
			ui.AskContact(shell)
		}
		askFolder(shell, data{Store: store}) // on top, so it is answered first
	})
}

// askFolder asks someone who has just joined for the folder that their invitation names.
func askFolder(desk ui.Desk, source forms.FolderSource) {
	ui.Load(desk.Work(), new(ui.Latest), source.SharedFolder, func(now forms.FolderState, err error) {
		if err == nil && now.Asked != "" {
			forms.AskForFolder(desk, source, func() {})
		}
	})
}
