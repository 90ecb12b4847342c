services:
  etcd:
    image: quay.io/coreos/etcd:${SPLITBRAIN_SET_VERSION:-v3.6.16}
    volumes: [data:/data]
    environment:
      ETCD_DATA_DIR: /data
      ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd:2379

volumes:
  data:
