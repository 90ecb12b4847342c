import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { packageFolder } from '../../../base/package-folder.ts';
import { importImages, type TestNamespace } from '../../../cli/testing/kubernetes.ts';
import { packContext } from '../../../runtimes/containers/engine/build-context.ts';
import { buildImage } from '../../../runtimes/containers/engine/images.ts';
import type { Pod } from '../cluster/api/resources.ts';

export const AGENT_IMAGE = 'splitbrain-agent:test';
export const PODS: readonly string[] = ['etcd-0', 'etcd-1', 'etcd-2'];

/** The example's StatefulSet, which the tests reach without splitbrain. */
export class Etcd {
  readonly #kubectl: TestNamespace['kubectl'];

  constructor({ kubectl }: TestNamespace) {
    this.#kubectl = kubectl;
  }

  async deploy(): Promise<void> {
    const context = await packContext(join(packageFolder(), 'docker'), ['agent.Dockerfile']);
    await buildImage(AGENT_IMAGE, 'agent.Dockerfile', context, new AbortController().signal);
    const manifest = readFileSync(
      join(packageFolder(), 'examples/etcd-kubernetes/etcd.yaml'),
      'utf8',
    );
    await importImages(AGENT_IMAGE, /image: (\S+)/.exec(manifest)?.[1] ?? '');
    await this.#kubectl(['apply', '--filename', '-'], manifest);
    const rollout = ['rollout', 'status', 'statefulset/etcd', '--timeout', '5m'];
    await this.#kubectl(rollout).catch(() => this.#fail('etcd has not started'));
    await this.waitUntilWhole(300_000);
  }

  /**
   * Ends the connections to pods that a crash has removed. With them, etcd itself can need minutes
   * to recover from a partition: see the README of the example.
   */
  async replacePods(): Promise<void> {
    const listIds = async () => (await this.getPods()).map(({ metadata }) => metadata.uid);
    const old = await listIds();
    // kubectl can wait forever if a new pod takes the name at once.
    await this.#kubectl(['delete', 'pods', ...PODS, '--grace-period=1', '--wait=false']);
    while ((await listIds()).some((id) => old.includes(id))) await sleep(200);
    await this.waitUntilWhole(300_000);
    await this.#kubectl(['wait', '--for=condition=Ready', 'pods', ...PODS, '--timeout', '5m']);
  }

  async getPods(): Promise<readonly Pod[]> {
    return JSON.parse(await this.#kubectl(['get', 'pods', '--output', 'json'])).items;
  }

  /** The answer of each pod; null if it gave none within 2 s. */
  async ask(path: string, body: object): Promise<readonly (Record<string, unknown> | null)[]> {
    const post = async ({ status }: Pod) => {
      const request = {
        method: 'POST',
        body: JSON.stringify(body),
        signal: AbortSignal.timeout(2000),
      };
      const address = status.podIPs?.[0]?.ip;
      if (address === undefined) return null;
      const response = await fetch(`http://${address}:2379/v3/${path}`, request);
      return response.ok ? ((await response.json()) as Record<string, unknown>) : null;
    };
    return await Promise.all((await this.getPods()).map((pod) => post(pod).catch(() => null)));
  }

  /** For each pod, whether it can write, which needs a majority. */
  async canWrite(): Promise<readonly boolean[]> {
    const answers = await this.ask('kv/put', { key: btoa('probe'), value: btoa('1') });
    return answers.map((answer) => answer !== null);
  }

  async waitUntilWhole(limitMs: number): Promise<void> {
    const untilMs = performance.now() + limitMs;
    for (; ; await sleep(500)) {
      const answers = await this.canWrite();
      if (answers.filter(Boolean).length === PODS.length) return;
      if (performance.now() > untilMs) await this.#fail(`etcd is not whole: ${answers}`);
    }
  }

  /** Throws with what the cluster knows about the pods. */
  async #fail(problem: string): Promise<never> {
    const questions = [
      ['get', 'pods,persistentvolumeclaims,events'],
      ['logs', '--selector=app=etcd', '--container=etcd', '--prefix', '--tail=25'],
    ];
    const answers = await Promise.all(questions.map((args) => this.#kubectl(args).catch(String)));
    throw new Error([problem, ...answers].join('\n'));
  }
}
