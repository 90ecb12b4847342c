import { nodeName } from '../../base/network.ts';
import { CULPRIT_PHRASES, describeFrame, type SourceLine } from '../../contract/source-line.ts';
import type { ClueLine, VerdictFile } from '../../run/records/results.ts';
import { moment } from '../format.ts';
import { type Html, h } from '../html.ts';

/** What to look at first. Only the reader knows the code, so this is a guess. */
export function advice(given: VerdictFile['advice']): Html {
  if (given === undefined) return null;
  const { loop, look, alternative, contrast, rule } = given;
  return h('div', { class: 'advice' }, [
    h('h2', null, 'Where to look first'),
    h('p', { class: 'guess' }, [loop, look, contrast].filter(Boolean).join(' ')),
    alternative !== undefined && h('p', null, [h('strong', null, 'If not: '), alternative]),
    h('p', null, [h('strong', null, 'The rule: '), rule]),
  ]);
}

/** Where in the user's source the node did what it must not do. The mistake may be earlier. */
export function sourceLine(source: SourceLine | null): Html {
  if (source === null) return null;
  const stack = source.frames.map(describeFrame).join('\n');
  return h('p', { class: 'source' }, [
    `${source.node} ${CULPRIT_PHRASES[source.kind]} at `,
    h('strong', { title: stack }, describeFrame(source)),
    ': ',
    h('code', null, source.text),
  ]);
}

/** It comes before the guess, which is wrong if one of these is. */
export function assumptions({ assumptions: all }: VerdictFile): Html {
  if (all === undefined) return null;
  return h('div', { class: 'advice' }, [
    h('h2', null, 'What this verdict assumes'),
    all.map((one) => h('p', null, one)),
  ]);
}

/** The guess about a violation, beside the few events that it rests on. */
export function diagnosis(verdict: VerdictFile, nodeNames?: readonly string[]): Html {
  const { clues = [] } = verdict;
  if (clues.length === 0) return advice(verdict.advice);
  return h('div', { class: 'diagnosis' }, [
    advice(verdict.advice),
    h('div', { class: 'clues' }, [
      h('h2', null, 'What the records show'),
      earlierRule(verdict),
      h(
        'ol',
        null,
        clues.map((clue) => renderClue(clue, nodeNames)),
      ),
    ]),
  ]);
}

/** Says so if the clues are about a rule that was broken before the answer in the headline. */
function earlierRule({ findings, check, invariants }: VerdictFile): Html {
  const [broken] = invariants?.findings ?? [];
  const answeredNs = check?.counterexamples[0]?.atNs;
  if (findings?.[0]?.kind !== 'counterexample' || broken === undefined) return null;
  if (broken.atNs === null || answeredNs === undefined || broken.atNs > answeredNs) return null;
  return h('p', null, `Before that answer, '${broken.invariant}' was broken: ${broken.message}.`);
}

function renderClue(clue: ClueLine, nodeNames: readonly string[] | undefined): Html {
  const { atNs, node, text, messages = [], isWrong } = clue;
  return h('li', { class: isWrong === true ? 'wrong' : undefined }, [
    h('span', { class: 'time' }, moment(atNs)),
    h('span', null, [
      h('strong', null, nodeName(node, nodeNames)),
      ` ${text}`,
      isWrong === true && h('em', null, ' ✗ must not happen'),
      messages.map((message) => h('code', null, message)),
    ]),
  ]);
}
