issues:
- name: tonnes
  type: negmas.outcomes.contiguous_issue.ContiguousIssue
  values:
  - 2
  - 7
- name: price
  type: DiscreteCardinalIssue
  values:
  - 10
  - 12
  - 15
  - 20
- name: route
  type: CategoricalIssue
  values: &routes
  - sea
  - rail (1 track)
  - '3'
- name: return route
  type: DiscreteOrdinalIssue
  values: *routes
name: grain
path: __PATH__:/elsewhere/grain.yml
type: negmas.outcomes.outcome_space.DiscreteCartesianOutcomeSpace
