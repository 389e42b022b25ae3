package uia

import (
	"errors"
	"sync"
	"unsafe"

	"golang.org/x/sys/windows"

	"settle.example/settle/app/desktop/access"
)

// result is an HRESULT.
type result = uintptr

const (
	success          result = 0
	noInterface      result = 0x80004002
	badPointer       result = 0x80004003
	failed           result = 0x80004005
	badArgument      result = 0x80070057
	notEnabled       result = 0x80040200
	notAvailable     result = 0x80040201
	invalidOperation result = 0x80131509
)

func resultOf(err error) result {
	switch {
	case err == nil:
		return success
	case errors.Is(err, access.ErrGone):
		return notAvailable
	case errors.Is(err, access.ErrDisabled):
		return notEnabled
	}
	return invalidOperation
}

// kind is a COM interface.
type kind int

const (
	simpleProvider kind = iota
	fragmentProvider
	rootProvider
	invokeProvider
	toggleProvider
	valueProvider
	selectionProvider
	selectionItemProvider
	expandProvider
	textProvider
	rangeProvider
	kinds
)

const unknownID = "{00000000-0000-0000-C000-000000000046}"

// interfaces have their methods in the order of uiautomationcore.h.
var interfaces [kinds]struct {
	id      string
	pattern int32
	methods []uintptr
}

func define(k kind, id string, pattern int32, methods ...uintptr) {
	unknown := []uintptr{windows.NewCallback(queryInterface), windows.NewCallback(addRef), windows.NewCallback(release)}
	interfaces[k].id, interfaces[k].pattern, interfaces[k].methods = "{"+id+"}", pattern, append(unknown, methods...)
}

// object is an element, or a range of an element's text. The address of each table is an interface pointer.
type object struct {
	tables     [kinds]*uintptr // nil for an interface that it lacks
	id         access.ID
	references int
	ends       [2]int // of a range
}

// held keeps objects alive while Windows refers to them. Its lock also guards their counts and ends.
var held = struct {
	sync.Mutex
	pointers map[uintptr]*object
	elements map[access.ID]*object
}{pointers: map[uintptr]*object{}, elements: map[access.ID]*object{}}

func (o *object) pointer(k kind) uintptr { return uintptr(unsafe.Pointer(&o.tables[k])) }

// newObject needs the lock.
func newObject(id access.ID, has ...kind) *object {
	o := &object{id: id}
	for _, k := range has {
		o.tables[k] = &interfaces[k].methods[0]
		held.pointers[o.pointer(k)] = o
	}
	return o
}

// element returns a counted reference to one of a node's interfaces, or 0.
func element(n *access.Node, k kind) uintptr {
	if n == nil {
		return 0
	}
	held.Lock()
	defer held.Unlock()
	o := held.elements[n.ID]
	if o == nil {
		o = newObject(n.ID, interfacesOf(n)...)
		held.elements[n.ID] = o
	}
	if o.tables[k] == nil {
		return 0
	}
	o.references++
	return o.pointer(k)
}

func queryInterface(this uintptr, id *windows.GUID, out *uintptr) result {
	if id == nil || out == nil {
		return badPointer
	}
	*out = 0
	asked := id.String()
	held.Lock()
	defer held.Unlock()
	o := held.pointers[this]
	for k := range kinds {
		if o != nil && o.tables[k] != nil && (asked == unknownID || asked == interfaces[k].id) {
			o.references++
			*out = o.pointer(k)
			return success
		}
	}
	return noInterface
}

func addRef(this uintptr) uintptr  { return count(this, 1) }
func release(this uintptr) uintptr { return count(this, -1) }

func count(this uintptr, by int) uintptr {
	held.Lock()
	defer held.Unlock()
	o := held.pointers[this]
	if o == nil {
		return 0
	}
	if o.references += by; o.references == 0 {
		for k := range kinds {
			delete(held.pointers, o.pointer(k))
		}
		if held.elements[o.id] == o {
			delete(held.elements, o.id)
		}
	}
	return uintptr(o.references)
}

