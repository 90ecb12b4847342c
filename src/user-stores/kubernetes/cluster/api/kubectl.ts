import { spawn } from 'node:child_process';
import { HarnessError } from '../../../../base/errors.ts';
import { LineSplitter } from '../../../../base/line-splitter.ts';
import { loadExeca } from '../../../../base/subprocess.ts';

const TIMEOUT_MS = 20_000;
const MAX_ERROR_LENGTH = 2000;

/**
 * Runs a command until the input of this shell ends. That happens when the harness ends, even by
 * SIGKILL, which `kubectl port-forward` would otherwise survive.
 */
const UNTIL_INPUT_ENDS = `exec 3<&0
{ read -r _ <&3; kill -KILL 0; } >/dev/null 2>&1 &
exec "$@" </dev/null 3<&-`;

/** Where a store runs. */
export interface Namespace {
  /** A context of the user's kubeconfig. */
  readonly context: string;
  readonly namespace: string;
}

/** A request that kubectl or the API server refused. */
export class KubectlError extends HarnessError {
  /** Such as `NotFound`, `Forbidden` or `Conflict`. Undefined if the server did not answer. */
  readonly reason: string | undefined;

  constructor(message: string, reason?: string) {
    super(message);
    this.reason = reason;
  }
}

/** A kubectl that keeps running. */
export interface KubectlStream {
  /** Resolves with the end of its error output. */
  readonly ended: Promise<string>;
  stop(): void;
}

/** Talks to one namespace. Every command names the context, so the current one never matters. */
export class Kubectl implements Namespace {
  readonly context: string;
  readonly namespace: string;

  constructor({ context, namespace }: Namespace) {
    this.context = context;
    this.namespace = namespace;
  }

  /** The whole command line for these arguments. */
  command(...args: readonly string[]): [string, ...string[]] {
    return ['kubectl', `--context=${this.context}`, `--namespace=${this.namespace}`, ...args];
  }

  /** The API's path of something in the namespace, such as `pods/etcd-0`. */
  path(resource: string, group = 'api/v1'): string {
    return `/${group}/namespaces/${this.namespace}/${resource}`;
  }

  /** @throws KubectlError */
  async request<T>(
    verb: 'get' | 'create' | 'replace' | 'delete',
    path: string,
    body?: object,
  ): Promise<T> {
    const args = [verb, '--raw', path, ...(body === undefined ? [] : ['--filename', '-'])];
    return JSON.parse(await this.run(args, JSON.stringify(body)));
  }

  /** Null if it does not exist. */
  async find<T>(path: string): Promise<T | null> {
    try {
      return await this.request<T>('get', path);
    } catch (error) {
      if (error instanceof KubectlError && error.reason === 'NotFound') return null;
      throw error;
    }
  }

  /** @throws KubectlError */
  async run(args: readonly string[], input = ''): Promise<string> {
    const execa = loadExeca();
    const [file, ...words] = this.command(...args);
    // In its own process group, Ctrl-C in a terminal does not reach it.
    const options = { input, reject: false, timeout: TIMEOUT_MS, detached: true } as const;
    const { code, exitCode, timedOut, stdout, stderr } = await execa(file, words, options);
    if (exitCode === 0) return stdout;
    if (code === 'ENOENT') {
      throw new KubectlError("there is no 'kubectl' command. Install it, and add it to PATH.");
    }
    const problem = timedOut ? `no answer within ${TIMEOUT_MS / 1000} s` : lastLine(stderr);
    const reason = /^Error from server \((\w+)\)/m.exec(stderr)?.[1];
    throw new KubectlError(`kubectl failed in the context ${this.context}: ${problem}`, reason);
  }

  /** Starts a command that does not end by itself. It never outlives this process. */
  follow(args: readonly string[], onLine: (line: string) => void): KubectlStream {
    const shell = ['-c', UNTIL_INPUT_ENDS, 'sh', ...this.command(...args)];
    const child = spawn('sh', shell, { detached: true });
    const lines = new LineSplitter(onLine);
    let errors = '';
    child.stdout.on('data', (bytes: Buffer) => lines.push(bytes));
    child.stderr.on('data', (bytes: Buffer) => {
      errors = `${errors}${bytes}`.slice(-MAX_ERROR_LENGTH);
    });
    child.stdin.on('error', () => {});
    const ended = new Promise<string>((resolve) => {
      child.on('error', ({ message }) => resolve(message));
      child.on('close', () => resolve(errors.trim()));
    });
    return { ended, stop: () => child.stdin.destroy() };
  }
}

/** kubectl prints warnings first. */
export function lastLine(text: string): string {
  return text.trim().split('\n').at(-1) || 'it printed nothing';
}
