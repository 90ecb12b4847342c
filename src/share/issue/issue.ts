import { getTraits } from '../../contract/runtime.ts';
import { parseUpgrade, showSettings } from '../../contract/upgrade.ts';
import type { Scenario } from '../../nemesis/scenario/scenario.ts';
import { countNoun, date, endSentence, shorten } from '../../report/format.ts';
import type { ReportInput } from '../../report/report.ts';
import { systemPhrase } from '../../report/sections/frame.ts';
import { formatEvidence, formatSteps } from '../../run/findings/diagnosis.ts';
import { FAILED_WATCH, SILENT_WATCH } from '../../run/findings/finding.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { describeTrueSpeedTry } from '../../run/findings/speed-wording.ts';
import { REPEAT_COMMAND } from '../contents.ts';
import type { Release, SharedRate } from '../origin.ts';
import { findIncident, type SharedFailure } from './incident.ts';
import { bullets, code, fence, joinBlocks, prose, section } from './markdown.ts';
import { describeSteps } from './steps.ts';
import { mergeTimeline } from './timeline.ts';

/** GitHub takes 65,536 characters. The rest is for what the sender adds. */
const MAX_LENGTH = 60_000;
const MAX_TITLE_LENGTH = 200;

const RATE_SUBJECTS: Readonly<Record<SharedRate['of'], string>> = {
  attached: 'with the attached scenario',
  other: 'with other scenarios',
  usual: 'with random faults',
};

const PREREQUISITES = {
  sim: '',
  processes: ', and what the program itself needs',
  docker: ', and Docker with Compose on Linux',
  kubernetes: ', kubectl, and a cluster in which the store runs',
};

/** What an issue says besides the records of its run. */
export interface IssueFacts {
  readonly scenario: Scenario;
  readonly release: Release;
  readonly rates: readonly SharedRate[];
  readonly failsAtTrueSpeed?: boolean | undefined;
  readonly isMinimal: boolean;
  /** Whether the folder lacks something that the receiver must supply. */
  readonly isIncomplete: boolean;
}

/** Writes a failed run as the Markdown of an issue on GitHub. The first line is its title. */
export function formatIssue(input: ReportInput, facts: IssueFacts): string {
  const incident = findIncident(input);
  const { run, verdict } = input;
  const blocks = [
    `# ${prose(formatTitle(incident, facts))}`,
    prose(
      `Found by splitbrain ${run.versions.splitbrain}, which injects faults into a cluster and checks the answers that its clients get.`,
    ),
    ...section('Release and settings', bullets(describeRelease(incident, facts.release))),
    ...section('Expected', prose(describeExpected(incident))),
    ...section('Seen', ...describeSeen(incident)),
    ...section(
      'Steps',
      ...describeSteps(incident, facts.scenario),
      facts.isMinimal || incident.faults.length < 2
        ? ''
        : 'The failure may need only some of these faults.',
    ),
    ...section('How often', bullets(describeRates(incident, facts))),
    ...section(
      'Repeat it',
      `You need Node.js 20.19 or later${PREREQUISITES[run.config.cluster]}. In the attached folder, run:`,
      fence([REPEAT_COMMAND], 'sh'),
      facts.isIncomplete
        ? 'First supply what its `README.md` lists under "What you must supply".'
        : '',
      'A run that fails prints `violation`. The folder also has a page that shows this failure (`run/report.html`), all operations, and the full logs.',
    ),
    ...section(
      'What the verdict assumes',
      bullets((verdict.assumptions ?? []).map(endSentence).map(prose)),
    ),
    ...section(
      'Logs',
      'Times count from the start of the clients. Lines with `>>>` say what the test did or saw.',
      '<details><summary>Selected lines around the last faults and the failure</summary>',
      fence(mergeTimeline(incident)),
      '</details>',
    ),
  ];
  return joinBlocks(blocks, MAX_LENGTH);
}

function formatTitle({ run, verdict, diagnosis }: SharedFailure, { release }: IssueFacts): string {
  const [image = '', ...others] = release.images;
  const { name } = run.config.system;
  const [program = '', tag] = image.replaceAll(/^.*\/|@.*/g, '').split(':');
  // An image such as node:24 only runs the store.
  const usual = others.length === 0 && tag && name.startsWith(program) ? `${program} ${tag}` : name;
  const { upgrade } = run.config;
  const store = upgrade ? `${name} ${parseUpgrade(upgrade).releases.join(' to ')}` : usual;
  return shorten(`${store}: ${diagnosis?.title ?? verdict.verdict}`, MAX_TITLE_LENGTH);
}

function describeRelease(
  { run }: SharedFailure,
  { images, commit, version }: Release,
): readonly string[] {
  const settings = showSettings(run.config).map(([name, value]) => code(`${name}=${value}`));
  const known = [
    ...images.map(
      (image) => `Image${run.config.upgrade ? ' before the upgrade' : ''}: ${code(image)}`,
    ),
    ...(commit ? [`Commit of the tested repository: ${code(commit)}`] : []),
    ...(version ? [`Version, as the nightly test recorded it: ${code(version)}`] : []),
  ];
  return [
    `Store: ${prose(systemPhrase(run))}`,
    ...(known.length > 0 ? known : ['Release: the run did not record it']),
    ...(settings.length > 0 ? [`Settings: ${settings.join(', ')}`] : []),
    prose(`Run: seed ${run.config.seed}, ${date(run.startedAt)}`),
  ];
}

function describeExpected({ verdict: { failure, check, advice } }: SharedFailure): string {
  switch (failure?.kind) {
    case 'answer': {
      const { name, unit, isOrder, isLinearizability } = describePromise(check);
      if (!isOrder) return endSentence(name);
      const meaning =
        ' Each takes effect at one moment between its call and its answer, so it sees all that were acknowledged before its call.';
      return `All ${unit}s are ${name}.${isLinearizability ? meaning : ''}`;
    }
    case 'event':
      return 'A watch delivers the changes that it promises, in the order of their writes.';
    case 'exit':
      return failure.isAtStart
        ? 'A node starts again after a fault.'
        : 'A node keeps running until it is stopped.';
    case 'outage':
      return 'The store serves clients while enough nodes run and can reach each other.';
    case 'log':
      return 'No node logs a line that reports a broken promise.';
    default:
      if (failure?.name === FAILED_WATCH) return 'A new watch opens after all faults have healed.';
      if (failure?.name === SILENT_WATCH)
        return 'A watch either keeps delivering events or reports an error.';
      return (
        advice?.rule ?? 'The nodes agree with each other, and follow the rules of their protocol.'
      );
  }
}

function describeSeen({ verdict, diagnosis }: SharedFailure): readonly string[] {
  const { claim = verdict.summary, proof = '' } = verdict.failure?.statement ?? {};
  const { steps = [], evidence = [], cause } = diagnosis ?? {};
  return [
    prose([claim, proof].filter(Boolean).map(endSentence).join(' ')),
    // The sentence above says why the last step is wrong.
    fence(formatSteps({ steps: steps.map(({ why, ...step }) => step) })),
    ...evidence.flatMap((item) =>
      item.isQuoted
        ? [prose(`${item.title}:`), fence(formatEvidence(item))]
        : item.lines.map(({ text }) => prose(text)),
    ),
    cause ? `${cause.label}: ${prose(cause.text)}` : '',
  ];
}

function describeRates(
  { run }: SharedFailure,
  { rates, failsAtTrueSpeed }: IssueFacts,
): readonly string[] {
  const hasVersions = new Set(rates.flatMap(({ version }) => version ?? [])).size > 1;
  const measured = rates.map(
    ({ failed, runs, of, version }) =>
      prose(`It occurred in ${failed} of ${countNoun(runs, 'run')} ${RATE_SUBJECTS[of]}`) +
      (hasVersions && version ? `, on ${code(version)}.` : '.'),
  );
  return [
    getTraits(run.config).isRepeatable
      ? 'The run is simulated, so it always fails with the same seed, code and version of splitbrain.'
      : 'Timing varies, so a run can miss it.',
    ...(measured.length > 0
      ? measured
      : [`No rate was measured. ${code(`${REPEAT_COMMAND} --seeds 10`)} tries ten seeds.`]),
    ...(run.config.speed ? [describeTrueSpeedTry(failsAtTrueSpeed)] : []),
  ];
}
