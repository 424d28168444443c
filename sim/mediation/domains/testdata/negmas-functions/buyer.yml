id: buyer-8ff2
name: buyer
reserved_value: 0.31
type: negmas.preferences.crisp.linear.LinearAdditiveUtilityFunction
bias: 0.05
values:
- start: 1
  middle: 4
  end: 8
  scale: 2.0
  bias: 0.125
  type: negmas.preferences.value_fun.TriangularFun
- a2: -0.01
  a1: 0.2
  bias: -0.4
  type: QuadraticFun
- mapping: {sea: 0, rail (1 track): 1, '3': 0.75}
  type: TableFun
- bias: 0.6
  type: ConstFun
weights: [0.5, 0.7, 0.25, 0.1]
