import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { randomCases } from '../../../../checker/testing/random-cases.ts';
import { Random } from '../../../base/random.ts';
import { temporaryFolder } from '../../../cli/testing/command.ts';
import { describeServices } from '../../../runtimes/containers/description/describe-services.ts';
import { readWrittenProject } from '../../../runtimes/containers/description/read-written-project.ts';
import { writeGuess } from '../init-system.ts';
import { readDefinition } from '../read-definition.ts';
import { guessNodes } from './guess-nodes.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);
const composeFile = join(path, 'compose.yaml');

describe('init on random projects', () => {
  const { seed, runs, title } = randomCases(1000, 1, 10);
  const NAMES = [
    'n',
    'db',
    'all',
    'servers',
    'zk',
    'keeper',
    'sentinel',
    'router',
    'app',
    'init',
    'primary',
    'standby',
    'ui',
    '7',
  ];
  const IMAGES = ['one', 'two', 'redis', 'etcd', 'haproxy', 'nginx', 'tidb', 'grafana'];

  function drawServices(random: Random): [string, object][] {
    const groups = random
      .shuffle(NAMES)
      .slice(0, 1 + random.int(5))
      .map((stem) => (random.chance(40) ? [stem] : [1, 2, 3].map((i) => `${stem}${i}`)));
    const sometimes = (percent: number, keys: object) => (random.chance(percent) ? keys : {});
    const drawPort = () => random.pick([2379, 6379, 7000, 9090, 16379]);
    return groups.flatMap((names) => {
      const shared = {
        image: random.pick(IMAGES),
        ...sometimes(50, { depends_on: random.pick(groups) }),
        ...sometimes(30, { command: `serve --join ${random.pick(groups)[0]}:${drawPort()}` }),
        ...sometimes(50, { ports: [drawPort(), drawPort()] }),
        ...sometimes(50, { volumes: ['/data'] }),
      };
      return names.map((name): [string, object] => [
        name,
        {
          ...shared,
          ...sometimes(10, { environment: { PORT: drawPort() } }),
          ...sometimes(10, { volumes: [] }),
          ...sometimes(4, { network_mode: 'host' }),
          ...sometimes(4, { scale: 2 }),
          ...sometimes(4, { profiles: ['extra'] }),
        },
      ]);
    });
  }

  function guessFrom(services: readonly [string, object][]) {
    writeFileSync(composeFile, JSON.stringify({ services: Object.fromEntries(services) }));
    const project = readWrittenProject([composeFile]);
    return guessNodes(
      describeServices(project).map((service) => {
        const isActive = project.services[service.name]?.profiles === undefined;
        return { ...service, imagePorts: [], isActive };
      }),
    );
  }

  const sortNames = (_key: string, value: unknown) =>
    Array.isArray(value) && typeof value[0] === 'string' ? value.toSorted() : value;

  test(`accounts for each service, writes a valid file, and ignores the order: ${title}`, () => {
    let withTiers = 0;
    for (let i = seed; i < seed + runs; i++) {
      const random = new Random(i);
      const services = drawServices(random);
      const guess = guessFrom(services);
      const hint = `seed ${i}: ${JSON.stringify(services)}`;
      const listed = [...guess.nodes, ...guess.leftOut.flatMap((group) => group.services)];
      expect(listed.toSorted(), hint).toEqual(services.map(([name]) => name).toSorted());
      const isAsked = guess.questions.some(({ about }) => about === 'no-port');
      if (guess.port === null) expect(isAsked, hint).toBe(true);
      const file = writeGuess(join(path, `${i}`), [composeFile], guess, ['crash']).definitionFile;
      writeFileSync(file, readFileSync(file, 'utf8').replace(/^port: $/m, 'port: 1'));
      expect(() => readDefinition(file), hint).not.toThrow();
      const shuffled = guessFrom(random.shuffle(services));
      expect(JSON.stringify(shuffled, sortNames), hint).toBe(JSON.stringify(guess, sortNames));
      if (Object.values(guess.roles).some(({ clients }) => clients === false)) withTiers++;
    }
    expect(withTiers / runs).toBeGreaterThan(0.25);
  });
});
