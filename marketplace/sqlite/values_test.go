package sqlite_test

import (
	"reflect"
	"strings"
)

// valuesIn returns every value of a type that can be reached through exported fields.
func valuesIn[T any](root any) (all []T) {
	wanted, visited := reflect.TypeFor[T](), map[any]bool{}
	var walk func(reflect.Value)
	walk = func(v reflect.Value) {
		switch kind := v.Kind(); {
		case !v.IsValid() || !v.CanInterface() || v.IsZero():
		case v.Type() == wanted:
			all = append(all, v.Interface().(T))
		case kind == reflect.Interface:
			walk(v.Elem())
		case kind == reflect.Pointer && !visited[v.Interface()]:
			visited[v.Interface()] = true
			walk(v.Elem())
		case kind == reflect.Struct:
			for _, field := range v.Fields() {
				walk(field)
			}
		case (kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map) && v.Type().Elem().Kind() != reflect.Uint8:
			for _, element := range v.Seq2() {
				walk(element)
			}
		}
	}
	walk(reflect.ValueOf(root))
	return all
}

func textIn(root any) string { return strings.Join(valuesIn[string](root), "\n") }
