package admincmd

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/mail"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/sqlite"
)

// NodeCmd replicates until the process is signalled.
type NodeCmd struct {
	networkFlags
	mailFlags
	Metrics string `placeholder:"HOST:PORT" help:"Serve /metrics (for Prometheus) and /healthz at this address."`

	MaxComputers int `default:"1500" placeholder:"NUMBER" help:"How many computers can be connected at once, from 1 to 10000. Any others take turns. Other trusts' always-on computers do not count. Default: 1500."`
}

// defaultListen is a node's default listen address.
const defaultListen = ":7946"

// Run replicates until SIGTERM.
func (c *NodeCmd) Run(e *cli.Env) error {
	if c.Listen == "" {
		c.Listen = defaultListen
	}
	if err := checkListen(c.Metrics); err != nil {
		return cli.UsageError{Err: errors.New("--metrics " + cli.OneLine(c.Metrics) + ": " + err.Error())}
	}
	if c.MaxComputers < 1 || c.MaxComputers > mostComputers {
		return cli.UsageError{Err: fmt.Errorf("--max-computers must be a number from 1 to %d", mostComputers)}
	}
	relay, err := c.relay()
	if err != nil {
		return err
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		o, err := c.options(e, me)
		if err != nil {
			return err
		}
		n := &node{store: s, log: o.Logger, capacity: capacity{wanted: c.MaxComputers, files: cli.OpenFileLimit()}}
		o.AlwaysOn, o.MaxLinks = true, n.capacity.computers()
		if warning := n.capacity.filesWarning(); warning != "" {
			n.log.Warn("too few open files are allowed", slog.String("advice", warning))
		}
		n.mail = &mail.Sender{Store: s, Log: o.Logger, CaughtUp: n.caughtUp, Health: s.Health}
		if c.Metrics != "" {
			stop, err := n.serve(c.Metrics)
			if err != nil {
				return err
			}
			defer stop()
		}
		e.LockRecovery() // other commands do this as they end
		var background sync.WaitGroup
		defer background.Wait()
		ctx, stopBackground := context.WithCancel(e.Ctx)
		defer stopBackground()
		background.Go(func() { speakup.WriteCover(ctx, s) })
		background.Go(func() { backup.Run(ctx, s, e.Time, n.log) })
		if relay != nil {
			e.Warn(relay.Warning())
			n.mail.Send = relay.Send
			if !relay.Plain {
				n.mail.Store = overTLS{s}
			}
		}
		background.Go(func() { n.mail.Run(ctx) })
		return n.run(e, o)
	})
}

// node is the state of a running node.
type node struct {
	store *sqlite.Store
	log   *slog.Logger
	live  liveService
	mail  *mail.Sender

	capacity capacity
}

func (n *node) caughtUp() bool {
	service := n.live.get()
	return service != nil && service.CaughtUp()
}

// keyCheckInterval is how often a node checks whether its device key changed.
const keyCheckInterval = time.Second

// run connects, and restarts when the device key changes.
func (n *node) run(e *cli.Env, o replication.Options) error {
	for {
		service, err := startService(e, n.store, o)
		if err != nil {
			return err
		}
		self := n.store.Device()
		n.live.set(service)
		n.log.Info("connected", slog.String("device", self.String()[:8]), slog.String("listens", service.Address()))
		ended := waitWhileCurrent(e.Ctx, service)
		n.live.set(nil)
		err = service.CloseSoon()
		if ended || err != nil {
			n.log.Info("ended")
			return err
		}
	}
}

// waitWhileCurrent waits for the end, or until the service is out of date.
func waitWhileCurrent(ctx context.Context, service *replication.Service) (ended bool) {
	tick := time.NewTicker(keyCheckInterval)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return true
		case <-tick.C:
			if service.Outdated() {
				return false
			}
		}
	}
}

// serve runs the monitoring endpoint until stop is called.
func (n *node) serve(address string) (stop func(), err error) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, core.Errorf(core.Unavailable, "Settle cannot serve metrics at %s. "+
			"The address is already in use or does not belong to this computer. Enter a different address with --metrics.", cli.OneLine(address))
	}
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", promhttp.HandlerFor(n.registry(), promhttp.HandlerOpts{}))
	mux.HandleFunc("GET /healthz", n.health)
	server := &http.Server{
		Handler: mux, ReadHeaderTimeout: 5 * time.Second, ReadTimeout: 10 * time.Second, WriteTimeout: 30 * time.Second,
		IdleTimeout: time.Minute, MaxHeaderBytes: 16 << 10, ErrorLog: slog.NewLogLogger(n.log.Handler(), slog.LevelWarn),
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
			n.log.Error("the metrics server stopped because of an error", slog.Any("err", err))
		}
	}()
	n.log.Info("metrics", slog.String("address", listener.Addr().String()))
	return func() {
		ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
		defer cancel()
		if server.Shutdown(ctx) != nil {
			_ = server.Close() // drops open connections
		}
		<-done
	}, nil
}

// health reports whether the store and the network work.
func (n *node) health(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), 5*time.Second)
	defer cancel()
	service := n.live.get()
	if _, err := n.store.Length(ctx); err != nil || service == nil {
		http.Error(w, "unhealthy: check the log for details", http.StatusServiceUnavailable)
		return
	}
	if err := service.Health(ctx); err != nil {
		http.Error(w, cli.OneLine(core.Sentence(err)), http.StatusServiceUnavailable)
		return
	}
	said := "ok\n"
	if free, err := n.store.FreeSpace(); err == nil {
		said += spaceWarning(free)
	}
	if why, err := n.store.FailedDuty(ctx); err == nil && why != "" {
		said += "warning: " + cli.OneLine(why) + "\n"
	}
	said += n.capacity.warnings(service.Metrics())
	_, _ = w.Write([]byte(said)) // whoever asked has gone
}

// spaceWarning returns a line where less than 1 GB is free.
func spaceWarning(free uint64) string {
	if free >= 1e9 {
		return ""
	}
	return fmt.Sprintf("warning: only %d MB of disk space left\n", free/1e6)
}
