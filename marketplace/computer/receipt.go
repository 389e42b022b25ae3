package computer

import "maps"

// LogMark is the last entry of a log that a computer holds. The hash shows whether that is still the history held here.
type LogMark struct {
	Seq  uint64
	Hash string
}

// Receipt is what another computer has said about itself. Times are in seconds.
type Receipt struct {
	Route  Route             // the latest; empty if all that came was an invitation's records
	Made   int64             // by the wall clock, which puts its files in order
	Heard  int64             // by the store's clock
	Linked int64             // when it was last heard over the network
	Logs   map[int64]LogMark // by the store's number for the log
}

// With adds a receipt, which may be late or repeated. Only the newest file can lower a mark, as after a restored backup.
func (r Receipt) With(next Receipt) Receipt {
	logs := map[int64]LogMark{}
	if next.Route == ByNetwork || next.Made <= r.Made { // a link speaks of one log, and a file of them all
		maps.Copy(logs, r.Logs)
	}
	for log, mark := range next.Logs {
		if mark.Seq > logs[log].Seq {
			logs[log] = mark
		}
	}
	if next.Route == ByNetwork {
		r.Linked = next.Heard
	}
	if next.Route != "" && (next.Heard >= r.Heard || r.Route == "") {
		r.Route = next.Route
	}
	r.Logs, r.Made, r.Heard = logs, max(r.Made, next.Made), max(r.Heard, next.Heard)
	return r
}
