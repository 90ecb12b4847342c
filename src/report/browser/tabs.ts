/**
 * Shows one tab of the page. Without a script, the style sheet does that for the element that the
 * address names.
 */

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

/**
 * Scrolls to the element of an address, or back to the start of its tab if the reader is further
 * down.
 */
export function scrollToTarget(element: Element | null): void {
  const tabs = document.querySelector('.tabbed');
  if (element !== null && !element.matches('.tab')) element.scrollIntoView();
  else if (tabs !== null && tabs.getBoundingClientRect().top < 0) tabs.scrollIntoView();
}

/**
 * Calls `follow` for each new address, also if a link names the current one. The browser does not
 * scroll to it.
 */
export function watchAddress(follow: () => void): void {
  addEventListener('hashchange', follow);
  addEventListener('click', (event) => {
    const link = (event.target as Element).closest<HTMLAnchorElement>('a[href^="#"]');
    if (link === null || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    if (link.hash !== location.hash) history.pushState(null, '', link.hash);
    follow();
  });
}
