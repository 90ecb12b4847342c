export { faults } from '../client.mjs';
export { enrollNode, promoteNode, retireNode } from '../replicated/members.mjs';
export { connect } from '../watched/client.mjs';

export const leads = ({ name }) => name === 'n1';
