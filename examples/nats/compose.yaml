x-nats: &nats
  image: nats:${SPLITBRAIN_SET_VERSION:-2.12.1}

services:
  n1:
    <<: *nats
    volumes: [data1:/data]
    command: >-
      --name n1 --jetstream --store_dir /data --cluster_name test --cluster nats://0.0.0.0:6222
      --no_advertise --routes nats://n1:6222,nats://n2:6222,nats://n3:6222
  n2:
    <<: *nats
    volumes: [data2:/data]
    command: >-
      --name n2 --jetstream --store_dir /data --cluster_name test --cluster nats://0.0.0.0:6222
      --no_advertise --routes nats://n1:6222,nats://n2:6222,nats://n3:6222
  n3:
    <<: *nats
    volumes: [data3:/data]
    command: >-
      --name n3 --jetstream --store_dir /data --cluster_name test --cluster nats://0.0.0.0:6222
      --no_advertise --routes nats://n1:6222,nats://n2:6222,nats://n3:6222

volumes:
  data1:
  data2:
  data3:
