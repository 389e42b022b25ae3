package forms

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
)

// PackFix is a button that opens the field for something that a pack lacks.
// It has no label if the user has nowhere to go.
type PackFix struct {
	Label string
	To    ui.Route
}

// PackFixFor returns the fix for a code of [pack.Missing], or of a check before travel.
func PackFixFor(p *pack.Pack, code string, me command.Me) PackFix {
	if booking, ownRoom := p.StayLacking(code); !booking.IsZero() {
		return stayFix(code, booking, ownRoom)
	}
	if fix, ok := guestFixes[code]; ok {
		return PackFix{fix.label, ui.ToID(ui.PageArrival, p.Arrival.Arrival).Set("do", fix.do)}
	}
	return trustFix(p, code, me)
}

var guestFixes = map[string]struct{ label, do string }{
	"landing_time": {"Enter landing time", "time"},
	"pickup":       {PickupLabel, "pickup"},
	"taxi_phone":   {"Add number", "taxi-phone"},
	"driver_phone": {"Add number", "driver-phone"},
	"workplace":    {"Select workplace", "workplace"},
	"start":        {"Enter first working day", "start"},
	"phone":        {"Add a number for delays", core.TeamLead.String()},
	"bed":          {"View arrival", ""},
	"plans":        {"View arrival", ""},
	"volunteer":    {"View arrival", ""},
	"contact":      {"View arrival", ""},
	"bank_holiday": {"View arrival", ""},
}

func stayFix(code string, booking, ownRoom core.ID) PackFix {
	view, edit := ui.ToID(ui.PageBooking, booking), ui.ToID(ui.PageListRoom, ownRoom).Set("then", "back")
	switch {
	case code == "payer", code == "payment_time":
		return PackFix{"Record who pays", view.Set("do", "payer")}
	case ownRoom.IsZero(), code == "address":
		return PackFix{"View booking", view}
	case code == "safety_dates":
		return PackFix{"Enter dates", edit.Set("step", "safety")}
	case code == "household":
		return PackFix{"Enter who lives there", edit.Set("step", "home").Set("field", "adults")}
	}
	return PackFix{"Edit listing", edit.Set("step", "safety").Set("field", "premises")}
}

func trustFix(p *pack.Pack, code string, me command.Me) PackFix {
	scheme := ui.To(ui.PageScheme).Set("then", "back")
	ownTrust := p.Arrival.Org == me.Org
	addsGuardian := code == "guardian" && me.Roles.Has(core.RoleRegistrar)
	switch {
	case addsGuardian && ownTrust && len(p.Facts.SpeakUp) == 0:
		return PackFix{"Add guardian", scheme.Set("field", "guardian")}
	case addsGuardian:
		return PackFix{"Add guardian’s number", ui.To(ui.PageSpeakUp).Set("show", "details")}
	case code == "out_of_hours" && ownTrust:
		return PackFix{"Add out-of-hours number", scheme}
	case code == "out_of_hours", code == "language":
		return PackFix{"Edit pack text", ui.To(ui.PageWords).Set("org", p.Arrival.Org).Set("language", p.Language)}
	}
	return PackFix{}
}
