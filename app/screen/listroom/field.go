package listroom

import (
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// line returns a field of one line.
func line() *xwidget.TextField {
	f := xwidget.NewTextField("")
	f.MaxLength = core.MaxName
	return f
}

// setError sets or clears a field's error.
func setError(f *xwidget.Field, bad bool, sentence string) {
	if !bad {
		sentence = ""
	}
	f.SetError(sentence)
}

// number returns what a number field holds; 0 for nothing and for what is no number.
func number(n *xwidget.NumberField) int {
	if v, err := n.Value(); err == nil {
		return v
	}
	return 0
}

// checkNumber validates a number field. An empty one is valid.
func checkNumber(f *xwidget.Field, n *xwidget.NumberField) {
	_, err := n.Value()
	if n.Text() == "" {
		err = nil
	}
	f.Check(err)
}

// writeNumber puts a number into a field; 0 empties it.
func writeNumber(n *xwidget.NumberField, v int) {
	if v == 0 {
		n.SetText("")
		return
	}
	n.SetValue(v)
}
