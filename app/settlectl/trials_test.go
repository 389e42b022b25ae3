//go:build trials

package main

import "testing"

func TestTrialScripts(t *testing.T) { runScripts(t, "testdata/trials") }
