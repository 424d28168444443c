package network

import (
	"time"

	"github.com/hashicorp/raft"
)

// TimeOut makes a capital stand for election at once, without a pre-vote. It hands Raft a
// TimeoutNow request over no link, so it works for a capital that is cut off, and leaves no message.
// hashicorp/raft ignores the request while the capital is a candidate.
func (n *Network) TimeOut(id string) error {
	n.mu.Lock()
	up := n.capital(id).up
	n.mu.Unlock()
	if up == nil {
		return ErrRefused
	}
	header := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(id), Addr: []byte(id)}
	request := &rpc{command: &raft.TimeoutNowRequest{RPCHeader: header}}
	return request.serve(up, time.Now().Add(n.config.RPCTimeout)).err
}
