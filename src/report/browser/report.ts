/**
 * Brings the page of a run or a history to life. Its address names a tab, a part of one, or a
 * moment of the run.
 */
import { type PackedData, unpackData } from '../data/packing.ts';
import { Scene } from '../explorer/scene.ts';
import { EXPLORER_TABS, readTab } from '../explorer/view.ts';
import { ExplorerControls } from './explorer-controls.ts';
import { scrollToTarget, showTab, watchAddress } from './tabs.ts';

/** The data of the explorer, which the page holds as gzipped JSON in base64. */
async function readData(packed: string): Promise<PackedData> {
  const text = atob(packed);
  // A loop, because the page of a long history has millions of bytes.
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  const json = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return await new Response(json).json();
}

/**
 * The report of a shrunk run used to begin with its minimal run, so an address from then means that
 * run.
 */
function isOfMinimalRun(address: URLSearchParams): boolean {
  return ['tab', 'finding', 'run'].every((name) => !address.has(name));
}

let controls: ExplorerControls | undefined;

function followAddress(): void {
  const text = location.hash.slice(1);
  if (text.includes('=')) {
    const address = new URLSearchParams(text);
    const minimal = document.querySelector<HTMLAnchorElement>('a.minimal-run');
    if (minimal !== null && isOfMinimalRun(address)) location.replace(minimal.href + location.hash);
    showTab(document.getElementById(readTab(address)));
    controls?.open(address);
    scrollToTarget(null);
    return;
  }
  const target = document.getElementById(text);
  const { id } = showTab(target) ?? {};
  controls?.switchTab(EXPLORER_TABS.find((tab) => tab === id));
  scrollToTarget(target?.closest('.tab') ? target : null);
}

async function start(): Promise<void> {
  document.body.classList.add('scripted');
  watchAddress(followAddress);
  followAddress();
  const packed = document.getElementById('data')?.textContent;
  if (packed) controls = new ExplorerControls(new Scene(unpackData(await readData(packed))));
  followAddress();
  document.body.classList.add('ready');
}

void start();
