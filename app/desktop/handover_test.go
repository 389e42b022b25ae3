package desktop

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
)

func fileWith(t *testing.T, content string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "Zoë Ọlá 李.settle")
	expect.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

func left(t *testing.T, data string) []os.DirEntry {
	t.Helper()
	entries, err := os.ReadDir(filepath.Join(data, inboxName))
	expect.NoError(t, err)
	return entries
}

func TestTheWindowGetsACopy(t *testing.T) {
	data := filepath.Join(t.TempDir(), "new")
	inbox, err := ClaimInbox(data)
	expect.NoError(t, err)
	second, err := ClaimInbox(data)
	expect.NoError(t, err)
	expect.Equal(t, second == nil, true)

	inbox.poll = time.Hour // so the window must be told of each request
	got := make(chan OpenedFile, 1)
	ctx, stop := context.WithCancel(t.Context())
	var watching sync.WaitGroup
	watching.Go(func() { inbox.Watch(ctx, func(f OpenedFile) { got <- f }) })

	long := strings.Repeat("x", 2*maxOtherSize)
	for _, c := range []struct {
		content, want string
		transfer      bool
	}{
		{"settle invitation 1\n", "settle invitation 1\n", false},
		{transferPrefix + long, transferPrefix + long, true},
		{long, long[:maxOtherSize], false},
	} {
		path := fileWith(t, c.content)
		expect.Equal(t, HandOver(data, path, time.Minute), true)
		expect.NoError(t, os.Remove(path)) // as a mail program does
		file := <-got
		content, err := os.ReadFile(file.Path)
		expect.NoError(t, err)
		expect.Equal(t, string(content) == c.want, true)
		expect.Equal(t, file.Transfer, c.transfer)
	}

	expect.Equal(t, HandOver(data, "", time.Minute), true)
	expect.Equal(t, <-got, OpenedFile{})

	expect.Equal(t, HandOver(data, t.TempDir(), time.Minute), true)
	_, err = os.Stat((<-got).Path)
	expect.Equal(t, os.IsNotExist(err), true)

	stop()
	watching.Wait()
	expect.Len(t, left(t, data), 0)
	next, err := ClaimInbox(data)
	expect.NoError(t, err)
	next.release()
}

func TestPollingFindsARequestThatIsNotReported(t *testing.T) {
	data, unwatched := t.TempDir(), t.TempDir()
	expect.NoError(t, os.Mkdir(filepath.Join(unwatched, inboxName), 0o700))
	inbox, err := ClaimInbox(data)
	expect.NoError(t, err)
	inbox.poll = time.Millisecond
	ctx, stop := context.WithCancel(t.Context())
	var watching sync.WaitGroup
	watching.Go(func() { inbox.Watch(ctx, func(OpenedFile) { inbox.dir = filepath.Join(unwatched, inboxName) }) })
	defer watching.Wait()
	defer stop()
	expect.Equal(t, HandOver(data, "", time.Minute), true)
	expect.Equal(t, HandOver(unwatched, "", time.Minute), true)
}

func TestARequestThatNobodyTakesIsWithdrawn(t *testing.T) {
	data := t.TempDir()
	inbox, err := ClaimInbox(data)
	expect.NoError(t, err)
	defer inbox.release()
	expect.Equal(t, HandOver(data, fileWith(t, "secret"), 0), false)
	expect.Len(t, left(t, data), 0)
}

func TestWhatACrashLeftIsDeletedUnopened(t *testing.T) {
	data := t.TempDir()
	inbox, err := ClaimInbox(data)
	expect.NoError(t, err)
	defer inbox.release()
	for _, suffix := range []string{copySuffix, openSuffix} {
		expect.NoError(t, os.WriteFile(filepath.Join(inbox.dir, "1"+suffix), nil, 0o600))
	}
	expect.Len(t, inbox.take(time.Now().Add(2*keptFor)), 0)
	expect.Len(t, left(t, data), 0)
}
