package sqlite

import (
	"reflect"
	"testing"
)

func TestTheCompilerChecksEveryMethodOfTheIndex(t *testing.T) {
	for method := range reflect.TypeFor[helpIndex]().Methods() {
		if _, checked := reflect.TypeFor[wholeIndex]().MethodByName(method.Name); !checked {
			t.Errorf("add the interface that has %s to wholeIndex, or renaming it would silently drop a rule", method.Name)
		}
	}
}
