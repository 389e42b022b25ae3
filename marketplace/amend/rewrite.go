package amend

import (
	"reflect"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// WriteAgain reissues, in the actor's name, the saved entries that a fork removed from a device's log. The device's
// owner and those who act for their organisation may do it. The command only checks the permission; the store writes
// the entries.
type WriteAgain struct {
	Device core.DeviceID
}

// Decide implements [command.Command].
func (c WriteAgain) Decide(v command.View) ([]core.Draft, error) {
	if !v.System().AnswersFor(v.Actor(), c.Device) {
		return nil, core.Errorf(core.Invalid, "You can only restore changes made on your own computer, or by someone in an "+
			"organisation you are responsible for. Choose a computer named in today’s tasks.")
	}
	return nil, nil
}

// RewriteIDs recursively replaces the ids and refs in a fact. A reissued entry creates a subject with a new id, which the
// later entries must use.
func RewriteIDs(f core.Fact, ids map[core.ID]core.ID, refs map[core.Ref]core.Ref) {
	rewriteValue(reflect.ValueOf(f), ids, refs)
}

func rewriteValue(v reflect.Value, ids map[core.ID]core.ID, refs map[core.Ref]core.Ref) {
	switch at := v.Interface().(type) {
	case core.ID:
		if other, ok := ids[at]; ok {
			v.Set(reflect.ValueOf(other))
		}
		return
	case core.Ref:
		if other, ok := refs[at]; ok {
			v.Set(reflect.ValueOf(other))
		}
		return
	}
	switch v.Kind() {
	case reflect.Pointer:
		rewriteValue(v.Elem(), ids, refs)
	case reflect.Struct:
		for _, field := range v.Fields() {
			rewriteValue(field, ids, refs)
		}
	case reflect.Slice:
		for i := range v.Len() {
			rewriteValue(v.Index(i), ids, refs)
		}
	}
}
