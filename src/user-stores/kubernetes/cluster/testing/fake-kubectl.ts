import type { KubectlStream } from '../api/kubectl.ts';

/** A command that was started, and that the test plays. */
export interface FakeStream {
  readonly args: readonly string[];
  print(line: string): void;
  /** Resolves when those who wait for the end have seen it. */
  end(errors?: string): Promise<void>;
}

/** Records the commands that are followed, instead of starting them. */
export class FakeKubectl {
  readonly streams: FakeStream[] = [];

  get last(): FakeStream {
    const stream = this.streams.at(-1);
    if (stream === undefined) throw new Error('nothing was started');
    return stream;
  }

  follow(args: readonly string[], print: (line: string) => void): KubectlStream {
    let resolve: (errors: string) => void = () => {};
    const ended = new Promise<string>((each) => {
      resolve = each;
    });
    const end = async (errors = '') => {
      resolve(errors);
      await ended;
    };
    this.streams.push({ args, print, end });
    return { ended, stop: () => resolve('') };
  }
}
