package atspi

import (
	"testing"
	"testing/synctest"
	"time"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/internal/test/expect"
)

func TestAHungReaderDelaysOneKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hung := make(chan struct{})
		q := newKeyQueue(t.Context(), func(keyEvent) bool { <-hung; return true })
		began := time.Now()
		for range 500 {
			expect.Equal(t, q.offer(keyEvent{}), false)
		}
		expect.Equal(t, time.Since(began), keyWait)
		close(hung)
		synctest.Wait()
		expect.Equal(t, q.offer(keyEvent{}), true)
	})
}

func TestTheKeysOfAPassphraseAreNotSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		role := access.Password
		a := focusedOn(&role)
		var sent [][]any
		a.keys = newKeyQueue(t.Context(), func(e keyEvent) bool {
			sent = append(sent, []any{e.Symbol, int(e.Code), e.Text})
			return false
		})
		a.Key('q', 24, 0, "q", false)
		role = access.Edit
		a.Key('q', 24, 0, "q", true)
		a.Key('q', 24, 0, "q", false)
		expect.Equal(t, sent, [][]any{{'*', 0, "*"}, {'*', 0, "*"}, {'q', 24, "q"}})
	})
}
