package gossip

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"log/slog"
	"net"
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// A partial member has no links. On a visit it sends requests to a full member, who answers each. Either may dial.

// Visits makes and answers the requests, which this package only carries. It must be safe for concurrent use.
type Visits interface {
	// Ask calls swap with each request. isKnown is false if the source has yet to show that it is a full member.
	Ask(ctx context.Context, source oplog.DeviceID, isKnown bool, swap func(request []byte) ([]byte, error)) (Visited, error)
	// Answer answers a member's request.
	Answer(ctx context.Context, asker oplog.DeviceID, request []byte) ([]byte, Visited, error)
}

// Visited is how a visit has left the other machine.
type Visited struct {
	InStep bool
	Own    uint64 // how far it has what it needs of this machine's log
}

// Bounds of visits.
const (
	MaxMessage  = 64 << 20
	MaxRequests = 16 // in one visit
	maxVisitors = 32 // at once; others wait

	// A source asks for a longer pause for each visitorsPerPause that it has, up to longestPause times Pace.Visit.
	visitorsPerPause = 30
	longestPause     = 6
)

var (
	errNoVisit  = errors.New("neither machine can answer the other")
	errNeedsLog = errors.New("the log's protocol must admit or refuse one of the machines")
	errTooLong  = errors.New("a message or a visit is too long")
)

// visitGreeting is what each end says first.
type visitGreeting struct {
	Self, Other replica.Standing // as it sees them
	Pause       uint32           // in milliseconds, before the next visit
	Clock       int64            // in Unix milliseconds
}

// visit uses a connection for one visit, and closes it. It returns the pause before the next.
func (n *Node) visit(conn *connection) (time.Duration, error) {
	defer shut(conn)
	defer context.AfterFunc(n.ctx, func() { shut(conn) })()
	ours := visitGreeting{
		Self: n.config.Admission.Standing(n.self), Other: n.config.Admission.Standing(conn.device),
		Pause: uint32(n.peers.visitPause(time.Now()).Milliseconds()), Clock: n.clock().UnixMilli(),
	}
	if ours.Self == replica.Partial && ours.Other == replica.Partial { // it may prove that it has since gained a full role
		ours.Other = replica.Unknown
	}
	var theirs visitGreeting
	if err := errors.Join(conn.SetDeadline(time.Now().Add(greetingTimeout)), binary.Write(conn, binary.BigEndian, ours)); err != nil {
		return 0, err
	}
	if err := binary.Read(conn, binary.BigEndian, &theirs); err != nil {
		return 0, err
	}
	if ours.Other == replica.Member || ours.Other == replica.Partial {
		ahead := n.clock().Sub(time.UnixMilli(theirs.Clock))
		n.notice(replica.Notice{Kind: replica.PeerClock, Peer: conn.device, Ahead: ahead}, nil)
	}
	v := &visit{node: n, conn: conn}
	var err error
	switch weAsk, theyAsk := ours.asks(theirs), theirs.asks(ours); {
	case weAsk && theyAsk && conn.device != n.self, n.config.Visits == nil:
		return 0, errNoVisit
	case conn.device == n.self || weAsk == theyAsk || ours.Other == replica.Revoked || theirs.Other == replica.Revoked,
		weAsk && theirs.Other == replica.Unknown, theyAsk && ours.Other == replica.Unknown:
		return 0, errNeedsLog
	case weAsk:
		v.pause = min(max(time.Duration(theirs.Pause)*time.Millisecond, n.config.Pace.Visit), longestPause*n.config.Pace.Visit)
		err = v.ask(ours)
	default:
		v.pause = time.Duration(ours.Pause) * time.Millisecond
		err = v.answer()
	}
	v.finish(err)
	return v.pause, err
}

// asks reports whether the machine that sent g makes the requests. It may not know yet that it has lost a role.
func (g visitGreeting) asks(other visitGreeting) bool {
	return g.Self != replica.Member || other.Other == replica.Partial
}

func (n *Node) clock() time.Time {
	if n.config.Clock != nil {
		return n.config.Clock()
	}
	return time.Now()
}

// visit is one connection's requests and answers. Each has its length in 4 bytes, and a length of 0 ends the visit.
type visit struct {
	node    *Node
	conn    *connection
	pause   time.Duration
	result  Visited
	in, out uint64
}

