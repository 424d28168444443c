// Package feasible knows the possible texts of a plan, and answers two questions about them: can one
// pass, and do all parties accept one? If none can pass, it finds what must give way. It writes no
// sentence. A limit is a red line, a need or a walk-away; a said objection is a red line too (said.go).
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
//
// It is the search behind "is there a deal?" in the briefing, the workbench, analyze and why. It is not
// Parley's only search: package deals counts all deals with points, why plays changed files, and a
// bargainer looks for its next offer.
//
// A possible text gives each article of a draft any of its values. It can add other articles, and it
// breaks no link between terms. It passes if it wins every stage once each party has answered as in a
// run: by its policy or, without one, as the script has it answer. Time does not count: all answer
// before the deadline, and a concession has come to its end. A party with a policy is taken to table
// no text that crosses its own limits. It is judged by those limits: proposing a plan does not commit it
// to a changed version of the plan.
//
// The search starts from the draft. While the vote is lost, it takes a party that does not accept,
// and tries both: this party must accept, or it is outvoted (branch.go). A limit ties its articles
// into a group only once a text has broken it, and each group is solved alone (group.go). Points tie
// many articles together; there a Lagrangian bound and a greedy text keep the search short
// (points.go). Work is counted in steps, so a search that is cut gives the same answer everywhere.
//
// If the search is cut and there are at most about a million texts, a walk goes through all of them
// (every.go), also for the ways (everyway.go).
//
// Neither names nor the order of the file decide a tie (byname.go). What is worded has the values of
// all equally near texts (ties.go).
//
// A way is a set of limits without which a text can pass, and none of which can be kept. The limits of
// one party on the same articles are one concession: to need "Armed" and to refuse "Unarmed" says one
// thing twice. A row of a clash has each article that must change with it. A clash shows three rows,
// but never cuts between equally good rows, so it can show fewer or more (clashes.go).
//
// Of the texts with the fewest changes, the answer keeps those that the fewest parties refuse. If several
// remain, it gives the values of all, because choosing one would favour a party. A clash is not listed
// if the voting rule lets the other parties outvote those in it. Each way is checked before it is shown:
// without its limits, the vote adopts its text (play.go).
//
// If a run adopts a text that breaks no link between terms, the answer is that a text can pass. A party
// without a policy is known to accept only the versions that it wrote or consented to. If it has consented
// to some version, the search counts on it for others too, and the answer says to ask it. If it has not,
// and no text can pass without it, the answer supposes its consent, and names it.
//
// A test runs every text of 500 random files, with all kinds of rule, and compares the answers and the
// ways: go test ./sim/mediation/feasible/...
package feasible
