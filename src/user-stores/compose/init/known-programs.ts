/**
 * What a service does. A gateway is a part of the store that has no data, and the only way for
 * clients to reach it. A proxy passes requests on to servers that could also answer clients
 * themselves.
 */
export type Kind = StoreKind | 'monitoring' | 'interface' | 'client' | 'web-server';

/** What a tier of a store does. */
export type StoreKind = 'server' | 'coordinator' | 'sentinel' | 'gateway' | 'proxy';

/** A well-known program, or a word that people use for a kind of service. */
export interface KnownProgram {
  readonly kind: Kind;
  /**
   * Matches words in lower case and without digits, joined by dashes, from a name, an image or a
   * command.
   */
  readonly pattern: RegExp;
  /** Its default ports for clients, the most usual one first. */
  readonly ports: readonly number[];
  /** Its default ports for peers, management and metrics. */
  readonly otherPorts: readonly number[];
}

/** `words` is a regular expression that must match whole words. */
function define(
  kind: Kind,
  words: string,
  ports: readonly number[] = [],
  otherPorts: readonly number[] = [],
): KnownProgram {
  return { kind, pattern: new RegExp(`(^|-)(${words})(-|$)`), ports, otherPorts };
}

/**
 * Programs that are often beside a store. They come first, because `redis-exporter` is not Redis.
 */
export const TOOLS: readonly KnownProgram[] = [
  define(
    'monitoring',
    '\\w*exporter|prometheus|grafana|pushgateway|alertmanager|jaeger\\w*|zipkin|otel\\w*|opentelemetry|loki|promtail|telegraf|cadvisor|fluent\\w*|logstash|\\w+beat|datadog|pmm|metrics$|monitoring',
  ),
  define(
    'interface',
    '\\w?ui|webui|dashboards?|console|studio|vision|kibana|cerebro|adminer|\\w*admin$|\\w*insight|commander|express|kafdrop|akhq|control-center|portainer|explorer|jupyter\\w*',
  ),
  define(
    'client',
    'clients?$|cli|ctl|\\w*bench\\w*|ycsb|workload|loadgen|tests?$|tester|tools?$|toolbox|box$|shell$|[a-z]+-backup|producer|consumer|\\w*spark|flink|connect$|schema-registry|ksql\\w*|rest-proxy|toxiproxy|mc|curl|psql|mongosh|cqlsh',
  ),
  define('web-server', 'nginx|traefik|caddy|envoy|httpd'),
];

/** The first match counts, so special programs come before the store that they belong to. */
export const PROGRAMS: readonly KnownProgram[] = [
  define('sentinel', 'sentinels?', [26379]),
  define('proxy', '\\w*bouncer|pgcat|odyssey', [6432, 5432], [9930]),
  define('proxy', 'pgpool\\w*', [5432, 9999], [9898]),
  define('proxy', 'proxysql', [6033], [6032, 6070, 6080]),
  define('proxy', 'maxscale', [4006, 3306], [8989]),
  define('proxy', 'mysql-?router', [6446], [8443]),
  define('proxy', 'haproxy', [], [1936, 8404, 9999]),
  define('gateway', 'mongos', [27017]),
  define('gateway', 'tidb', [4000], [10080]),
  define('gateway', 'vtgate', [15306], [15001]),
  define('gateway', 'graphd', [9669]),
  define('gateway', 'filer', [8888]),
  define('coordinator', 'etcd', [2379], [2380, 2381]),
  define('coordinator', 'pd', [2379], [2380]),
  define('coordinator', 'zookeeper|zoo|zk', [2181], [2888, 3888, 7000, 8080]),
  define('coordinator', 'clickhouse-keeper', [9181, 2181], [9234]),
  define('coordinator', 'consul', [8500], [8300, 8301, 8302, 8502, 8600]),
  define('coordinator', 'configsvr', [27017, 27019]),
  define('coordinator', 'yb-master', [7100], [7000]),
  define('coordinator', 'metad', [9559]),
  define('coordinator', 'ndb-mgmd', [1186]),
  define('server', 'postgres\\w*|patroni|spilo|citus|timescale\\w*|postgis', [5432], [8008]),
  define('server', 'mongo|mongod|mongodb', [27017]),
  define('server', 'mysqld?|mariadb|galera|percona|pxc', [3306], [4444, 4567, 4568, 33060, 33061]),
  define('server', 'redis|valkey|keydb|dragonfly\\w*', [6379], [8001, 16379]),
  define('server', 'cassandra|scylla\\w*', [9042], [7000, 7001, 7199, 9160, 9180, 10000]),
  define('server', 'cockroach\\w*', [26257], [8080]),
  define('server', 'yugabyte\\w*|yb-tserver', [5433, 9042], [7000, 7100, 9000, 9100, 15433]),
  define('server', 'tikv', [20160], [20180]),
  define('server', 'storaged', [9779]),
  define('server', 'kafka|redpanda', [9092], [8081, 8082, 9101, 9644, 9999, 33145]),
  define('server', 'rabbitmq', [5672], [4369, 15671, 15672, 15692, 25672]),
  define('server', 'nats', [4222], [6222, 7422, 8222]),
  define('server', 'elasticsearch|opensearch', [9200], [9300, 9600]),
  define('server', 'clickhouse', [8123, 9000], [9009, 9363]),
  define('server', 'minio', [9000], [9001]),
  define('server', 'qdrant', [6333], [6335]),
  define('server', 'rqlited?', [4001], [4002]),
  define('server', 'vault|openbao', [8200], [8201]),
  define('server', 'foundationdb|fdbserver', [4500]),
  define('server', 'couchdb', [5984], [4369, 9100]),
  define('server', 'arangod|arangodb', [8529]),
  define('server', 'neo-j|memgraph', [7687], [5000, 6000, 7000, 7474]),
  define('server', 'rethinkdb', [28015], [8080, 29015]),
  define('server', 'hazelcast', [5701]),
  define('server', 'aerospike', [3000], [3001, 3002, 3003]),
  define('server', 'bookie|bookkeeper', [3181]),
  define('server', 'solr', [8983]),
];

/** Words that say what a service does, whatever its program. */
export const ROLE_WORDS: readonly KnownProgram[] = [
  define('proxy', '\\w*proxy|router|lb|\\w*balancer'),
  define('gateway', 'gateway'),
  define(
    'coordinator',
    '(keeper|coordinator|controller|config|configs|cfg|meta|metadata|arbiter|witness|agency|monitor)(-?(server|srv|svr))?$',
  ),
];

/** Words for a member that only votes. It serves no clients, wherever it stands. */
export const VOTER: RegExp = /arbiter|witness/;

/** Words for an application. They count only if its image is not that of the store. */
export const APPLICATION: RegExp = /(^|-)(\w*app|application|web|api|frontend|backend|worker)$/;

/** Flags that change what a server does, and its default port. */
export const MODE_FLAGS: readonly KnownProgram[] = [
  define('sentinel', 'sentinel', [26379]),
  define('coordinator', 'configsvr', [27019]),
  define('server', 'shardsvr', [27018]),
];

/** Ports that many programs use for metrics, profiling or SSH. */
export const MANAGEMENT_PORTS: readonly number[] = [22, 2112, 6060, 9090, 9100, 9404];
