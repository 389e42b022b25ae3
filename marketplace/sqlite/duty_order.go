package sqlite

import (
	"bytes"
	"cmp"

	"settle.example/settle/marketplace/core"
)

// dutyTurn is when a source of duties is asked. A transaction has one source for each turn but the last.
type dutyTurn int

const (
	twinTurn dutyTurn = iota
	addressTurn
	erasedTurn
	mergedTurn
	shareTurn
	contactTurn
	linkTurn
	keyTurn
	leaverTurn
	diaryTurn
	recordTurn // each room, offer or other record that has changed
)

// dutyKey names a source of duties in a transaction.
type dutyKey struct {
	turn   dutyTurn
	record core.ID
}

func (k dutyKey) compare(other dutyKey) int {
	return cmp.Or(cmp.Compare(k.turn, other.turn), bytes.Compare(k.record[:], other.record[:]))
}
