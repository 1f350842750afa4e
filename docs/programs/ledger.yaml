# Each server is a file of its own, so one is a correct store, and several are not.
command: sleep 3600
client: python3 ledger.py client {data}/accounts
workloads:
  ledger: {generator: python3 ledger.py generate, model: python3 ledger.py model}
