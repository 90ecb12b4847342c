import { count, date, shortDate } from '../format.ts';
import { type Html, h } from '../html.ts';
import { badge, table } from '../sections/parts.ts';
import type { TrendPoint } from './night-page-data.ts';

const BAR_WIDTH = 8;
const HEIGHT = 60;
/** More bars would be too thin to point at. */
const MAX_BARS = 45;

/** Charts with a bar for each recent night, and a table of all nights. */
export function trends(all: readonly TrendPoint[]): Html {
  const nights = all.slice(-MAX_BARS);
  const pick = (value: (night: TrendPoint) => number | null) => nights.map(value);
  return [
    h('div', { class: 'trends' }, [
      chart(
        'Operations checked',
        nights,
        pick(({ operations }) => operations),
        count,
      ),
      chart(
        'Time that clients spent waiting because of faults',
        nights,
        pick(({ withoutServicePercent }) => withoutServicePercent),
        (value) => `${value} %`,
      ),
      chart(
        'Runs that the self-check needed',
        nights,
        pick(({ foundAfter }) => foundAfter),
        count,
      ),
    ]),
    nightsTable(all),
  ];
}

function chart(
  title: string,
  nights: readonly TrendPoint[],
  values: readonly (number | null)[],
  text: (value: number) => string,
): Html {
  const highest = Math.max(...values.map((value) => value ?? 0));
  const width = nights.length * BAR_WIDTH;
  const last = values.at(-1) ?? null;
  const bars = nights.map((night, i) => {
    const value = values[i] ?? null;
    const height = Math.max(1, ((value ?? 0) / (highest || 1)) * HEIGHT);
    const label = `${date(night.startedAt).slice(0, 10)}: ${value === null ? 'none' : text(value)}`;
    const place = { x: i * BAR_WIDTH, y: HEIGHT - height, width: BAR_WIDTH - 2, height };
    return h(
      'rect',
      { ...place, class: i === nights.length - 1 ? 'last' : '' },
      h('title', null, label),
    );
  });
  const [first, latest] = [nights[0], nights.at(-1)].map(
    (point) => point && shortDate(point.startedAt),
  );
  const scale = `${first} to ${latest}; the highest bar is ${text(highest)}`;
  return h('figure', null, [
    h('figcaption', null, [title, h('strong', null, last === null ? 'none' : text(last)), scale]),
    h(
      'svg',
      {
        viewBox: `0 0 ${width} ${HEIGHT}`,
        width,
        role: 'img',
        'aria-label': title,
      },
      bars,
    ),
  ]);
}

const COLUMNS = [
  { title: 'Night' },
  { title: 'Result' },
  { title: 'Version of the store' },
  { title: 'Runs', isNumber: true },
  { title: 'Operations', isNumber: true },
];

function nightsTable(nights: readonly TrendPoint[]): Html {
  const rows = nights.toReversed().map((night) => ({
    cells: [
      h(
        night.href === null ? 'span' : 'a',
        { href: night.href },
        date(night.startedAt).slice(0, 16),
      ),
      badge(night.verdict),
      [night.version, night.commit !== null && h('div', { class: 'muted' }, night.commit)],
      count(night.runs),
      count(night.operations),
    ],
  }));
  return table('All nights, latest first', COLUMNS, rows);
}
