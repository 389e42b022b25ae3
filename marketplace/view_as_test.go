package marketplace

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestEveryPairOfWrappersKeepsWhatTheViewCanDo(t *testing.T) {
	wrappers := map[string]func(View) View{
		"batch":    func(v View) View { return newBatchView(v) },
		"dry run":  func(v View) View { return dryRun{v} },
		"imported": func(v View) View { return importedView{View: v} },
		"lost":     func(v View) View { return &lostCache{View: v} },
	}
	for outerName, outer := range wrappers {
		for innerName, inner := range wrappers {
			_, ofCommand := ViewAs[PastView](outer(inner(struct{ PastView }{})))
			_, ofQuery := ViewAs[PastView](outer(inner(struct{ View }{})))
			expect.Equal(t, []bool{ofCommand, ofQuery}, []bool{true, false}, outerName, innerName)
		}
	}
}
