import { readFileSync } from 'node:fs';
import { CHAPTERS } from '../../../src/lab/worlds/chapters';
import { listFolder } from '../../folders';
import { code, page, table } from '../markdown';

const STAGES = 'content/course/stages';

function readStage(file: string) {
  const script = readFileSync(`${STAGES}/${file}`, 'utf8');
  const [, summary, base] = /^# (.+)\n# world: (\S+)/.exec(script) ?? [];
  if (!summary || !base) throw new Error(`${STAGES}/${file} must begin with a comment and the line "# world: NAME"`);
  return { name: `after-${file.replace(/\.sh$/, '')}`, base, summary, script };
}

const stages = listFolder(STAGES).map(readStage);

function hasQualifiedNames(world: string): boolean {
  const stage = stages.find(({ name }) => name === world);
  // The only basic world with a cluster that a stage builds on.
  if (!stage) return world === 'booth';

  return /cluster setup [^;\n]*\.example\.com/.test(stage.script) || hasQualifiedNames(stage.base);
}

const qualified = stages.map(({ name }) => name).filter(hasQualifiedNames);

export const startWorldsPage = (): string =>
  page('Start worlds', [
    "These can be a lab's `world`, or follow `--world`. They build on [the basic worlds](lab-start.md).",
    `Cluster nodes have names like \`node1\`, but like \`node1.example.com\` in the checkpoints and in ${qualified.map(code).join(', ')}.`,
    "To see a world's nodes, resource ids and defaults, run `echo 'node1# pcs config' | quorate run --world after-practice-pair -`.",
    '## Checkpoints',
    'Each has what a chapter of the slides builds. `#cluster=NAME` opens `after-NAME` in the page.',
    table(
      ['world', 'chapter'],
      Object.entries(CHAPTERS).map(([name, { en }]) => [code(`after-${name}`), en]),
    ),
    '## Prepared clusters',
    table(
      ['world', 'builds on', 'holds'],
      stages.map(({ name, base, summary }) => [code(name), code(base), summary]),
    ),
  ]);
