# Merges the parts that sweep-job.yaml wrote. This Job's log is the summary.
# The parts are merged where they are, because "kubectl cp" needs tar in the image.
apiVersion: batch/v1
kind: Job
metadata: {name: ferry-merge}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
        - name: parley
          image: registry.example/parley
          args: [sweep, merge, /parts/part-0.jsonl, /parts/part-1.jsonl, /parts/part-2.jsonl, /parts/part-3.jsonl]
          volumeMounts: [{name: parts, mountPath: /parts}]
      volumes: [{name: parts, persistentVolumeClaim: {claimName: ferry-parts}}]
