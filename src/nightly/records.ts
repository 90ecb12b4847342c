import type { Doubt } from '../base/blame.ts';
import type { ProcessIdentity } from '../base/process-identity.ts';
import type { PointCounts } from '../contract/crash-points.ts';
import type {
  ListedBug,
  NightTotals,
  ShownBugState,
  ShownClaimState,
} from '../contract/night-terms.ts';
import type { NodeActivity } from '../contract/node-activity.ts';
import type { CasesByRule } from '../contract/rule-cases.ts';
import type { SituationCounts } from '../contract/situations.ts';
import type { RuntimeName, Settings } from '../contract/system.ts';
import type { ChainOrders, TourOrders, Tried } from '../contract/tried.ts';
import type { ChainResult } from '../nemesis/chains/chain-record.ts';
import type { ByKind, FaultKind } from '../nemesis/fault-record.ts';
import type { Coverage, Needs } from '../run/findings/coverage.ts';
import type { RecoveryProblem } from '../run/findings/finding.ts';
import type { Incident } from '../run/findings/incidents.ts';
import type { LogWarning } from '../run/findings/log-warnings.ts';
import type { DoubtedSymptom, FoundSymptom, Symptom } from '../run/findings/symptom.ts';
import type { Verdict } from '../run/records/results.ts';
import type { RetiredCounts } from './migration/retired-counts.ts';
import type { Shard } from './shards/shard.ts';

/**
 * Increase this whenever a night or its ledger gains a field that affects a verdict. Older versions
 * then leave such nights alone, instead of dropping that field.
 */
export const NIGHT_FORMAT = 5;

/**
 * `results/night-<time>/night.json`: one line with everything that a night knows, replaced after
 * each run. Its size does not depend on the number of runs.
 * @internal
 */
