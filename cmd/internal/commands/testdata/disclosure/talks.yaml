# A placeholder names a key of the schema, and becomes a marker. See disclosure_test.go.
# The test also tries this file without some or all of its optional lines.
format: 2
scenario: ${file.scenario} # optional
title: ${file.title} # optional
about: ${file.about}
brief: ${file.brief} # optional
sources: [${file.sources}]
basis: ${file.basis}. ${file.basis 2}.
as_of: ${file.as_of}
capitals:
  ${file.capitals reader}:
    name: ${capital.name reader} # optional
    brief: ${capital.brief reader}
    weights: {${capital.weights}: 2}
    scores: {${file.terms choice}: {${term.choice 1}: 3, ${term.choice 3}: 5}}
    written:
      ${file.terms number}: ["At least 30 ${capital.written number}"]
      ${file.terms choice}: [${capital.written choice}]
    refers: {${file.terms flag}: [${capital.refers}]}
    policy: {red_lines: [{${file.terms choice}: ${term.choice 4}}], needs: [{${file.terms number}: ">= 10"}]}
  ${file.capitals other}:
    name: ${capital.name other} # optional
    brief: ${capital.brief other}
    weights: {${capital.weights}: 1}
    written: {${file.terms number}: ["At most 20 ${capital.written other}"]}
    policy: {red_lines: [{${file.terms choice}: ${term.choice 2}}]}
  ${file.capitals envoy}:
    name: ${capital.name envoy} # optional
    role: mediator
groups: {${file.groups}: [${file.capitals reader}, ${file.capitals other}]}
terms:
  ${file.terms choice}:
    title: ${term.title choice} # optional
    wording: {${term.choice 1}: ${term.wording 1}, ${term.choice 3}: ${term.wording 3}} # optional
    choice:
      ${term.choice 1}:
        ${term.choice title 1} # optional
      ${term.choice 2}:
        ${term.choice title 2} # optional
      ${term.choice 3}:
        ${term.choice title 3} # optional
      ${term.choice 4}:
        ${term.choice title 4} # optional
  ${file.terms number}:
    title: ${term.title number} # optional
    wording: "${term.wording number} {value}" # optional
    quantity: 0..50
    unit: ${term.unit}
  ${file.terms flag}:
    title: ${term.title flag} # optional
    flag: true
  ${file.terms set}: {set: ${file.groups}}
  spare: {title: Spare, choice: [${term.choice 5}, ${term.choice 6}]}
rules: {${file.rules}: {weight: 3, of: ${capital.weights}}}
procedures:
  ${file.procedures 1}: {name: ${procedure.name}, members: ${file.groups}, rule: ${file.rules}, window: 5d}
  ${file.procedures 2}:
    amenders: ${file.capitals envoy}
    stages:
      - {name: ${stage.name 1}, members: ${file.groups}, rule: unanimous, window: 5d}
      - {name: ${stage.name 2}, members: ${file.groups}, rule: majority, window: 5d}
deals: {require: [{if: {${file.terms choice}: ${term.choice 1}}, then: {${file.terms number}: "<= 40"}}]}
plans:
  ${file.plans adopted}:
    title: ${plan.title adopted} # optional
    procedure: ${file.procedures 1}
    terms:
      ${file.terms choice}: ${term.choice 1}
      ${file.terms number}: 20
      ${file.terms flag}: true
      ${file.terms set}: [${file.capitals other}]
      spare: ${term.choice 5}
    lasts: 30d
    steps:
      ${plan.steps adopted}:
        title: ${planStep.title adopted} # optional
        by: ${file.capitals other}
        within: 5d
        verified_by: ${file.capitals envoy}
  ${file.plans failed}:
    title: ${plan.title failed} # optional
    procedure: ${file.procedures 2}
    terms: {${file.terms choice}: ${term.choice 2}}
    requires: [{plan: ${file.plans unproposed}, is: adopted}, {step: ${plan.steps unproposed}, is: done}]
  ${file.plans unproposed}:
    title: ${plan.title unproposed} # optional
    procedure: ${file.procedures 1}
    steps:
      ${plan.steps unproposed}:
        title: ${planStep.title unproposed} # optional
        by: ${file.capitals other}
  ${file.plans private}:
    title: ${plan.title private} # optional
    procedure: ${file.procedures 1}
    working: true
    terms: {${file.terms choice}: ${term.choice 3}, ${file.terms number}: 30}
unread:
  - {party: ${file.capitals reader}, term: ${file.terms choice}, heading: ${unread.heading}, words: ${unread.words}}
script:
  - {at: 0h, propose: ${file.plans private}, by: ${file.capitals reader}, reason: ${step.reason private}}
  - {at: 0h, propose: ${file.plans adopted}, by: ${file.capitals envoy}, reason: ${step.reason propose}}
  - {at: 0h, consent: ${file.plans adopted}, by: ${file.groups}, saying: ${step.saying}}
  - {at: 1d, propose: ${file.plans failed}, by: ${file.capitals envoy}}
  - at: 1d
    amend: ${file.plans failed}
    set: {${file.terms number}: 5}
    by: ${file.capitals other}
    reason: ${step.reason refused}
  - {at: 2d, say: ${step.say}, by: ${file.capitals other}}
  - {at: 2d, do: ${plan.steps adopted}, by: ${file.capitals other}, reason: ${step.reason do}}
  - {at: 3d, pledge: ${file.terms number}, value: 7, by: ${file.capitals other}, reason: ${step.reason pledge}}
  - {at: 4d, report: ${step.report}, of: ${file.plans adopted}, against: ${file.capitals other}, by: ${file.capitals reader}}
  - {at: 5d, confirm: ${step.report}, of: ${file.plans adopted}, against: ${file.capitals other}, by: ${file.groups}}
  - {at: 5d, object: ${step.report}, of: ${file.plans adopted}, against: ${file.capitals other}, by: ${file.groups}}
  - {at: 6d, leave: true, by: ${file.capitals other}, reason: ${step.reason leave}}
