package computer

// Route is a way for changes to pass between computers.
type Route string

// The routes.
const (
	ByNetwork Route = "network"
	ByFolder  Route = "folder"
	ByHand    Route = "hand" // transfer files that people carry or send
)

// Label says how another computer shares with this one.
func (r Route) Label() string {
	return map[Route]string{ByNetwork: "network", ByFolder: "shared folder", ByHand: "transfer files"}[r]
}

// UsesFiles reports whether changes travel without a connection.
func (r Route) UsesFiles() bool { return r == ByFolder || r == ByHand }

// When completes "Others will get this".
func (r Route) When() string {
	switch r {
	case ByFolder:
		return "through the shared folder when they next have Settle open"
	case ByHand:
		return "when they import a transfer file from you"
	default:
		return "when this computer next connects"
	}
}

// CatchUp says how to get colleagues' changes.
func (r Route) CatchUp() string {
	switch r {
	case ByFolder:
		return "Check that the shared folder is syncing, and ask a colleague to open Settle. " +
			"If they do not use the folder, ask for a transfer file."
	case ByHand:
		return "Ask a colleague for a new transfer file, and import it."
	default:
		return "Check your network connection, or ask a colleague to open Settle."
	}
}

// UnsentConcern tells the writer when a concern will leave. It is empty for the network.
func (r Route) UnsentConcern() string {
	const saved = "Your message has been saved, but it may not have been sent yet. "
	return map[Route]string{
		ByFolder: saved + "So that it does not stand out, it goes to the shared folder with the next routine file. " +
			"That is within an hour, or when you close Settle.",
		ByHand: saved + "It will go with the next transfer file that you send. If it is urgent, phone the guardian.",
	}[r]
}

// FillGap says how a computer that is behind can catch up. who has the missing changes.
func (r Route) FillGap(who string) string {
	if r == ByFolder {
		return "Check that the shared folder is syncing, and ask " + who + " to open Settle or send a transfer file."
	}
	return "Ask " + who + " for a transfer file that includes everything, and import it."
}

// BeforeLeaving is for someone about to record that a colleague has left. It is empty for the network.
func (r Route) BeforeLeaving() string {
	const lost = "Work that has not reached another computer will not count, so "
	return map[Route]string{
		ByFolder: lost + "ask them to open Settle one last time before you do this.",
		ByHand:   lost + "import a last transfer file from them before you do this.",
	}[r]
}
