// Package goodnews offers a lead the emails that follow an offer, an approval or a payment. None of them is a task.
package goodnews

import (
	"context"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/internal/feature/thanks"
	"settle.example/settle/marketplace"
)

// Email is one that can be drafted.
type Email struct {
	To    marketplace.ID
	Name  string
	Draft func(context.Context, thanks.Source, marketplace.ID) (thanks.Email, error)
}

// Show drafts the only email, or lets the lead go through several.
func Show(desk ui.Desk, data any, all ...Email) {
	src, ok := data.(thanks.Source)
	if !ok || len(all) == 0 {
		desk.Toast("There is nobody to email.", nil)
		return
	}
	draft := func(e Email) {
		standing.Thank(desk, func(ctx context.Context) (thanks.Email, error) { return e.Draft(ctx, src, e.To) })()
	}
	if len(all) == 1 {
		draft(all[0])
		return
	}
	var options []xwidget.Option
	for i, e := range all {
		options = append(options, xwidget.Option{Value: strconv.Itoa(i), Label: e.Name})
	}
	who := xwidget.NewSelect("", options, nil)
	who.SetValue("0")
	next := xwidget.NewButton(xwidget.Primary, "Draft email", func() {
		i, _ := strconv.Atoi(who.Value())
		draft(all[i])
		who.SetValue(strconv.Itoa(min(i+1, len(all)-1)))
	})
	desk.Sheet("Email "+xwidget.CountOf(len(all), "person", "people"), xwidget.VBox(look.Space16,
		xwidget.NewField("Who to email next", "Settle does not record which emails you send.", who), xwidget.Flow(0, next)))
}

// OfRent returns a button if any of a month's hosts have been paid.
func OfRent(desk ui.Desk, data any, hosts rentpaid.Balances) []fyne.CanvasObject {
	var all []Email
	for _, host := range hosts {
		for _, paid := range slices.Backward(host.Payments) {
			if paid.Pence > 0 && !paid.On.IsZero() && !host.ID.IsZero() {
				all = append(all, Email{host.ID, host.Name, func(ctx context.Context, src thanks.Source, id marketplace.ID) (thanks.Email, error) {
					return thanks.Paid(ctx, src, id, paid.On)
				}})
				break
			}
		}
	}
	if all == nil {
		return nil
	}
	return []fyne.CanvasObject{xwidget.NewButton(xwidget.Secondary, "Email paid hosts", func() { Show(desk, data, all...) })}
}
