type: negmas.preferences.crisp.linear.LinearAdditiveUtilityFunction
name: buyer
reserved_value: 0.25
bias: 0.125
weights: [0.5, 2.0]
values:
- {type: negmas.preferences.value_fun.AffineFun, slope: 0.5, bias: -0.5}
- {type: negmas.preferences.value_fun.TableFun, mapping: {now: 0.5, later: 0.25}}
