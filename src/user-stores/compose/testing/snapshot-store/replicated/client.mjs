export { connect } from '../client.mjs';
export { enrollNode, promoteNode, retireNode } from './members.mjs';
