# bench/trial on three containers of Rocky Linux, with Rocky's Java and Apache's own tarball.
name: trial
on:
  workflow_dispatch:
  schedule:
    - cron: "17 4 * * 1"
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  rocky:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25", cache: maven}
      - name: Start three machines
        working-directory: .github/rocky
        run: |
          ssh-keygen -q -t ed25519 -N '' -f key
          docker build -t rocky-host .
          docker network create --subnet 10.77.0.0/24 trial
          for i in 1 2 3; do
            # A reboot ends the container, and Docker starts it again.
            docker run -d --name "node$i" --hostname "node$i" --network trial --ip "10.77.0.1$i" \
              --privileged --restart always --tmpfs /run --volume /data rocky-host
            timeout 120 sh -c "until ssh-keyscan 10.77.0.1$i | grep . >>known_hosts; do sleep 1; done"
          done
      - name: Download Kafka
        working-directory: .github/rocky
        run: curl -fsS --retry 3 --remote-name-all https://archive.apache.org/dist/kafka/4.4.0/kafka_2.13-4.4.0.tgz{,.sha512}
      - run: bench/trial --yes .github/rocky/hosts.yaml | tee -a "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v6
        if: failure()
        with: {name: events, path: /tmp/groundwork-trial.*/*.jsonl}
