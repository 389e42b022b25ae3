package uia

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
	"unsafe"

	"golang.org/x/sys/windows"

	"settle.example/settle/app/desktop/access"
)

// units has a unit for each TextUnit. Any other number fails the call, as does an endpoint other than 0 and 1.
var units = []access.Unit{
	access.Character, access.Whole, access.Word, access.Line, access.Paragraph, access.Whole, access.Whole,
}

func (t target) newRange(from, to int) uintptr {
	held.Lock()
	defer held.Unlock()
	o := newObject(t.ID, rangeProvider)
	o.references, o.ends = 1, [2]int{from, to}
	return o.pointer(rangeProvider)
}

func (t target) setEnds(from, to int) result {
	held.Lock()
	defer held.Unlock()
	t.object.ends = [2]int{from, to}
	return success
}

// setEnd pushes the other end along if they would cross.
func (t target) setEnd(end int32, at int) result {
	t.ends[end] = at
	return t.setEnds(min(t.ends[0], at), max(t.ends[1], at))
}

func defineText() {
	whole := func(t target) uintptr { return t.newRange(0, t.Length()) }
	define(textProvider, "3589C92C-63F3-4367-99BB-ADA653B77CF2", 10014,
		gets(func(t target) uintptr { return newArray(typeUnknown, t.newRange(t.Selection())) }),
		gets(func(t target) uintptr { return newArray(typeUnknown, whole(t)) }), // GetVisibleRanges
		asks(func(t target, _ uintptr) uintptr { return whole(t) }),             // RangeFromChild
		asks(func(t target, _ uintptr) uintptr { return t.newRange(0, 0) }),     // RangeFromPoint: letters have no bounds
		gets(whole),
		gets(func(target) int32 { return 1 })) // SupportedTextSelection: one
	define(rangeProvider, "5347AD7B-C355-46F8-AFF5-909033582F63", 0,
		gets(func(t target) uintptr { return t.newRange(t.ends[0], t.ends[1]) }), // Clone
		asks(func(t target, with uintptr) int32 { // Compare
			other, found := find(with)
			return flag(found && other.ID == t.ID && other.ends == t.ends)
		}),
		windows.NewCallback(compareEndpoints), windows.NewCallback(expand),
		windows.NewCallback(func(this, _, _, _ uintptr, out *uintptr) result { // FindAttribute: plain text has none
			return answer(this, out, func(target) (uintptr, result) { return 0, success })
		}),
		windows.NewCallback(findText), asks(attribute),
		gets(func(t target) uintptr { // GetBoundingRectangles
			r := rectangle(t)
			return newArray(typeDouble, r[:]...)
		}),
		gets(func(t target) uintptr { return element(t.Node, simpleProvider) }),
		asks(getText), windows.NewCallback(move), windows.NewCallback(moveEndByUnit), windows.NewCallback(moveEndByRange),
		does(func(t target) result { // Select: Fyne only lets the keyboard and mouse select text
			if t.ends[0] != t.ends[1] {
				return invalidOperation
			}
			return resultOf(source.SetCaret(t.ID, t.ends[0]))
		}),
		does(refuse), does(refuse), // AddToSelection, RemoveFromSelection
		does(func(target) result { return success }),                         // ScrollIntoView: a field follows its caret
		gets(func(target) uintptr { return newArray[uintptr](typeUnknown) })) // GetChildren
}

func compareEndpoints(this uintptr, end int32, with uintptr, otherEnd int32, out *int32) result {
	return answer(this, out, func(t target) (int32, result) {
		other, found := find(with)
		if !found || other.ID != t.ID {
			return 0, badArgument
		}
		return int32(cmp.Compare(t.ends[end], other.ends[otherEnd])), success
	})
}

func expand(this uintptr, unit int32) result {
	return run(this, func(t target) result { return t.setEnds(t.Around(units[unit], t.ends[0])) })
}

func findText(this uintptr, sought *uint16, backward, ignoreCase int32, out *uintptr) result {
	return answer(this, out, func(t target) (uintptr, result) {
		text, word, index := t.Slice(t.ends[0], t.ends[1]), windows.UTF16PtrToString(sought), strings.Index
		if ignoreCase != 0 {
			text, word = strings.ToLower(text), strings.ToLower(word)
		}
		if backward != 0 {
			index = strings.LastIndex
		}
		at := index(text, word)
		if at < 0 {
			return 0, success
		}
		from := t.ends[0] + utf8.RuneCountInString(text[:at])
		return t.newRange(from, from+utf8.RuneCountInString(word)), success
	})
}

func attribute(t target, id int32) variant {
	const readOnly = 40015
	if id == readOnly {
		return variantOf(t.Is(access.Disabled))
	}
	unsupported := variant{kind: typeUnknown}
	call(core, "UiaGetReservedNotSupportedValue", uintptr(unsafe.Pointer(&unsupported.value)))
	return unsupported
}

func getText(t target, most int32) uintptr {
	text := utf16.Encode([]rune(t.Slice(t.ends[0], t.ends[1])))
	if most >= 0 {
		text = text[:min(len(text), int(most))]
	}
	return newString(string(utf16.Decode(text)))
}

// step moves an offset past a number of stops, and returns how many there were.
func step(stops []int, at int, by int32) (to int, moved int32) {
	for _, stop := range stops {
		if moved < by && stop > at {
			at, moved = stop, moved+1
		}
	}
	for _, stop := range slices.Backward(stops) {
		if moved > by && stop < at {
			at, moved = stop, moved-1
		}
	}
	return at, moved
}

// move keeps an empty range empty. Any other becomes one whole unit.
func move(this uintptr, unit, by int32, out *int32) result {
	return answer(this, out, func(t target) (int32, result) {
		starts := t.Starts(units[unit])
		if t.ends[0] == t.ends[1] {
			at, moved := step(starts, t.ends[0], by)
			return moved, t.setEnds(at, at)
		}
		from, _ := t.Around(units[unit], t.ends[0])
		length := t.Length()
		at, moved := step(slices.DeleteFunc(starts, func(start int) bool { return start == length }), from, by)
		if moved == 0 {
			return 0, success
		}
		return moved, t.setEnds(t.Around(units[unit], at))
	})
}

func moveEndByUnit(this uintptr, end, unit, by int32, out *int32) result {
	return answer(this, out, func(t target) (int32, result) {
		at, moved := step(append(t.Starts(units[unit]), t.Length()), t.ends[end], by)
		return moved, t.setEnd(end, at)
	})
}

func moveEndByRange(this uintptr, end int32, to uintptr, otherEnd int32) result {
	return run(this, func(t target) result {
		other, found := find(to)
		if !found || other.ID != t.ID {
			return badArgument
		}
		return t.setEnd(end, other.ends[otherEnd])
	})
}
