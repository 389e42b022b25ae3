package folder

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"time"

	"settle.example/settle/internal/disk"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// memoryName is the file, in the data folder, that saves opening every file again. Losing it loses nothing.
const memoryName = "folder.json"

// verdict is what came of opening a file.
type verdict string

const (
	unopened  verdict = ""
	signed    verdict = "signed"
	notForUs  verdict = "not_for_us"
	damaged   verdict = "damaged"
	tooNew    verdict = "newer"
	oversized verdict = "oversized"
	stray     verdict = "stray" // a sync program's copy or unfinished download, such as NAME.settle.conflict1
)

// file is what is known of one file in the folder. Only a signed one has a header and a label.
type file struct {
	Name    string
	Stamp   stamp
	Seen    time.Time // when it appeared here, by this computer's clock
	Verdict verdict
	Header  Header `json:",omitzero"`
	Label   label  `json:",omitzero"`

	Mine     bool       `json:",omitzero"` // it has the key that this computer had when it appeared
	Imported bool       `json:",omitzero"`
	Noted    bool       `json:",omitzero"` // as a receipt
	Reported bool       `json:",omitzero"` // its version has been given to the store
	Used     bool       `json:",omitzero"` // its writer's invitation had been used already
	Unusable bool       `json:",omitzero"` // it is an envelope that the store refused
	TriedAt  oplog.Hash `json:",omitzero"` // see standing.progress
	Replaced time.Time  `json:",omitzero"` // since when this computer's file has not been needed
}

type memory struct {
	Dir      string
	Version  int // the latest format that could be read when the files were opened
	Files    map[string]*file
	Serial   uint64
	NewsAt   time.Time                    `json:",omitzero"` // since when something has been waiting for our receipt
	Lacked   map[uint64]time.Time         // since when a reader has lacked each photo
	Refusals map[oplog.DeviceID]uint64    // the serial of each notice of this computer's removal, by its writer
	HeldBack map[oplog.DeviceID]time.Time // see pass.noteWaiting

	Told     map[oplog.DeviceID][]uint64 `json:",omitempty"` // the news in each envelope of this computer's last file
	Answered oplog.Hash                  `json:",omitzero"`  // see pass.question

	Unanswered bool `json:",omitzero"` // an envelope was too large
	Unwritten  bool `json:",omitzero"` // the last write failed
}

// clone shares Told and the headers' and labels' slices, which never change.
func (m *memory) clone() *memory {
	copied := *m
	copied.Files, copied.Lacked, copied.Refusals = maps.Clone(m.Files), maps.Clone(m.Lacked), maps.Clone(m.Refusals)
	copied.HeldBack = maps.Clone(m.HeldBack)
	for name, f := range m.Files {
		copied.Files[name] = new(*f)
	}
	return &copied
}

// savedMemory is the memory's file as this process last saw it. With many computers, decoding and encoding it would take
// most of an idle pass.
type savedMemory struct {
	text    []byte
	decoded memory
}

// load always reads the file, which another process may have replaced.
func (s *savedMemory) load(dataDir, path string) *memory {
	text, _ := os.ReadFile(filepath.Join(dataDir, memoryName)) // without it, every file is opened again
	if !bytes.Equal(text, s.text) {
		*s = savedMemory{text: text}
		if json.Unmarshal(text, &s.decoded) != nil {
			s.decoded = memory{}
		}
		maps.DeleteFunc(s.decoded.Files, func(name string, f *file) bool { return f == nil || f.Name != name })
	}
	m := s.decoded.clone()
	if m.Dir != path || m.Files == nil {
		m.Dir, m.Files = path, map[string]*file{}
	}
	if m.Refusals == nil {
		m.Refusals = map[oplog.DeviceID]uint64{}
	}
	if m.HeldBack == nil {
		m.HeldBack = map[oplog.DeviceID]time.Time{}
	}
	return m
}

func (s *savedMemory) save(dataDir string, m *memory) error {
	if reflect.DeepEqual(m, &s.decoded) {
		return nil
	}
	text, err := json.Marshal(m)
	if err != nil {
		return err
	}
	*s = savedMemory{text: text, decoded: *m.clone()}
	path := filepath.Join(dataDir, memoryName)
	if err := os.WriteFile(path+".new", text, 0o600); err != nil {
		return err
	}
	if err := identity.Belong(path + ".new"); err != nil {
		return err
	}
	return disk.Rename(path+".new", path)
}

// follow brings the memory into line with a listing. Files with other names are never opened or deleted. After an upgrade
// every file is opened again, since some may have been too new.
func (m *memory) follow(listed map[string]stamp, here *Header, now time.Time) {
	upgraded := m.Version != here.Version
	m.Version = here.Version
	for name, f := range m.Files {
		if at, there := listed[name]; !there {
			delete(m.Files, name)
		} else if at != f.Stamp || upgraded {
			*f = file{Name: name, Stamp: at, Seen: f.Seen, Mine: f.Mine, Replaced: f.Replaced}
		}
		if f.Seen.After(now) { // the clock has been put back
			f.Seen = now.Add(-routineEvery)
		}
	}
	for name, at := range listed {
		if m.Files[name] == nil && belongsTo(here.System, name) {
			m.Files[name] = &file{Name: name, Stamp: at, Seen: now}
		}
	}
}

// newestFirst returns the files in the order that saves most work: a writer's last file has what its earlier ones had.
func (m *memory) newestFirst() []*file {
	return slices.SortedFunc(maps.Values(m.Files), func(a, b *file) int {
		return cmp.Or(cmp.Compare(b.Stamp.Modified, a.Stamp.Modified), cmp.Compare(a.Name, b.Name))
	})
}

// slot is a place for one current file.
type slot struct {
	writer  oplog.DeviceID
	purpose purpose
	reader  oplog.DeviceID // of a notice
}

func (f *file) slot() slot { return slot{f.Header.From, f.Label.Purpose, f.Label.For} }

// current returns the last file in each slot. Of two copies it takes the shorter name, which is the original's.
func (m *memory) current() map[slot]*file {
	all := map[slot]*file{}
	for _, f := range m.Files {
		if f.Verdict != signed {
			continue
		}
		other := all[f.slot()]
		if other == nil || cmp.Or(cmp.Compare(f.Label.Serial, other.Label.Serial),
			len(other.Name)-len(f.Name), cmp.Compare(f.Name, other.Name)) > 0 {
			all[f.slot()] = f
		}
	}
	return all
}

// elapsed reports whether a period has passed, or the clock has been put back.
func elapsed(since, now time.Time, period time.Duration) bool {
	return now.Before(since) || now.Sub(since) >= period
}
