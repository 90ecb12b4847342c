import type { NodeActivity } from '../../contract/node-activity.ts';

const MAX_FILES = 3;

/** Such as `the nodes wrote data.json after their trial`. */
export function describeActivity({ files, hasMessages }: NodeActivity): string {
  const actions = [
    ...(files ? [`wrote ${files.slice(0, MAX_FILES).join(', ')}`] : []),
    ...(hasMessages ? ['sent each other messages'] : []),
  ];
  return `the nodes ${actions.join(' and ')} after their trial`;
}
