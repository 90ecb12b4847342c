import { writeHistory } from '../source.ts';
import { findShape } from './shapes.ts';

/** `node write-shape.js FILE SHAPE OPERATIONS`: writes a history as JSON Lines. */
const [file = '', name, count] = process.argv.slice(2);
writeHistory(file, findShape(name).history(Number(count)));
