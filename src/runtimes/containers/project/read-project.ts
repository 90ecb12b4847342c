import { parse } from 'yaml';
import { z } from 'zod';
import { HarnessError, messageOf, UsageError } from '../../../base/errors.ts';
import { type ComposeTool, isOldTool } from '../engine/compose-tool.ts';
import { tryCommand } from '../engine/docker-cli.ts';
import type { Hooks } from '../engine/hooks.ts';

/**
 * A compose file after variables, `extends` and `env_file` were resolved. All paths are absolute.
 * Only keys that splitbrain reads or changes have types. `compose-keys.ts` has all of them.
 */
export interface Project {
  readonly [key: string]: unknown;
  readonly version?: string | undefined;
  readonly services: Readonly<Record<string, Service>>;
  readonly volumes: Readonly<Record<string, Volume | null>>;
  readonly networks: Readonly<Record<string, Network | null>>;
}

/** A network of a compose file. */
interface Network {
  readonly [key: string]: unknown;
  readonly driver?: string | undefined;
  readonly internal?: boolean | undefined;
  readonly ipam?: { readonly config?: readonly Subnet[] | undefined } | undefined;
}

/** A range of addresses of a network. */
interface Subnet {
  readonly subnet?: string | undefined;
  readonly gateway?: string | undefined;
}

/** A service of a compose file. Only the keys that we read are named. */
export interface Service extends Hooks {
  readonly [key: string]: unknown;
  readonly image?: string | undefined;
  /** For an image of this operating system and processor, such as `linux/arm64`. */
  readonly platform?: string | undefined;
  readonly build?: Readonly<Record<string, unknown>> | undefined;
  readonly entrypoint?: ServiceCommand | null | undefined;
  readonly command?: ServiceCommand | null | undefined;
  readonly container_name?: string | undefined;
  readonly hostname?: string | undefined;
  readonly network_mode?: string | undefined;
  readonly networks?: readonly string[] | Readonly<Record<string, Attachment | null>> | undefined;
  readonly volumes?: readonly Mount[] | undefined;
  readonly environment?: Readonly<Record<string, unknown>> | undefined;
  readonly ports?: readonly PortMapping[] | undefined;
  readonly links?: readonly string[] | undefined;
  readonly depends_on?: Readonly<Record<string, unknown>> | undefined;
  readonly restart?: string | undefined;
  readonly scale?: number | undefined;
  readonly deploy?: Deploy | undefined;
  readonly devices?: readonly Device[] | undefined;
  readonly device_cgroup_rules?: readonly string[] | undefined;
}

/** The compose tool splits a string into words. */
export type ServiceCommand = string | readonly string[];

/** The `deploy` section of a service. */
export interface Deploy {
  readonly [key: string]: unknown;
  readonly replicas?: number | undefined;
  readonly restart_policy?:
    | { readonly condition?: string | undefined; readonly max_attempts?: number | undefined }
    | undefined;
}

/**
 * The old compose tool writes a string, such as `/dev/fuse:/dev/fuse:rwm`, and the new one an
 * object.
 */
export type Device =
  | string
  | {
      readonly source: string;
      readonly target?: string | undefined;
      readonly permissions?: string | undefined;
    };

/** The old compose tool may write a string, such as `127.0.0.1:80:8080/tcp`. */
export type PortMapping =
  | string
  | number
  | {
      readonly host_ip?: string | undefined;
      readonly published?: string | number | undefined;
      readonly target?: string | number | undefined;
      readonly protocol?: string | undefined;
    };

/** How a service is attached to a network. */
export interface Attachment {
  readonly aliases?: readonly string[] | undefined;
  readonly ipv4_address?: string | undefined;
}

/** The old compose tool writes a string, such as `data:/data:ro`, and the new one an object. */
export type Mount =
  | string
  | {
      readonly type: string;
      readonly source?: string | undefined;
      readonly target?: string | undefined;
      readonly read_only?: boolean | undefined;
      readonly volume?: { readonly nocopy?: boolean | undefined } | undefined;
      readonly bind?:
        | { readonly recursive?: string | undefined; readonly selinux?: unknown }
        | undefined;
    };

/** A named volume of a compose file. */
export interface Volume {
  readonly [key: string]: unknown;
  readonly driver?: string | undefined;
  readonly driver_opts?: Readonly<Record<string, string | number>> | undefined;
}

const attachment = z.looseObject({
  aliases: z.array(z.string()).optional(),
  ipv4_address: z.string().optional(),
});

const mount = z.looseObject({
  type: z.string(),
  source: z.string().optional(),
  read_only: z.boolean().optional(),
  bind: z.looseObject({ recursive: z.string().optional() }).optional(),
});

const device = z.looseObject({
  source: z.string(),
  target: z.string().optional(),
  permissions: z.string().optional(),
});

