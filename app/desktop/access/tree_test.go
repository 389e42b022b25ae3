package access

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestIDsLastWhileShownAndAreNotReused(t *testing.T) {
	a, b := Node{Key: "a"}, Node{Key: "b"}
	w := newWindow(t, a, b, b)
	first, second := w.id(0), w.id(1)
	expect.NotEqual(t, w.id(2), second)
	expect.Equal(t, w.show(b, b), "removed a")
	expect.Equal(t, w.id(0), second)
	expect.Equal(t, w.show(a, b, b), "added a")
	expect.NotEqual(t, w.id(0), first)
}

func TestNewsIsToldOnceAndAfterTheFocus(t *testing.T) {
	toast, field := Node{Key: "toast", News: "Saved"}, Node{Key: "field", States: Focused, News: "Error"}
	list := Node{Key: "list", Role: List, News: "9 rows"}
	w := newWindow(t)
	expect.Equal(t, w.show(toast, field, list), "added toast, added field, added list, focus field, news toast")
	expect.Equal(t, w.show(toast, field, list), "")
	field.Value, field.Caret, list.News = "a", 1, "2 rows"
	expect.Equal(t, w.show(toast, field, list), "value field, caret field, news list")
}

func TestTextThatTabSelectsIsReadWithItsField(t *testing.T) {
	field := Node{Key: "field", Value: "28"}
	w := newWindow(t, field)
	field.States, field.Caret = Focused, 2
	expect.Equal(t, w.show(field), "focus field")
}

func TestAPassphraseIsMasked(t *testing.T) {
	expect.Equal(t, newWindow(t, Node{Role: Password, Value: "thé 1"}).Tree().Root.Child(0).Value, "•••••")
}
