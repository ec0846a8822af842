import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { helpScreens } from '../../src/cli/main';
import { startWorld } from '../../src/lab/worlds/worlds';
import { expandRanges, parseScript } from '../../src/simulation/scripts/script';
import { machinesOf } from '../../test/integration/machines';
import { manualPages } from './pages';

const pages = manualPages();
const screens = new Map(helpScreens());
const scripts = Object.keys(JSON.parse(readFileSync('package.json', 'utf8')).scripts);

/** The words of a command that name no subcommand, option, script or file of this project. */
function unknownWords(command: string): string[] {
  const [program, ...words] = command.replace(/^npm run -s quorate --/, 'quorate').split(/\s+/);
  const [first = '', ...rest] = words.filter((word) => word !== '-s');
  if (first === '') return [];
  const paths = rest.filter((word) => /^(src|test|tools|bench|e2e)\//.test(word));
  if (program === 'npm' && first === 'run') return rest.slice(0, 1).filter((name) => !scripts.includes(name));
  if (program === 'npm') return ['ci', 'install', 'pack', 'audit', ...scripts].includes(first) ? [] : [first];
  // The check `state` has keys such as `node standby`, which name no file.
  if (program === 'node' && /[./]/.test(first)) return [first, ...paths].filter((path) => !existsSync(path));
  if (program === 'npx') return paths.filter((path) => !existsSync(path) && !existsSync(`${path}.test.ts`));
  if (program !== 'quorate' || !/^[a-z]/.test(first)) return [];
  const screen = screens.get(first);
  if (!screen) return [first];
  const hasVerbs = new RegExp(`^Usage: quorate ${first} [a-z]`).test(screen);
  const named = rest.filter((word, at) => /^--[a-z]/.test(word) || (hasVerbs && at === 0));
  return named.filter((word) => !screen.split(/[^\w-]+/).includes(word));
}

test.each([
  ['npm run nothing', 'nothing'],
  ['quorate lab prove x', 'prove'],
  ['npm run -s quorate -- run --wrld ready -', '--wrld'],
  ['node tools/run.mjs tools/none.ts', 'tools/none.ts'],
  ['npx vitest run test/none -u', 'test/none'],
])('"%s" is noticed', (command, word) => {
  expect(unknownWords(command)).toEqual([word]);
});

test('every command that the documentation names exists', () => {
  const unknown = pages.flatMap(({ path, fences, codeSpans }) =>
    [...fences.filter(({ language }) => language === 'sh').map(({ text }) => text), ...codeSpans]
      .flatMap((text) => text.replace(/ # .*/g, '').split(/\n|&&| \| /))
      .flatMap((command) => unknownWords(command.trim()).map((word) => `${path}: ${word} in "${command.trim()}"`)),
  );
  expect(unknown).toEqual([]);
});

const transcripts = pages.flatMap(({ path, fences }) =>
  fences.flatMap(({ settings: { world }, text }) => (world ? { path, world, text } : [])),
);

test.each(transcripts)('the commands of $path succeed in the world $world', async ({ world, text }) => {
  const { run } = machinesOf(await startWorld(world, 1));
  for (const { machine, command } of expandRanges(parseScript(text))) await run(machine, command);
});
