package atspi

import (
	"testing"

	"github.com/godbus/dbus/v5"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/internal/test/expect"
)

// focusedOn returns an adapter, without a bus, for a window with one control.
func focusedOn(role *access.Role) *Adapter {
	return &Adapter{source: access.NewSource(func() *access.Node {
		return &access.Node{Role: access.Window, Children: []*access.Node{{Role: *role, States: access.Focused}}}
	}, nil)}
}

func TestUnknownObjectsAreDefunct(t *testing.T) {
	a := focusedOn(new(access.Button))
	a.source.Refresh()
	for name, want := range map[dbus.ObjectPath]access.Role{
		"root": application, "1": access.Window, "2": access.Button, "2_7": notice,
		"3": defunct, "3_1": defunct, "x": defunct, "4294967298": defunct,
	} {
		headers := map[dbus.HeaderField]dbus.Variant{dbus.FieldPath: dbus.MakeVariant(objectsPath + "/" + name)}
		expect.Equal(t, a.node(dbus.Message{Headers: headers}).Role, want, name)
	}
	for role := range access.Password + 1 {
		expect.NotEqual(t, roles[role].number, 0, role)
	}
}

func TestALateReaderStillGetsNewsAndAButtonsName(t *testing.T) {
	a := focusedOn(new(access.Button))
	a.news.keep(&access.Node{ID: 8, News: "Saving"})
	a.visited.add(&access.Node{ID: 9, Role: access.Button, Name: "Accept", Parent: a.source.Tree().Root})
	for name, want := range map[dbus.ObjectPath]string{"8_1": "Saving", "8": "", "9": "Accept"} {
		headers := map[dbus.HeaderField]dbus.Variant{dbus.FieldPath: dbus.MakeVariant(objectsPath + "/" + name)}
		expect.Equal(t, a.node(dbus.Message{Headers: headers}).Name, want, name)
	}
}
