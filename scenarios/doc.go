// Package scenarios reads scenario files, and holds the library of scenarios. schema.json describes
// the files. [Parse] turns a file into a [Scenario], which package sim plays.
//
// A file is read in two steps. First, the YAML text becomes a tree of nodes, each with its place in
// the file. Then the parser reads the parts of the tree in a fixed order, and reports the mistakes
// together. A problem after which nothing else can be read ends the reading with a panic, which
// [parser.catch] recovers.
//
// # The files of this package
//
// Begin with scenario.go, which has the types, and parse.go, which has the order of the parts.
// keys.go lists the keys of each mapping and step.
//
// From text to values:
//   - bounds.go, playable.go: how large a file may be
//   - tree.go: the nodes; values.go: a node with its path, read as a word, a list or a mapping
//   - ids.go, numbers.go, times.go: names, numbers, lengths of time and dates
//   - definitions.go: groups and rules, which can name each other
//   - respell.go: reads a word that can mean only one known word, as North means north
//
// The parts of a file:
//   - capitals.go, policies.go, bargains.go: the capitals, and how they answer
//   - assumed.go, unread.go: what an analyst doubts, and what an import could not read
//   - terms.go, tests.go, conditions.go: the articles of a text, tests of their values, and conditions
//   - procedures.go, rules.go: how plans are decided
//   - plans.go, drafts.go, agreements.go, steps.go: a plan, its base, its life once adopted, and its duties
//   - script.go, moves.go: the steps of the script, and the moves among them
//   - faults.go, slow.go, targets.go: the faults, and whom they hit; machines.go: Raft's settings
//   - claims.go, claim_parts.go: the language of "when" and "expect"
//   - expectations.go, claim_states.go, tally.go: a claim about one thing
//
// Short forms, each of which stands for a long one:
//   - short.go, short_rules.go: those of keys, ids, procedures and rules
//   - infer.go, infer_kinds.go, infer_slips.go: the terms of a file that declares none; declare.go writes them out
//   - short_edits.go, listed_capitals.go: find and change a short form by the path of the long one
//
// Mistakes:
//   - problems.go collects them, and errors.go prints them
//   - syntax.go, hints.go, commas.go, suggest.go, opposites.go: what the author probably meant; cures.go, claim_cures.go: what to write
//   - lint.go, lint_agreements.go, lint_expectations.go, lint_meanings.go, lint_scores.go, swallowed.go: warnings about valid files
//
// Changing a text:
//   - locate.go: where each part stands; edit.go: changes it there, and keeps all other bytes
//   - written.go: how a value is spelled, and the comments that an edit keeps
//   - unshare.go: resolves the aliases that an edit would change, too
//   - write.go: writes values as YAML; added.go: adds the steps of --with
//
// For other packages:
//   - library.go: the scenarios and the schema that the program contains; starter.go: what parley new writes
//   - party.go: what one capital may know of a scenario
//   - words.go, wrong_value.go: values and moves from elsewhere, such as the command line
//   - document.go: YAML files that are not scenarios
package scenarios
