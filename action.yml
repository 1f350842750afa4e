# Tests a store before each merge. In a workflow, after the step that builds the store:
#
#   - uses: OWNER/minos@REF
#     with: { program: store.yaml }
name: Minos
description: Run a replicated store on several nodes, inject faults, and check what clients saw.
inputs:
  program:
    description: "What --program takes: for the system exec the file that describes the store."
    default: ""
  system:
    description: "What --system takes: exec, maelstrom, cs3700, etcd, ..."
    default: exec
  suite:
    description: "A suite of yours, or one that comes with Minos: store-gate takes minutes, store-night five hours."
    default: store-gate
  options:
    description: "More options of minos suite, such as: --nodes 5 --budget 20m. Your --night, --budget and --findings replace those of the action."
    default: ""
  url:
    description: "Address of minos-VERSION-linux-x64.tar.gz, or of the archive for the runner's architecture. Without it Minos is built from this repository, in two minutes; that needs JDK 25 and Maven 3.10 on the runner."
    default: ""
  report:
    description: "The folder of the report, and the name of the artifact that keeps it, with - for each /. A name that is taken gets a suffix."
    default: minos-report
  issues:
    description: "true to keep an issue for each finding after a scheduled run. The job needs the permissions contents: read and issues: write."
    default: "false"
