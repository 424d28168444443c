# Nobody leads half a second after the crash, somebody does after four seconds, and a move then commits within 100 ms.
format: 2
capitals: [alder, birch, cedar, dune, elm]
script:
  - {at: 2s, crash: leader}
  - {at: 6s, say: Still here, by: birch}
expect:
  - {at: 2500ms, leader: none}
  - {at: 6s, leader: [birch, cedar, dune, elm]}
  - {at: 6100ms, recorded: say, by: birch}
