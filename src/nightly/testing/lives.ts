/** Generates the life of a virtual store: flaws come and go, and its author runs commands. The generator knows the truth. */
import { Random } from '../../base/random.ts';
import type { BugRow, NightPage } from '../../report/night/night-page-data.ts';
import type { VirtualCluster } from '../../testing/virtual/cluster.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';

const SYMPTOMS = ['loss', 'garbage', 'panic'] as const;
/** The kinds of fault, by the method of a cluster that injects them. */
const TRIGGERS = { crash: 'crash', pause: 'pause', shutDown: 'restart' } as const;
const PANIC = ['panic: nil map', '', 'goroutine 1 [running]:', 'main.apply()', '\t/main.go:1'];
const GARBAGE = 987_654_321;
const CLAIM = {
  name: 'It works',
  faults: [...Object.values(TRIGGERS), 'partition'],
  evidence: { operations: 50, time: '20s', faults: {} },
};
const NIGHTS = 3;
/** A symptom that has shown in one of a hundred runs needs nine days. */
const LONGEST_PROOF = '500h';
const LINK = 'https://example.com/issues/1';

/** A mistake in the store. */
interface Flaw {
  readonly symptom: (typeof SYMPTOMS)[number];
  readonly trigger: string;
  /** How often its trigger causes it. */
  readonly percent: number;
}

/** What has happened on one cluster. */
interface ClusterLife {
  readonly kinds: Set<string>;
  /** The flaws that clients or the log could show. */
  readonly shown: Set<Flaw>;
  /** Those that have spoiled the data. */
  readonly active: Set<Flaw>;
}

/** What happened in a life, and the first thing that splitbrain got wrong in it. */
export interface LifeOutcome {
  readonly story: readonly string[];
  readonly mistake: string | null;
}

/** Plays the life that a seed draws. At its end, all flaws are repaired, so each bug must become `fixed`. */
export async function liveOnce(seed: number): Promise<LifeOutcome> {
  const life = new Life(seed);
  try {
    return { story: life.story, mistake: await life.play() };
  } finally {
    life.store.remove();
  }
}

/** One store, its real flaws, and its author. */
class Life {
  readonly story: string[] = [];
  readonly store: VirtualStore;
  readonly #random: Random;
  #flaws: readonly Flaw[] = [];
  readonly #clusters = new Map<number, ClusterLife>();
  /** For each bug, the symptoms of its examples, the first one first. Each has its flaw, if only one can be meant. */
  readonly #causes = new Map<string, Map<Flaw['symptom'], Flaw | undefined>>();
  #bugs: readonly BugRow[] = [];
  readonly #known: Record<string, string> = {};
  #allowedExits: readonly string[] = [];
  #modes = ['a', 'b'];
  #commits = 0;

  constructor(seed: number) {
    this.#random = new Random(seed);
    const answer: Flaws['answer'] = async ({ f, set }, proceed) => {
      const value = await proceed();
      const { active, shown } = this.#clusters.get(set.config.seed) as ClusterLife;
      const flaw = [...active].find(({ symptom }) => symptom === 'garbage') ?? [...active][0];
      if (f !== 'read' || flaw === undefined || value === null) return value;
      shown.add(flaw);
      if (flaw.symptom === 'loss') return null;
      active.delete(flaw);
      return GARBAGE;
    };
    const onCluster = (cluster: VirtualCluster) => this.#watch(cluster);
    this.store = new VirtualStore({ flaws: { answer }, onCluster, operationMs: 600 }, true);
  }

