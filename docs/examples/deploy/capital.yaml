# One node on Kubernetes. Replace the image, and CAPITAL with the capital's id. See docs/engineers/install.md.
apiVersion: v1
kind: Service
metadata: {name: CAPITAL}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # the nodes must find each other before one of them leads
  selector: {capital: CAPITAL}
  ports: [{name: raft, port: 7400}, {name: api, port: 7401}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: CAPITAL}
spec:
  serviceName: CAPITAL
  replicas: 1 # always: a capital has one node
  podManagementPolicy: Parallel # without a quorum no pod is ready, and the default policy would then replace none
  selector: {matchLabels: {capital: CAPITAL}}
  template:
    metadata: {labels: {capital: CAPITAL, cluster: strait}}
    spec:
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
        - name: parley
          image: registry.example/parley
          args: [node, --config, /capital/config.json, --probes, "0.0.0.0:9090"]
          startupProbe: # the other probes wait for this one; /v1/health responds even while a long record loads
            httpGet: {path: /v1/health, port: 9090}
            periodSeconds: 2
            failureThreshold: 150
          readinessProbe:
            httpGet: {path: /v1/ready, port: 9090}
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /v1/health, port: 9090}
          volumeMounts:
            - {name: capital, mountPath: /capital}
            - {name: data, mountPath: /data}
      volumes:
        - name: capital
          secret: {secretName: CAPITAL, defaultMode: 0440} # keys that everybody can read are refused
      topologySpreadConstraints: # each node on a different machine
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {cluster: strait}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
