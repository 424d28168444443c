package scenarios

// Starter is a small scenario to begin one's own with. It has no id, so it can be saved under any name.
const Starter = `# An invented negotiation. Edit it, and run it again.
format: 2
title: A truce on the river

# Each capital is a party to the talks, and runs one Raft node.
capitals: [north, south, isle]

# Who votes, and for how long. Other rules: majority, or a share such as 2/3.
# With those, add veto: [south] to let one capital block a plan on its own.
procedure: {members: [north, south], rule: unanimous, window: 5d}

# You can give the terms any names and values.
plans:
  truce: {title: The truce, terms: {buffer: 20 km, monitors: UN}, lasts: 60d}

# Day 1 is the start. Add a time with "day 3 12:00". Amending restarts the vote.
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, veto: truce, citing: buffer, by: south}
  - {at: day 3, amend: truce, set: {buffer: 10 km}, by: isle}
  # The partition delays South's consent. With "for: 5d", it arrives too late.
  - {at: day 4, partition: [[north, isle], [south]], for: 2d}
  - {at: day 5, consent: truce, by: [north, south]}

# The run fails unless this is true. To expect a lost vote, use outcome: failed.
expect:
  - {plan: truce, outcome: adopted}
`