export interface NightRecord {
  readonly format: number;
  /** Counts the nights in a results folder. Unlike the date, it never goes back. */
  readonly number: number;
  /** The name of the store. */
  readonly system: string;
  /**
   * Its `splitbrain.yaml`, relative to the night's folder; null for the bundled store. Without it,
   * the store is known by its name.
   */
  readonly definition?: string | null;
  /** The command that starts a node, if the store was named with `--node`. */
  readonly node?: string | undefined;
  /** The folder in which that command ran, relative to the night's folder. */
  readonly nodeFolder?: string | undefined;
  /** A hash of the store's code that depends on no name or path. Missing for the bundled store. */
  readonly fingerprint?: string | undefined;
  /** The version of the store under test: a hash of its code, or the digest of its images. */
  readonly version: string;
  /** Like `version`, but without the settings of the checker. */
  readonly code?: string | undefined;
  /** The default (first) value of each of the store's settings. Missing if it has no settings. */
  readonly defaults?: Settings | undefined;
  /** The commit of the repository that has the claims; null if there is none. */
  readonly commit: string | null;
  /** The path from the root of that repository to the folder in which the night was started. */
  readonly startedIn?: string;
  /** ISO 8601. */
  readonly startedAt: string;
  /** Null if the night is not over. */
  readonly endedAt: string | null;
  readonly verdict: Verdict;
  /** The verdict in one sentence. */
  readonly sentence: string;
  /** `sentence` without the verdict. */
  readonly summary: string;
  readonly budgetMs: number;
  /** Real time since the start, without interruptions. */
  readonly spentMs: number;
  /** The part of `spentMs` in which runs were in progress. With two cores, each counts half. */
  readonly busyMs: number;
  /** Only the same command continues an unfinished night. */
  readonly command: string;
  /** The name of the claim that `--claim` has chosen. Missing if the night tests all. */
  readonly onlyClaim?: string | undefined;
  /** The last process that worked on the night. */
  readonly harness: ProcessIdentity;
  /** Missing if the night ran on one machine, or if its shards were merged. */
  readonly shard?: Shard;
  /** If it was merged: when each of its shards started. */
  readonly parts?: readonly string[];
  /** If it was merged: the seeds of its shards. */
  readonly seedRanges?: readonly SeedRange[];
  /**
   * What its runs have covered, and what it could not use, such as containers or a kind of fault.
   */
  readonly coverage?: Coverage | undefined;
  /** The kinds of fault that its seeds draw from. */
  readonly kinds?: readonly FaultKind[];
  /** The kinds of fault that the store supports in any of the night's runtimes. */
  readonly supportedKinds?: readonly FaultKind[];
  readonly firstSeed: number;
  /** How many seeds were assigned to runs of claims. */
  readonly seeds: number;
  /** How many seeds were assigned to runs for bugs, which use a separate series. */
  readonly bugSeeds: number;
  /** Runs that were in progress when this was written. A killed night repeats them. */
  readonly running: readonly Job[];
  readonly tallies: readonly Tally[];
  /** The counts of runs with fresh seeds. The runs that showed a bug are in `failures.jsonl`. */
  readonly counts: readonly RunCount[];
  /** The minimum number of lines in `failures.jsonl`, unless it is damaged. Default: 0 */
  readonly failureLines?: number;
  readonly studies: readonly Study[];
  /** The runs with an incident, by its kind. Missing if there was none. */
  readonly incidents?: readonly RunGroup[];
  /** The severe lines in the logs of its runs. Missing if there was none. */
  readonly logged?: readonly LogWarning[];
  /** Why the night had to end early; null if it did not. Missing at the beginning. */
  readonly failure?: string | null;
  /** The claims as its page showed them when it ended. Missing at the beginning. */
  readonly claims?: readonly RecordedClaim[];
  /** As on its page. Missing at the beginning, like `totals`. */
  readonly headline?: string;
  readonly totals?: NightTotals | undefined;
  /** The states of the bugs that are not fixed, by name. */
  readonly bugs?: Readonly<Record<string, ShownBugState>>;
  /** The bugs as `splitbrain bugs` lists them, also after a later `repeat`. For `serve`. */
  readonly listedBugs?: readonly ListedBug[];
  /** The same for `splitbrain claims`. */
  readonly listedClaims?: readonly RecordedClaim[];
  /** The verdict on the night's page, if `repeat` or `shrink` has rewritten it. For `serve`. */
  readonly revised?: Pick<NightRecord, 'verdict' | 'sentence' | 'summary' | 'headline'> | undefined;
  readonly known?: KnownAtStart;
  /** What `repeat` and `shrink` have found since the night ended. */
  readonly repeats?: readonly RepeatLine[];
  /**
   * What the earlier nights of the store have counted. Only the latest night has a ledger, along
   * with any nights that overlapped with it.
   */
  readonly ledger?: Ledger | undefined;
  /** The ledger of the second latest night, kept in case the latest night's record is damaged. */
  readonly spareLedger?: Ledger | undefined;
}

/** The row of a claim on a night's page. Only `serve` reads its other fields. @internal */
export interface RecordedClaim {
  readonly name: string;
  readonly state: ShownClaimState;
  readonly isViolationExpected: boolean;
  /** The names of its bugs that are not fixed. */
  readonly bugs?: readonly string[];
}

/** A night as it is on the disk. @internal */
export interface StoredNight {
  readonly folder: string;
  readonly night: NightRecord;
  readonly failures: readonly FailureLine[];
  /** What `splitbrain repeat` has measured while this was the last night. */
  readonly repeats: readonly RepeatLine[];
  /** Set if a file is damaged. The other fields then have what could be recovered. */
  readonly damage?: RecordDamage | undefined;
}

/** A file of a night that cannot be read whole. @internal */
export interface RecordDamage {
  /** Its name in the night's folder. */
  readonly file: string;
  /** Whether the file's contents were recovered from other records. */
  readonly isRecovered: boolean;
}

/** Something that the nights knew, and that no record has any more. @internal */
export interface LostKnowledge {
  /**
   * The damaged file, beginning with the folder of its night. Missing if nights were deleted, and
   * the ledger with them.
   */
  readonly file?: string | undefined;
  /** The open bugs of which only the name is left. */
  readonly bugs: readonly string[];
}

/**
 * What `splitbrain.yaml` and Git said about the bugs when a night began. This decides which bug a
 * failure belongs to.
 */
