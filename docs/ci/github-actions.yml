# .github/workflows/minos.yml: tests your store before each merge, and through the night in four shards.
# minos.yaml says how your store is started and asked: docs/your-store.md.
name: minos
on:
  pull_request:
  schedule:
    - cron: "0 1 * * *"
env:
  MINOS_VERSION: "0.5.0"
  MINOS_URL: https://files.example.com/minos # the folder that has your copy of the release
jobs:
  gate:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      # Build your store here.
      - run: |
          mkdir -p .minos
          curl -fsSL "$MINOS_URL/minos-$MINOS_VERSION-linux-x64.tar.gz" | tar xz -C .minos --strip-components=1
          echo "$PWD/.minos/bin" >> "$GITHUB_PATH"
      - run: minos suite store-gate --system exec --program minos.yaml --report minos-report
      - uses: actions/upload-artifact@v4
        if: always()
        with: { name: minos-report, path: minos-report }
  night:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 330
    strategy:
      fail-fast: false
      matrix: { shard: [1, 2, 3, 4] }
    steps:
      - uses: actions/checkout@v4
      # Build your store here.
      - run: |
          mkdir -p .minos
          curl -fsSL "$MINOS_URL/minos-$MINOS_VERSION-linux-x64.tar.gz" | tar xz -C .minos --strip-components=1
          echo "$PWD/.minos/bin" >> "$GITHUB_PATH"
      - run: minos suite store-night --system exec --program minos.yaml --budget 5h --shard ${{ matrix.shard }}/4 --night ${{ github.run_number }} --report minos-report
      - uses: actions/upload-artifact@v4
        if: always()
        with: { name: "shard-${{ matrix.shard }}", path: minos-report }
  answer:
    if: always() && github.event_name == 'schedule'
    needs: night
    runs-on: ubuntu-latest
    steps:
      - uses: actions/download-artifact@v4
        with: { path: shards, pattern: "shard-*" }
      - run: |
          mkdir -p .minos
          curl -fsSL "$MINOS_URL/minos-$MINOS_VERSION-linux-x64.tar.gz" | tar xz -C .minos --strip-components=1
          echo "$PWD/.minos/bin" >> "$GITHUB_PATH"
      - run: minos merge shards/* --results merged --report minos-report
      - uses: actions/upload-artifact@v4
        if: always()
        with: { name: minos-report, path: minos-report }
