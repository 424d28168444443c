type: negmas.preferences.discounted.ExpDiscountedUFun
name: seller
discount: 0.9
reserved_value: -.inf
ufun:
  type: negmas.preferences.crisp.linear.LinearAdditiveUtilityFunction
  name: seller
  weights: [1, 1]
  values:
  - {type: negmas.preferences.value_fun.TableFun, mapping: {1: 1, 2: 0.5, 3: 0.25, 4: 0}}
  - {type: negmas.preferences.value_fun.TableFun, mapping: {now: 0, later: 0.5}}