export interface KnownAtStart {
  /** The names in `knownBugs`. */
  readonly listed: readonly string[];
  readonly fixed: readonly string[];
  /** Set by `quorum: other`, which settles the doubts that are about the store's quorum. */
  readonly mayNeedEachPeer?: true;
  /** The bugs of other branches. Missing if there are none. */
  readonly elsewhere?: readonly string[] | undefined;
  /** With `--claim`: the ids of the bugs and doubts that this claim does not have. */
  readonly skipped?: readonly number[] | undefined;
  /** The quiet nights of each bug that has had any. */
  readonly quiet: Readonly<Record<string, number>>;
}

/** What was tested. */
export type Version = Pick<NightRecord, 'version' | 'code' | 'defaults' | 'commit'>;

export function pickVersion({
  version,
  code,
  defaults,
  commit = null,
}: Pick<Version, 'version'> & Partial<Version>): Version {
  return { version, code, ...(defaults && { defaults }), commit };
}

/** Whether two versions differ at most in the settings of the checker. */
export function isSameStore(a: Omit<Version, 'commit'>, b: Omit<Version, 'commit'>): boolean {
  return a.version === b.version || (a.code !== undefined && a.code === b.code);
}

/** The first seed, and the one after the last. */
export type SeedRange = readonly [from: number, to: number];

/**
 * What the nights of a store have counted. It stores no states, because they are derived from the
 * counts and from Git.
 * @internal
 */
export interface Ledger {
  /** The number of the last night in the ledger. */
  readonly number: number;
  /** Oldest first. */
  readonly nights: readonly NightEntry[];
  /** The runs with fresh seeds, by version. */
  readonly counts: Readonly<Record<string, readonly RunCount[]>>;
  /** Oldest first. */
  readonly bugs: readonly Bug[];
  readonly evidence: readonly ClaimEvidence[];
  readonly errors: readonly RunError[];
  /**
   * The stalls that are neither confirmed nor dismissed. Each has the name that it would have as a
   * bug.
   */
  readonly doubts: readonly Bug[];
  /** By claim: the optional functions of the client that its runs have ever used. */
  readonly tested?: Readonly<Record<string, readonly string[]>>;
  /** By claim: what its chains have tried on any version. */
  readonly tried?: Readonly<Record<string, Tried>>;
  /** The seeds that runs of claims have used. */
  readonly seeds: readonly SeedRange[];
  /** What the last night that tested each claim has said about it. */
  readonly claims?: Readonly<Record<string, ShownClaimState>> | undefined;
}

/** A night in the ledger. */
export interface NightEntry
  extends Version,
    Pick<NightRecord, 'format' | 'startedAt' | 'verdict' | 'parts' | 'onlyClaim'>,
    Pick<Tally, 'operations' | 'timeMs' | 'withoutServiceMs'> {
  /** The name of the night's folder. */
  readonly name: string;
  readonly runs: number;
  /** The state of each claim after the night, if the night recorded it. */
  readonly claims?: Readonly<Record<string, ShownClaimState>> | undefined;
  /** By claim: how many runs it took until the first violation. */
  readonly foundAfter: Readonly<Record<string, number>>;
  /** The folders of the valid runs that it has kept. */
  readonly validRuns: readonly string[];
  /** How many runs showed each bug, by its id. */
  readonly failed: Readonly<Record<number, number>>;
  /**
   * The bugs that the night could have shown but did not, by id. Each has the number of passing
   * runs that met each of its needs.
   */
  readonly quiet?: Readonly<Record<number, Readonly<Record<string, number>>>> | undefined;
  /** The ids of the bugs that the night reported as not fixed; null if it did not finish. */
  readonly pending: readonly number[] | null;
  /**
   * The ids of the bugs that belonged to other branches. The night's passing runs do not count
   * towards verifying their fixes.
   */
  readonly elsewhere?: readonly number[] | undefined;
  /** With `--claim`: the ids of the bugs that the night did not test. */
  readonly skipped?: readonly number[] | undefined;
  /** Set if the ledger lacks something that was known after this night. */
  readonly lost?: LostKnowledge | undefined;
  /** The versions that `repeat` tested after the night. */
  readonly repeats: readonly Version[];
}

/**
 * The flags that decide which failures a bug matches. The ledger does not store them, because they
 * are derived from the `known` field of the night that is being entered.
 * @internal
 */
