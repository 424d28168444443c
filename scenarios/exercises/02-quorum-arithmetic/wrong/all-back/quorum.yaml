format: 2
scenario: quorum
title: Six nodes vote, one does not
about: |
  Kyiv makes two statements while nodes crash and restart.
start: 2025-03-03T09:00:00Z
horizon: 8d # how long the run lasts

capitals:
  london:
  paris:
  warsaw:
  kyiv:
  moscow:
  washington:
  ankara:     {role: observer} # its node receives the log, but does not vote

# The steps of the run. To name several nodes, use commas: [rome, oslo, lima, accra]
script:
  - {at: day 2 09:00, crash: [paris, london]} # step A: as many as possible
  - {at: day 3 09:00, say: We are still here, by: kyiv}
  - {at: day 4 09:00, crash: [warsaw]} # step B: one more
  - {at: day 5 09:00, say: Is anybody there, by: kyiv}
  - {at: day 6 09:00, restart: [paris, london]} # step C: restart one
