apiVersion: batch/v1
kind: Job
metadata:
  generateName: kvraft-class-
spec:
  completionMode: Indexed
  completions: 8 # the same as SHARDS
  parallelism: 8
  backoffLimitPerIndex: 1
  activeDeadlineSeconds: 7200
  ttlSecondsAfterFinished: 86400
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      volumes:
        - { name: class, persistentVolumeClaim: { claimName: class } }
      containers:
        - name: hunt
          image: golang:1
          workingDir: /class
          volumeMounts:
            - { name: class, mountPath: /class }
          resources:
            requests: { cpu: 2, memory: 4Gi }
            limits: { cpu: 2, memory: 4Gi }
          env:
            - { name: RESULTS, value: results }
            - { name: LAB, value: src/raft }
            - { name: RUNS, value: "1000" }
            - { name: SHARDS, value: "8" }
            - name: KVRAFT_SEED_SECRET
              valueFrom: { secretKeyRef: { name: kvraft, key: secret, optional: true } }
          command:
            - sh
            - -c
            - exec sh class.sh "$RESULTS" "$LAB" "$((JOB_COMPLETION_INDEX + 1))/$SHARDS" -seeds "$RUNS" -jobs 2