interface BugStanding {
  /** Whether `knownBugs` lists it. */
  readonly isListed?: boolean;
  /** Whether the bug was replaced, or was fixed when the night began and has not occurred since. */
  readonly isOver?: boolean;
}

/** The failures of a store that count as one defect, across all its claims and nights. */
export interface Bug extends BugStanding {
  readonly id: number;
  /** Such as `stale-read`. It follows from the first symptom, and never changes. */
  readonly name: string;
  /** The names that the bug would have if another of its symptoms had come first. */
  readonly aliases: readonly string[];
  /** Empty as long as only the key of its finding is known. */
  readonly symptoms: readonly Symptom[];
  readonly group?: NonNullable<FoundSymptom['group']>;
  /** The names of the symptoms that left data wrong at the end of a run. Missing if none did. */
  readonly lastingNames?: readonly string[];
  /** The names of all its symptoms that are wrong answers. */
  readonly answerNames?: readonly string[];
  /** The kinds of its symptoms that a scenario has shown. @internal */
  readonly inScenarios?: readonly string[] | undefined;
  /** The reason why the store may not be to blame. Set only for a doubt. */
  readonly doubt?: Doubt;
  /** The claim and the key of its first finding. */
  readonly claim: string;
  readonly what: string;
  readonly firstOn: Omit<Version, 'commit'>;
  /** The versions on which it has shown, oldest first. */
  readonly showedOn: readonly string[];
  /**
   * Set if the versions in `showedOn` cannot be compared with later ones. The next version that a
   * night tests then counts as having the bug.
   * @internal
   */
  readonly awaitsVersion?: true;
  /**
   * The start of the night in which the bug first appeared or returned, and of the last night that
   * saw it; ISO 8601.
   */
  readonly since: string;
  readonly lastSeen: string;
  /** The kinds of fault that all its failures had. Missing if none has recorded them. */
  readonly faults?: readonly FaultKind[] | undefined;
  /**
   * Like `faults`, but only for the failures that followed none of the bug's triggers.
   * @internal
   */
  readonly strayFaults?: readonly FaultKind[] | undefined;
  /** Its failures with the fewest kinds of fault. Its scenarios must explain each. @internal */
  readonly failedRuns?: readonly FailedRun[] | undefined;
  /** The other features that all its failures had. */
  readonly uses?: Needs | undefined;
  /**
   * The last few cells in which the bug occurred. Random runs would rarely hit them again, so the
   * runs that verify a fix begin with them.
   * @internal
   */
  readonly cells?: readonly string[] | undefined;
  /**
   * Whether `allowedExits` covered all the bug's runs on the last version where a night saw it.
   * @internal
   */
  readonly isAllowed?: true | undefined;
  /** The last version on which the bug made a run of a night fail. @internal */
  readonly unallowedOn?: string;
  /**
   * Set if it has come back while it was listed. Its symptom then belongs to a new bug.
   * @internal
   */
  readonly isReplaced?: true | undefined;
  /** The name of the folder of the last night in which it came back. @internal */
  readonly returnedIn?: string;
  /** Whether it has come back after a quiet night, while it was listed. @internal */
  readonly wasAway?: boolean;
  /**
   * The versions on which the bug was verified as fixed by scenarios or rules that are now gone.
   * @internal
   */
  readonly fixedOn?: readonly string[];
  /** The name of the listed bug that has the same symptom. @internal */
  readonly resembles?: string;
  /**
   * Set if the bug was named after transient wrong answers, and has since left data wrong.
   * @internal
   */
  readonly hasGotWorse?: true;
  /** The shortest run length that is known to show the bug. */
  readonly minDurationMs?: number | undefined;
  /** The claims whose random runs have shown it, and its scenarios, oldest first. */
  readonly reproducers: readonly Reproducer[];
  /**
   * Its failures with fresh seeds, and the runs of `repeat`. The runs of nights are in `counts`.
   */
  readonly samples: readonly Sample[];
  /** A few runs of the last night that found it. Never empty. */
  readonly examples: readonly Example[];
  /** The last version on which one of its runs was studied. */
  readonly studiedOn?: string | undefined;
  /** Whether its last search has found no scenario. @internal */
  readonly hasResisted?: boolean | undefined;
  /** The result of the bug's last search. The path in `run` begins with a night's folder. */
  readonly simplest?: Study['simplest'] | undefined;
}

