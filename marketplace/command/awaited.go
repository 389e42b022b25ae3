package command

import "settle.example/settle/marketplace/core"

// Awaits reports whether an entry has details for the user that only their other computers can open so far.
func Awaits(v View, ref core.Ref) (bool, error) {
	if ref.IsZero() {
		return false, nil
	}
	return v.Index().Awaits(ref)
}

// What a member's later computer says about details that it cannot open yet.
const (
	// WaitingName follows the description that stands in for a guest's name.
	WaitingName = " (waiting for their name)"
	// WaitingForGuest is about a booking or pairing.
	WaitingForGuest = "This computer is waiting for the guest’s details and any earlier messages. " +
		"They will appear after a recruitment lead’s computer, or your other computer, has connected."
	// WaitingForHome is about a host's own address, phone number or safety dates.
	WaitingForHome = "Some of your details are saved, but have not reached this computer yet. " +
		"They will appear after your other computer has connected. If you no longer have it, enter them again."
	// WaitingForContact is about the user's own email address or phone number.
	WaitingForContact = "Saved, but waiting for a recruitment lead’s computer or your other computer to connect"
)
