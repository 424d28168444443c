// Package sim plays a scenario, and reports what was agreed and why. Read a file with [scenarios.Parse], and pass
// the result to [Play]. The [Report] has the record, the outcome of each plan and the result of each expectation.
// To print it, use package report.
//
// After each event, the runner usually waits until the machines are idle. Then it asks the policies of the
// capitals for their moves.
//
// # One clock
//
// Scenario time is the date and time in the negotiation. Raft time is how long the machines have run: the same time,
// without the parts that the run skips.
//
//  1. Between two times of a script the nodes really run, and only time in which they are quiet is skipped.
//  2. A step, repair, deadline or expectation comes at its time, even if the nodes are not done. A gap of a minute or
//     more counts as long enough for anything.
//  3. Steps with the same time wait for each other, unless their minute is exact: a step or a repair falls inside it,
//     after its first instant. In an exact minute, nothing waits after a fault.
//
// machines_clock.go has these rules, and runner_gaps.go lets the time pass.
//
// # The machines
//
// The machines are real hashicorp/raft nodes. They run in this process on a simulated network
// (package network), in virtual time (package bubble) or in real time. Or each machine is a process
// of its own (see [Cluster]). A run can also do without machines: see [Direct]. Package check
// checks each run that [Play] finishes. Only the state machine in node/terms decides what is
// agreed.
//
// # The parts of the runner
//
// play.go begins a run. runner.go has its loop, and lists its parts. Each part is an unexported type, in the file
// of its name. Further files of a part begin with that name, too.
//
// Take {when: {recorded: amend}, veto: truce, by: south}, while a partition cuts South off.
//
//  1. The runner takes one event after another from the agenda.
//  2. After each event, the triggers ask the evaluator whether the amendment is recorded. Then the step goes on the agenda.
//  3. The script turns the step into a move, which the list in moves.go keeps until it has a result.
//  4. The rehearsal knows what the move answers. The gate holds the move while a fault delays that.
//  5. The submitter sends it to South's node. Without a quorum, the runner has it tried again after each event.
//  6. The injector ends the partition. If the move would now count for a later vote, the submitter refuses it.
//  7. Otherwise the machines commit it. The recorder adds it to the record, and gives it its fate.
//  8. The reporter checks the expectations, and completes the [Report].
//
// The players (policies and programs) and pause.go are the other sources of moves. world_raft.go runs the machines
// on Raft, and world_direct.go computes what they would record, for the runs of compiled.go. watch.go passes their
// events on, for traces and pages.
package sim
