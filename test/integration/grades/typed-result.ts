import { sealed } from '../../../src/engine/class/result';
import type { Run } from '../../../src/engine/class/run';
import { RELEASE } from '../../../src/kernel/release';
import { type LabFiles, labPrint } from '../../../src/lab/format/files';
import { labRevision } from '../../../src/lab/format/revision';

/** The lab `notes`, which asks for a file for each goal. */
export function notesLab(goals: readonly string[], fields: object = {}): LabFiles {
  const goalOf = (id: string) => ({
    id,
    text: id,
    checks: [{ probe: { machine: 'node1', run: `test -f /root/${id}` }, otherwise: 'missing' }],
  });
  return {
    'lab.yaml': JSON.stringify({
      id: 'notes',
      title: 'Notes',
      format: 12,
      world: 'bare',
      machines: ['node1'],
      goals: goals.map(goalOf),
      ...fields,
    }),
    'en.md': 'Create the files.',
    'solution.sh': `node1# touch ${goals.join(' ')}\n`,
  };
}

let seeds = 0;

export function typedRun(files: LabFiles, line: string, time = 3_000): Run {
  const log: Run['legs'][number]['log'] = [
    [0, { kind: 'language', language: 'en' }],
    [0, { kind: 'open', terminal: 0, machine: 'node1', columns: 80, rows: 24 }],
    [1_000, { kind: 'keys', terminal: 0, data: `${line}\r` }],
  ];
  return {
    start: { lab: `notes@${labPrint(files)}`, world: 'bare', seed: ++seeds, revision: labRevision(files) },
    legs: [{ release: RELEASE, log, time }],
  };
}

/** The result of a student who has typed one line, and claims the goals `met`. */
export function typedResult(
  student: { id: string; name: string },
  files: LabFiles,
  met: readonly string[],
  line = `touch ${met.join(' ')}`,
  simulatedMs?: number,
): string {
  const result = sealed({
    quorate: 'result',
    format: 1,
    release: RELEASE,
    name: student.name,
    sender: student.id,
    date: '2001-01-01T00:00:00.000Z',
    lab: 'notes',
    labPrint: labPrint(files),
    revision: labRevision(files),
    verdicts: Object.fromEntries(met.map((goal) => [goal, 'met' as const])),
    worldPrint: '',
    run: typedRun(files, line, simulatedMs),
  });
  return JSON.stringify(result);
}
