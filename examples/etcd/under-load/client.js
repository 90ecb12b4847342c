// Without `state`: the load never ends, so the nodes are rarely at the same revision. Clients read
// through each instead.
export { connect, leads } from '../client.js';
