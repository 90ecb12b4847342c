import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { skipsLoudly } from '../../../base/testing/skip.ts';
import { COMPOSE_KEYS } from './compose-keys.ts';

/** The names of the keys in the Compose specification, as of compose-go 2.18. */
const SPECIFIED = {
  project: `configs include jobs models name networks secrets services version volumes`,
  service: `annotations attach blkio_config build cap_add cap_drop cgroup cgroup_parent command
    configs container_name cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period
    cpu_rt_runtime cpu_shares cpus cpuset credential_spec depends_on deploy develop
    device_cgroup_rules devices dns dns_opt dns_search domainname entrypoint env_file
    environment expose extends external_links extra_hosts gpus group_add healthcheck
    hostname image init ipc isolation label_file labels links logging mac_address
    mem_limit mem_reservation mem_swappiness memswap_limit models network_mode networks
    oom_kill_disable oom_score_adj pid pids_limit platform ports post_start pre_start
    pre_stop privileged profiles provider pull_policy pull_refresh_after read_only
    restart runtime scale secrets security_opt shm_size stdin_open stop_grace_period
    stop_signal storage_opt sysctls tmpfs tty ulimits umask use_api_socket user
    userns_mode uts volumes volumes_from working_dir`,
  network: `attachable driver driver_opts enable_ipv4 enable_ipv6 external internal ipam labels name`,
  attachment: `aliases driver_opts gw_priority interface_name ipv4_address ipv6_address link_local_ips
    mac_address priority use_service_name_alias`,
  volume: `driver driver_opts external labels name`,
};

/** `compose-spec.json` of a later version, or the one in Debian's docker-compose. */
const SCHEMA =
  process.env.SPLITBRAIN_COMPOSE_SCHEMA ??
  '/usr/lib/python3/dist-packages/compose/config/compose_spec.json';

interface Schema {
  readonly properties?: object;
  readonly allOf?: readonly Schema[];
  readonly $ref?: string;
}

const SECTIONS = Object.keys(SPECIFIED) as (keyof typeof SPECIFIED)[];

test.each(SECTIONS)('each key of a %s is kept, translated or refused', (section) => {
  expect(Object.keys(COMPOSE_KEYS[section]).sort()).toEqual(SPECIFIED[section].split(/\s+/));
});

const lacksSchema = skipsLoudly(
  'the keys in the schema of a compose tool',
  !existsSync(SCHEMA) && 'set SPLITBRAIN_COMPOSE_SCHEMA to a compose-spec.json',
);

test.skipIf(lacksSchema)('so is each key in the schema of a compose tool', () => {
  const root = JSON.parse(readFileSync(SCHEMA, 'utf8'));
  const definitions: Record<string, Schema> = root.$defs ?? root.definitions;
  const listKeys = ({ properties = {}, allOf = [], $ref }: Schema = {}): string[] => [
    ...Object.keys(properties),
    ...allOf.flatMap(listKeys),
    ...($ref === undefined ? [] : listKeys(definitions[$ref.split('/').at(-1) ?? ''])),
  ];
  for (const section of ['project', 'service', 'network', 'volume'] as const) {
    const keys = listKeys(section === 'project' ? root : definitions[section]);
    expect(keys.length).toBeGreaterThan(3);
    expect(keys.filter((key) => !(key in COMPOSE_KEYS[section]))).toEqual([]);
  }
});
