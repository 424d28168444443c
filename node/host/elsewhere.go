package host

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/parley-sim/parley/node/api"
)

// A copy of a folder has the ports, the keys and the history of the original. What it does not have is
// the lock of the running process. So the lock says whose node answers.

// ElsewhereError says that the node at a capital's address runs from another folder of this machine.
type ElsewhereError struct {
	Capital string // the capital's id
	Folder  string // the folder of that node's conference or, if it lies in none, of its capital
	API     string // host:port of that node's interface
	PID     int    // the id of that node's process
	Gone    bool   // the node's data is no longer in Folder
}

func (e *ElsewhereError) Error() string {
	if e.Gone {
		return fmt.Sprintf("the node responding for %s (process %d) was started from %s, which has been deleted, "+
			"moved or replaced since", e.Capital, e.PID, e.Folder)
	}
	return fmt.Sprintf("the node responding for %s is running from %s", e.Capital, e.Folder)
}

// StayIn makes the client refuse each node that runs on this machine from another folder than that of
// its settings here. Call it before the first request. A capital's own process must not call it: see
// [Config.PID].
func (c *Client) StayIn(configs ...*Config) {
	c.folders = map[string]*Config{}
	for _, config := range configs {
		c.folders[config.Capital], c.local[config.Capital] = config, config
	}
}

// CheckFolders tries the loopback addresses of the capitals of [Client.StayIn] now. It returns an
// [*ElsewhereError] or nil. Without it, requests fail one by one, like those to a node that is down.
func (c *Client) CheckFolders(ctx context.Context) error {
	errs := make([]error, len(c.Peers))
	var work sync.WaitGroup
	for i, p := range c.Peers {
		if config := c.folders[p.Capital]; config == nil || !IsLoopback(p.API) || config.runs() {
			continue
		}
		work.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, c.folders[p.Capital].checkTime())
			defer cancel()
			var conn net.Conn
			if conn, errs[i] = c.dial(ctx, "tcp", p.API); errs[i] == nil {
				_ = conn.Close()
			}
		})
	}
	work.Wait()
	if elsewhere := (*ElsewhereError)(nil); errors.As(errors.Join(errs...), &elsewhere) {
		return elsewhere
	}
	return nil
}

// checkTime limits how long CheckFolders waits for a node. The nodes of a folder without data usually
// run elsewhere by right, and one that hangs must not hold up each command.
func (c *Config) checkTime() time.Duration {
	if hasData(c.DataFolder()) {
		return dialTime
	}
	return answerTime
}

// checkFolder returns an [*ElsewhereError] if a new connection leads to a node of another folder.
func (c *Client) checkFolder(ctx context.Context, conn net.Conn, capital string) error {
	config := c.folders[capital]
	if config == nil || !staysOnMachine(conn) || config.runs() {
		return nil
	}
	status, err := askStatus(ctx, conn)
	if err != nil || status == nil || status.PID == os.Getpid() {
		return err
	}
	theirs := cmp.Or(status.Folder, filepath.Dir(status.Data)) // releases up to 0.5.0 name only the data folder
	elsewhere := &ElsewhereError{Capital: capital, Folder: cmp.Or(conferenceAround(theirs), theirs), API: conn.RemoteAddr().String(), PID: status.PID}
	hasOwn := hasData(config.DataFolder())
	if pid, _ := runnerOf(theirs); pid == 0 || pid != status.PID {
		// It runs behind a tunnel, or in a container. Or it has lost its folder, and with it the lock.
		if elsewhere.Gone = hasOwn && status.Unsaved != ""; elsewhere.Gone {
			return elsewhere
		}
		return nil
	}
	isCopy := hasOwn || conferenceAround(config.folder) != "" && conferenceAround(theirs) != ""
	if !isCopy { // it only holds the keys: it is a client's folder, or the one from which the nodes were installed
		return nil
	}
	return elsewhere
}

// staysOnMachine reports whether both ends of a connection are on this machine.
func staysOnMachine(conn net.Conn) bool {
	from, _, _ := net.SplitHostPort(conn.LocalAddr().String())
	to, _, _ := net.SplitHostPort(conn.RemoteAddr().String())
	return from == to || IsLoopback(conn.RemoteAddr().String())
}

// maxStatus limits how much of a node's status is read.
const maxStatus = 1 << 20

// askStatus asks for a node's status over a connection, which stays usable. Another connection could
// lead to another node. The status is nil if the node refuses the certificate, as it will do again.
func askStatus(ctx context.Context, conn net.Conn) (*api.Status, error) {
	defer context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Now()) })()
	q, err := http.NewRequest(http.MethodGet, "https://"+conn.RemoteAddr().String()+"/v1/status", nil)
	if err == nil {
		err = q.Write(conn)
	}
	if err != nil {
		return nil, err
	}
	answer, err := http.ReadResponse(bufio.NewReader(conn), q)
	if err != nil {
		return nil, err
	}
	defer func() { _ = answer.Body.Close() }()
	b, err := io.ReadAll(io.LimitReader(answer.Body, maxStatus))
	switch {
	case err != nil, answer.StatusCode == http.StatusForbidden:
		return nil, err
	case answer.StatusCode != http.StatusOK:
		return nil, fmt.Errorf("the node at %s did not report its directory: %s", conn.RemoteAddr(), answer.Status)
	}
	status := &api.Status{}
	return status, json.Unmarshal(b, status)
}

// runs reports whether a process runs the capital from this folder. A lock that cannot be examined,
// such as one of another container, counts.
func (c *Config) runs() bool {
	pid, err := runnerOf(c.folder)
	return pid != 0 || err != nil
}

// runnerOf returns the id of the process that runs a capital from its folder, on disk or in memory, or 0.
func runnerOf(folder string) (pid int, err error) {
	if pid, err = lockHolder(filepath.Join(folder, nodeLockFile)); pid != 0 || err != nil {
		return pid, err
	}
	return lockHolder(filepath.Join(filepath.Dir(folder), memoryLockFile))
}

// conferenceAround returns the folder of the conference in which a capital's folder lies, or "".
func conferenceAround(folder string) string {
	if parent := filepath.Dir(folder); IsConference(parent) {
		return parent
	}
	return ""
}

// Neighbours returns the settings of all capitals whose nodes a command for this capital's folder may
// expect here: those of the conference around it, unless the capital's own node runs.
func (c *Config) Neighbours() []*Config {
	if around := conferenceAround(c.folder); around != "" && !c.runs() {
		if all, err := Configs(around); err == nil {
			return append(all, c)
		}
	}
	return []*Config{c}
}
