package mail

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"net/textproto"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/notice"
)

// slowRelay talks over a pipe, so that its delays pass on synctest's clock.
type slowRelay struct {
	delays map[string]time.Duration // before the reply to "greeting", a command or "end"
	copies int
}

func (r *slowRelay) send(ctx context.Context, wait time.Duration) error {
	relay := Relay{Address: "relay.example.org:25", From: "a@example.org", ReplyTo: "a@example.org", Plain: true, HandshakeWait: wait}
	message, err := relay.compose(notice.Email{To: "nora@example.org"})
	if err != nil {
		return err
	}
	ours, theirs := net.Pipe()
	serving, stop := context.WithCancel(ctx)
	var served sync.WaitGroup
	served.Go(func() { r.serve(serving, textproto.NewConn(theirs)) })
	defer served.Wait()
	defer stop()
	return relay.deliver(ctx, ours, "settle.example.org", message)
}

func (r *slowRelay) serve(ctx context.Context, conn *textproto.Conn) {
	reply := func(to, text string) bool {
		select {
		case <-time.After(r.delays[to]):
			return conn.PrintfLine("%s", text) == nil
		case <-ctx.Done():
			return false
		}
	}
	for open := reply("greeting", "220 Ready"); open; {
		line, err := conn.ReadLine()
		switch command, _, _ := strings.Cut(line, " "); {
		case err != nil:
			return
		case command != "DATA":
			open = reply(command, "250 OK")
		case !reply(command, "354 Continue"):
			return
		default:
			if _, err := io.Copy(io.Discard, conn.DotReader()); err != nil {
				return
			}
			r.copies++
			open = reply("end", "250 Queued")
		}
	}
}

func TestARelayMayBeAsSlowAsTheStandardAllows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const spare = time.Second
		relay := slowRelay{delays: map[string]time.Duration{
			"greeting": 5*time.Minute - spare, "MAIL": 5*time.Minute - spare, "RCPT": 5*time.Minute - spare,
			"DATA": 2*time.Minute - spare, "end": 10*time.Minute - spare, "QUIT": time.Hour,
		}}
		expect.NoError(t, relay.send(t.Context(), 0))
		expect.Equal(t, relay.copies, 1)
	})
}

func TestOnlySilenceAfterTheTextMayBeADelivery(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for silentAt, want := range map[string]verdict{"greeting": retryAll, "RCPT": retryAll, "DATA": retryAll, "end": maybeDelivered} {
			relay := slowRelay{delays: map[string]time.Duration{silentAt: time.Hour}}
			failure, _ := errors.AsType[*sendError](relay.send(t.Context(), 0))
			expect.Equal(t, failure.then, want, silentAt)
			expect.Equal(t, relay.copies == 1, want == maybeDelivered, silentAt)
		}
		relay := slowRelay{delays: map[string]time.Duration{"greeting": time.Minute}}
		expect.Contains(t, Advice(relay.send(t.Context(), time.Second)), "port 465")
	})
}

func TestTheGreetingIsAFullDomainOrAnAddress(t *testing.T) {
	for _, c := range [][3]string{
		{"settle.example.org", "192.0.2.1", "settle.example.org"},
		{"WARD-PC7", "192.0.2.1", "[192.0.2.1]"},
		{"", "::ffff:192.0.2.1", "[192.0.2.1]"},
		{"192.0.2.10", "192.0.2.1", "[192.0.2.1]"},
		{"ward_7.example.org", "192.0.2.1", "[192.0.2.1]"},
		{"localhost.localdomain", "fe80::1%eth0", "[IPv6:fe80::1]"},
	} {
		expect.Equal(t, helloName(c[0], netip.MustParseAddr(c[1])), c[2])
	}
}