/** A failed run that a bug remembers. */
export interface Example extends Omit<FailureLine, 'facts' | 'doubted'> {
  /** The name of the folder of its night. */
  readonly night: string;
  /** How many nights have tried to shrink it. Default: 0 */
  readonly searches?: number;
}

/** The kinds of fault before one failure of a bug, and where a search finds its run. @internal */
export interface FailedRun extends Pick<FailureFacts, 'faults'> {
  /** As in `FailureLine`. */
  readonly scenario?: string | undefined;
  /** Missing if `repeat` has made the run. */
  readonly example?: ShrinkableRun | undefined;
}

/** The fields of an example that a search needs. */
export type ShrinkableRun = Pick<
  Example,
  | 'claim'
  | 'conditions'
  | 'cluster'
  | 'seed'
  | 'durationMs'
  | 'speed'
  | 'scenario'
  | 'played'
  | 'night'
  | 'run'
  | 'searches'
>;

/** A mutable bug, used while a night is added to the ledger. */
export type OpenBug = { -readonly [Field in keyof Bug]: Bug[Field] };

/** The runs of one reproducer on one version of the store. */
export interface Sample extends Omit<RunCount, 'without'> {
  readonly version: string;
  /** The features that some valid runs lacked, which excludes those runs from `passed`. */
  readonly lacked?: readonly string[];
  /** How many showed the bug. */
  readonly failed: number;
}

/** What the runs of one claim on one version add up to. */
export interface ClaimEvidence {
  readonly version: string;
  /** The paths of the tally's examples begin with the folder of their night. */
  readonly tally: Tally;
  /**
   * What the claim's last night left unresolved: a rule that seemed broken, or a function that no
   * longer works.
   */
  readonly doubt?: string | undefined;
}

/** The runs of one claim that ended with the same error. */
export interface RunError {
  /** `flaky`: a seed passed when it was repeated. `not tried`: it is from the night before. */
  readonly status: 'certain' | 'flaky' | 'not tried';
  /** The start of the night in which it appeared; ISO 8601. */
  readonly since: string;
  /** The name of the folder of the night that has its runs. */
  readonly night: string;
  /** One line for each of the first few seeds, and one line that has a report. */
  readonly lines: readonly [FailureLine, ...FailureLine[]];
  readonly seeds: number;
  /** `failed` of the `runs` with these seeds ended with an error. */
  readonly failed: number;
  readonly runs: number;
}

/** One run of a night, before it starts. */
export interface Job {
  /** The name of its claim. */
  readonly claim: string;
  readonly cluster: RuntimeName;
  readonly seed: number;
  /** In the time of the cluster. A seed that failed is run again with the same length. */
  readonly durationMs: number;
  /** `study` shrinks a failed run. `bug` runs a bug's scenario or claim with a fresh seed. */
  readonly why: 'failed before' | 'study' | 'bug' | 'expected violation' | 'evidence' | 'new seed';
  /** The clock speed of a usual run. Default: the reproducer's speed, or else the store's. */
  readonly speed?: number | undefined;
  /** For a study: the name of its bug. */
  readonly bug?: string;
  /** For a study: the folder of the night that has kept its run. Default: tonight's */
  readonly night?: string;
  /** Missing for a usual run of the claim. */
  readonly reproducer?: Reproducer | undefined;
  /** Set if the night, rather than the seed alone, chooses the run's chains. @internal */
  readonly chains?: Pick<ChainOrders, 'faults' | 'cells' | 'lane' | 'avoids'> | undefined;
  /**
   * Set if the run plays part of the tour. It then ends when it has played that part, or at
   * `limitMs`, and `durationMs` is the length of the usual runs that it is counted with.
   * @internal
   */
  readonly tour?: TourOrders & { readonly limitMs: number };
  /** For the replay of such a run: the `played` field of its result. @internal */
  readonly played?: unknown;
}

