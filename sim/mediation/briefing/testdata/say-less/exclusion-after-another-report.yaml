# want: - Day 5: Militia was excluded.
# want: !nothing”. Militia
scenario: s
horizon: 20d
capitals: {army: , militia: , monitor: {role: observer}}
procedures: {talks: {stages: [{rule: unanimous}]}}
plans: {truce: {title: The truce, verified_by: monitor, excludes_after: 1}}
script:
  - {at: 0h, propose: truce, by: army}
  - {at: 1h, consent: truce, by: militia}
  - {at: 3d, report: air raid, of: truce, against: army, by: militia}
  - {at: 4d, object: air raid, by: monitor, saying: We found nothing}
  - {at: 4d5h, report: looting, of: truce, against: militia, by: monitor}
