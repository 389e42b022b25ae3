package replica

import (
	"encoding/binary"
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// hello is the first frame of a link: protocol version, system and digest.
type hello struct {
	version byte
	system  oplog.Hash
	digest  Digest
	at      time.Time // by the sender's clock
}

func (h hello) frame() []byte {
	b := append(newFrame(kindHello, 73), h.version)
	b = append(b, h.system[:]...)
	b = append(b, h.digest[:]...)
	return endFrame(appendTime(b, h.at))
}

// maxTime bounds a time, in seconds since 1970, so that the difference of two fits a time.Duration.
const maxTime = 1 << 33

func appendTime(b []byte, at time.Time) []byte {
	return binary.BigEndian.AppendUint64(b, uint64(min(max(at.Unix(), 0), maxTime)))
}

func (p *parser) time() time.Time {
	seconds := p.u64()
	if seconds > maxTime {
		p.fail("a time that no clock shows")
		return time.Time{}
	}
	return time.Unix(int64(seconds), 0)
}

// parseHello lets a later version add to the end. Of an earlier one it only reads enough to refuse it.
func parseHello(b []byte) (h hello, err error) {
	p := parser{b: b}
	h.version = p.u8()
	p.fill(h.system[:])
	p.fill(h.digest[:])
	if h.version >= version {
		h.at = p.time()
	}
	if h.version != version {
		return h, p.err
	}
	return h, p.done()
}

// whoFrame asks an unknown device for its proof.
func whoFrame() []byte { return endFrame(newFrame(kindWho, 0)) }

// proofFrame leaves out the earliest logs where all do not fit.
func proofFrame(proof []*oplog.Run) ([]byte, error) {
	var all []byte
	for n := range min(len(proof), MaxProof) {
		b, err := proof[len(proof)-1-n].MarshalBinary()
		if err != nil {
			return nil, err
		}
		b = append(binary.BigEndian.AppendUint32(nil, uint32(len(b))), b...)
		if n > 0 && headerSize+len(b)+len(all) > MaxFrame {
			break
		}
		all = append(b, all...)
	}
	return endFrame(append(newFrame(kindProof, len(all)), all...)), nil
}

func parseProof(b []byte) ([]*oplog.Run, error) {
	p := parser{b: b}
	var proof []*oplog.Run
	for p.more() {
		run := new(oplog.Run)
		if err := run.UnmarshalBinary(p.take(int(p.u32()))); p.err == nil && err != nil {
			return nil, err
		}
		switch {
		case p.err != nil:
		case run.First != 1 || len(run.Records) != 1:
			p.fail("a proof that is not the first entry of a log")
		case len(proof) == MaxProof || slices.ContainsFunc(proof, func(r *oplog.Run) bool { return r.Device == run.Device }):
			p.fail("a proof that names too many logs")
		}
		proof = append(proof, run)
	}
	if len(proof) == 0 {
		p.fail("an empty proof")
	}
	return proof, p.done()
}

func refusedFrame(r Reason) []byte { return endFrame(append(newFrame(kindRefused, 1), byte(r))) }

// parseRefused returns the reason, and the peer's time if it sent one.
func parseRefused(b []byte) (r Reason, at time.Time, err error) {
	p := parser{b: b}
	if r = Reason(p.u8()); r == NotAMember && p.more() {
		at = p.time()
	}
	if err := p.done(); err != nil {
		return NoReason, at, err
	}
	if r < NotAMember || r > OnlyOwn {
		return NoReason, at, malformed("a refusal for no reason")
	}
	return r, at, nil
}

// checkFrame carries the digest that an idle link compares.
func checkFrame(list bool, d Digest) []byte {
	return endFrame(append(append(newFrame(kindCheck, 33), flag(list)), d[:]...))
}

// parseCheck returns the digest, and whether the peer wants a listing.
func parseCheck(b []byte) (list bool, d Digest, err error) {
	p := parser{b: b}
	f := p.u8()
	p.fill(d[:])
	if f > 1 {
		p.fail("unknown flags")
	}
	return f == 1, d, p.done()
}

func flag(set bool) byte {
	if set {
		return 1
	}
	return 0
}