const portRange = z.union([z.string(), z.number()]);
const portMapping = z.looseObject({
  host_ip: z.string().optional(),
  published: portRange.optional(),
  target: portRange.optional(),
  protocol: z.string().optional(),
});

const deploy = z.looseObject({
  replicas: z.number().optional(),
  restart_policy: z
    .looseObject({ condition: z.string().optional(), max_attempts: z.number().optional() })
    .optional(),
});

const command = z.union([z.string(), z.array(z.string())]).nullish();

const hooks = z
  .array(
    z.looseObject({
      command: z.array(z.string()),
      user: z.string().optional(),
      privileged: z.boolean().optional(),
      working_dir: z.string().optional(),
      environment: z.record(z.string(), z.string().nullable()).optional(),
    }),
  )
  .optional();

/** The old compose tool may write a list of names. */
const dependencies = z.preprocess(
  (needs) =>
    Array.isArray(needs)
      ? Object.fromEntries(needs.map((name) => [name, { condition: 'service_started' }]))
      : needs,
  z.record(z.string(), z.unknown()).optional(),
);

const subnet = z.looseObject({ subnet: z.string().optional(), gateway: z.string().optional() });
const network = z.looseObject({
  driver: z.string().optional(),
  internal: z.boolean().optional(),
  ipam: z.looseObject({ config: z.array(subnet).optional() }).optional(),
});

const service = z.looseObject({
  post_start: hooks,
  pre_stop: hooks,
  depends_on: dependencies.optional(),
  image: z.string().optional(),
  platform: z.string().optional(),
  build: z.looseObject({}).optional(),
  entrypoint: command,
  command,
  container_name: z.string().optional(),
  hostname: z.string().optional(),
  network_mode: z.string().optional(),
  networks: z.union([z.array(z.string()), z.record(z.string(), attachment.nullable())]).optional(),
  volumes: z.array(z.union([z.string(), mount])).optional(),
  environment: z.record(z.string(), z.unknown()).optional(),
  ports: z.array(z.union([portRange, portMapping])).optional(),
  links: z.array(z.string()).optional(),
  restart: z.string().optional(),
  scale: z.number().optional(),
  deploy: deploy.optional(),
  devices: z.array(z.union([z.string(), device])).optional(),
  device_cgroup_rules: z.array(z.string()).optional(),
});

const volume = z.looseObject({
  driver: z.string().optional(),
  driver_opts: z.record(z.string(), z.union([z.string(), z.number()])).optional(),
});

const project: z.ZodType<Project> = z.looseObject({
  version: z.string().optional(),
  services: z.record(z.string(), service),
  volumes: z.record(z.string(), volume.nullable()).default({}),
  networks: z.record(z.string(), network.nullable()).default({}),
});

/**
 * Reads and merges the user's files with the compose tool. Nothing is started or changed.
 *
 * @param environment variables that the file can use
 * @throws UsageError if the tool refuses the file
 */
export async function readProject(
  tool: ComposeTool,
  files: readonly string[],
  environment: Readonly<Record<string, string>>,
): Promise<Project> {
  const isOld = isOldTool(tool);
  const file = files.join(' with ');
  const format = isOld ? [] : ['--format', 'json'];
  const args = [...tool.args, ...files.flatMap((path) => ['--file', path]), 'config', ...format];
  const { ok, stdout, stderr } = await tryCommand(tool.file, args, { environment });
  if (!ok) {
    const problem = stderr.trim().replaceAll(/\s*\n\s*/g, '; ');
    throw new UsageError(`${file} is not a valid compose file: ${problem}`);
  }
  try {
    // JSON is YAML too. The old tool writes YAML 1.1, which reads some plain words differently.
    return project.parse(parse(stdout, isOld ? { version: '1.1' } : {}));
  } catch (error) {
    throw new HarnessError(
      `cannot read the output of '${tool.file}' for ${file}: ${messageOf(error)}`,
    );
  }
}

/**
 * When Docker restarts a service, in the format of `restart`. As in compose,
 * `deploy.restart_policy` wins. What a killed run leaves does not start with the engine, because it
 * needs its holder.
 */
export function restartPolicy({ restart = 'no', deploy }: Service): string {
  const policy = deploy?.restart_policy;
  const condition = policy === undefined ? restart : (policy.condition ?? 'no');
  if (condition === 'no' || condition === 'none') return 'no';
  if (!condition.startsWith('on-failure')) return 'unless-stopped';
  return policy?.max_attempts === undefined ? condition : `on-failure:${policy.max_attempts}`;
}

export function countReplicas({ deploy, scale }: Service): number {
  return deploy?.replicas ?? scale ?? 1;
}

/** The networks that a service is in, by name. */
export function attachments({
  networks = {},
}: Service): readonly (readonly [string, Attachment])[] {
  if (Array.isArray(networks)) return networks.map((name) => [name, {}]);
  return Object.entries(networks).map(([name, attachment]) => [name, attachment ?? {}]);
}
