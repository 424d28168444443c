# Runs a sweep in four shards on Kubernetes. Save ferry.yaml from docs/scenarios/sweep.md, and set
# your image (see docs/engineers/install.md) here and in merge-job.yaml. Then run:
#
#   kubectl create configmap ferry --from-file ferry.yaml
#   kubectl apply --filename sweep-job.yaml
#   kubectl wait job/ferry-sweep --for condition=complete --timeout 1h
#   kubectl apply --filename merge-job.yaml
#   kubectl wait job/ferry-merge --for condition=complete --timeout 10m
#   kubectl logs job/ferry-merge
#
# The image has no shell, so Kubernetes itself fills in $(JOB_COMPLETION_INDEX). It counts from 0,
# and so does --shard-from-zero. The parts go to a volume that all pods can write at once, so your
# cluster needs a storage class with ReadWriteMany.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ferry-parts}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: ferry-sweep}
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  podReplacementPolicy: Failed # never two pods that write the same part
  template:
    spec:
      restartPolicy: Never
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
        - name: parley
          image: registry.example/parley
          args: [sweep, /scenario/ferry.yaml, --direct, --vary, "trips=few,many", --vary, island.walk_away=30..90, --workers, "1",
                 --shard-from-zero, "$(JOB_COMPLETION_INDEX)/4", --out, "/parts/part-$(JOB_COMPLETION_INDEX).jsonl", --resume]
          resources: {requests: {cpu: 1}}
          volumeMounts:
            - {name: scenario, mountPath: /scenario}
            - {name: parts, mountPath: /parts}
      volumes:
        - {name: scenario, configMap: {name: ferry}}
        - {name: parts, persistentVolumeClaim: {claimName: ferry-parts}}
