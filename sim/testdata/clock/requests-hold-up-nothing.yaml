# A read without a quorum and a transfer over a cut link each take long to fail. The crash still comes at its time.
format: 2
capitals: [alder, birch, cedar, dune, elm]
script:
  - {at: 1s, isolate: elm}
  - {at: 1100ms, read: elm}
  - {at: 1200ms, chair: elm}
  - {at: 1300ms, crash: alder}
expect:
  - {at: 1250ms, leader: alder}
  - {at: 1300ms, leader: none}
  - {at: 2s, leader: none}
  - {node: elm, reads: failed}
