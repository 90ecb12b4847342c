/**
 * Brings the page of a run or a history to life. Its address names a tab, a part of one, or a
 * moment of the run.
 */
import { type PackedData, unpackData } from '../data/packing.ts';
import { Scene } from '../explorer/scene.ts';
import { EXPLORER_TABS } from '../explorer/view.ts';
import { followAddress, showTab } from './address.ts';
import { ExplorerControls } from './explorer-controls.ts';

/** The data of the explorer, which the page holds as gzipped JSON in base64. */
async function readData(packed: string): Promise<PackedData> {
  const text = atob(packed);
  // A loop, because the page of a long history has millions of bytes.
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  const json = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return await new Response(json).json();
}

/** The link to the night returns to the reader's place there, also by way of the minimal run. */
function keepWayBack(address: URLSearchParams): void {
  const [back, night] = [address.get('back'), address.get('night') ?? ''];
  if (back === null) return;
  const other = /^night-[\w-]+$/.test(night) ? { night } : null;
  for (const link of document.querySelectorAll<HTMLAnchorElement>('.top a')) {
    const isNight = link.matches('.night');
    if (isNight && other) link.href = `${new URL(`../${night}/index.html`, link.href)}`;
    link.hash = isNight ? back : `${new URLSearchParams({ back, ...other })}`;
  }
}

let controls: ExplorerControls | undefined;

function showAddress(address: URLSearchParams): HTMLElement | null {
  keepWayBack(address);
  const target = document.getElementById(address.get('tab') ?? '');
  const { id } = showTab(target) ?? {};
  controls?.open(
    address,
    EXPLORER_TABS.find((tab) => tab === id),
  );
  return target?.closest('.tab') ? target : null;
}

async function start(): Promise<void> {
  const showAgain = followAddress(showAddress);
  const packed = document.getElementById('data')?.textContent;
  if (packed) controls = new ExplorerControls(new Scene(unpackData(await readData(packed))));
  showAgain();
  document.body.classList.add('ready');
}

void start();
