package uia

import (
	"image"
	"unsafe"

	"golang.org/x/sys/windows"

	"settle.example/settle/app/desktop/access"
)

// Properties, from uiautomationclient.h.
const (
	controlTypeProperty = 30003
	nameProperty        = 30005
	hasFocusProperty    = 30008
	focusableProperty   = 30009
	enabledProperty     = 30010
	helpProperty        = 30013
	isControlProperty   = 30016
	isContentProperty   = 30017
	passwordProperty    = 30019
	offscreenProperty   = 30022
	valueProperty       = 30045
	expandedProperty    = 30070
	selectedProperty    = 30079
	toggleProperty      = 30086
	validProperty       = 30103
	positionProperty    = 30152
	countProperty       = 30153
	headingProperty     = 30173
	dialogProperty      = 30174
)

var controlTypes = map[access.Role]int32{
	access.Button: 50000, access.CheckBox: 50002, access.ComboBox: 50003, access.Edit: 50004, access.Password: 50004,
	access.Link: 50005, access.Image: 50006, access.Item: 50007, access.List: 50008, access.Radio: 50013,
	access.TabList: 50018, access.Tab: 50019, access.Text: 50020, access.Heading: 50020, access.Group: 50026,
	access.Dialog: 50032,
}

func interfacesOf(n *access.Node) []kind {
	all := []kind{simpleProvider, fragmentProvider}
	switch {
	case n.Role == access.Window:
		return append(all, rootProvider)
	case n.Role == access.CheckBox:
		return append(all, toggleProvider)
	case n.Role == access.TabList:
		return append(all, selectionProvider)
	case n.Role == access.Radio || n.Role == access.Tab:
		return append(all, selectionItemProvider)
	case n.Role == access.ComboBox:
		return append(all, valueProvider, expandProvider)
	case n.Editable():
		return append(all, valueProvider, textProvider)
	case n.Is(access.Expandable):
		return append(all, expandProvider)
	case n.Press != nil:
		return append(all, invokeProvider)
	}
	return all
}

// propertiesOf leaves the window's own properties to Windows.
func propertiesOf(n *access.Node) map[int32]any {
	if n.Role == access.Window {
		return nil
	}
	all := map[int32]any{
		controlTypeProperty: controlTypes[n.Role], nameProperty: n.Name, helpProperty: n.Hint,
		hasFocusProperty:  n.Is(access.Focused) && source.Tree().Root.Is(access.Active),
		focusableProperty: n.Focus != nil, enabledProperty: !n.Is(access.Disabled | access.Covered),
		isControlProperty: true, isContentProperty: true, offscreenProperty: n.Is(access.Offscreen),
		passwordProperty: n.Role == access.Password, dialogProperty: n.Role == access.Dialog,
		validProperty: !n.Is(access.Invalid),
	}
	if n.Position > 0 {
		all[positionProperty], all[countProperty] = int32(n.Position), int32(n.Count)
	}
	if n.Role == access.Heading {
		const level2 = 80052
		all[headingProperty] = int32(level2)
	}
	for _, k := range interfacesOf(n) {
		switch k {
		case valueProvider:
			all[valueProperty] = n.Value
		case toggleProvider:
			all[toggleProperty] = flag(n.Is(access.Checked))
		case expandProvider:
			all[expandedProperty] = flag(n.Is(access.Expanded))
		case selectionItemProvider:
			all[selectedProperty] = n.Is(access.Selected)
		}
	}
	return all
}

func defineElements() {
	const serverSide = 2
	define(simpleProvider, "D6DD68D1-86FD-4332-8666-9ABEDEA2D24C", 0,
		windows.NewCallback(func(_ uintptr, out *int32) result { // Windows also asks this of elements that have gone
			if out == nil {
				return badPointer
			}
			*out = serverSide
			return success
		}),
		asks(pattern),
		asks(func(t target, property int32) variant { return variantOf(propertiesOf(t.Node)[property]) }),
		gets(func(t target) (host uintptr) {
			if t.Role == access.Window {
				call(core, "UiaHostProviderFromHwnd", window, uintptr(unsafe.Pointer(&host)))
			}
			return host
		}))
	define(fragmentProvider, "F7063DA8-8359-439C-9297-BBC5299A7D87", 0,
		asks(navigate), gets(runtimeID), gets(rectangle),
		gets(func(target) uintptr { return 0 }), // GetEmbeddedFragmentRoots
		does(func(t target) result {
			if t.Role == access.Window { // Windows focuses it
				return success
			}
			return resultOf(source.Focus(t.ID))
		}),
		gets(func(target) uintptr { return element(source.Tree().Root, rootProvider) }))
	define(rootProvider, "620CE2A5-AB8F-40A9-86CB-DE3C75599B58", 0,
		takingDoubles(windows.NewCallback(func(this uintptr, x, y int32, out *uintptr) result {
			return answer(this, out, func(t target) (uintptr, result) {
				return element(t.At(image.Pt(int(x), int(y)).Sub(origin())), fragmentProvider), success
			})
		})),
		gets(func(target) uintptr { return element(source.Tree().Focus, fragmentProvider) }))
}

