import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureChromium } from '../../browsers.mjs';
import { node } from '../commands';
import { copyHanded, handedCopyOf } from './handed-copy';
import { readRunnerOutput } from './runner-output';
import type { Suite } from './suite';

const releaseOnly = true;

/** The cases that come with runners of their own. */
export function runnerSuites(shared: string): Suite[] {
  const suite = (runner: Runner, folder: string, name = folder, env: Record<string, string> = {}): Suite => {
    const path = join(shared, folder);
    const command = node(join(shared, runner.script), ...(runner.args?.(path) ?? [path]));
    return {
      name,
      covers: [folder, runner.script, ...(runner.opensPage ? ['released/driver.mjs'] : [])],
      command: runner.opensPage ? node('tools/check/ratchet/with-page.mjs', ...command) : command,
      needs: [runner.opensPage ? 'build' : 'command'],
      setUp: async () => {
        runner.prepare?.(path);
        const browser = runner.opensPage ? ensureChromium() : undefined;
        return { ...(browser && { CHROMIUM_PATH: browser }), ...env, ...runner.env?.(path) };
      },
      read: (stdout) => readRunnerOutput(stdout, runner.names(path), runner.failure, runner.count),
    };
  };
  const slow = [
    suite(GUIDES, 'cases/guides'),
    suite(attempts('right|wrong', 'solution,exam'), 'cases/grading'),
    suite(attempts('slip', 'hints'), 'cases/grading', 'cases/grading-slips'),
    suite(attempts('right|wrong', 'solution,exam'), 'cases/grading-0.4'),
    suite(STRESS, 'cases/stress'),
    suite(AUTHORS, 'cases/authors'),
    suite(FAULTS, 'cases/faults'),
    suite(GUIDES, 'cases/slips'),
    suite(GUIDES, 'cases/course-0.4'),
    suite(INCIDENTS, 'cases/files-0.4'),
    suite(attempts('right|wrong', 'solution,exam'), 'cases/grading-0.8'),
    suite(STRESS, 'cases/stress-0.8'),
    suite(GUIDES, 'cases/guides-0.8'),
    suite(INCIDENTS, 'cases/files-0.8'),
    suite(REPLAY, 'cases/tools-0.8'),
    suite(REPLAY, 'cases/tools-current-0.8', undefined, { TOOLS: 'current' }),
    suite(INCIDENTS, 'oracle/moments/reports', 'moments-reports'),
    ...['released/2371a49', 'released/95807206', 'released/fc895d66'].flatMap((release) => [
      suite(HANDED, release, `${release}-handed`),
      suite(WORLDS, `${release}/worlds`, `${release}-worlds`),
      suite(GRADES, release, `${release}-grades`),
    ]),
    suite(WORLDS, 'released/worlds'),
  ];
  return [
    ...slow.map((each) => ({ ...each, releaseOnly })),
    suite(GUIDES, 'cases/guides-0.4'),
    suite(REPLAY, 'cases/tools'),
    suite(REPLAY, 'cases/tools-current', undefined, { TOOLS: 'current' }),
    suite(INCIDENTS, 'oracle/operations/reports', 'operations-reports'),
  ];
}

/** How to call a runner for a folder, and how to read what it prints: see `readRunnerOutput`. */
interface Runner {
  readonly script: string;
  readonly prepare?: (folder: string) => void;
  /** The default is the folder alone. */
  readonly args?: (folder: string) => string[];
  readonly env?: (folder: string) => Record<string, string>;
  readonly opensPage?: boolean;
  readonly names: (folder: string) => string[];
  readonly failure: RegExp;
  readonly count?: RegExp | null;
}

const files = (folder: string, pattern: RegExp) =>
  readdirSync(folder)
    .sort()
    .filter((name) => pattern.test(name));
const lines = (folder: string, file: string) => readFileSync(join(folder, file), 'utf8').trim().split('\n');
const firstColumn = (folder: string) => lines(folder, 'expected.tsv').map((row) => row.replace(/\t.*/, ''));

const GUIDES: Runner = {
  script: 'cases/guides.mjs',
  args: (folder) => [folder, '--failures'],
  names: (folder) => files(folder, /\.jsonl$/),
  failure: /^(\S+) \(\d+ wrong\)$/,
};

const REPLAY: Runner = {
  script: 'cases/replay.mjs',
  names: (folder) => files(folder, /./).filter((name) => existsSync(join(folder, name, 'commands'))),
  failure: /^(\S+): \d+ of \d+ /,
  count: /"cases":(\d+),"ofCases":(\d+)/,
};

const INCIDENTS: Runner = {
  script: 'cases/incidents.mjs',
  names: (folder) => firstColumn(folder).slice(1),
  failure: /^(\S+): /,
};

const STRESS: Runner = { script: 'cases/stress.mjs', names: firstColumn, failure: /^(\S+): exit status / };

const AUTHORS: Runner = {
  script: 'cases/check-authors.mjs',
  names: (folder) => firstColumn(folder).slice(1),
  failure: /^FAIL (\S+) \(/,
};

const FAULTS: Runner = {
  script: 'cases/faults.mjs',
  args: (folder) => [join(folder, 'schedules.jsonl')],
  names: (folder) => lines(folder, 'schedules.jsonl').map((line) => JSON.parse(line).id),
  failure: /^(\S+): \[/,
};

/** The runner asks for whole proofs, but reads only some of their demands. */
function attempts(kinds: string, demands: string): Runner {
  const pattern = new RegExp(String.raw`\.(${kinds})\.[\w-]+\.sh$`);
  return {
    script: 'cases/grading.mjs',
    args: (folder) => [folder, '--only', pattern.source],
    env: () => ({ QUORATE: `node tools/check/ratchet/prove-only.mjs ${demands}` }),
    names: (folder) => files(folder, pattern),
    failure: /^[A-Z ]+ (\S+\.sh): /,
  };
}

interface Handed {
  readonly name: string;
  readonly papers?: readonly { readonly file: string }[];
}

const handed = (folder: string): Handed[] => JSON.parse(readFileSync(join(folder, 'handed.json'), 'utf8'));
const papersOf = ({ name, papers }: Handed) => papers?.map(({ file }) => `${name}: ${file}`);
const WRONG = /^WRONG (.*)/;

const GRADES: Runner = {
  script: 'released/check-grades.mjs',
  names: (folder) => handed(folder).flatMap((item) => papersOf(item) ?? []),
  failure: WRONG,
};

const HANDED: Runner = {
  script: 'released/check-handed.mjs',
  prepare: copyHanded,
  args: (folder) => [handedCopyOf(folder)],
  opensPage: true,
  names: (folder) => handed(folder).flatMap((item) => papersOf(item) ?? item.name),
  failure: WRONG,
};

const WORLDS: Runner = {
  script: 'released/check-worlds.mjs',
  opensPage: true,
  args: () => [],
  env: (folder) => ({ WORLDS: `${folder}/` }),
  names: (folder) =>
    files(folder, /\.facts\.json$/).flatMap((file) =>
      ['menu', 'storage'].map((way) => file.replace('.facts.json', ` (${way})`)),
    ),
  failure: WRONG,
  count: null,
};
