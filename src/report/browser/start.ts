import { type PackedData, unpackData } from '../data/packing.ts';
import { Scene } from '../explorer/scene.ts';
import { View } from '../explorer/view.ts';
import { ExplorerControls } from './explorer-controls.ts';

/** The data of each explorer, which the page holds as gzipped JSON in base64. */
async function readData(): Promise<readonly PackedData[]> {
  const packed = atob(document.getElementById('data')?.textContent ?? '');
  // A loop, because the page of a long history has millions of bytes.
  const bytes = new Uint8Array(packed.length);
  for (let at = 0; at < packed.length; at++) bytes[at] = packed.charCodeAt(at);
  const json = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return await new Response(json).json();
}

/** Opens what is folded around an element. */
function reveal(element: Element | null): void {
  const folded = element?.closest('details');
  if (!folded || folded.open) return;
  folded.open = true;
  reveal(folded.parentElement);
  element?.scrollIntoView();
}

/** Brings the explorers of a page to life. The address names a section, or a moment in one of them. */
export async function startExplorers(): Promise<readonly ExplorerControls[]> {
  const data = await readData();
  const all = [...document.querySelectorAll<HTMLElement>('.explorer')].map((element, at) => {
    const scene = new Scene(unpackData(data[at] as PackedData));
    return new ExplorerControls(element, new View(scene));
  });
  let [active] = all;
  const followAddress = () => {
    const text = location.hash.slice(1);
    if (!text.includes('=')) return reveal(document.getElementById(text));
    const address = new URLSearchParams(text);
    active = all.find(({ element }) => element.dataset.run === address.get('run')) ?? all[0];
    reveal(active?.element ?? null);
    active?.restore(active.view.parseAddress(address));
  };
  for (const one of all) {
    for (const type of ['pointerdown', 'focusin']) {
      one.element.addEventListener(type, () => {
        active = one;
      });
    }
  }
  addEventListener('keydown', (event) => active?.pressKey(event));
  addEventListener('hashchange', followAddress);
  followAddress();
  return all;
}
