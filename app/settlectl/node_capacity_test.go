package main

import (
	"testing"

	"settle.example/settle/app/settlectl/admincmd"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/gossip"
)

func TestFewOpenFilesLowerTheLimit(t *testing.T) {
	for c, want := range map[admincmd.Capacity]int{
		{Wanted: 1500, Files: 4096}: 1500, {Wanted: 1500, Files: 1024}: 512, {Wanted: 10, Files: 1024}: 10,
		{Wanted: admincmd.MostComputers, Files: 16384}: admincmd.MostComputers, {Wanted: 5000, Files: 4096}: 2496,
	} {
		expect.Equal(t, c.Computers(), want, c)
		expect.Equal(t, c.FilesWarning() != "", want < c.Wanted, c)
	}
}

func TestHealthWarnsOfAFullNode(t *testing.T) {
	roomy := admincmd.Capacity{Wanted: 100, Files: 4096}
	expect.Equal(t, roomy.Warnings(gossip.Metrics{Places: 100, PlacesTaken: 89}), "")
	expect.Contains(t, roomy.Warnings(gossip.Metrics{Places: 100, PlacesTaken: 90}), "warning: 90 computers are connected, and the limit is 100")
	expect.Contains(t, roomy.Warnings(gossip.Metrics{Places: 100, PlacesTaken: 100, Waiting: 1}), "warning: busy. 1 computer is waiting")
	expect.Contains(t, admincmd.Capacity{Wanted: 1500, Files: 1024}.Warnings(gossip.Metrics{Places: 512}), "ulimit -n to at least 3100")
}
