format: 2
scenario: quorum
title: Six nodes vote, one does not
about: |
  Kyiv speaks while nodes are down. How many can be down before nothing can be recorded?
start: 2025-03-03T09:00:00Z
horizon: 8d

capitals:
  london:
  paris:
  warsaw:
  kyiv:
  moscow:
  washington:
  ankara:     {role: observer} # its node receives the record, but does not vote

script:
  - {at: 1d, crash: [paris, london]}   # step A: as many as possible
  - {at: 2d, say: We are still here, by: kyiv}
  - {at: 3d, crash: [ankara]}   # step B: one more
  - {at: 4d, say: Is anybody there, by: kyiv}
  - {at: 5d, restart: [paris]}   # step C: restart one
