format: 2
scenario: draft
title: Three capitals score one plan
about: |
  Dogwood drafts a truce for Amber, Birch and Cedar. The capitals and their scores are invented.
start: 2025-03-03T09:00:00Z
horizon: 30d # how long the run lasts

capitals:
  dogwood: {role: mediator}
  amber:
    role: belligerent
    policy: {replies_in: 6h..20h}
    walk_away: 65
    scores:
      watch:     {none: 0, joint: 25, foreign: 40}
      prisoners: {none: 0, some: 15, all: 30}
      length:    {30d: 0, 90d: 5, 180d: 10}
      border:    {closed: 20, partly: 10, open: 0}
  birch:
    role: belligerent
    policy: {replies_in: 6h..20h}
    walk_away: 55
    scores:
      watch:     {none: 30, joint: 20, foreign: 0}
      prisoners: {none: 10, some: 5, all: 0}
      length:    {30d: 0, 90d: 10, 180d: 20}
      border:    {closed: 0, partly: 30, open: 40}
  cedar:
    role: guarantor
    policy: {replies_in: 6h..20h}
    walk_away: 65
    scores:
      watch:     {none: 0, joint: 30, foreign: 20}
      prisoners: {none: 0, some: 5, all: 10}
      length:    {30d: 0, 90d: 20, 180d: 40}
      border:    {closed: 20, partly: 15, open: 0}

terms: # what the capitals negotiate about (not Raft terms)
  watch:     {choice: [none, joint, foreign], title: Who watches the line}
  prisoners: {choice: [none, some, all], title: Prisoners who return}
  length:    {duration: [30d, 90d, 180d], title: How long the truce lasts}
  border:    {choice: [closed, partly, open], title: What passes the border}

# Who decides on a plan, by which rule, and how long they have (the window).
procedure: {name: parties, members: [amber, birch, cedar], rule: {unanimous: true}, window: 10d}

plans:
  truce:
    title: Dogwood's draft
    terms: {watch: foreign, prisoners: none, length: 30d, border: closed}
    lasts: length

script:
  - {at: day 1 09:00, propose: truce, by: dogwood}
  # Change this amendment, or add more. Terms that it does not set keep their values.
  # One amendment can set several terms, for example set: {colour: red, height: 60}
  - {at: day 3 09:00, amend: truce, by: dogwood, set: {length: 90d}}
  - {at: day 5 09:00, amend: truce, by: dogwood, set: {border: partly}}
  - {at: day 7 09:00, amend: truce, by: dogwood, set: {prisoners: some}}
  - {at: day 9 09:00, amend: truce, by: dogwood, set: {watch: joint}}
