# After a last step that does not wait, the two healthy nodes still elect a leader.
format: 2
capitals: [alder, birch, cedar]
script:
  - {at: day 2, crash: alder, settle: false}
expect:
  - {at: day 5, leader: [birch, cedar]}