/** A planned run. A new run has no seed or length yet. */
export type NextJob = Pick<Job, 'claim' | 'cluster' | 'why'> &
  Partial<Job> & {
    /** How many faults of each kind it should have. */
    readonly wanted?: ByKind<number>;
    /** The kinds of fault that it must not leave out. */
    readonly needed?: readonly FaultKind[];
  };

/** The id of the scenario that a job runs; undefined for a usual run of its claim. */
export function findScenarioId({ reproducer }: Pick<Job, 'reproducer'>): string | undefined {
  return reproducer?.file === undefined ? undefined : reproducer.id;
}

/** A key that identifies a run, given its job, failure line or study. */
export function seedKey(
  run: Pick<FailureLine, 'claim' | 'cluster' | 'seed' | 'scenario'> & Pick<Job, 'reproducer'>,
): string {
  return `${run.cluster} ${run.seed} ${run.scenario ?? findScenarioId(run) ?? '-'} ${run.claim}`;
}

/**
 * A way to make runs that may show a bug, one for each seed: the usual runs of a claim, or a
 * scenario that has failed.
 * @internal
 */
export interface Reproducer
  extends Pick<
    FailureLine,
    'claim' | 'conditions' | 'cluster' | 'durationMs' | 'usualMs' | 'speed'
  > {
  /** A hash of all that decides its runs. */
  readonly id: string;
  /** `borrowed`: the scenario of another bug. `own`: one that the user has given to `repeat`. */
  readonly source: 'claim' | 'original' | 'simplest' | 'borrowed' | 'own';
  /** The contents of a scenario file. Missing for a claim. */
  readonly file?: unknown;
  /** The kinds of fault of a shrunk scenario. Missing in the simulator. */
  readonly trigger?: readonly FaultKind[] | undefined;
  /** The kinds of fault of a scenario without a trigger, if they are known. */
  readonly faults?: readonly FaultKind[] | undefined;
  /** A run passes only if at least this many of its rounds took effect. Default: 0 */
  readonly minRounds?: number;
}

/** The runs of one reproducer with fresh seeds. @internal */
export interface RunCount {
  /** The id of the reproducer. */
  readonly reproducer: string;
  /** For the usual runs of a claim: the id that they share with those of other lengths. */
  readonly claimId?: string;
  /** The length of each run. Default: that of the reproducer */
  readonly durationMs?: number;
  readonly runs: number;
  /** How many were valid. */
  readonly passed: number;
  /** The kinds of fault that these runs have left out, because they trigger a known bug. */
  readonly avoided?: readonly FaultKind[];
  /**
   * In how many passing runs each kind of fault had an effect, and each combination that a known
   * bug needs, such as `ambush+power-cut`. The empty key counts all passing runs whose faults were
   * recorded.
   */
  readonly withFaults?: Readonly<Record<string, number>>;
  /** For each other feature that a known bug needs: how many passing runs lacked it. */
  readonly without?: Readonly<Record<string, number>>;
}

/** What a night has learned from one failed run. @internal */
export interface Study extends Pick<FailureLine, 'claim' | 'cluster' | 'seed' | 'scenario'> {
  /**
   * Outside the simulator: the bug for which the run was shrunk. In the simulator, the study is for
   * the bug of the run's first finding.
   */
  readonly bug?: string;
  /** The bug's entry in `knownBugs`, if the bug had disappeared and this is therefore a new bug. */
  readonly replaces?: string | undefined;
  /** The run's own scenario, and the simplest one if the run was shrunk. */
  readonly reproducers: readonly Reproducer[];
  readonly simplest?: {
    /** The folder of the minimal run, relative to the night's folder. */
    readonly run: string;
    readonly seed: number;
    readonly faults: readonly FaultKind[];
    /** Whether each of these faults is needed. If not, the search ran out of time. */
    readonly isMinimal: boolean;
  };
}

/**
 * What `repeat` or `shrink` has measured with one reproducer.
 * @internal
 */
