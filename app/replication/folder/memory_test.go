package folder

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/oplog"
)

func FuzzMemory(f *testing.F) {
	name := newName(oplog.Hash{})
	f.Add([]byte(`{"Dir":"d","Files":{"a":null,"b":{"Name":"../b","Mine":true}}}`), "b")
	f.Add([]byte(`{"Dir":"d","Files":{"`+name+`":{"Name":"`+name+`","Verdict":"signed"}}}`), name)
	f.Add([]byte("null"), "İİİİİİİİ.settle")
	f.Fuzz(func(t *testing.T, text []byte, listed string) {
		dir := t.TempDir()
		expect.NoError(t, os.WriteFile(filepath.Join(dir, memoryName), text, 0o600))
		m := new(savedMemory).load(dir, "d")
		m.follow(map[string]stamp{listed: {}}, &Header{}, time.Time{})
		for _, file := range m.newestFirst() {
			expect.Equal(t, file.Name, listed)
		}
	})
}

func TestAPassSeesWhatAnotherProcessSaved(t *testing.T) {
	dir := t.TempDir()
	var window, command savedMemory
	m := window.load(dir, "d")
	m.Files["a"] = &file{Name: "a"}
	expect.NoError(t, window.save(dir, m))

	m = command.load(dir, "d")
	m.Files["a"].Imported = true
	expect.NoError(t, command.save(dir, m))
	expect.Equal(t, window.load(dir, "d").Files["a"].Imported, true)
}