func pattern(t target, id int32) uintptr {
	for _, k := range interfacesOf(t.Node) {
		if id != 0 && interfaces[k].pattern == id {
			return element(t.Node, k)
		}
	}
	return 0
}

func navigate(t target, direction int32) uintptr {
	const parent, next, previous, first, last = 0, 1, 2, 3, 4
	return element(map[int32]*access.Node{
		parent: t.Parent, next: t.Parent.Child(t.Index + 1), previous: t.Parent.Child(t.Index - 1),
		first: t.Child(0), last: t.Child(len(t.Children) - 1),
	}[direction], fragmentProvider)
}

func runtimeID(t target) uintptr {
	const afterTheWindows = 3
	if t.Role == access.Window {
		return 0
	}
	return newArray(typeInt, afterTheWindows, t.ID)
}

func origin() image.Point {
	var at [2]int32
	call(user32, "ClientToScreen", window, uintptr(unsafe.Pointer(&at)))
	return image.Pt(int(at[0]), int(at[1]))
}

func rectangle(t target) [4]float64 {
	if t.Role == access.Window || t.Is(access.Offscreen) {
		return [4]float64{}
	}
	r := t.Bounds.Add(origin())
	return [4]float64{float64(r.Min.X), float64(r.Min.Y), float64(r.Dx()), float64(r.Dy())}
}

func refuse(target) result { return invalidOperation }

func definePatterns() {
	press := func(t target) result { return resultOf(source.Press(t.ID)) }
	is := func(s access.States) uintptr { return gets(func(t target) int32 { return flag(t.Is(s)) }) }
	turn := func(s access.States, on bool) uintptr {
		return does(func(t target) result {
			if t.Is(s) == on {
				return success
			}
			return press(t)
		})
	}
	define(invokeProvider, "54FCB24B-E18E-47A2-B4D3-ECCBE77599A2", 10000, does(press))
	define(toggleProvider, "56D00BD0-C4F4-433C-A836-1A52A57E0892", 10015, does(press), is(access.Checked))
	define(expandProvider, "D847D3A5-CAB0-4A98-8C32-ECB45C59AD24", 10005,
		turn(access.Expanded, true), turn(access.Expanded, false), is(access.Expanded))
	define(valueProvider, "C7935180-6FB3-4201-B174-7DF73ADBF64A", 10002,
		windows.NewCallback(func(this uintptr, text *uint16) result {
			return run(this, func(t target) result { return resultOf(source.SetValue(t.ID, windows.UTF16PtrToString(text))) })
		}),
		gets(func(t target) uintptr { return newString(t.Value) }),
		gets(func(t target) int32 { return flag(t.SetValue == nil || t.Is(access.Disabled)) })) // IsReadOnly
	define(selectionItemProvider, "2ACAD808-B2D4-452D-A407-91FF1AD167B2", 10010,
		turn(access.Selected, true), does(refuse), does(refuse), is(access.Selected),
		gets(func(t target) uintptr { // SelectionContainer
			if t.Role != access.Tab {
				return 0
			}
			return element(t.Parent, simpleProvider)
		}))
	define(selectionProvider, "FB8B03AF-3BDF-48D4-BD36-1A65793BE168", 10001,
		gets(func(t target) uintptr {
			var selected []uintptr
			for _, child := range t.Children {
				if child.Is(access.Selected) {
					selected = append(selected, element(child, simpleProvider))
				}
			}
			return newArray(typeUnknown, selected...)
		}),
		gets(func(target) int32 { return 0 }), // CanSelectMultiple
		gets(func(target) int32 { return 1 })) // IsSelectionRequired
}
