package marketplace

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

// completeView has every optional method. Safeguards, merges and the other indexes are all methods of its one index.
type completeView struct {
	PastView
	MessageView
	index HelpIndex
}

func (v *completeView) HelpIndex() HelpIndex                 { return v.index }
func (*completeView) Statements(string) ([]Statement, error) { return nil, nil }

func TestEveryPairOfWrappersKeepsWhatTheViewCanDo(t *testing.T) {
	wrappers := map[string]func(View) View{
		"batch":    func(v View) View { return newBatchView(v) },
		"dry run":  func(v View) View { return dryRun{v} },
		"imported": func(v View) View { return importedView{View: v} },
		"lost":     func(v View) View { return &lostCache{View: v} },
	}
	complete := &completeView{index: &struct{ HelpIndex }{}}
	for outerName, outer := range wrappers {
		for innerName, inner := range wrappers {
			v := outer(inner(complete))
			_, past := ViewAs[PastView](v)
			_, statements := ViewAs[StatementView](v)
			_, messages := ViewAs[MessageView](v)
			kept := []bool{past, statements, messages, HelpIndexOf(v) == complete.index}
			expect.Equal(t, kept, []bool{true, true, true, true}, outerName, innerName)
			expect.Equal(t, HelpIndexOf(outer(inner(struct{ View }{}))), nil, outerName, innerName)
		}
	}
}
