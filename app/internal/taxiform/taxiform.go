// Package taxiform asks for the details of a taxi, which are shown in the arrival pack.
package taxiform

import (
	"cmp"
	"strings"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// Fields returns the questions, filled in from p, and a function that reads the answers.
func Fields(p marketplace.Personal) ([]*xwidget.Field, func() marketplace.Personal) {
	firm, phone, fare := xwidget.NewTextField(""), xwidget.NewTextField(""), xwidget.NewTextField("")
	firm.SetText(p.Taxi)
	phone.SetText(p.TaxiPhone)
	fare.SetText(p.TaxiFare)
	fields := []*xwidget.Field{
		xwidget.NewField("Taxi firm", "", firm), xwidget.NewField("Taxi phone", "", phone),
		xwidget.NewField("Who pays", "For example, “The trust has paid. Do not pay the driver.”", fare),
	}
	return fields, func() marketplace.Personal {
		return marketplace.Personal{Taxi: firm.Text(), TaxiPhone: phone.Text(), TaxiFare: fare.Text()}
	}
}

// Set returns the command that replaces an arrival's taxi.
func Set(arrival marketplace.ID, taxi marketplace.Personal) marketplace.Command {
	return marketplace.EditPersonal{Arrival: arrival, Edit: func(p *marketplace.Personal) {
		p.Taxi, p.TaxiPhone, p.TaxiFare = taxi.Taxi, taxi.TaxiPhone, taxi.TaxiFare
	}}
}

// Add is like [Set], but without a firm it keeps the arrival's taxi and only changes the details that were entered.
func Add(arrival marketplace.ID, taxi marketplace.Personal) marketplace.Command {
	if strings.TrimSpace(taxi.Taxi) != "" {
		return Set(arrival, taxi)
	}
	return marketplace.EditPersonal{Arrival: arrival, Edit: func(p *marketplace.Personal) {
		p.TaxiPhone, p.TaxiFare = cmp.Or(taxi.TaxiPhone, p.TaxiPhone), cmp.Or(taxi.TaxiFare, p.TaxiFare)
	}}
}
