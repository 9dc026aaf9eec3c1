# A hunt in four pods. See docs/reference/corpus.md.
# The image has your server, its driver and the casebook command. The volume must allow ReadWriteMany.
# Afterwards, in the volume's folder: casebook merge shards
apiVersion: batch/v1
kind: Job
metadata: {name: hunt}
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  backoffLimitPerIndex: 0 # a finding neither repeats its shard nor ends the others
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: hunt
          image: mystore-hunt
          workingDir: /hunts
          env:
            - {name: DRIVER, value: /app/mystore.yaml}
            - {name: MINUTES, value: "30"}
          command: [sh, -ec]
          args:
            - |
              shard=$((JOB_COMPLETION_INDEX + 1))
              mkdir -p hunt-corpus "shards/$shard" "results/$shard"
              cp -R hunt-corpus/. "shards/$shard"
              cd "results/$shard"
              casebook hunt --driver "$DRIVER" --minutes "$MINUTES" --keep-going \
                --shard "$shard/4" --corpus "../../shards/$shard"
          resources:
            requests: {cpu: "2", memory: 4Gi}
          volumeMounts: [{name: hunts, mountPath: /hunts}]
      volumes:
        - name: hunts
          persistentVolumeClaim: {claimName: hunts}
