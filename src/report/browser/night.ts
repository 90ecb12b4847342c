/** Brings the page of a night to life: its tabs, and the filter of its runs. */
import { scrollToTarget, showTab, watchAddress } from './tabs.ts';

function followAddress(): void {
  const target = document.getElementById(location.hash.slice(1));
  showTab(target);
  scrollToTarget(target?.closest('.tab') ? target : null);
}

/** Hides the rows that lack a word of the text. The style sheet hides those of other verdicts. */
function filterRows(list: Element): void {
  const text = list.querySelector<HTMLInputElement>('[type=search]')?.value ?? '';
  const words = text.toLowerCase().split(/\s+/);
  const rows = [...list.querySelectorAll<HTMLTableRowElement>('tbody tr')];
  for (const row of rows) {
    const own = [...row.cells].map((cell) => cell.textContent?.toLowerCase()).join(' ');
    row.hidden = !words.every((word) => own.includes(word));
  }
  const hasMatch = rows.some((row) => row.offsetParent !== null);
  list.querySelector('.no-match')?.replaceChildren(hasMatch ? '' : 'No run matches.');
}

document.body.classList.add('scripted');
watchAddress(followAddress);
followAddress();
const list = document.querySelector('.filtered');
list?.addEventListener('input', () => filterRows(list));
document.body.classList.add('ready');
