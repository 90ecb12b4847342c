# The image's own timeouts: a tick is 2 s, and a leader may be silent for two ticks.
x-environment: &environment
  ZOO_SERVERS: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181
  ZOO_CFG_EXTRA: quorumListenOnAllIPs=true
  ZOO_MAX_CLIENT_CNXNS: '0'
  ZOO_ADMINSERVER_ENABLED: 'false'
  # A JVM that starts quickly, and leaves some CPU to the others.
  JVMFLAGS: -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dzookeeper.jmx.log4j.disable=true

x-zookeeper: &zookeeper
  image: zookeeper:${SPLITBRAIN_SET_VERSION:-3.9.6}

services:
  zk1:
    <<: *zookeeper
    environment: { <<: *environment, ZOO_MY_ID: '1' }
    volumes: [data1:/data, log1:/datalog]
  zk2:
    <<: *zookeeper
    environment: { <<: *environment, ZOO_MY_ID: '2' }
    volumes: [data2:/data, log2:/datalog]
  zk3:
    <<: *zookeeper
    environment: { <<: *environment, ZOO_MY_ID: '3' }
    volumes: [data3:/data, log3:/datalog]

volumes:
  data1:
  data2:
  data3:
  log1:
  log2:
  log3:
