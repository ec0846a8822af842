import { TEXT_MAX as RESULT_MAX } from '../../../src/engine/class/code-text';
import { PAST_CHARACTERS_MAX, WORLD_BYTES_MAX } from '../../../src/engine/persistence/world-size';
import * as transfer from '../../../src/engine/terminals/transfer-types';
import { CHECKPOINTS_MAX } from '../../../src/engine/timeline/checkpoints';
import * as incident from '../../../src/incidents/limits';
import { NODES_MAX, RESOURCES_MAX } from '../../../src/incidents/rehearsal/refusals';
import { WORK_MAX } from '../../../src/lab/expressions/meter';
import { LIMITS } from '../../../src/lab/format/limits';
import { LINK_LENGTH_MAX } from '../../../src/lab/format/pack';
import { probeBudget } from '../../../src/lab/grading/checks';
import { STEPS_MAX as JQ_STEPS_MAX } from '../../../src/programs/text/jq/evaluate';
import * as memory from '../../../src/shell/memory';
import * as budget from '../../../src/shell/work-budget';
import * as sandbox from '../../../src/simulation/scripts/sandbox';
import { BACKTRACKING_STEPS_MAX, LINEAR_STEPS_MAX } from '../../../src/text/regex/search';
import { page, table } from '../markdown';

const count = (value: number) => value.toLocaleString('en-US');
const size = (bytes: number) => `${bytes / (bytes % 2 ** 20 === 0 ? 2 ** 20 : 1e6)} MB`;

const SECTIONS = {
  Labs: [
    ['files', `${count(LIMITS.files)}, of ${size(LIMITS.bytes)} together`],
    ['a saved world, unpacked', size(LIMITS.world)],
    ['lab.yaml, a text or a script', `${count(LIMITS.text)} characters`],
    ['a list', `${count(LIMITS.entries)} entries`],
    ['a script', `${count(LIMITS.commands)} commands, of ${count(sandbox.STEP_LIMIT_MS / 1000)} s each`],
    ['a wait', `${count(LIMITS.seconds)} s`],
    ['an expression', `${count(LIMITS.expression)} characters, ${count(WORK_MAX)} steps`],
    ['the work of a script, or of the actions of a trial', `${count(sandbox.TURNS_MAX)} turns of programs and events`],
    ['its programs at once', count(sandbox.TASKS_MAX)],
    ['what it writes', size(sandbox.GROWTH_MAX)],
    [
      'the probes of one grading; after a restart or in the background, of one goal',
      `${count(probeBudget().turns)} turns`,
    ],
  ],
  'Saved work and files': [
    ['a world as text', size(WORLD_BYTES_MAX)],
    ['undo steps; the oldest go', count(CHECKPOINTS_MAX)],
    ['former contents of files, for undo and for the timeline', `${size(PAST_CHARACTERS_MAX)} each`],
    [
      'an upload',
      `${size(transfer.UPLOAD_BYTES_MAX)}, and ${size(transfer.UPLOADS_BYTES_MAX)} for all uploads to a world`,
    ],
    ['a download', size(transfer.DOWNLOAD_BYTES_MAX)],
    ['a result, unpacked', size(RESULT_MAX)],
    ['a link with a lab or a course', `${count(LINK_LENGTH_MAX)} characters`],
  ],
  Commands: [
    [
      'one search for a pattern',
      `${count(LINEAR_STEPS_MAX)} steps, or ${count(BACKTRACKING_STEPS_MAX)} with backreferences`,
    ],
    ['one result of jq', `${count(JQ_STEPS_MAX)} steps`],
    [
      'the work of a command without a page; waiting earns work back',
      `${count(budget.WORK_MAX)} units, each about a microsecond of processor time`,
    ],
  ],
  Memory: [
    ['a text, or a stream that is read whole', size(memory.TEXT_MAX)],
    ['a list', `${count(memory.ITEMS_MAX)} entries`],
    ['a number', `${count(memory.BITS_MAX)} bits`],
    ['all running programs', size(memory.RESIDENT_MAX)],
  ],
  'Incidents and rehearsals': [
    ['the given files', size(incident.GIVEN_BYTES_MAX)],
    ['a plain log, for the command', size(incident.UNPACKED_BYTES_MAX)],
    [
      'what is read from them, unpacked',
      `${size(incident.UNPACKED_BYTES_MAX)}, ${incident.EXPANSION_MAX} times a large file's size`,
    ],
    ['archives within archives', `${incident.DEPTH_MAX} levels`],
    ['a CIB; a larger one is skipped', size(incident.CIB_BYTES_MAX)],
    ['scheduler inputs; the newest are read', count(incident.INPUTS_MAX)],
    [
      'logs; their ends are read',
      `${count(incident.LOG_LINES_MAX)} lines of ${count(incident.LINE_LENGTH_MAX)} characters`,
    ],
    ['a rehearsal', `${NODES_MAX} nodes, ${count(RESOURCES_MAX)} resources`],
  ],
};

export const limitsPage = (): string =>
  page(
    'Limits',
    Object.entries(SECTIONS).flatMap(([title, rows]) => [`## ${title}`, table(['of', 'at most'], rows)]),
  );
