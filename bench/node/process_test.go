//go:build linux

package node_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

// process is a running settlectl node.
type process struct {
	cmd     *exec.Cmd
	address string
}

// startNode returns once the node listens.
func startNode(b *testing.B, program, dir, address string) *process {
	p := &process{cmd: exec.Command(program, "--data", dir, "--json", "node", "--listen", address, "--no-discover")}
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	log := must(p.cmd.StderrPipe())
	must(0, p.cmd.Start())
	b.Cleanup(p.stop)
	for lines := bufio.NewScanner(log); p.address == ""; {
		if !lines.Scan() {
			b.Fatal("the node ended before it listened")
		}
		var line struct{ Listens string }
		if json.Unmarshal(lines.Bytes(), &line) == nil {
			p.address = line.Listens
		}
	}
	go func() { _, _ = io.Copy(io.Discard, log) }()
	return p
}

func (p *process) stop() {
	if p.cmd.ProcessState == nil {
		_ = p.cmd.Process.Signal(syscall.SIGTERM)
		_ = p.cmd.Wait()
	}
}

func (p *process) read(name string) string {
	return string(must(os.ReadFile(fmt.Sprintf("/proc/%d/%s", p.cmd.Process.Pid, name))))
}

// used returns the processor time so far, which Linux counts in hundredths of a second.
func (p *process) used() time.Duration {
	stat := p.read("stat")
	fields := strings.Fields(stat[strings.LastIndexByte(stat, ')'):])
	return time.Duration(must(strconv.Atoi(fields[12]))+must(strconv.Atoi(fields[13]))) * 10 * time.Millisecond
}

// memory returns a line of the process's status, such as VmRSS, in MiB.
func (p *process) memory(name string) float64 {
	_, rest, _ := strings.Cut(p.read("status"), name+":")
	return float64(must(strconv.Atoi(strings.Fields(rest)[0]))) / 1024
}
