package uia

import (
	"unsafe"

	"settle.example/settle/app/desktop/access"
)

const focusEvent, selectedEvent, caretEvent, textEvent = 20005, 20012, 20014, 20015

func tellAll(events []access.Event) {
	rebuilt := map[access.ID]bool{}
	var title *access.Node
	for _, e := range events {
		switch {
		case e.Kind == access.Added || e.Kind == access.Removed:
			if parent := e.Node.Parent; !rebuilt[parent.ID] {
				rebuilt[parent.ID] = true
				const childrenInvalidated = 2
				raise("UiaRaiseStructureChangedEvent", parent, childrenInvalidated, 0, 0)
			}
		case e.Kind == access.Renamed && e.Node.Is(access.Active):
			title = e.Node
		default:
			tell(e)
		}
	}
	if title != nil { // after the focus, which would cut it short
		announce(title.Name)
	}
}

func tell(e access.Event) {
	const event = "UiaRaiseAutomationEvent"
	switch n := e.Node; e.Kind {
	case access.Renamed:
		tellProperties(e, nameProperty)
	case access.HintChanged:
		tellProperties(e, helpProperty)
		if n.Is(access.Focused) && e.Old.Is(access.Focused) && n.News != "" && n.News != e.Old.News {
			announce(n.News) // not every reader speaks a new hint, and this one is an error
		}
	case access.ValueChanged:
		if tellProperties(e, valueProperty); n.Editable() {
			raise(event, n, textEvent)
		}
	case access.CaretMoved:
		raise(event, n, caretEvent)
	case access.StatesChanged:
		tellProperties(e, toggleProperty, expandedProperty, selectedProperty, validProperty)
		if n.Is(access.Disabled) != e.Old.Is(access.Disabled) {
			tellProperties(e, enabledProperty)
		}
		if n.Is(access.Selected) && !e.Old.Is(access.Selected) {
			raise(event, n, selectedEvent)
		}
	case access.FocusMoved:
		raise(event, n, focusEvent)
	case access.Announced:
		announce(n.News)
	}
}

//go:uintptrescapes
func raise(function string, n *access.Node, args ...uintptr) {
	provider := element(n, simpleProvider)
	defer release(provider)
	call(core, function, append([]uintptr{provider}, args...)...)
}

func tellProperties(e access.Event, properties ...int32) {
	before, after := propertiesOf(e.Old), propertiesOf(e.Node)
	for _, p := range properties {
		if before[p] == after[p] {
			continue
		}
		old, now := variantOf(before[p]), variantOf(after[p])
		owned := []variant{old, now} // Windows may overwrite arguments that are passed by value
		raise("UiaRaiseAutomationPropertyChangedEvent", e.Node, uintptr(p),
			uintptr(unsafe.Pointer(&old)), uintptr(unsafe.Pointer(&now)))
		for _, v := range owned {
			call(oleaut32, "VariantClear", uintptr(unsafe.Pointer(&v)))
		}
	}
}

func announce(news string) {
	const otherKind, speakAll = 4, 2
	text, activity := newString(news), newString("Settle")
	raise("UiaRaiseNotificationEvent", source.Tree().Root, otherKind, speakAll, text, activity)
	call(oleaut32, "SysFreeString", text)
	call(oleaut32, "SysFreeString", activity)
}