export interface RepeatLine extends Sample, RetiredCounts, Partial<Omit<Version, 'version'>> {
  readonly format: number;
  readonly bug: string;
  /** Whether any run showed the bug, also one with an old seed. */
  readonly isReproduced: boolean;
  /** The kinds of fault before each of these random runs that showed it. */
  readonly failedAfter?: readonly (readonly FaultKind[])[];
  /** Set if the bug occurred again after it had disappeared. */
  readonly hasReturned?: boolean;
  /**
   * A scenario that the user has written or shrunk, once it has shown the bug, and the kinds of
   * fault that it needed.
   */
  readonly own?: { readonly reproducer: Reproducer; readonly faults: readonly FaultKind[] };
  /** The result of `shrink`, as in `Bug`. */
  readonly simplest?: Study['simplest'];
}

/** What one night did for one claim. */
export interface Tally {
  readonly claim: string;
  /** What the claim's runs were made with: settings, faults, scenario and consistency. */
  readonly conditions: string;
  readonly runs: Readonly<Record<Verdict, number>>;
  /** The number of violations that refute no claim, by kind. */
  readonly recoveryProblems?: Readonly<Partial<Record<RecoveryProblem, number>>>;
  /** The inconclusive runs, by reason. */
  readonly inconclusive?: readonly RunGroup[];
  readonly containerRuns: number;
  /**
   * How many runs it took until the first violation that refutes the claim; null if there was none.
   */
  readonly foundAfter: number | null;
  /** The operations that got an answer, in all runs. Default: `operations` */
  readonly answered?: number;
  /** The kinds of fault that any run has drawn. */
  readonly drawn?: readonly FaultKind[];
  /** What any run has covered. */
  readonly coverage?: Coverage | undefined;
  /**
   * The kinds of fault that some runs have left out, because they trigger a known bug.
   * @internal
   */
  readonly avoided?: readonly FaultKind[] | undefined;
  /** What the runs with a violation have tested. @internal */
  readonly spoiled?: Pick<Tally, 'operations' | 'timeMs' | 'faults'> | undefined;
  /** Only valid runs count towards `operations`, `timeMs` and `faults`. */
  readonly operations: number;
  readonly timeMs: number;
  readonly faults: ByKind<number>;
  /** Missing without a valid run. */
  readonly situations?: SituationCounts | undefined;
  /** Missing unless a valid run has watched for crash points. */
  readonly crashPoints?: PointCounts | undefined;
  /** What the chains of any run have tried. @internal */
  readonly tried?: Tried | undefined;
  /** What older versions counted instead of `tried`. It is preserved, but not used. @internal */
  readonly pairs?: Readonly<Record<string, number>> | undefined;
  /** The cases of Raft's rules. Missing without a valid run that has events of Raft. */
  readonly rules?: CasesByRule | undefined;
  /** How long no client got an answer, while there were requests. */
  readonly withoutServiceMs: number;
  /** The folders of one valid run and one violation, if they were kept. */
  readonly examples: { readonly valid?: string; readonly violation?: string };
}

/**
 * Runs that were inconclusive for the same reason, or had the same incident. Details are those of
 * the first.
 */
export interface RunGroup extends Pick<RunResult, 'what' | 'sentence' | 'summary' | 'run'> {
  readonly runs: number;
  /** The seeds of the first few runs. */
  readonly seeds: readonly number[];
  readonly command: string | null;
}

