import { appendFileSync } from 'node:fs';

function addRow(seconds, project, what) {
  appendFileSync(process.env.TEST_TIMES_FILE, `${seconds.toFixed(1)}\t${project}\t${what}\n`);
}

/**
 * A reporter for vitest. It adds the time of each file, and of all together, to the table of
 * `.ci/run`.
 */
export default class RecordTimes {
  onTestModuleEnd(file) {
    const { collectDuration, duration } = file.diagnostic();
    addRow((collectDuration + duration) / 1000, file.project.name, file.relativeModuleId);
  }

  onTestRunEnd(files) {
    const projects = new Set(files.map(({ project }) => project.name));
    addRow(process.uptime(), [...projects].sort().join('+'), 'TOTAL');
  }
}
