import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** What distinguishes the labs of the years: the `go.mod`, and how an import begins. */
const YEARS = {
  2018: { goMod: null, prefix: '' },
  2019: { goMod: null, prefix: 'github.com/student/labs/src/' },
  2020: { goMod: null, prefix: '../' },
  2022: { goMod: 'module 6.824\n\ngo 1.15\n', prefix: '6.824/' },
  2025: { goMod: 'module "6.5840"\n\ngo 1.22\n', prefix: '6.5840/' },
  2026: { goMod: 'module 6.5840\n\ngo 1.22\n', prefix: '6.5840/' },
} as const;

/** Writes a lab with the layout of a year. Its Raft commits alone, so it works on one node. */
export function writeLab(folder: string, year: keyof typeof YEARS): void {
  const { goMod, prefix } = YEARS[year];
  const hasTester = year >= 2025;
  const raft = hasTester ? 'raft1' : 'raft';
  const persister = 'type Persister struct{}\n';
  const files = {
    ...(goMod !== null && { 'go.mod': goMod }),
    'labrpc/labrpc.go': 'package labrpc\n\ntype ClientEnd struct{}\n',
    'util/util.go': 'package util\n\nconst Term = 1\n',
    'mr/worker.go': 'package mr\n\nunfinished',
    [`${raft}/raft.go`]: formatRaft(prefix, hasTester),
    [`${raft}/raft_test.go`]: 'package raft\n',
    [`${raft}/config.go`]: 'package raft\n\nimport "testing"\n\nvar t *testing.T = missing\n',
    ...(hasTester
      ? {
          'tester1/persister.go': `package tester\n\n${persister}`,
          'raft1/server.go': 'package raft\n\ntype rfsrv struct{ ts *Test }\n',
        }
      : { 'raft/persister.go': `package raft\n\n${persister}` }),
    ...(year >= 2026 && {
      'raft1/proxy.go': 'package raft\n\ntype Remote struct{ to *tester.DaemonClnt }\n',
    }),
  };
  for (const [path, text] of Object.entries(files)) {
    const file = join(folder, 'src', path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}

function formatRaft(prefix: string, hasTester: boolean): string {
  const persister = hasTester ? 'tester.Persister' : 'Persister';
  return `package raft

import "${prefix}labrpc"
import (
	"fmt" // prints (to standard output)
	// "${prefix}mr"
	"${prefix}util"
	${hasTester ? `tester "${prefix}tester1"` : ''}
)

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}

type Raft struct{ applyCh chan ApplyMsg; persister *${persister} }

func (rf *Raft) GetState() (int, bool) { return util.Term, true }

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	fmt.Println("util", command${hasTester ? '' : ', rf.persister.raftstate'})
	${hasTester ? 'tester.Annotate("Server 0", "start", "")' : ''}
	rf.applyCh <- ApplyMsg{true, command, 1}
	return 1, util.Term, true
}

func Make(peers []*labrpc.ClientEnd, me int, persister *${persister}, applyCh chan ApplyMsg) *Raft {
	return &Raft{applyCh, persister}
}
`;
}
