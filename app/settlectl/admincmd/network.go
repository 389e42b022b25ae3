package admincmd

import (
	"errors"
	"log/slog"
	"os/signal"
	"strings"
	"syscall"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
)

// networkFlags configure a command's networking.
type networkFlags struct {
	Listen    string   `placeholder:"HOST:PORT" help:"The address to listen on for connections from other computers. Enter none to make outgoing connections only, without opening a port."`
	Join      []string `placeholder:"HOST:PORT" sep:"none" help:"The addresses of other computers to connect to. Settle also uses any addresses it has already saved."`
	Advertise string   `placeholder:"HOST:PORT" help:"The address that other computers in the pool use to reach this one, if different from --listen."`
	Pool      string   `placeholder:"NAME" help:"The name of a pool (a group of computers that can all connect to each other). Default: your organisation's code."`
	Discover  bool     `default:"true" negatable:"" help:"Look for other computers on the local network, and let them find this one."`
}

// options are those of the replication.
func (f *networkFlags) options(e *cli.Env, me command.Me) (replication.Options, error) {
	o := replication.Options{Listen: f.Listen, Advertise: f.Advertise, Pool: f.Pool, Discover: f.Discover, Logger: logger(e)}
	if o.Listen == "none" {
		o.Listen = ""
	}
	if o.Pool == "" {
		o.Pool = strings.ToLower(me.Org)
	}
	if err := checkListen(o.Listen); err != nil {
		return o, cli.UsageError{Err: errors.New("--listen " + cli.OneLine(o.Listen) + ": " + err.Error())}
	}
	if f.Advertise != "" {
		if err := gossip.CheckAddress(f.Advertise); err != nil {
			return o, cli.UsageError{Err: errors.New("--advertise " + cli.OneLine(f.Advertise) + ": " + err.Error())}
		}
	}
	for _, address := range f.Join {
		if err := gossip.CheckAddress(address); err != nil {
			return o, cli.UsageError{Err: errors.New("--join " + cli.OneLine(address) + ": " + err.Error())}
		}
		o.Peers = append(o.Peers, gossip.Address{Address: address})
	}
	return o, nil
}

// checkListen validates a listen address. The host may be omitted, and port 0 picks a free one.
func checkListen(address string) error {
	if host, free := strings.CutSuffix(address, ":0"); free {
		address = host + ":1"
	}
	if strings.HasPrefix(address, ":") {
		address = "0.0.0.0" + address
	}
	if address == "" {
		return nil
	}
	return gossip.CheckAddress(address)
}

// logger logs replication events as text, or as JSON with --json.
func logger(e *cli.Env) *slog.Logger {
	// If whatever reads the log closes its pipe, what has been heard must still be saved, such as this computer's removal.
	signal.Ignore(syscall.SIGPIPE)
	if e.JSON {
		return slog.New(slog.NewJSONHandler(e.Err, nil))
	}
	return slog.New(slog.NewTextHandler(e.Err, nil))
}

// startService connects the store to the others.
func startService(e *cli.Env, s *sqlite.Store, o replication.Options) (*replication.Service, error) {
	service, err := replication.Start(e.Ctx, s, o)
	if errors.Is(err, replication.ErrElsewhere) {
		return nil, core.Errorf(core.Unavailable, "Settle is already running on this computer and sharing "+
			"changes, in another window or command. You can leave it running, or close it and try again.")
	}
	return service, err
}

// troubleWords explains why this computer cannot sync, or returns "".
func troubleWords(s replication.Status) string {
	switch s.Trouble {
	case replication.TroubleRevoked:
		return "This computer has been removed from the system. To find out why, ask your Settle registrar (who manages " +
			"access). You will need a new invitation to join again."
	case replication.TroubleStranger:
		return "The other computer did not recognise your invitation. If you have only just been invited, leave Settle " +
			"running and it will try again. Otherwise, the invitation may no longer be valid. " +
			"Ask your Settle registrar (who manages access) to check."
	case replication.TroubleUsed:
		return replication.UsedBefore
	case replication.TroubleSystem:
		return "The computer " + peerAt(s.TroubleAt) + " belongs to another Settle system, so no data is shared with it. " +
			"Ask your Settle registrar (who manages access) for the address of a computer in your system. " +
			"Then enter it with --join."
	case replication.TroubleCopied:
		if s.KeyReused() {
			return replication.KeyUsedTwice
		}
		return "Settle has found another computer with the same key as this one. " +
			"This can happen when a data folder is copied. To fix this, run settlectl renew on both computers."
	case replication.TroubleDisk:
		return "Settle could not save the changes from other computers. Free up some disk space, then try again."
	case replication.TroubleBusy:
		return "The computer " + peerAt(s.TroubleAt) + " is busy, so computers are taking turns to connect. " +
			"Nothing has been lost. Leave Settle running, or try again with a longer --timeout. " +
			"If this happens often, tell your IT team."
	case replication.TroubleNewer:
		return "The other computer is running a different version of Settle. Install the latest version on both computers."
	}
	return s.Proxy
}

// peerAt names the peer at an address.
func peerAt(address string) string {
	if address == "" {
		return "that Settle connected to"
	}
	return "at " + cli.OneLine(address)
}