/** What a night needs to know of a run that has ended. */
export interface RunResult {
  readonly verdict: Verdict;
  readonly sentence: string;
  /** `sentence` without the verdict. */
  readonly summary: string;
  /** The key of its first finding, such as `not linearizable`. See `makeFindingKey`. */
  readonly what: string;
  /** Only for a violation. */
  readonly facts?: FailureFacts | undefined;
  /** The facts that each kind of allowed or known exit would have as a violation. @internal */
  readonly allowedExits?: readonly FailureFacts[];
  /** Node activity that the trial missed, and for which further faults were added. @internal */
  readonly lateActivity?: NodeActivity;
  /** The operations that were checked and got an answer. Only these count as evidence. */
  readonly operations: number;
  /** All checked operations, as reported in `sentence`. Default: `operations` @internal */
  readonly checked?: number;
  readonly timeMs: number;
  /** The time actually played, which is less than `timeMs` if the run ended early. @internal */
  readonly playedMs?: number;
  /** If its scenario varies its timing: the rounds in which each step took effect. @internal */
  readonly tries?: number;
  readonly faults: Tally['faults'];
  /** Default: its `faults` */
  readonly coverage?: Coverage;
  readonly situations?: Tally['situations'];
  readonly crashPoints?: Tally['crashPoints'];
  /** What its chains have tried. @internal */
  readonly tried?: Tried | undefined;
  /** As in `RunCount`. @internal */
  readonly avoided?: readonly FaultKind[];
  /** How its chains have ended. @internal */
  readonly chains?:
    | readonly Pick<ChainResult, 'outcome' | 'classic' | 'isSuspect' | 'isReadBack'>[]
    | undefined;
  /**
   * The rounds of its scenario, up to the one that has most likely caused its failure.
   * @internal
   */
  readonly rounds?: number;
  /** The cells that may have caused the failure. @internal */
  readonly cells?: readonly string[] | undefined;
  /**
   * Set if the run could not try the cells in which bugs occurred. It then does not count towards
   * verifying a fix.
   * @internal
   */
  readonly hasMissedCells?: true;
  /**
   * If a night chose the run's chains: the contents of the scenario file that replays them. For a
   * failed run of the tour, the file may omit chains that are not suspected.
   * @internal
   */
  readonly played?: unknown;
  /** @internal */
  readonly logged?: readonly LogWarning[];
  readonly rules?: Tally['rules'];
  readonly withoutServiceMs: number;
  /**
   * An error that does not depend on the seed: a mistake in the user's files, or a cluster that did
   * not start.
   */
  readonly obstacle?: 'mistake' | 'failed start';
  /** As in its verdict. @internal */
  readonly shortage?: string;
  /** How many times as fast the clocks ran. Missing at normal speed. */
  readonly speed?: number;
  readonly doubted?: DoubtFacts;
  readonly incidents?: readonly Incident[];
  /** The name of the run's folder within the night's folder; null if it was not kept. */
  readonly run: string | null;
}

/** The findings of a run for which the store may not be to blame. @internal */
export interface DoubtFacts extends Pick<FailureFacts, 'faults'> {
  /** Set if its claim expects a violation, and so has no passes of its own. */
  readonly isOfAnyClaim?: boolean | undefined;
  readonly symptoms: readonly DoubtedSymptom[];
  /** The contents of a scenario file that plays the likely faults at normal speed. */
  readonly scenario: unknown;
}

/** What identifies the bug behind a violation. @internal */
export interface FailureFacts {
  /** The symptom of the first finding, with its details. */
  readonly symptom: Symptom;
  /** The symptoms of all findings. */
  readonly symptoms?: readonly FoundSymptom[] | undefined;
  /** The keys of all its findings. */
  readonly findings: readonly string[];
  /** The kinds of fault that began before the violation, except those without an effect. */
  readonly faults: readonly FaultKind[];
  /** The other features that a run may need to show it. */
  readonly uses?: Needs;
  /** When the run went wrong, and the run's planned length. */
  readonly time?: { readonly atMs: number; readonly ofMs: number };
}

/**
 * A line of `results/night-<time>/failures.jsonl`: a run that failed, or a repetition of one. So
 * a seed that was tried four times has four lines.
 * @internal
 */
export interface FailureLine
  extends Pick<
    RunResult,
    | 'verdict'
    | 'what'
    | 'sentence'
    | 'summary'
    | 'run'
    | 'facts'
    | 'speed'
    | 'doubted'
    | 'cells'
    | 'played'
  > {
  readonly claim: string;
  readonly conditions: string;
  readonly cluster: RuntimeName;
  readonly seed: number;
  readonly durationMs: number;
  /** The usual length of the claim's runs, if the night has made this one longer. */
  readonly usualMs?: number;
  /** The id of the scenario that it ran. Missing for a usual run of the claim. */
  readonly scenario?: string | undefined;
  /** Set if its seed had run before, so that it says nothing about a rate. */
  readonly isRepeated?: true;
  /**
   * Set if the line is about a known bug's exit that did not fail the run because of
   * `allowedExits`.
   */
  readonly isAllowed?: true;
  /** The command that repeats the run. */
  readonly command: string;
  /** ISO 8601. */
  readonly at: string;
}
