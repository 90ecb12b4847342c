import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { afterAll, expect, test } from 'vitest';
import { checkHistoryFiles } from '../../checker/formats/index.ts';
import { packageFolder } from '../../src/base/package-folder.ts';
import {
  skipsGo,
  temporaryFolder,
} from '../../src/user-stores/programs/simulated/wasi/testing/go-programs.ts';

const { folder, remove } = temporaryFolder();
afterAll(remove);

/** Saves a history whose last get returns the program's argument. */
const PROGRAM = `package main

import (
	"encoding/json"
	"io"
	"os"

	"github.com/anishathalye/porcupine"
)

type KvInput struct{ Op, Key, Value, Expected string }
type KvOutput struct {
	Value                    string
	Found, Swapped, TimedOut bool
}

func main() {
	var history []porcupine.Operation
	add := func(in KvInput, out KvOutput) {
		at := int64(1790000000000000000 + 10*len(history))
		history = append(history, porcupine.Operation{Input: in, Output: out, Call: at, Return: at + 5})
	}
	add(KvInput{Op: "get", Key: "x"}, KvOutput{})
	add(KvInput{Op: "put", Key: "x", Value: "a"}, KvOutput{})
	add(KvInput{Op: "cas", Key: "x", Expected: "b", Value: "c"}, KvOutput{})
	add(KvInput{Op: "cas", Key: "x", Expected: "a", Value: "b"}, KvOutput{Swapped: true})
	add(KvInput{Op: "cas", Key: "x", Expected: "b", Value: "d"}, KvOutput{TimedOut: true})
	add(KvInput{Op: "get", Key: "x"}, KvOutput{TimedOut: true})
	add(KvInput{Op: "delete", Key: "y"}, KvOutput{})
	add(KvInput{Op: "get", Key: "x"}, KvOutput{Value: os.Args[1], Found: os.Args[1] != ""})
	if err := SaveHistory(os.Stdout, history); err != nil {
		panic(err)
	}
}
`;

test.skipIf(skipsGo("the guide's lines of Go"))(
  "the guide's lines of Go save Porcupine's operations so that nothing is guessed",
  { tags: 'nightly' },
  async () => {
    const guide = readFileSync(join(packageFolder(), 'docs/check-existing-files.md'), 'utf8');
    writeFileSync(join(folder, 'main.go'), `${PROGRAM}\n${/```go\n(.*?)```/s.exec(guide)?.[1]}`);
    for (const name of ['go.mod', 'go.sum'])
      copyFileSync(join(packageFolder(), 'bench/porcupine', name), join(folder, name));
    execaSync('go', ['build', '-o', 'save', '.'], { cwd: folder });
    const file = join(folder, 'history.jsonl');
    const verdicts: Record<string, string> = {};
    for (const seen of ['a', 'b', 'c', 'd', '']) {
      execaSync(join(folder, 'save'), [seen], { stdout: { file } });
      const [result] = await checkHistoryFiles([file], { model: 'kv' });
      expect(result).toMatchObject({ notes: { fields: [], unused: [] } });
      verdicts[seen] = result?.verdict ?? '';
    }
    expect(verdicts).toEqual({
      a: 'violation',
      b: 'valid',
      c: 'violation',
      d: 'valid',
      '': 'violation',
    });
  },
);
