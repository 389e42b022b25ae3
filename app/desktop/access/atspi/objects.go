package atspi

import (
	"cmp"
	"fmt"
	"image"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/godbus/dbus/v5"

	"settle.example/settle/app/desktop/access"
)

type (
	methods    = map[string]any
	attributes = map[string]string
	failure    = *dbus.Error

	reference struct {
		Bus  string
		Path dbus.ObjectPath
	}
	relation struct {
		Kind    uint32
		Targets []reference
	}
	extents   struct{ X, Y, Width, Height int32 }
	cacheItem struct {
		Object, Application, Parent reference
		Index, Children             int32
		Interfaces                  []string
		Name                        string
		Role                        uint32
		Description                 string
		States                      []uint32
	}
)

// Roles of objects that are not in the tree.
const (
	application access.Role = -1 - iota
	notice
	body // a dialog's hint as a label. As a description, it would make Orca skip the hint of the first field.
	defunct
)

// roles are values of AtspiRole. A list is a panel, or Orca would give the number of rows in view as its length.
var roles = map[access.Role]struct {
	number uint32
	name   string
}{
	application: {75, "application"}, notice: {101, "notification"}, body: {29, "label"}, defunct: {0, "invalid"},
	access.Window: {23, "frame"}, access.Dialog: {16, "dialog"}, access.Group: {39, "panel"}, access.List: {39, "panel"},
	access.Text: {73, "paragraph"}, access.Heading: {83, "heading"}, access.Image: {27, "image"},
	access.Item: {32, "list item"}, access.Button: {43, "push button"}, access.Link: {88, "link"},
	access.CheckBox: {7, "check box"}, access.Radio: {44, "radio button"}, access.ComboBox: {11, "combo box"},
	access.TabList: {38, "page tab list"}, access.Tab: {37, "page tab"},
	access.Edit: {79, "entry"}, access.Password: {40, "password text"},
}

// state is a value of AtspiStateType.
type state struct {
	bit  uint
	name string
	on   bool
}

func statesOf(n *access.Node) []state {
	enabled := !n.Is(access.Disabled)
	return []state{
		{1, "active", n.Is(access.Active)},
		{4, "checked", n.Is(access.Checked) || n.Role == access.Radio && n.Is(access.Selected)},
		{6, "defunct", n.Role == defunct},
		{7, "editable", n.Editable() && enabled},
		{8, "enabled", enabled},
		{9, "expandable", n.Is(access.Expandable)},
		{10, "expanded", n.Is(access.Expanded)},
		{11, "focusable", n.Focus != nil || n.Is(access.Focused)},
		{12, "focused", n.Is(access.Focused)},
		{16, "modal", n.Role == access.Dialog},
		{17, "multi-line", n.Is(access.Multiline)},
		{23, "selected", n.Role == access.Tab && n.Is(access.Selected)},
		{24, "sensitive", enabled},
		{25, "showing", !n.Is(access.Offscreen)},
		{26, "single-line", n.Editable() && !n.Is(access.Multiline)},
		{30, "visible", true},
		{36, "invalid-entry", n.Is(access.Invalid)},
	}
}

func (a *Adapter) application() reference { return reference{a.name, rootPath} }

func (a *Adapter) refer(n *access.Node) reference {
	if n == nil {
		return reference{a.name, "/org/a11y/atspi/null"}
	}
	name := strconv.Itoa(int(n.ID))
	if n.Role == body {
		name += "_body"
	}
	return reference{a.name, dbus.ObjectPath(objectsPath + "/" + name)}
}

func bodyOf(dialog *access.Node) *access.Node {
	return &access.Node{
		ID: dialog.ID, Role: body, Name: dialog.Hint, Parent: dialog, Index: len(dialog.Children), Bounds: dialog.Bounds,
	}
}

// node returns what a call is about. Something that has gone is empty and defunct, as AT-SPI expects.
func (a *Adapter) node(m dbus.Message) *access.Node {
	tree := a.source.Tree()
	asked, _ := m.Headers[dbus.FieldPath].Value().(dbus.ObjectPath)
	if asked == rootPath {
		return &access.Node{Role: application, Name: "Settle", Index: -1, Children: []*access.Node{tree.Root}}
	}
	number, part, _ := strings.Cut(path.Base(string(asked)), "_")
	id, err := strconv.ParseInt(number, 10, 32)
	n := cmp.Or(tree.Node(access.ID(id)), a.visited.find(access.ID(id)))
	news, recent := a.news.texts.Load(access.ID(id))
	switch {
	case recent && part != "" && (tree.Node(access.ID(id)) == nil || n.Role == access.Text && n.News == ""):
		return &access.Node{Role: notice, Name: news.(string), Parent: tree.Root}
	case err != nil || n == nil:
		return &access.Node{Role: defunct, Index: -1, States: access.Disabled | access.Offscreen}
	case part == "body":
		return bodyOf(n)
	case part != "" && n.Role == access.Radio && n.Is(access.Focused):
		return &access.Node{Role: notice, Name: n.Name + ", selected", Parent: tree.Root, Bounds: n.Bounds}
	case part != "":
		return &access.Node{Role: notice, Name: cmp.Or(n.News, n.Name), Parent: tree.Root, Bounds: n.Bounds}
	case n.Role == access.Dialog && n.Hint != "":
		dialog := *n
		dialog.Hint, dialog.Children = "", append(slices.Clip(n.Children), bodyOf(n))
		return &dialog
	}
	return n
}

// about makes a method without arguments.
func about[T any](a *Adapter, answer func(*access.Node) T) any {
	return func(m dbus.Message) (T, failure) { return answer(a.node(m)), nil }
}

// description includes the position, which Orca would otherwise count among the rows in view.
func description(n *access.Node) string {
	if n.Position == 0 {
		return n.Hint
	}
	return access.Sentences(n.Hint, fmt.Sprintf("%d of %d", n.Position, n.Count))
}

func (a *Adapter) propertiesOf(n *access.Node, of string) map[string]any {
	switch strings.TrimPrefix(of, prefix) {
	case "Accessible":
		parent := a.refer(n.Parent)
		switch n.Role {
		case application:
			parent = *a.desktop.Load()
		case access.Window:
			parent = a.application()
		}
		return map[string]any{
			"Name": n.Name, "Description": description(n), "Parent": parent, "ChildCount": int32(len(n.Children)),
			"Locale": "en_GB", "AccessibleId": "", "HelpText": "",
		}
	case "Application":
		return map[string]any{"ToolkitName": "Settle", "Version": "1", "AtspiVersion": "2.1", "Id": a.number.Load()}
	case "Action":
		return map[string]any{"NActions": flag(n.Press != nil)}
	case "Text":
		return map[string]any{"CharacterCount": int32(n.Length()), "CaretOffset": int32(n.Caret)}
	}
	return nil
}

func flag(on bool) int32 {
	if on {
		return 1
	}
	return 0
}

func (a *Adapter) properties() methods {
	unknown := dbus.NewError("org.freedesktop.DBus.Error.UnknownProperty", nil)
	return methods{
		"GetAll": func(m dbus.Message, of string) (map[string]any, failure) { return a.propertiesOf(a.node(m), of), nil },
		"Get": func(m dbus.Message, of, name string) (dbus.Variant, failure) {
			if value, ok := a.propertiesOf(a.node(m), of)[name]; ok {
				return dbus.MakeVariant(value), nil
			}
			return dbus.Variant{}, unknown
		},
		"Set": func(_, name string, value dbus.Variant) failure {
			number, ok := value.Value().(int32)
			if !ok || name != "Id" {
				return unknown
			}
			a.number.Store(number)
			return nil
		},
	}
}