runs:
  using: composite
  steps:
    - name: Name the artifact and the cache
      id: artifact
      shell: bash
      env:
        MINOS_REPORT: ${{ inputs.report }}
        MINOS_MATRIX: ${{ toJSON(matrix) }}
        MINOS_SUITE: ${{ inputs.suite }}
        MINOS_OPTIONS: ${{ inputs.options }}
      run: |
        # GitHub refuses these characters in the name of an artifact.
        name=$(printf %s "$MINOS_REPORT" | tr '/\\:<>|*?"\r\n' '[-*]')
        digest() { printf '%s\n' "$@" | cksum | cut -d ' ' -f 1; }
        matrix=m$(digest "$MINOS_MATRIX")
        job=$matrix-$(digest "$GITHUB_WORKFLOW" "$GITHUB_JOB")
        {
          echo "name=$name"
          echo "suffix=$RANDOM"
          echo "matrix=$matrix"
          echo "job=$job"
          echo "test=$job-$(digest "$MINOS_SUITE" "$MINOS_OPTIONS")"
        } >> "$GITHUB_OUTPUT"
    - name: Install Minos
      shell: bash
      env:
        MINOS_URL: ${{ inputs.url }}
        MINOS_SOURCE: ${{ github.action_path }}
      run: |
        if [ -n "$MINOS_URL" ]; then
          mkdir -p "$RUNNER_TEMP/minos"
          curl -fsSL "$MINOS_URL" | tar xz -C "$RUNNER_TEMP/minos" --strip-components=1
          echo "$RUNNER_TEMP/minos/bin" >> "$GITHUB_PATH"
        else
          # The suffix is X64 also on Ubuntu for arm64, and arm64 on macOS. Without any, the launcher searches.
          for jdk in JAVA_HOME_25_{"$RUNNER_ARCH",arm64,X64}; do
            if [ -n "${!jdk:-}" ]; then
              echo "MINOS_JAVA_HOME=${!jdk}" >> "$GITHUB_ENV"
              break
            fi
          done
          echo "$MINOS_SOURCE" >> "$GITHUB_PATH"
        fi
    # GitHub restores one cache: the newest with the first prefix that matches. So each night saves under a prefix of
    # its own. A job without a cache, such as a gate, gets that of the most similar night with the same program.
    - name: Restore the findings
      uses: actions/cache/restore@v5
      with:
        path: .minos-findings
        key: minos-findings-${{ inputs.system }}-${{ inputs.program }}-${{ steps.artifact.outputs.test }}-${{ github.run_id }}-${{ steps.artifact.outputs.suffix }}
        restore-keys: |
          minos-findings-${{ inputs.system }}-${{ inputs.program }}-${{ steps.artifact.outputs.test }}-
          minos-findings-${{ inputs.system }}-${{ inputs.program }}-${{ steps.artifact.outputs.job }}-
          minos-findings-${{ inputs.system }}-${{ inputs.program }}-${{ steps.artifact.outputs.matrix }}-
          minos-findings-${{ inputs.system }}-${{ inputs.program }}-
    - name: Test the store
      shell: bash
      env:
        MINOS_PROGRAM: ${{ inputs.program }}
        MINOS_SYSTEM: ${{ inputs.system }}
        MINOS_SUITE: ${{ inputs.suite }}
        MINOS_OPTIONS: ${{ inputs.options }}
        MINOS_REPORT: ${{ inputs.report }}
        MINOS_RESULTS: ${{ runner.temp }}/minos-results
      run: |
        # Minos rejects a repeated option, also one that comes from an @file.
        given() {
          for word in $MINOS_OPTIONS; do
            if [ "${word%%=*}" = "$1" ]; then return 0; fi
            if [[ $word == @* ]] && grep -qs "^[^#]*$1" "${word#@}"; then return 0; fi
          done
          return 1
        }
        options=(--system "$MINOS_SYSTEM" --report "$MINOS_REPORT")
        if [ -n "$MINOS_PROGRAM" ]; then options+=(--program "$MINOS_PROGRAM"); fi
        if ! given --findings; then options+=(--findings .minos-findings); fi

        new_seeds=false
        if [ "$GITHUB_EVENT_NAME" = schedule ]; then new_seeds=true; fi
        if [ -f "$MINOS_SUITE" ]; then
          if grep -Eq "^[\"']?seeds[\"']? *:" "$MINOS_SUITE"; then new_seeds=false; fi
        elif [[ $MINOS_SUITE == store-night || $MINOS_SUITE == nightly ]]; then
          if [ "$GITHUB_EVENT_NAME" = workflow_dispatch ]; then new_seeds=true; fi
          # Their own budget is six hours, after which GitHub ends the whole job.
          if ! given --budget; then options+=(--budget 5h); fi
        fi
        # All jobs and attempts of a run have the same number, so a re-run repeats the seeds.
        if $new_seeds && ! given --night; then options+=(--night "$GITHUB_RUN_NUMBER"); fi

        # shellcheck disable=SC2086 # several words
        minos suite "$MINOS_SUITE" "${options[@]}" $MINOS_OPTIONS
    - name: Keep the report
      id: keep
      if: always()
      continue-on-error: true
      uses: actions/upload-artifact@v6
      with:
        name: ${{ steps.artifact.outputs.name }}
        path: ${{ inputs.report }}
    # GitHub accepts a name once in a run of a workflow, but a matrix uses this action several times.
    - name: Keep the report under a name of its own
      if: always() && steps.keep.outcome == 'failure'
      uses: actions/upload-artifact@v6
      with:
        name: ${{ steps.artifact.outputs.name }}-${{ github.job }}-${{ strategy.job-index }}-${{ steps.artifact.outputs.suffix }}
        path: ${{ inputs.report }}
    - name: Save the findings
      if: always() && github.event_name == 'schedule'
      uses: actions/cache/save@v5
      with:
        path: .minos-findings
        key: minos-findings-${{ inputs.system }}-${{ inputs.program }}-${{ steps.artifact.outputs.test }}-${{ github.run_id }}-${{ steps.artifact.outputs.suffix }}
    - name: Keep an issue for each finding
      if: always() && github.event_name == 'schedule' && inputs.issues == 'true'
      shell: bash
      env:
        GH_TOKEN: ${{ github.token }}
        MINOS_SOURCE: ${{ github.action_path }}
      run: GH_REPO=$GITHUB_REPOSITORY bash "$MINOS_SOURCE/docs/ci/github-issues.sh" .minos-findings
