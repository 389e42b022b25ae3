package main

import "settle.example/settle/marketplace/command"

// clearanceOut says in JSON why a lead should not place someone. Both fields are absent if there is no reason.
type clearanceOut struct {
	Stopped    bool   `json:"stopped,omitempty"`
	Unapproved string `json:"approval_warning,omitempty"`
}

func clearanceOf(c command.Clearance) clearanceOut { return clearanceOut{c.Stopped, c.Unapproved} }

// statusWithStop returns a status for a list, followed by any stop.
func statusWithStop(status string, c command.Clearance) string {
	if c.Stopped {
		return status + ". " + command.NotAvailable
	}
	return status
}
