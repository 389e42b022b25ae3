package cli

import "settle.example/settle/marketplace/command"

// ClearanceOut says in JSON why a lead should not place someone. Both fields are absent if there is no reason.
type ClearanceOut struct {
	Stopped    bool   `json:"stopped,omitempty"`
	Unapproved string `json:"approval_warning,omitempty"`
}

// ClearanceOf keeps only whether placements are stopped and whether approval is missing.
func ClearanceOf(c command.Clearance) ClearanceOut { return ClearanceOut{c.Stopped, c.Unapproved} }

// StatusWithStop returns a status for a list, followed by any stop.
func StatusWithStop(status string, c command.Clearance) string {
	if c.Stopped {
		return status + ". " + command.NotAvailable
	}
	return status
}
