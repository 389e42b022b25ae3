package replicatest

import (
	"bytes"
	"io"
	"os"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/identity"
)

// RewriteAsVersion1 turns a transfer file into one of version 1, for one reader.
func RewriteAsVersion1(t testing.TB, path string, reader *identity.Device) {
	t.Helper()
	content, err := os.ReadFile(path)
	expect.NoError(t, err)
	decrypted, err := identity.DecryptFile(bytes.NewReader(content), reader.Key())
	expect.NoError(t, err)
	plain, err := io.ReadAll(decrypted)
	expect.NoError(t, err)
	rest, current := bytes.CutPrefix(plain, []byte("settle/bundle/2\n"))
	expect.Equal(t, current, true, "the file is of version 2")

	var file bytes.Buffer
	w, err := identity.EncryptFile(&file, []identity.Recipient{reader.Recipient()})
	expect.NoError(t, err)
	_, err = w.Write(append([]byte("settle/bundle/1\n"), rest...))
	expect.NoError(t, err)
	expect.NoError(t, w.Close())
	expect.NoError(t, os.WriteFile(path, file.Bytes(), 0o600))
}