// target is what a call is about, as it is now.
type target struct {
	*access.Node
	object *object
	ends   [2]int
}

func find(this uintptr) (t target, found bool) {
	held.Lock()
	defer held.Unlock()
	if t.object = held.pointers[this]; t.object == nil {
		return t, false
	}
	if t.Node = source.Tree().Node(t.object.id); t.Node == nil {
		return t, false
	}
	for i, end := range t.object.ends { // the text may have become shorter
		t.ends[i] = min(end, t.Length())
	}
	return t, true
}

// run is the body of every method. Neither a node that has gone nor a panic may end the program.
func run(this uintptr, method func(target) result) (r result) {
	defer func() {
		if recover() != nil {
			r = failed
		}
	}()
	t, found := find(this)
	if !found {
		return notAvailable
	}
	return method(t)
}

// answer runs a method that has an output, which COM wants cleared after a failure.
func answer[T any](this uintptr, out *T, method func(target) (T, result)) result {
	if out == nil {
		return badPointer
	}
	*out = *new(T)
	return run(this, func(t target) (r result) {
		*out, r = method(t)
		return r
	})
}

// does, gets and asks make the three usual shapes of method.

func does(method func(target) result) uintptr {
	return windows.NewCallback(func(this uintptr) result { return run(this, method) })
}

func gets[T any](method func(target) T) uintptr {
	return windows.NewCallback(func(this uintptr, out *T) result {
		return answer(this, out, func(t target) (T, result) { return method(t), success })
	})
}

func asks[A, T any](method func(target, A) T) uintptr {
	return windows.NewCallback(func(this uintptr, argument A, out *T) result {
		return answer(this, out, func(t target) (T, result) { return method(t, argument), success })
	})
}

func flag(on bool) int32 {
	if on {
		return 1
	}
	return 0
}

// Types of VARIANT and SAFEARRAY.
const typeInt, typeDouble, typeString, typeBool, typeUnknown = 3, 5, 8, 11, 13

type variant struct{ kind, value, _ uintptr }

// variantOf returns an empty variant for nil. The receiver clears it.
func variantOf(value any) variant {
	switch v := value.(type) {
	case string:
		return variant{kind: typeString, value: newString(v)}
	case int32:
		return variant{kind: typeInt, value: uintptr(v)}
	case bool:
		return variant{kind: typeBool, value: 0xffff * uintptr(flag(v))}
	}
	return variant{}
}

func newString(s string) uintptr {
	text, _ := windows.UTF16PtrFromString(s) // a tree has no NUL
	return call(oleaut32, "SysAllocString", uintptr(unsafe.Pointer(text)))
}

// newArray returns a SAFEARRAY, which takes over any references among the values.
func newArray[T any](of uintptr, values ...T) uintptr {
	array := call(oleaut32, "SafeArrayCreateVector", of, 0, uintptr(len(values)))
	var data *T
	if len(values) > 0 && uint32(call(oleaut32, "SafeArrayAccessData", array, uintptr(unsafe.Pointer(&data)))) == 0 {
		copy(unsafe.Slice(data, len(values)), values)
		call(oleaut32, "SafeArrayUnaccessData", array)
	}
	return array
}

var (
	core     = windows.NewLazySystemDLL("uiautomationcore.dll")
	oleaut32 = windows.NewLazySystemDLL("oleaut32.dll")
	user32   = windows.NewLazySystemDLL("user32.dll")
)

// call returns 0 if this Windows lacks the function.
//
//go:uintptrescapes
func call(library *windows.LazyDLL, name string, args ...uintptr) uintptr {
	proc := library.NewProc(name)
	if proc.Find() != nil {
		return 0
	}
	r, _, _ := proc.Call(args...)
	return r
}
