discount: 0.875
dynamic_reservation: true
factor: step
name: seller
reserved_value: -.inf
type: ExpDiscountedUFun
ufun:
  name: elsewhere/seller.xml
  reserved_value: 2.25
  type: LinearAdditiveUtilityFunction
  values:
  - bias: -0.5
    slope: 0.25
    type: negmas.preferences.value_fun.AffineFun
  - slope: 0.125
    type: negmas.preferences.value_fun.LinearFun
  - mapping: &table
      '3': 0.5
      rail (1 track): 1.75
      sea: 2.5
    type: TableFun
  - mapping: *table
    type: TableFun
  weights:
  - 0.4
  - 1.2
  - 0.1
  - 0.3
