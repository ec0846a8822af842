import { readFileSync } from 'node:fs';
import { CHAPTERS } from '../../../src/lab/worlds/chapters';
import { listFolder } from '../../folders';
import { code, page, table } from '../markdown';

const STAGES = 'content/course/stages';

function stageRow(file: string): string[] {
  const [, summary, base] = /^# (.+)\n# world: (\S+)/.exec(readFileSync(`${STAGES}/${file}`, 'utf8')) ?? [];
  if (!summary || !base) throw new Error(`${STAGES}/${file} must begin with a comment and the line "# world: NAME"`);
  return [code(`after-${file.replace(/\.sh$/, '')}`), code(base), summary];
}

export const startWorldsPage = (): string =>
  page('Start worlds', [
    "These can be a lab's `world`, or follow `--world`. They build on [the basic worlds](lab-start.md).",
    '## Checkpoints',
    'Each has what a chapter of the slides builds. `#cluster=NAME` opens `after-NAME` in the page.',
    table(
      ['world', 'chapter'],
      Object.entries(CHAPTERS).map(([name, { en }]) => [code(`after-${name}`), en]),
    ),
    '## Prepared clusters',
    table(['world', 'builds on', 'holds'], listFolder(STAGES).map(stageRow)),
  ]);
