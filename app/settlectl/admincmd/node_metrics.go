package admincmd

import (
	"context"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"settle.example/settle/app/mail"
	"settle.example/settle/app/replication"
	"settle.example/settle/sync/gossip"
)

// liveService holds the running service, or nil during a restart.
type liveService struct {
	mu      sync.Mutex
	service *replication.Service
}

func (l *liveService) set(s *replication.Service) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.service = s
}

func (l *liveService) get() *replication.Service {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.service
}

// registry returns a node's Prometheus metrics. No label names a device, a person or an address.
func (n *node) registry() *prometheus.Registry {
	r := prometheus.NewRegistry()
	r.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}), collector{n})
	return r
}

type collector struct{ n *node }

// gauge is something that a node measures at each scrape.
type gauge struct {
	desc *prometheus.Desc
	kind prometheus.ValueType
	of   func(*sample) float64
}

type sample struct {
	status  replication.Status
	entries uint64
	mail    *mail.Sender
	gossip.Metrics
}

func newGauge(name, help string, kind prometheus.ValueType, of func(*sample) float64) gauge {
	return gauge{prometheus.NewDesc("settle_"+name, help, nil, nil), kind, of}
}

const (
	counts = prometheus.CounterValue
	level  = prometheus.GaugeValue
)

var gauges = []gauge{
	newGauge("entries", "Total changes stored on this computer, including those made on other computers.", level, func(s *sample) float64 { return float64(s.entries) }),
	newGauge("links", "Other computers that are currently connected.", level, func(s *sample) float64 { return float64(s.status.Linked()) }),
	newGauge("links_in_step", "Connected computers that have exactly the same changes as this one.", level, func(s *sample) float64 { return float64(s.status.InStep) }),
	newGauge("places", "How many computers can be connected at once. Other trusts' always-on computers do not count.", level, func(s *sample) float64 { return float64(s.Places) }),
	newGauge("places_taken", "Connected computers that count towards settle_places.", level, func(s *sample) float64 { return float64(s.PlacesTaken) }),
	newGauge("computers_waiting", "Computers that are waiting for a turn, because all places are taken.", level, func(s *sample) float64 { return float64(s.Waiting) }),
	newGauge("pool_members", "Computers in this computer's pool (a group of computers that can all connect to each other), "+
		"including this one.", level, func(s *sample) float64 { return float64(s.status.Pool) }),
	newGauge("waits_to_be_shared", "Changes and photos from this computer that no other computer has confirmed receiving yet.", level, func(s *sample) float64 { return float64(s.status.Waits()) }),
	newGauge("photos_to_be_shared", "Photos that are waiting to be shared.", level, func(s *sample) float64 { return float64(s.status.Photos) }),
	newGauge("clock_ahead_seconds", "How many seconds this computer's clock is ahead of the other computers. "+
		"Shows 0 if the difference is 5 minutes or less.", level, func(s *sample) float64 { return s.status.Clock.Ahead.Seconds() }),
	newGauge("connections_accepted_total", "Connections that completed the handshake.", counts, func(s *sample) float64 { return float64(s.Accepted) }),
	newGauge("handshakes_failed_total", "Connections that failed to authenticate with a computer's key.", counts, func(s *sample) float64 { return float64(s.HandshakesFailed) }),
	newGauge("connections_turned_away_total", "Connections refused because a limit was reached.", counts, func(s *sample) float64 { return float64(s.TurnedAway) }),
	newGauge("dials_total", "Outgoing connection attempts.", counts, func(s *sample) float64 { return float64(s.Dials) }),
	newGauge("dials_failed_total", "Outgoing connection attempts that failed.", counts, func(s *sample) float64 { return float64(s.DialsFailed) }),
	newGauge("frames_received_total", "Frames received while sharing changes.", counts, func(s *sample) float64 { return float64(s.FramesIn) }),
	newGauge("frames_sent_total", "Frames sent while sharing changes.", counts, func(s *sample) float64 { return float64(s.FramesOut) }),
	newGauge("bytes_received_total", "Bytes received while sharing changes.", counts, func(s *sample) float64 { return float64(s.BytesIn) }),
	newGauge("bytes_sent_total", "Bytes sent while sharing changes.", counts, func(s *sample) float64 { return float64(s.BytesOut) }),
	newGauge("links_refused_total", "Connections closed because of a problem with the data received.", counts, func(s *sample) float64 { return float64(s.LinksRefused) }),
	newGauge("runs_refused_total", "Batches of changes that failed verification.", counts, func(s *sample) float64 { return float64(s.RunsRefused) }),
	newGauge("twins_total", "Connections with another computer that is using the same key as this one.", counts, func(s *sample) float64 { return float64(s.Twins) }),
	newGauge("packets_dropped_total", "Dropped packets from other computers in the pool.", counts, func(s *sample) float64 { return float64(s.PacketsDropped) }),
	newGauge("mail_sent_total", "Emails accepted by the mail server.", counts, func(s *sample) float64 { return float64(s.mail.Sent.Load()) }),
	newGauge("mail_failures_total", "Failed attempts to send an email.", counts, func(s *sample) float64 { return float64(s.mail.Failures.Load()) }),
	newGauge("disk_errors_total", "Disk read or write errors.", counts, func(s *sample) float64 { return float64(s.DiskErrors) }),
}

// Describe implements prometheus.Collector.
func (c collector) Describe(to chan<- *prometheus.Desc) {
	for _, g := range gauges {
		to <- g.desc
	}
}

// Collect implements prometheus.Collector.
func (c collector) Collect(to chan<- prometheus.Metric) {
	service := c.n.live.get()
	if service == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	vector, err := c.n.store.Vector(ctx)
	if err != nil {
		c.n.log.Error("could not read the data for the metrics")
		return
	}
	s := &sample{status: service.Status(), entries: vector.Entries(), mail: c.n.mail, Metrics: service.Metrics()}
	for _, g := range gauges {
		to <- prometheus.MustNewConstMetric(g.desc, g.kind, g.of(s))
	}
}
