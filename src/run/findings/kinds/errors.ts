import { plural } from '../../../../checker/plural.ts';
import { nameLogFile, nodeName } from '../../../base/network.ts';
import type { ErrorFinding } from '../finding.ts';
import { type FindingKinds, join } from './kind.ts';

const BUG = 'this is a bug in splitbrain';

/** The ways in which the harness or the machine fails. */
export const ERRORS: FindingKinds<ErrorFinding> = {
  'harness failure': {
    key: ({ message }) => {
      // The message of an error is all that is known about it.
      return message;
    },
    word: ({ message }) => message,
    names: 'the message of an error',
    advice:
      "Fix this error; it says nothing about the store. The nodes' output is in the run's nodes folder.",
    guide: '../common-failures.md',
  },
  'disk failure': {
    key: 'node … stopped because its disk was full or failed',
    word: ({ name, node, detail }) =>
      join(`${name ?? nodeName(node)} stopped because its disk was full or failed`, ': ', detail),
    says: 'stopped because its disk was full or failed',
    advice: "Free some space on the disk that holds the nodes' data, and run again.",
  },
  'unexplained stop': {
    key: 'node … stopped although no fault took it down',
    word: ({ node, name = nodeName(node), starts, stopsByFaults }) => {
      const counts = `it started ${plural(starts, 'time')}, but faults stopped it only ${plural(stopsByFaults, 'time')}`;
      return join(
        `${name} stopped although no fault took it down`,
        ': ',
        `${counts}; see the end of nodes/${nameLogFile(node, name)}`,
      );
    },
    says: 'stopped although no fault took it down',
    advice: "Read the end of that node's log, and look for another program that stops containers.",
  },
  'live check failed': {
    key: 'the check during the run failed',
    word: ({ detail }) => join('the check during the run failed', ': ', `${detail}; ${BUG}`),
    says: 'the check during the run failed',
    advice: 'This is a bug in splitbrain. Please report it, with the folder of the run.',
  },
  'live check missed': {
    key: 'the check during the run missed this violation',
    word: () => `the check during the run missed this violation: ${BUG}`,
    says: 'the check during the run missed this violation',
    advice: 'This is a bug in splitbrain. Please report it, with the folder of the run.',
  },
  'live check unconfirmed': {
    key: ({ key, finalVerdict }) => {
      const where = key === null ? '' : ` of key ${key}`;
      const but =
        finalVerdict === 'valid'
          ? 'the recorded history is linearizable'
          : 'the check of the recorded history ended early';
      return `the check during the run found a violation${where} at event …, but ${but}`;
    },
    word: ({ key, event, finalVerdict, exhausted }) => {
      const where = key === null ? '' : ` of key ${key}`;
      const found = `the check during the run found a violation${where} at event ${event}`;
      return finalVerdict === 'valid'
        ? join(found, ', but ', `the recorded history is linearizable: ${BUG}`)
        : join(found, ', but ', `the check of the recorded history ended early: ${exhausted}`);
    },
    says: 'the check during the run found a violation',
    advice:
      'Check the recorded history with higher limits. If it is valid, please report this as a bug in splitbrain.',
  },
};
