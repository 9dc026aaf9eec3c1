kind: custom
nodes: 1
command: python3 ./bank.py {client} {data}
client: python3 ./client.py
model: python3 ./model.py
invariant: python3 ./invariant.py
actions: [checkpoint]
operations:
  create:
    set-up: true
  transfer:
    writes: true
    weight: 3
    args:
      from: {one-of: [a, b, c]}
      to: {one-of: [a, b, c]}
      amount: {range: [1, 5]}
  balances:
    writes: false
