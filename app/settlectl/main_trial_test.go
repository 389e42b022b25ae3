//go:build trials

package main

import "testing"

func TestTrialScripts(t *testing.T) { runScripts(t, "testdata/trials") }

func TestRaceScripts(t *testing.T) { runScripts(t, "testdata/race") }
