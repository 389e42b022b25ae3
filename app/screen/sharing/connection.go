package sharing

import (
	"context"
	"runtime"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// The ports that a person may choose.
const (
	leastPort = 1024
	mostPort  = 65535
)

// connection builds the card on how this computer is connected.
func (s *screen) connection() fyne.CanvasObject {
	s.where = xwidget.NewText(xwidget.Body, "")
	s.listen = xwidget.NewCheckBox("Allow other computers to connect", func(on bool) {
		c := s.shown.Connection
		c.Listen = on
		s.set(c)
	})
	s.listen.Hint = "You do not need this if your trust has an always-on computer"
	s.discover = xwidget.NewCheckBox("Find computers on the local network", func(on bool) {
		c := s.shown.Connection
		c.Discover = on
		s.set(c)
	})
	s.discover.Hint = "Other computers on the network will see that this one is running Settle, but nothing else"
	if runtime.GOOS == "windows" {
		s.listen.Hint = "Ask your IT team first. On Windows, an administrator needs to allow this"
		s.discover.Hint = s.listen.Hint
	}
	s.port = xwidget.NewNumberField(leastPort, mostPort)
	s.listenActs = xwidget.VBox(look.Space8, xwidget.NewField("Port", "Use 7946 unless your IT team gives you a different port", s.port),
		xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Use this port", s.usePort)))
	return xwidget.NewTitledCard("This computer", xwidget.VBox(look.Space16, s.where, s.listen, s.listenActs, s.discover))
}

// addressForm is for a computer that Settle has not found automatically.
func (s *screen) addressForm() fyne.CanvasObject {
	s.address = xwidget.NewTextField("node.trust.example:7946")
	s.addressField = xwidget.NewField("Address of another computer", "If it allows connections, its address is at the end "+
		"of its Sharing page. Or ask your IT team", s.address)
	s.address.MaxLength = 120
	s.address.OnSubmitted = func(string) { s.add() }
	return xwidget.VBox(look.Space8, s.addressField, xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Add address", s.add)))
}

// showConnection puts the state on the card. What a person is typing stays.
func (s *screen) showConnection(first bool) {
	now := s.shown
	s.where.SetContent(now.listenText())
	s.listen.SetChecked(now.Listen)
	s.discover.SetChecked(now.Discover)
	if now.Managed && !s.listen.Disabled() {
		for _, box := range []*xwidget.CheckBox{s.listen, s.discover} {
			box.Hint = "Your IT team manages this setting"
			box.Disable()
		}
	}
	if first {
		s.port.SetValue(now.Port)
	}
	if s.listenActs.Hidden == now.Listen {
		s.listenActs.Hidden = !now.Listen
		s.listenActs.Refresh()
	}
}

// listenText describes where this computer listens.
func (s State) listenText() string {
	switch {
	case s.Apart:
		return "Sharing is turned off for this system, so Settle is not looking for other computers."
	case s.Elsewhere && s.Listens != "":
		return "Another Settle window or the settlectl command is already sharing this computer’s data, using the address " +
			s.Listens + ". You do not need to do anything."
	case s.Elsewhere:
		return "Another Settle window or the settlectl command is already sharing this computer’s data. " +
			"You do not need to do anything."
	case s.Problem != "":
		return "This computer is not connected at the moment."
	case s.PortTaken:
		return "Another program is using the port, so other computers cannot connect to this one. " +
			"Sharing will still work if this computer can connect to a lead’s, coordinator’s or always-on computer."
	case s.Listens != "":
		return "Other computers can connect to this one at " + s.Listens + "."
	case s.Listen:
		return "This computer is not on a network. Once it is connected, other computers can reach it on port " +
			strconv.Itoa(s.Port) + "."
	}
	return "This computer does not accept incoming connections. It shares your changes by connecting to other computers."
}

func (s *screen) set(c Connection) {
	s.shown.Connection = c
	s.network.Set(c)
	s.load()
}

func (s *screen) usePort() {
	n, err := s.port.Value()
	if err != nil {
		s.desk.Fail(core.Errorf(core.Invalid, "Enter a port number from %d to %d.", leastPort, mostPort))
		return
	}
	c := s.shown.Connection
	c.Port = n
	s.set(c)
	s.desk.Toast("Other computers will now connect to this one on port "+s.port.Text()+".", nil)
}

// add takes an address that was typed.
func (s *screen) add() {
	address := strings.TrimSpace(s.address.Text())
	if address == "" {
		s.addressField.SetError("Enter an address")
		return
	}
	ui.Load(s.desk.Work(), &s.adding, func(ctx context.Context) (struct{}, error) {
		return struct{}{}, s.network.AddAddress(ctx, address)
	}, func(_ struct{}, err error) {
		if err != nil {
			s.addressField.SetError(core.Sentence(err))
			return
		}
		s.addressField.SetError("")
		s.address.SetText("")
		s.desk.Toast("Settle will connect to "+address+" now, and reconnect automatically when needed.", nil)
		s.load()
	})
}

// Help says how sharing works.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "How sharing works", Body: "Everything you do is saved on this computer straight away. " +
			"Settle then shares your changes with other members’ computers, either directly or through another computer. " +
			"Settle does not need a central server."},
		{Heading: "Hosts and volunteers", Body: "A host’s or volunteer’s computer only holds their own records. " +
			"It shares with the computers of the people who run the scheme, and with always-on computers. " +
			"It does not share with other hosts or volunteers, or pass on anyone else’s changes."},
		{Heading: "Working offline", Body: "You can continue working. Your changes will be shared as soon as " +
			"Settle connects to another computer, even days later. If 2 people request the same nights, the computer that " +
			"manages the room’s calendar decides who gets them. Both people will see the same result."},
		{Heading: "Who can see personal details", Body: "Guests’ names, home addresses and messages are encrypted. " +
			"Computers without permission cannot read them. Members’ names, listings, offers of help and " +
			"the dates and rents of bookings are not encrypted. They are stored on always-on computers, and on " +
			"the computers of leads, coordinators, registrars and guardians."},
		{Heading: "Changes not applied", Body: "Some changes depend on information that has not arrived yet. " +
			"Settle applies them automatically when the information arrives. " +
			"Settle also keeps a record of rejected changes. Leads, coordinators and registrars can see who tried to make them."},
		{Heading: "Transfer files", Body: "A transfer file contains changes and photos to share with another computer. " +
			"It is safe to import the same file twice. The file can only be opened on computers that joined the system " +
			"before the file was saved."},
		{Heading: "If incoming connections are blocked", Body: "Many trusts block incoming connections. " +
			"Sharing still works if this computer can connect to a lead’s, coordinator’s or always-on computer."},
	}
}