// ask hears strangers who dial in one at a time, and only on a machine that knows that it is partial.
func (v *visit) ask(standings visitGreeting) (err error) {
	isKnown := standings.Other == replica.Member
	if !isKnown && !v.conn.dialled {
		if standings.Self != replica.Partial || !v.node.hearsStranger.CompareAndSwap(false, true) {
			return errNoVisit
		}
		defer v.node.hearsStranger.Store(false)
		defer time.AfterFunc(v.node.config.Limits.StrangerTime, func() { shut(v.conn) }).Stop()
	}
	v.result, err = v.node.config.Visits.Ask(v.node.ctx, v.conn.device, isKnown, func(request []byte) ([]byte, error) {
		if err := v.send(request); err != nil {
			return nil, err
		}
		return v.receive()
	})
	if err != nil {
		return err
	}
	return v.send(nil)
}

func (v *visit) answer() error {
	select {
	case v.node.visitors <- struct{}{}:
		defer func() { <-v.node.visitors }()
	case <-time.After(frameTime):
		return errTooLong
	case <-v.node.ctx.Done():
		return v.node.ctx.Err()
	}
	for range MaxRequests + 1 {
		request, err := v.receive()
		if err != nil || len(request) == 0 {
			return err
		}
		var answer []byte
		if answer, v.result, err = v.node.config.Visits.Answer(v.node.ctx, v.conn.device, request); err != nil {
			return err
		}
		if err := v.send(answer); err != nil {
			return err
		}
	}
	return errTooLong
}

// visitChunk is how much of a message must pass within frameTime.
const visitChunk = 128 << 10

func (v *visit) send(message []byte) error {
	if len(message) > MaxMessage {
		return errTooLong
	}
	framed := append(binary.BigEndian.AppendUint32(nil, uint32(len(message))), message...)
	for chunk := range slices.Chunk(framed, visitChunk) {
		if err := v.conn.SetWriteDeadline(time.Now().Add(frameTime)); err != nil {
			return err
		}
		if _, err := v.conn.Write(chunk); err != nil {
			return err
		}
	}
	v.out += uint64(len(framed))
	return nil
}

func (v *visit) receive() ([]byte, error) {
	message, err := readMessage(patientReader{v.conn})
	v.in += uint64(4 + len(message))
	return message, err
}

// readMessage allocates no more than has come in.
func readMessage(r io.Reader) (message []byte, _ error) {
	var length uint32
	if err := binary.Read(r, binary.BigEndian, &length); err != nil {
		return nil, err
	}
	if length > MaxMessage {
		return nil, errTooLong
	}
	for left := int(length); left > 0; left -= visitChunk {
		chunk := make([]byte, min(left, visitChunk))
		if _, err := io.ReadFull(r, chunk); err != nil {
			return nil, err
		}
		message = append(message, chunk...)
	}
	return message, nil
}

// patientReader allows frameTime for each TLS record.
type patientReader struct{ conn *connection }

func (r patientReader) Read(b []byte) (int, error) {
	if err := r.conn.SetReadDeadline(time.Now().Add(frameTime)); err != nil {
		return 0, err
	}
	return r.conn.Read(b)
}

// finish reports the visit as a link's end would be.
func (v *visit) finish(err error) {
	n, peer := v.node, v.conn.device
	n.counters.bytesIn.Add(v.in)
	n.counters.bytesOut.Add(v.out)
	if err != nil {
		n.peers.visitFailed(peer)
		if _, namesAddress := errors.AsType[net.Error](err); namesAddress {
			err = io.ErrUnexpectedEOF
		}
		if n.ctx.Err() == nil {
			n.logger.LogAttrs(n.ctx, slog.LevelWarn, "visit cut short", device("peer", peer), slog.Any("err", err))
		}
		return
	}
	if isFirst := n.peers.visited(peer, v, time.Now()); isFirst {
		n.logger.LogAttrs(n.ctx, slog.LevelInfo, "visits began", device("peer", peer), slog.Bool("dialled", v.conn.dialled))
	}
	if n.config.Visited != nil {
		n.config.Visited(peer, v.result)
	}
}
