export { connect } from '../client.mjs';
