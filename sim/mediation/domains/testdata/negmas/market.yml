issues:
- {type: negmas.outcomes.contiguous_issue.ContiguousIssue, name: amount, values: [1, 4], n_values: 4}
- {type: negmas.outcomes.categorical_issue.CategoricalIssue, name: when, values: [now, later], n_values: 2}
