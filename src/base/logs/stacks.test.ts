import { expect, test } from 'vitest';
import { keepOwnFrames } from './stacks.ts';

/** The lines that begin with `-` belong to a runtime or a library. */
test.each([
  `+    at vote (/app/server.ts:1:2)
-    at Array.map (<anonymous>)
-    at emit (node:events:517:28)
-    at run (/app/node_modules/a/index.js:1:1)
+    at main (/app/raft.ts:15:46)`,
  `+goroutine 7 [running]:
-runtime.goPanicIndex(0x7, 0x3)
-\t/usr/local/go/src/runtime/panic.go:114 +0x7c
+main.handle(0x0)
+\t/a.go:5 +0x2`,
  `+  File "a.py", line 3, in on_vote
+    json.loads(text)
-  File "/usr/lib/python3.11/json/__init__.py", line 346, in loads
-    return decode(s)
+JSONDecodeError: Expecting value`,
  `-   1: core::panicking::panic_fmt
-             at /rustc/598/library/core/src/panicking.rs:1:5
+   2: a::server::Node::on_vote`,
  `-\tat java.base/java.util.Objects.requireNonNull(Objects.java:233)
+\tat acme.Node.handle(Node.java:7)`,
])("a stack keeps only the user's frames: %#", (text) => {
  const lines = text.split('\n');
  const own = lines.filter((line) => line.startsWith('+'));
  expect(keepOwnFrames(lines.map((line) => line.slice(1)))).toEqual(
    own.map((line) => line.slice(1)),
  );
});
