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
 * Raise it whenever a night or its ledger gains a field that decides a verdict. Older versions then
 * leave such nights alone, instead of dropping that field.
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
  /** The same without the settings of the checker. */
  readonly code?: string | undefined;
  /** The first value of each of its settings. Missing if it has none. */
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
  /** How many were assigned to runs for bugs, which have a series of their own. */
  readonly bugSeeds: number;
  /** Runs that were in progress when this was written. A killed night repeats them. */
  readonly running: readonly Job[];
  readonly tallies: readonly Tally[];
  /** The runs with fresh seeds. Those that showed a bug are in `failures.jsonl`. */
  readonly counts: readonly RunCount[];
  /** `failures.jsonl` has at least so many lines, unless it is damaged. Default: 0 */
  readonly failureLines?: number;
  readonly studies: readonly Study[];
  /** The runs with an incident, by its kind. Missing if there was none. */
  readonly incidents?: readonly RunGroup[];
  /** The severe lines in the logs of its runs. Missing if there was none. */
  readonly logged?: readonly LogWarning[];
  /** Why it had to end early; null if it did not. Missing at the beginning. */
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
  /** What its page says, if `repeat` or `shrink` has written that again. For `serve`. */
  readonly revised?: Pick<NightRecord, 'verdict' | 'sentence' | 'summary' | 'headline'> | undefined;
  readonly known?: KnownAtStart;
  /** What `repeat` and `shrink` have found since the night ended. */
  readonly repeats?: readonly RepeatLine[];
  /**
   * What the earlier nights of the store have counted. Only its latest night has this, and those
   * that have overlapped with it.
   */
  readonly ledger?: Ledger | undefined;
  /** The same in the night before the latest one, in case that one's record gets damaged. */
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
  /** Whether the other records have made up for it. */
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
 * What `splitbrain.yaml` and Git said about the bugs when a night began. It decides to which bug a
 * failure belongs.
 */
