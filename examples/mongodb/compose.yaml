# A replica set of three. The client's setup joins them.
x-mongo: &mongo
  image: mongo:8.3
  command: [mongod, --replSet, rs0, --bind_ip_all, --quiet, --wiredTigerCacheSizeGB, '0.25', --oplogSize, '100']

services:
  mongo1: { <<: *mongo, volumes: [data1:/data/db] }
  mongo2: { <<: *mongo, volumes: [data2:/data/db] }
  mongo3: { <<: *mongo, volumes: [data3:/data/db] }

volumes:
  data1:
  data2:
  data3:
