suite: night
matrix: {faults: "partition-leader,clock-jump", nodes: 3, time: 10s, seed: 1..4, flaw: RD01}