  async play(): Promise<string | null> {
    this.#addFlaw();
    for (let night = 1; night <= NIGHTS; night++) {
      if (this.#random.chance(60)) this.#addFlaw();
      const mistake = (await this.#runNight(night)) ?? (await this.#react());
      if (mistake !== null) return mistake;
    }
    this.#flaws = [];
    this.#commit('repairs all flaws');
    for (const { name } of this.#bugs) {
      const result = await this.#repeat(name, LONGEST_PROOF);
      if (result !== 'fixed') return `${name} is repaired, but repeat says '${result}'`;
    }
    return null;
  }

  /** The author does some of what authors do after a night. */
  async #react(): Promise<string | null> {
    const random = this.#random;
    const open = this.#bugs.filter(({ state }) => state === 'open');
    for (const { name } of open.filter(() => random.chance(70))) {
      this.#known[name] = LINK;
      this.story.push(`lists ${name}`);
    }
    if (open.some(({ name }) => name.startsWith('panic')) && random.chance(50)) {
      this.#allowedExits = ['nil map'];
      this.story.push('allows the panic');
    }
    if (random.chance(25)) {
      this.#modes = this.#modes.toReversed();
      this.story.push('changes the default of a setting');
    }
    const [repaired] = random.chance(40) ? random.shuffle(this.#flaws) : [];
    this.#flaws = this.#flaws.filter((one) => one !== repaired);
    if (repaired || random.chance(60))
      this.#commit(repaired ? `repairs ${describe(repaired)}` : 'commits something else');
    this.#saveKeys();
    const [bug] = random.chance(60) ? random.shuffle(open) : [];
    if (bug === undefined) return null;
    return (await this.#repeat(bug.name, '2h')) === 'fixed' ? this.#checkFix(bug.name) : null;
  }

  async #runNight(number: number): Promise<string | null> {
    this.#saveKeys();
    const before = new Set(this.#clusters.values());
    const flags = ['--seed', `${1000 * number}`, '--duration', '45s'];
    const { page } = await this.store.night('8m', ...flags);
    this.story.push(`night ${number}: ${page.sentence}`);
    await this.#readBugs();
    const wrongFix = page.bugs.map(({ name, state }) => state === 'fixed' && this.#checkFix(name));
    const tonight = [...this.#clusters.values()].filter((one) => !before.has(one));
    const [hidden] = tonight.flatMap(({ shown, kinds }) =>
      [...shown].filter((flaw) => !this.#isExcused(flaw, kinds)),
    );
    if (page.verdict === 'valid' && hidden)
      return `night ${number} is valid, but has seen ${describe(hidden)}`;
    return wrongFix.find(Boolean) || null;
  }

  /** Whether neither its symptom nor the faults of its run tell a flaw from what the author has accepted. */
  #isExcused(flaw: Flaw, kinds: ReadonlySet<string>): boolean {
    if (flaw.symptom === 'panic' && this.#allowedExits.length > 0) return true;
    const mayHaveCome = (kind: string) => kinds.has(kind) || kind === 'partition';
    return this.#bugs.some(
      ({ name, simplest }) =>
        name in this.#known &&
        this.#causes.get(name)?.keys().next().value === flaw.symptom &&
        (simplest?.faults ?? []).every(mayHaveCome),
    );
  }

  /** These flaws show often, so even the rare false `fixed` that we allow would be a surprise. */
  #checkFix(name: string): string | null {
    const left = this.#flaws.find((one) => this.#causes.get(name)?.get(one.symptom) === one);
    return left ? `${name} is fixed, but the store still has ${describe(left)}` : null;
  }

  async #readBugs(): Promise<void> {
    ({ bugs: this.#bugs } = await this.store.ask<NightPage>('bugs'));
    for (const { name, examples, simplest } of this.#bugs) {
      const causes = this.#causes.get(name) ?? new Map();
      this.#causes.set(name, causes);
      for (const { seed, summary } of examples) {
        const symptom = readSymptom(summary);
        const [only, other] = [...(this.#clusters.get(seed)?.shown ?? [])].filter(
          (one) => one.symptom === symptom && (simplest?.faults.includes(one.trigger) ?? true),
        );
        if (!causes.has(symptom)) causes.set(symptom, other ? undefined : only);
      }
    }
  }

  async #repeat(name: string, budget: string): Promise<string> {
    const { result } = await this.store.ask<{ result: string }>('repeat', name, '--budget', budget);
    this.story.push(`repeat ${name}: ${result}`);
    return result;
  }

  #addFlaw(): void {
    const random = this.#random;
    const flaw = {
      symptom: random.pick(SYMPTOMS),
      trigger: random.pick(Object.values(TRIGGERS)),
      percent: random.pick([100, 100, 50]),
    };
    if (this.#flaws.some((one) => describe(one) === describe(flaw))) return;
    this.#flaws = [...this.#flaws, flaw];
    this.#commit(`adds ${describe(flaw)}, in ${flaw.percent} %`);
  }

  #commit(what: string): void {
    this.store.change({ build: `commit ${++this.#commits}` });
    this.story.push(what);
  }

  #saveKeys(): void {
    const settings = { release: ['1'], mode: this.#modes };
    const allowed = this.#allowedExits.length > 0 && { allowedExits: this.#allowedExits };
    this.store.change({ keys: { settings, claims: [CLAIM], knownBugs: this.#known, ...allowed } });
  }

  /** Lets the faults of a cluster trigger the flaws. */
  #watch(cluster: VirtualCluster): void {
    const { set } = cluster;
    const life: ClusterLife = { kinds: new Set(), shown: new Set(), active: new Set() };
    this.#clusters.set(set.config.seed, life);
    const random = this.#random.fork(`cluster ${set.config.seed} of commit ${this.#commits}`);
    for (const [method, kind] of Object.entries(TRIGGERS)) {
      const inject = Object(cluster)[method].bind(cluster);
      Object(cluster)[method] = (node: number) => {
        life.kinds.add(kind);
        const other = set.replicas.find((one) => one.node !== node && one.isAnswering);
        for (const flaw of this.#flaws) {
          if (flaw.trigger !== kind || !random.chance(flaw.percent)) continue;
          if (flaw.symptom !== 'panic') life.active.add(flaw);
          else if (other !== undefined) {
            life.shown.add(flaw);
            other.exit(2, ...PANIC);
          }
        }
        return inject(node);
      };
    }
  }
}

function readSymptom(summary: string): Flaw['symptom'] {
  if (summary.includes('nil map')) return 'panic';
  return summary.includes(`${GARBAGE}`) ? 'garbage' : 'loss';
}

function describe({ symptom, trigger }: Flaw): string {
  return `a ${symptom} after a ${trigger}`;
}
