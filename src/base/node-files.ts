/**
 * Whether the user has asked for the files of nodes in the results. They are left out by default:
 * they hold whatever the store wrote, such as passwords, and CI uploads the results.
 */
export function wantsNodeFiles(): boolean {
  return ['1', 'true'].includes(process.env.SPLITBRAIN_NODE_FILES ?? '');
}
