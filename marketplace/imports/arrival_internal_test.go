package imports

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/rooms"
)

func TestEveryPairOfWrappersKeepsWhatTheViewCanDo(t *testing.T) {
	wrappers := map[string]func(command.View) command.View{
		"batch":    func(v command.View) command.View { return command.NewBatchView(v) },
		"dry run":  func(v command.View) command.View { return command.DryRun{View: v} },
		"imported": func(v command.View) command.View { return importedView{View: v} },
		"lost":     func(v command.View) command.View { return &rooms.LostCache{View: v} },
	}
	for outerName, outer := range wrappers {
		for innerName, inner := range wrappers {
			_, ofCommand := command.ViewAs[command.PastView](outer(inner(struct{ command.PastView }{})))
			_, ofQuery := command.ViewAs[command.PastView](outer(inner(struct{ command.View }{})))
			expect.Equal(t, []bool{ofCommand, ofQuery}, []bool{true, false}, outerName, innerName)
		}
	}
}