func (a *Adapter) accessible() methods {
	roleName := about(a, func(n *access.Node) string { return roles[n.Role].name })
	return methods{
		"GetRole":              about(a, func(n *access.Node) uint32 { return roles[n.Role].number }),
		"GetRoleName":          roleName,
		"GetLocalizedRoleName": roleName,
		"GetIndexInParent":     about(a, func(n *access.Node) int32 { return int32(n.Index) }),
		"GetInterfaces":        about(a, interfacesOf),
		"GetApplication":       func() (reference, failure) { return a.application(), nil },
		"GetRelationSet":       func() ([]relation, failure) { return nil, nil },
		"GetAttributes":        func() (attributes, failure) { return nil, nil },
		"GetChildAtIndex": func(m dbus.Message, i int32) (reference, failure) {
			return a.refer(a.node(m).Child(int(i))), nil
		},
		"GetChildren": about(a, func(n *access.Node) (all []reference) {
			for _, child := range n.Children {
				all = append(all, a.refer(child))
			}
			return all
		}),
		"GetState": about(a, func(n *access.Node) []uint32 {
			set := make([]uint32, 2)
			for _, s := range statesOf(n) {
				set[s.bit/32] |= uint32(flag(s.on)) << (s.bit % 32)
			}
			return set
		}),
	}
}

func interfacesOf(n *access.Node) []string {
	all := []string{prefix + "Accessible", prefix + "Component"}
	switch n.Role {
	case application:
		all[1] = prefix + "Application"
	case access.Edit, access.Password:
		all = append(all, prefix+"Text", prefix+"EditableText")
	case access.Text, access.Heading, access.ComboBox:
		all = append(all, prefix+"Text")
	}
	if n.Press != nil {
		all = append(all, prefix+"Action")
	}
	return all
}

// offset converts the window's coordinates to an AtspiCoordType.
func (a *Adapter) offset(n *access.Node, coordinates uint32) image.Point {
	const screen, parent = 0, 2
	switch {
	case coordinates == screen:
		return *a.origin.Load()
	case coordinates == parent && n.Parent != nil:
		return n.Parent.Bounds.Min.Mul(-1)
	}
	return image.Point{}
}

func (a *Adapter) extents(m dbus.Message, coordinates uint32) extents {
	n := a.node(m)
	r := n.Bounds.Add(a.offset(n, coordinates))
	return extents{int32(r.Min.X), int32(r.Min.Y), int32(r.Dx()), int32(r.Dy())}
}

func (a *Adapter) component() methods {
	return methods{
		"GrabFocus":  about(a, func(n *access.Node) bool { return a.source.Focus(n.ID) == nil }),
		"GetExtents": func(m dbus.Message, coordinates uint32) (extents, failure) { return a.extents(m, coordinates), nil },
		"GetPosition": func(m dbus.Message, coordinates uint32) (x, y int32, _ failure) {
			e := a.extents(m, coordinates)
			return e.X, e.Y, nil
		},
		"GetSize": func(m dbus.Message) (width, height int32, _ failure) {
			e := a.extents(m, 0)
			return e.Width, e.Height, nil
		},
		"Contains": func(m dbus.Message, x, y int32, coordinates uint32) (bool, failure) {
			n := a.node(m)
			return image.Pt(int(x), int(y)).Sub(a.offset(n, coordinates)).In(n.Bounds), nil
		},
		"GetAccessibleAtPoint": func(m dbus.Message, x, y int32, coordinates uint32) (reference, failure) {
			n := a.node(m)
			if found := n.At(image.Pt(int(x), int(y)).Sub(a.offset(n, coordinates))); found != n {
				return a.refer(found), nil
			}
			return a.refer(nil), nil
		},
	}
}

func (a *Adapter) action() methods {
	says := func(s string) any { return func(int32) (string, failure) { return s, nil } }
	return methods{
		"GetName": says("click"), "GetLocalizedName": says("click"), "GetDescription": says(""), "GetKeyBinding": says(""),
		"DoAction": func(m dbus.Message, i int32) (bool, failure) {
			return i == 0 && a.source.Press(a.node(m).ID) == nil, nil
		},
	}
}
