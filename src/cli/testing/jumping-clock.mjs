/** The command, on a machine whose clock jumps ahead by an hour when the process gets SIGUSR2. */
const loadBuilt = (path) => import(new URL(`../../../dist/${path}`, import.meta.url));
const { main } = await loadBuilt('bundle/command.js');
const { REAL_MACHINE } = await loadBuilt('src/base/machine.js');

let aheadMs = 0;
process.on('SIGUSR2', () => {
  aheadMs = 3_600_000;
});
const machine = { ...REAL_MACHINE, nowMs: () => REAL_MACHINE.nowMs() + aheadMs };
await main(process.argv.slice(2), { machine });
