format: 2
scenario: new
title: A new plan
start: 2026-01-05

capitals:
  first: {name: First party, policy: {replies_in: 1d}}
  second: {name: Second party, policy: {replies_in: 1d}}
  mediator: {role: mediator} # proposes the plan and does not vote

terms:
  length: {duration: [30d, 90d, 180d], title: Duration}

procedures:
  signatures:
    stages:
      - {members: [first, second], rule: unanimous, window: 15d}

plans:
  text:
    title: The truce
    working: true # a private draft
    terms: {length: 30d}
    lasts: length

script:
  - {at: 0h, propose: text, by: mediator}
