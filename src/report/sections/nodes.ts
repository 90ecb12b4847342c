import { visible } from '../../../checker/core/history/visible.ts';
import { nodeName } from '../../base/network.ts';
import { describeLifeEvent } from '../../run/findings/life-wording.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import { count, countNoun, moment } from '../format.ts';
import { type Html, h } from '../html.ts';
import { details, section, table } from './parts.ts';

/**
 * When the nodes started and exited, and the errors that they logged. Nothing if neither is known.
 */
export function nodesSection(run: RunFile, { lives = [], logged }: VerdictFile): Html {
  const exits = lives.filter(({ event }) => event === 'exit');
  const parts = [
    exits.length > 0
      ? livesTable('Exits not requested by a fault', exits)
      : lives.length > 0 && h('p', null, 'No node exited by itself.'),
    lives.length > exits.length &&
      details(
        `All starts and exits (${count(lives.length)})`,
        livesTable('Starts and exits', lives),
      ),
    logged && linesTable(run, logged),
  ];
  return parts.some(Boolean) && section('exits', 'Exits and errors', ...parts);
}

function livesTable(caption: string, lives: NonNullable<VerdictFile['lives']>): Html {
  const columns = [
    { title: 'Time', isNumber: true },
    { title: 'What happened' },
    { title: 'Its log says' },
  ];
  const rows = lives.map((life) => ({
    cells: [
      formatTime(life.atNs),
      `${life.name} ${describeLifeEvent(life)}`,
      life.lastWords === undefined ? '' : quoteLine(life.lastWords),
    ],
  }));
  return table(caption, columns, rows);
}

function linesTable(
  { config }: RunFile,
  { lines, omitted }: NonNullable<VerdictFile['logged']>,
): Html {
  const columns = [
    { title: 'Count', isNumber: true },
    { title: 'First at', isNumber: true },
    { title: 'Nodes' },
    { title: 'First such line' },
  ];
  const rows = lines
    .toSorted((a, b) => Number(!a.pattern) - Number(!b.pattern) || a.count - b.count)
    .map((line) => ({
      cells: [
        count(line.count),
        formatTime(line.atNs),
        line.nodes.map((node) => nodeName(node, config.system.nodeNames)).join(', '),
        [line.pattern && h('strong', { class: 'no' }, 'Finding: '), quoteLine(line.text)],
      ],
    }));
  return [
    table('Distinct error lines in the logs, rarest first', columns, rows),
    h('p', { class: 'note' }, [
      omitted > 0 && `The logs have ${countNoun(omitted, 'more error line')}. `,
      'A line changes the verdict only if it matches ',
      h('code', null, 'logFindings'),
      ' in splitbrain.yaml.',
    ]),
  ];
}

function formatTime(atNs: number): string {
  return atNs < 0 ? 'before the run' : moment(atNs);
}

function quoteLine(text: string): Html {
  return h('code', { class: 'log-line' }, visible(text));
}
