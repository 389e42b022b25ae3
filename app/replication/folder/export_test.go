package folder

import (
	"bytes"
	"context"
	"io"
	"io/fs"
	"path/filepath"

	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
)

// Copy is one computer's copy of a synced folder, in memory.
type Copy struct {
	Files  map[string]File
	Opened int
	// Before may hang or fail in place of "list", "read", "create" or "remove".
	Before func(operation, name string) error
	// Changed hears of each new file, and of each deletion with no content.
	Changed func(name string, content []byte)

	clock int64
}

// File is a file in a Copy.
type File struct {
	Content  []byte
	Size     int64
	Modified int64
}

// Put adds a file as the sync program would, or deletes it if there is no content.
func (c *Copy) Put(name string, content []byte) {
	c.clock++
	c.Files[name] = File{content, int64(len(content)), c.clock}
	if content == nil {
		delete(c.Files, name)
	}
}

func (c *Copy) before(operation, path string) error {
	if c.Before == nil {
		return nil
	}
	return c.Before(operation, filepath.Base(path))
}

func (c *Copy) list(dir string) (map[string]stamp, error) {
	if err := c.before("list", dir); err != nil {
		return nil, err
	}
	all := map[string]stamp{}
	for name, f := range c.Files {
		all[name] = stamp{f.Size, f.Modified}
	}
	return all, nil
}

func (c *Copy) read(path string) ([]byte, error) {
	if err := c.before("read", path); err != nil {
		return nil, err
	}
	c.Opened++
	f, there := c.Files[filepath.Base(path)]
	if !there {
		return nil, fs.ErrNotExist
	}
	return f.Content, nil
}

func (c *Copy) create(path string, content []byte) (stamp, error) {
	if err := c.before("create", path); err != nil {
		return stamp{}, err
	}
	c.Put(filepath.Base(path), content)
	c.Changed(filepath.Base(path), content)
	return stamp{int64(len(content)), c.clock}, nil
}

func (c *Copy) remove(path string) error {
	if err := c.before("remove", path); err != nil {
		return err
	}
	c.Put(filepath.Base(path), nil)
	c.Changed(filepath.Base(path), nil)
	return nil
}

// On makes the folder use a copy in memory.
func (f *Folder) On(c *Copy) *Folder {
	f.disk = c
	return f
}

// AsEarlier makes the folder read and write only version 1, as 0.12.0 does.
func (f *Folder) AsEarlier() { f.transfer = version1{f.transfer, f.store} }

type version1 struct {
	Transfer
	store *sqlite.Store
}

// Open knows nothing of envelopes.
func (t version1) Open(ctx context.Context, file []byte) ([]byte, error) {
	_, key, err := t.store.Identity(ctx)
	if err != nil {
		return nil, err
	}
	plain, err := identity.DecryptFile(bytes.NewReader(file), key.Key())
	if err != nil {
		return nil, err
	}
	return io.ReadAll(plain)
}

func (t version1) Header(ctx context.Context) (Header, error) {
	h, err := t.Transfer.Header(ctx)
	h.Version = 1
	return h, err
}

func (t version1) ReadHeader(file []byte) (Header, error) {
	h, err := t.Transfer.ReadHeader(file)
	if h.Version > 1 {
		return Header{}, ErrNewer
	}
	return h, err
}

// Open returns the part of a file that is for this computer.
func (f *Folder) Open(ctx context.Context, file []byte) ([]byte, error) {
	return f.transfer.Open(ctx, file)
}

// Describe returns the header and purpose of a decrypted file.
func (f *Folder) Describe(plain []byte) (Header, string, error) {
	h, err := f.transfer.ReadHeader(plain)
	if err != nil {
		return h, "", err
	}
	l, err := verify(plain, h.From)
	return h, string(l.Purpose), err
}

var NewName = newName

func Encrypt(plain []byte, to []identity.Recipient) ([]byte, error) {
	return identity.EncryptBytes(plain, to...)
}

const MaxFile = maxFile
