// # One move through the runner
//
// Take {when: {recorded: amend}, veto: truce, by: south}, while a partition cuts South off.
//
//  1. play.go begins the run. runner.go takes one event after another from its agenda.
//  2. After each event, triggers.go asks judge.go whether the amendment is recorded. Then the step goes on the agenda.
//  3. moves_waiting.go holds the move while a fault delays what it answers.
//  4. moves.go queues it at its capital, and submits it. Without a quorum (quorum.go), it tries again after each event.
//  5. faults.go ends the partition. If the move would now count for a later vote, moves_late.go refuses it.
//  6. Otherwise the nodes commit it. world.go waits until they are idle, and adds it to the record.
//  7. finish.go gives it its fate, has the judge check the expectations, and fills in report.go.
//
// policies.go, programs.go and pause.go are the other sources of moves. world_raft.go runs the machines on Raft,
// and world_direct.go computes what they would record. watch.go passes their events on, for traces and pages.
package sim
