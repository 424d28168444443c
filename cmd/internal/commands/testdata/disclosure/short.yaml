# Here the moves and the plans define the terms and their values.
name: ${file.name} # optional
description: ${file.description}
capitals: [${file.capitals reader}, ${file.capitals other}]
plans:
  ${file.plans}: {terms: {${plan.terms}: ${plan.terms value}, spare: 3 ${plan.terms unit}}}
script:
  - {propose: ${file.plans}, by: ${file.capitals reader}}
  - propose: ${step.propose}
    title: ${step.title} # optional
    terms: {${step.terms}: ${step.terms value}}
    by: ${file.capitals other}
  - {amend: ${step.propose}, set: {${step.terms}: ${step.set}}, by: ${file.capitals reader}}
  - {pledge: ${step.pledge}, value: ${step.value}, by: ${file.capitals other}}
