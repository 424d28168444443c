// Package undertest has the guards that hold in all of Parley's own tests, and in the processes
// that these start. Other programs and their tests are not affected.
package undertest

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"sync"
	"testing"
	"time"
)

// Patience limits each wait of a test that only guards against a hang. It equals depth.Patience, which the
// packages under node cannot import.
const Patience = 5 * time.Minute

// Each of these environment variables names a folder that several processes share.
const (
	portsVariable  = "PARLEY_TEST_PORTS"
	panicsVariable = "PARLEY_TEST_PANICS"
)

func isOwnTest() bool {
	if !testing.Testing() {
		return false
	}
	info, ok := debug.ReadBuildInfo()
	return ok && strings.HasPrefix(info.Path, "github.com/parley-sim/parley/")
}

// init notes ports in the work folder of go test, since all packages of a run share it, and go deletes it.
func init() {
	if !isOwnTest() || os.Getenv(portsVariable) != "" {
		return
	}
	work := filepath.Dir(filepath.Dir(os.Args[0]))
	if strings.HasPrefix(filepath.Base(work), "go-build") {
		_ = os.Setenv(portsVariable, work) // fails only for an invalid name
	}
}

// ClaimPort returns an error if a test has drawn this port before. The tests run many conferences
// side by side, and one could otherwise take the port of another's crashed capital.
func ClaimPort(port string) error {
	folder := os.Getenv(portsVariable)
	if folder == "" {
		return claimInProcess(port)
	}
	if err := os.Mkdir(filepath.Join(folder, port), 0o700); errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}

var claimed sync.Map

// claimInProcess is the guard of a test program that go test has not started.
func claimInProcess(port string) error {
	if !isOwnTest() {
		return nil
	}
	if _, taken := claimed.LoadOrStore(port, true); taken {
		return fs.ErrExist
	}
	return nil
}

// FailOnPanic ends a test in which a server has recovered from a panic, because a client that asks
// again would hide it. A cluster survives the end of a node, so a test with such processes can
// collect the reports in a folder instead.
func FailOnPanic(report string) {
	folder := os.Getenv(panicsVariable)
	file := filepath.Join(folder, fmt.Sprint(os.Getpid()))
	if folder != "" && os.WriteFile(file, []byte(report), 0o600) == nil {
		return
	}
	if isOwnTest() {
		fmt.Fprintln(os.Stderr, "FAIL:", report)
		os.Exit(1)
	}
}
