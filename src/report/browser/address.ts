/**
 * The address of a page holds all that its reader has opened, chosen or searched. Its parameter
 * `tab` is the id of a tab, or of a part of one. `#faults` is short for `#tab=faults`, and works
 * without a script.
 */

/** Browsers limit how often a page may change its address. */
const DELAY_MS = 150;
/** A target is out of sight if less than this is visible of it. */
const MIN_VISIBLE_PX = 300;
/** What a link to a moment does not change. */
const KEPT_BY_MOMENTS = ['open', 'back', 'night'];
const LIST_FILTERS = ['search', 'node', 'only'];

/** The address that the browser gets after the delay. */
let pending: URLSearchParams | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

function readAddress(): URLSearchParams {
  return new URLSearchParams(pending ?? parseHash(location.hash));
}

function parseHash(hash: string): URLSearchParams {
  const text = hash.slice(1);
  return new URLSearchParams(text === '' || text.includes('=') ? text : { tab: text });
}

/** The part of an address after `#`. */
export function formatAddress(address: URLSearchParams): string {
  return [...address.keys()].join() === 'tab' ? `${address.get('tab')}` : `${address}`;
}

/** The current address with these parameters. An empty one is removed. */
export function changeAddress(changes: Readonly<Record<string, string>>): URLSearchParams {
  const address = readAddress();
  for (const [name, value] of Object.entries(changes)) {
    if (value === '') address.delete(name);
    else address.set(name, value);
  }
  return address;
}

/** Adds to the address of a moment what the reader has opened in the rest of the page. */
export function completeAddress(moment: URLSearchParams, kept = KEPT_BY_MOMENTS): URLSearchParams {
  const rest = [...readAddress()].filter(([name]) => kept.includes(name) && !moment.has(name));
  return new URLSearchParams([...moment, ...rest]);
}

/** Changes the address, but adds no step to the browser's history. */
export function replaceAddress(address: URLSearchParams): void {
  pending = address;
  clearTimeout(timer);
  timer = setTimeout(saveAddress, DELAY_MS);
}

/** Goes to an address from which Back returns to the current place. */
export function pushAddress(address: URLSearchParams): void {
  saveAddress();
  const hash = `#${formatAddress(address)}`;
  if (hash !== location.hash) history.pushState(null, '', hash);
}

function saveAddress(): void {
  clearTimeout(timer);
  const isChanged = pending !== undefined && `${pending}` !== `${parseHash(location.hash)}`;
  history.replaceState({ scrollY }, '', isChanged ? `#${formatAddress(readAddress())}` : undefined);
  pending = undefined;
}

/**
 * Shows the tab with this element, and opens what is folded around it. Without one, the first tab.
 */
export function showTab(element: Element | null): HTMLElement | null {
  const shown =
    element?.closest<HTMLElement>('.tab') ?? document.querySelector<HTMLElement>('.tab');
  for (const tab of document.querySelectorAll('.tab')) tab.classList.toggle('shown', tab === shown);
  for (const link of document.querySelectorAll('.tabs a')) {
    if (link.getAttribute('href') === `#${shown?.id}`) link.setAttribute('aria-current', 'page');
    else link.removeAttribute('aria-current');
  }
  for (
    let folded = element?.closest('details');
    folded;
    folded = folded.parentElement?.closest('details')
  )
    folded.open = true;
  return shown;
}

/** Scrolls to the top of an element, if little of it is in sight. */
function reveal(element: Element | null): void {
  const { top = 0 } = element?.getBoundingClientRect() ?? {};
  if (top < 0 || top > innerHeight - MIN_VISIBLE_PX) element?.scrollIntoView();
}

/**
 * Shows what an address names, and returns that element. If the address names only the page, it
 * returns null.
 */
type ShowAddress = (address: URLSearchParams) => HTMLElement | null;

/**
 * Keeps the page and its address alike from now on.
 *
 * @returns a function that shows the current address again
 */
export function followAddress(show: ShowAddress): () => void {
  const folds = [...document.querySelectorAll('details')];
  // The address lists the folds that the reader has toggled. Few are open from the start.
  const initial = folds.map((fold) => fold.open);
  const follow = () => {
    const address = readAddress();
    const open = address.get('open')?.split('-') ?? [];
    for (const [at, fold] of folds.entries()) fold.open = open.includes(`${at}`) !== initial[at];
    const target = show(address);
    if (typeof history.state?.scrollY === 'number') scrollTo(0, history.state.scrollY);
    else if (target?.matches('.tab')) reveal(document.querySelector('.tabbed'));
    else target?.scrollIntoView();
    return target;
  };
  const saveFolds = () => {
    const open = folds.flatMap((fold, at) => (fold.open === initial[at] ? [] : at));
    replaceAddress(changeAddress({ open: open.join('-') }));
  };
  history.scrollRestoration = 'manual';
  addEventListener('toggle', saveFolds, { capture: true });
  addEventListener('scroll', () => replaceAddress(readAddress()));
  addEventListener('popstate', () => {
    clearTimeout(timer);
    pending = undefined;
    follow();
  });
  addEventListener('click', (event) => {
    const link = (event.target as Element).closest('a');
    if (link === null || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (!link.matches('[href^="#"]')) return saveAddress();
    event.preventDefault();
    pushAddress(resolveLink(link));
    history.replaceState(null, '');
    const target = follow();
    if (target !== null && link.closest('.tabs') === null) moveFocus(target);
  });
  document.body.classList.add('scripted');
  follow();
  return follow;
}

/** A link to an element changes only `tab`. A link to a line of a list must also end its filters. */
function resolveLink({ hash }: HTMLAnchorElement): URLSearchParams {
  if (!hash.includes('=')) return changeAddress({ tab: hash.slice(1) });
  const moment = parseHash(hash);
  const filters = moment.get('tab') === 'timeline' ? LIST_FILTERS : [];
  return completeAddress(moment, [...KEPT_BY_MOMENTS, ...filters]);
}

/** The link or the button that had the focus may be hidden now. */
export function moveFocus(target: HTMLElement): void {
  const element = target.querySelector<HTMLElement>('.picture.timeline') ?? target;
  if (element.tabIndex < 0) element.tabIndex = -1;
  element.focus({ preventScroll: true });
}
