/** Brings the page of a night to life: its tabs, the filter of its runs, and the way back to it. */
import { changeAddress, followAddress, formatAddress, replaceAddress, showTab } from './address.ts';

const list = document.querySelector('.filtered');
const search = list?.querySelector<HTMLInputElement>('[type=search]');
const kinds = [...(list?.querySelectorAll<HTMLInputElement>('[type=radio]') ?? [])];

function showAddress(address: URLSearchParams): HTMLElement | null {
  const target = document.getElementById(address.get('tab') ?? '');
  showTab(target);
  if (search) search.value = address.get('search') ?? '';
  const kind = kinds.find(({ value }) => value === address.get('kind')) ?? kinds[0];
  if (kind) kind.checked = true;
  filterRows();
  return target?.closest('.tab') ? target : null;
}

function readKind(): string {
  return kinds.slice(1).find(({ checked }) => checked)?.value ?? '';
}

/** Hides the rows that lack a word of the text. The style sheet hides those of other verdicts. */
function filterRows(): void {
  const words = search?.value.toLowerCase().split(/\s+/) ?? [];
  const rows = [...(list?.querySelectorAll<HTMLTableRowElement>('tbody tr') ?? [])];
  for (const row of rows) {
    const own = [...row.cells].map((cell) => cell.textContent?.toLowerCase()).join(' ');
    row.hidden = !words.every((word) => own.includes(word));
  }
  const kind = readKind();
  const hasMatch = rows.some((row) => !row.hidden && (!kind || row.matches(`.is-${kind}`)));
  list?.querySelector('.no-match')?.replaceChildren(hasMatch ? '' : 'No run matches.');
}

/** Tells a report from where it is opened, also one that an earlier night has kept. */
function addWayBack({ target }: Event): void {
  const link = (target as Element).closest<HTMLAnchorElement>('a[href*="report.html"]');
  if (link === null) return;
  const address = new URLSearchParams(link.hash.slice(1));
  address.set('back', formatAddress(changeAddress({ tab: link.closest('[id]')?.id ?? '' })));
  if (link.matches('[href^="../"]'))
    address.set('night', location.pathname.split('/').at(-2) ?? '');
  link.hash = `${address}`;
}

followAddress(showAddress);
list?.addEventListener('input', () => {
  filterRows();
  replaceAddress(changeAddress({ search: search?.value ?? '', kind: readKind() }));
});
// The front page of `serve` has this script too, but is no night.
if (document.getElementById('runs') !== null) {
  for (const type of ['click', 'auxclick', 'contextmenu']) addEventListener(type, addWayBack);
}
document.body.classList.add('ready');
