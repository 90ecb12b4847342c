import { DefaultReporter } from 'vitest/node';

/**
 * Vitest's progress, failures and summary, without a line for each file that passes. A pipe gets a
 * dot for those.
 */
export default class QuietReporter extends DefaultReporter {
  printTestModule(file) {
    if (file.state() === 'failed') super.printTestModule(file);
    else if (!this.isTTY) process.stdout.write('.');
  }
}
