apiVersion: batch/v1
kind: Job
metadata:
  generateName: kvraft-explore-
spec:
  completionMode: Indexed
  completions: 8 # the same as SHARDS
  parallelism: 8
  backoffLimitPerIndex: 1 # a shard that keeps failing does not stop the others
  activeDeadlineSeconds: 3600
  ttlSecondsAfterFinished: 86400
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      containers:
        - name: explore
          image: rust:1
          resources:
            requests: { cpu: 2, memory: 3Gi }
            limits: { cpu: 2 }
          env:
            - { name: REPOSITORY, value: "" } # the Git URL of KVRaft Lab
            - { name: SHARDS, value: "8" }
            - { name: SEEDS, value: v5:0..1000000 }
            - { name: OPTIONS, value: "" }
          command:
            - sh
            - -ec
            - |
              command -v kvraft-lab ||
                cargo install --locked --git "${REPOSITORY:?is empty, and the image has no kvraft-lab}" kvraft-lab
              shard=$((JOB_COMPLETION_INDEX + 1))
              # Exit code 1 is a finding, which is no reason to run the shard again.
              kvraft-lab explore --seeds "$SEEDS" --shard "$shard/$SHARDS" --json $OPTIONS || [ $? = 1 ]
