package node

import (
	"reflect"

	"github.com/hashicorp/raft"
)

// futures waits for Raft's answers. A Raft that stops does not answer the calls that are still in its
// queues, and Close would wait for their goroutines in vain. So they end when the channel is closed.
type futures chan struct{}

// wait returns Raft's answer or, after abandon, raft.ErrRaftShutdown. The call may have taken effect then.
func (abandoned futures) wait(f raft.Future) error {
	// The library's futures have a field for this, but it sets that only for some of its own, and
	// their types are not exported. A future that is no pointer has its answer already.
	if v := reflect.ValueOf(f); v.Kind() == reflect.Pointer {
		if field := v.Elem().FieldByName("ShutdownCh"); field.CanSet() {
			field.Set(reflect.ValueOf(abandoned))
		}
	}
	return f.Error()
}

// abandon ends all waiting. Call it once, when the node's last Raft has stopped.
func (abandoned futures) abandon() { close(abandoned) }