export interface KnownAtStart {
  /** The names in `knownBugs`. */
  readonly listed: readonly string[];
  readonly fixed: readonly string[];
  /** Set by `quorum: other`, which answers the doubts about exits with a majority. */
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
 * What the nights of a store have counted. It has no states: those follow from it, and from Git.
 * @internal
 */
export interface Ledger {
  /** Of the last night in it. */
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
  /** Those that runs of claims have used. */
  readonly seeds: readonly SeedRange[];
  /** What the last night that tested each claim has said about it. */
  readonly claims?: Readonly<Record<string, ShownClaimState>> | undefined;
}

/** A night in the ledger. */
export interface NightEntry
  extends Version,
    Pick<NightRecord, 'format' | 'startedAt' | 'verdict' | 'parts' | 'onlyClaim'>,
    Pick<Tally, 'operations' | 'timeMs' | 'withoutServiceMs'> {
  /** Of its folder. */
  readonly name: string;
  readonly runs: number;
  /** The state of each claim after it, if it has recorded them. */
  readonly claims?: Readonly<Record<string, ShownClaimState>> | undefined;
  /** By claim: how many runs it took until the first violation. */
  readonly foundAfter: Readonly<Record<string, number>>;
  /** The folders of the valid runs that it has kept. */
  readonly validRuns: readonly string[];
  /** How many runs showed each bug, by its id. */
  readonly failed: Readonly<Record<number, number>>;
  /**
   * The bugs that it could have shown and did not, by their ids, each with the passes that have met
   * each of its needs.
   */
  readonly quiet?: Readonly<Record<number, Readonly<Record<string, number>>>> | undefined;
  /** The ids of the bugs that it reported as not fixed; null if it did not finish. */
  readonly pending: readonly number[] | null;
  /** The ids of the bugs whose changes its commit did not have. Its passes fix none of them. */
  readonly elsewhere?: readonly number[] | undefined;
  /** With `--claim`: the ids of the bugs about which it says nothing. */
  readonly skipped?: readonly number[] | undefined;
  /** Set if the ledger lacks something that was known after this night. */
  readonly lost?: LostKnowledge | undefined;
  /** What `repeat` has tested after it. */
  readonly repeats: readonly Version[];
}

/**
 * What decides which failures a bug takes in. No ledger stores this, because it follows from the
 * `known` of the night that is entered.
 * @internal
 */
interface BugStanding {
  /** Whether `knownBugs` lists it. */
  readonly isListed?: boolean;
  /** Whether it is replaced, or was fixed when the night began and has not shown since. */
  readonly isOver?: boolean;
}

/** The failures of a store that count as one mistake, over all its claims and nights. */
export interface Bug extends BugStanding {
  readonly id: number;
  /** Such as `stale-read`. It follows from the first symptom, and never changes. */
  readonly name: string;
  /** What it is called where another of its symptoms came first. */
  readonly aliases: readonly string[];
  /** Empty as long as only the key of its finding is known. */
  readonly symptoms: readonly Symptom[];
  readonly group?: NonNullable<FoundSymptom['group']>;
  /** Set once it has left data wrong at the end of a run: the names of those symptoms. */
  readonly lastingNames?: readonly string[];
  /** The names of all its symptoms that are wrong answers. */
  readonly answerNames?: readonly string[];
  /** The kinds of its symptoms that a scenario has shown. @internal */
  readonly inScenarios?: readonly string[] | undefined;
  /** Set if the store may not be to blame: the reason for that. */
  readonly doubt?: Doubt;
  /** The claim and the key of its first finding. */
  readonly claim: string;
  readonly what: string;
  readonly firstOn: Omit<Version, 'commit'>;
  /** The versions on which it has shown, oldest first. */
  readonly showedOn: readonly string[];
  /**
   * Set if those cannot be compared with later versions. The next one that a night tests counts as
   * having it.
   * @internal
   */
  readonly awaitsVersion?: true;
  /**
   * The start of the night in which it came or came back, and of the last one that saw it; ISO 8601.
   */
  readonly since: string;
  readonly lastSeen: string;
  /** The kinds of fault that all its failures had. Missing if none has recorded them. */
  readonly faults?: readonly FaultKind[] | undefined;
  /** The same for its failures that had the faults of none of its scenarios. @internal */
  readonly strayFaults?: readonly FaultKind[] | undefined;
  /** Its failures with the fewest kinds of fault. Its scenarios must explain each. @internal */
  readonly failedRuns?: readonly FailedRun[] | undefined;
  /** The other features that all its failures had. */
  readonly uses?: Needs | undefined;
  /**
   * The last few cells in which it has shown. Chance would not bring them back, so the runs that
   * verify a fix begin with them.
   * @internal
   */
  readonly cells?: readonly string[] | undefined;
  /**
   * Whether `allowedExits` has covered all its runs on the last version on which a night saw it.
   * @internal
   */
  readonly isAllowed?: true | undefined;
  /** The last version on which it has failed a run of a night. @internal */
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
  /** The versions on which it was fixed with scenarios or rules that are gone. @internal */
  readonly fixedOn?: readonly string[];
  /** The name of the listed bug that has its symptom. @internal */
  readonly resembles?: string;
  /** Set if it was named after brief wrong answers, and has since left data wrong. @internal */
  readonly hasGotWorse?: true;
  /** No shorter run is known to show it. */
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
  /** The result of its last search. Its `run` begins with the folder of a night. */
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

/** As much of an example as a search needs. */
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

/** A bug while a night is added to the ledger. */
export type OpenBug = { -readonly [Field in keyof Bug]: Bug[Field] };

/** The runs of one reproducer on one version of the store. */
export interface Sample extends Omit<RunCount, 'without'> {
  readonly version: string;
  /** The features for lack of which valid runs are not in `passed`. */
  readonly lacked?: readonly string[];
  /** How many showed the bug. */
  readonly failed: number;
}

/** What the runs of one claim on one version add up to. */
export interface ClaimEvidence {
  readonly version: string;
  /** Its examples begin with the folder of their night. */
  readonly tally: Tally;
  /**
   * What its last night has left open: a rule that seemed broken, or a function that no longer
   * works.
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
  /** One for each of the first few seeds, and one with a report. */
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
  /** `study` shrinks a failed run. `bug` gives a scenario or a claim of a bug a fresh seed. */
  readonly why: 'failed before' | 'study' | 'bug' | 'expected violation' | 'evidence' | 'new seed';
  /** Of a usual run of the claim. Default: that of its reproducer, or else of the store. */
  readonly speed?: number | undefined;
  /** For a study: the name of its bug. */
  readonly bug?: string;
  /** For a study: the folder of the night that has kept its run. Default: tonight's */
  readonly night?: string;
  /** Missing for a usual run of the claim. */
  readonly reproducer?: Reproducer | undefined;
  /** Set if its night chooses its chains, and not its seed alone. @internal */
  readonly chains?: Pick<ChainOrders, 'faults' | 'cells' | 'lane' | 'avoids'> | undefined;
  /**
   * Set if it plays a part of the tour. Then it ends when it has done so, or at this limit, and
   * `durationMs` is the length of the usual runs with which it counts.
   * @internal
   */
  readonly tour?: TourOrders & { readonly limitMs: number };
  /** For the replay of such a run: as in its result. @internal */
  readonly played?: unknown;
}

/** A run; without seed and length if it is a new one. */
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

/** Names a run, as a job, a line or a study. */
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
  /** A run passes only if so many of its rounds took effect. Default: 0 */
  readonly minRounds?: number;
}

/** The runs of one reproducer with fresh seeds. @internal */
export interface RunCount {
  /** Its id. */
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
   * In how many of those each kind of fault had an effect, and each combination that a known bug
   * needs, such as `ambush+power-cut`. The empty key counts all whose faults were recorded.
   */
  readonly withFaults?: Readonly<Record<string, number>>;
  /** For each other feature that a known bug needs: how many of those lacked it. */
  readonly without?: Readonly<Record<string, number>>;
}

/** What a night has learned from one failed run. @internal */
export interface Study extends Pick<FailureLine, 'claim' | 'cluster' | 'seed' | 'scenario'> {
  /**
   * The bug for which a run outside the simulator was shrunk. In it, that is the bug of its first
   * finding.
   */
  readonly bug?: string;
  /** Set if that bug was away before, so that this is another one: its entry in `knownBugs`. */
  readonly replaces?: string | undefined;
  /** The run's own scenario, and the simplest one if the run was shrunk. */
  readonly reproducers: readonly Reproducer[];
  readonly simplest?: {
    /** The folder of that run, in that of the night. */
    readonly run: string;
    readonly seed: number;
    readonly faults: readonly FaultKind[];
    /** Whether it needs each of these faults. If not, the search ran out of time. */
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
  /** Set if it has shown although it was gone. */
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
  /** What the runs with a violation have tested besides. @internal */
  readonly spoiled?: Pick<Tally, 'operations' | 'timeMs' | 'faults'> | undefined;
  /** Only valid runs count for these. */
  readonly operations: number;
  readonly timeMs: number;
  readonly faults: ByKind<number>;
  /** Missing without a valid run. */
  readonly situations?: SituationCounts | undefined;
  /** Missing unless a valid run has watched them. */
  readonly crashPoints?: PointCounts | undefined;
  /** What the chains of any run have tried. @internal */
  readonly tried?: Tried | undefined;
  /** What older versions have counted instead. It is only kept. @internal */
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
  /** The first few. */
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
  /** What the nodes did only after their trial, and got further faults for. @internal */
  readonly lateActivity?: NodeActivity;
  /** Those that were checked and got an answer. Only they are evidence. */
  readonly operations: number;
  /** All that were checked, as in its sentence. Default: `operations` @internal */
  readonly checked?: number;
  readonly timeMs: number;
  /** Less than that, if it has ended early. @internal */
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
  /** The cells in which it may have gone wrong. @internal */
  readonly cells?: readonly string[] | undefined;
  /**
   * Set if it could not try the cells in which bugs have shown, so that its pass fixes none.
   * @internal
   */
  readonly hasMissedCells?: true;
  /**
   * If a night has chosen its chains: the contents of the scenario file that plays them again.
   * That of a failed tour may lack the chains that are no suspects.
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
  /** The name of the run's folder in that of the night; null if it was not kept. */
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
  /** Of the first finding, with its details. */
  readonly symptom: Symptom;
  /** Of all findings. */
  readonly symptoms?: readonly FoundSymptom[] | undefined;
  /** The keys of all its findings. */
  readonly findings: readonly string[];
  /** The kinds of fault that had begun before it, except those without an effect. */
  readonly faults: readonly FaultKind[];
  /** The other features that a run may need to show it. */
  readonly uses?: Needs;
  /** When it went wrong, and its planned length. */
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
   * Set if it is about an exit of a known bug, which `allowedExits` has kept from failing the run.
   */
  readonly isAllowed?: true;
  /** The command that repeats the run. */
  readonly command: string;
  /** ISO 8601. */
  readonly at: string;
}
