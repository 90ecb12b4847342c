import { startExplorers } from './start.ts';

void startExplorers();
