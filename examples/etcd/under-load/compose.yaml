services:
  etcd1:
    extends: { file: ../compose.yaml, service: etcd1 }
  etcd2:
    extends: { file: ../compose.yaml, service: etcd2 }
  etcd3:
    extends: { file: ../compose.yaml, service: etcd3 }

  # Writes other keys, up to a thousand a second, with etcd's own tool.
  load:
    image: quay.io/coreos/etcd:${SPLITBRAIN_SET_VERSION:-v3.6.16}
    command: [etcdctl, check, perf, --load=m, '--endpoints=etcd1:2379,etcd2:2379,etcd3:2379']
    restart: always

# `extends` does not bring them along.
volumes:
  data1:
  data2:
  data3:
