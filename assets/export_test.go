package assets

import (
	"io/fs"
	"testing/fstest"
)

// Load reads the built-in tables, with some files replaced.
func Load(replaced fstest.MapFS) (*Reference, error) {
	files, err := builtinFiles()
	if err != nil {
		return nil, err
	}
	return load(overlay{replaced, files})
}

type overlay struct{ top, under fs.FS }

func (o overlay) Open(name string) (fs.File, error) {
	if f, err := o.top.Open(name); err == nil {
		return f, nil
	}
	return o.under.Open(name)
}

// Sites returns every site.
func (r *Reference) Sites() []Site { return r.sites }

// AreaRents returns every year of every area.
func (r *Reference) AreaRents() []AreaRent { return r.rents }
