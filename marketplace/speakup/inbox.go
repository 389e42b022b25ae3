package speakup

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"maps"
	"slices"
	"sync"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/speakup/letterrows"
)

// Inbox reads and answers the concerns that a code or a guardian's computer opens. It holds keys, in memory only, so drop
// it when the person has finished. It is safe for concurrent use.
type Inbox struct {
	src     Source
	secrets func() [][32]byte
	signer  ed25519.PrivateKey // nil for a guardian

	mu     sync.Mutex
	failed map[core.ID]bool // letters for others, which need no second try
}

// ForGuardian returns the inbox of this computer's guardian.
func ForGuardian(src Source) *Inbox {
	return &Inbox{src: src, secrets: sync.OnceValue(src.GuardianSecrets), failed: map[core.ID]bool{}}
}

// ForCode returns the inbox of a concern's writer. It fails with Invalid if the code is mistyped.
func ForCode(src Source, code string) (*Inbox, error) {
	secret, signer, err := keysOf(code)
	if err != nil {
		return nil, err
	}
	secrets := func() [][32]byte { return [][32]byte{secret} }
	return &Inbox{src: src, secrets: secrets, signer: signer, failed: map[core.ID]bool{}}, nil
}

// IsWriter reports whether a code opened the inbox.
func (in *Inbox) IsWriter() bool { return in.signer != nil }

func (in *Inbox) writerKey() []byte { return in.signer[ed25519.SeedSize:] }

// Concerns lists new, open and closed concerns, in that order. Those that have waited longest for a reply come first.
func (in *Inbox) Concerns(ctx context.Context) ([]Concern, error) {
	me, err := in.src.Me(ctx)
	if err != nil {
		return nil, err
	}
	guardians, err := in.src.Guardians(ctx)
	if err != nil {
		return nil, err
	}
	local := Local(guardians)
	if !in.IsWriter() && !includes(local, me.Person) {
		return nil, core.Errorf(core.NotAllowed,
			"Only a Freedom to Speak Up guardian can see the concerns sent to them. To open a concern you raised, use your code.")
	}
	byConcern, err := in.openLetters(ctx)
	if err != nil {
		return nil, err
	}
	var all []Concern
	for _, letters := range byConcern {
		c, ok := foldConcern(letters, guardians)
		if ok && c.isKept() && (in.IsWriter() || includes(ownersOf(local, c.computers), me.Person)) {
			all = append(all, c)
		}
	}
	order := []State{New, Open, Closed}
	slices.SortFunc(all, func(a, b Concern) int {
		return cmp.Or(slices.Index(order, a.State)-slices.Index(order, b.State),
			cmp.Compare(cmp.Or(a.ReplyDue, core.MaxDate), cmp.Or(b.ReplyDue, core.MaxDate)),
			cmp.Compare(b.letters[0].Clock, a.letters[0].Clock), slices.Compare(a.ID[:], b.ID[:]))
	})
	return all, nil
}

// Concern returns one concern. A code opens only one, so its writer may pass the zero id.
func (in *Inbox) Concern(ctx context.Context, id core.ID) (Concern, error) {
	if in.IsWriter() {
		id = cmp.Or(id, header{Writer: in.writerKey()}.concernID())
	}
	all, err := in.Concerns(ctx)
	if err != nil {
		return Concern{}, err
	}
	if i := slices.IndexFunc(all, func(c Concern) bool { return c.ID == id }); i >= 0 {
		return all[i], nil
	}
	return Concern{}, core.Errorf(core.NotFound,
		"Settle cannot find this concern. It may not have reached this computer yet, so try again later. "+
			"A concern is deleted 366 days after it is closed.")
}

// Opener asks the store for letters.
type Opener func(letterrows.Query) ([]letterrows.Letter, error)

func (in *Inbox) openLetters(ctx context.Context) (map[core.ID][]letter, error) {
	in.mu.Lock()
	defer in.mu.Unlock()
	open := func(q letterrows.Query) ([]letterrows.Letter, error) { return in.src.OpenLetters(ctx, q) }
	return openLetters(open, letterrows.Query{Secrets: in.secrets(), Failed: in.failed, Remember: !in.IsWriter()}, in.IsWriter())
}

// openLetters returns the letters that a query opens, and the earlier ones whose file keys or copies they hold, by concern.
func openLetters(open Opener, q letterrows.Query, forWriter bool) (map[core.ID][]letter, error) {
	var all []letter
	opened, copyAges := map[core.ID]bool{}, map[core.ID][]core.Date{}
	for len(q.Secrets)+len(q.FileKeys)+len(q.Copies) > 0 {
		rows, err := open(q)
		if err != nil {
			return nil, err
		}
		q = letterrows.Query{FileKeys: map[core.ID][]byte{}}
		for _, row := range rows {
			l, ok := decodeLetter(row)
			if !ok {
				continue
			}
			all, opened[l.ID] = append(all, l), true
			for pair := range slices.Chunk(l.Earlier, idSize+fileKeySize) {
				q.FileKeys[core.ID(pair[:idSize])] = pair[idSize:]
			}
			for _, c := range l.trustedCopies(forWriter) {
				q.Copies, copyAges[c.ID] = append(q.Copies, c), append(copyAges[c.ID], l.Age)
			}
		}
		maps.DeleteFunc(q.FileKeys, func(id core.ID, _ []byte) bool { return opened[id] })
		q.Copies = filter(q.Copies, func(c letterrows.Copy) bool { return !opened[c.ID] })
	}
	byConcern := map[core.ID][]letter{}
	for _, l := range all {
		l.copyAge = slices.Min(append(copyAges[l.ID], l.Age))
		byConcern[l.concernID()] = append(byConcern[l.concernID()], l)
	}
	return byConcern, nil
}
