apiVersion: v1
kind: Service
metadata:
  name: etcd
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: etcd }
  ports: [{ name: client, port: 2379 }, { name: peer, port: 2380 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
spec:
  serviceName: etcd
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: etcd }
  template:
    metadata:
      labels: { app: etcd }
    spec:
      # Optional: allows the fault pause, and lets a crash freeze etcd at once.
      shareProcessNamespace: true
      containers:
        - name: etcd
          image: quay.io/coreos/etcd:v3.6.16
          ports: [{ name: client, containerPort: 2379 }, { name: peer, containerPort: 2380 }]
          volumeMounts: [{ name: data, mountPath: /data }]
          env:
            - { name: ETCD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: ETCD_DATA_DIR, value: /data/etcd }
            - { name: ETCD_LISTEN_PEER_URLS, value: 'http://0.0.0.0:2380' }
            - { name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:2379' }
            - { name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'http://$(ETCD_NAME).etcd:2380' }
            - { name: ETCD_ADVERTISE_CLIENT_URLS, value: 'http://$(ETCD_NAME).etcd:2379' }
            - name: ETCD_INITIAL_CLUSTER
              value: etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 1Gi }
