import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { loadChapter } from '../../../src/course/chapters';
import { ENTRIES } from '../../../src/course/contents';
import { COURSE_ERRATA } from '../../../src/course/errata/course-errata';
import { noteOf } from '../../../src/course/errata/erratum';
import { builtInCauses } from '../../../src/drills/library';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { parseBlocks } from '../../../src/pages/shared/markdown/blocks';
import { respell } from '../../../src/programs/cluster/pcs/profile/respell';
import { readCommandLine, textOf } from '../../../src/shell/bash/command-line';
import { isCommand, stepsOf } from '../../../src/simulation/scripts/steps';
import { Simulation } from '../../../src/simulation/simulation';
import { withToolSet } from '../../../src/simulation/tool-set';
import { TOOL_SETS, type ToolSetName } from '../../../src/world/tool-set';

const catalogue = labCatalogue();
const labs = await Promise.all(catalogue.labs.map(({ id }) => catalogue.lab(id)));
// The chapter about versions shows unsuitable syntax on purpose.
const chapters = await Promise.all(ENTRIES.filter(({ id }) => id !== 'versions').map(({ id }) => loadChapter(id)));
const start = await startWorld('after-web', 1);

const typedIn = (script: string) => stepsOf(script).flatMap((step) => (isCommand(step) ? step.command : []));
const blocksIn = (markdown: string) =>
  parseBlocks(markdown).flatMap((block) => (block.kind === 'command' ? block.commands.map(({ text }) => text) : []));

/** A call whose expression may hold two further levels of parentheses. */
const FACT = /\bfact\((?:[^()]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))*\)/g;

/** The resource `web` stands for each name that is filled in for a student. */
const SHOWN = [
  ...labs.flatMap(({ text, hints, solutions }) => [
    ...blocksIn(text.en),
    ...blocksIn(text.ko),
    ...hints.flatMap(({ command }) => command?.type ?? []),
    ...solutions.flatMap(({ steps }) => steps.map(({ command }) => command)),
  ]),
  ...chapters.flatMap(({ text, questions }) => [
    ...text.flatMap((block) => typedIn('type' in block ? block.type : 'show' in block ? block.show : '')),
    ...questions.flatMap((question) => ('solution' in question ? question.solution : [])),
  ]),
  ...COURSE_ERRATA.flatMap((erratum) => noteOf(erratum).fix.map(({ command }) => command)),
  ...builtInCauses().flatMap(({ cure, clues }) =>
    [...cure.map(({ type }) => type), ...clues.map(({ look }) => look)].map((script) => script.replace(/^\w+# /gm, '')),
  ),
].map((line) => line.replace(/\{\{\w+\}\}|\bresource\([^()]*\)/g, 'web').replace(FACT, 'web'));

const WARNING =
  /^(Deprecation Warning: .*|Hint: Syntax has changed.*|Usage: pcs.*|Error: .* not (recognized|supported in this).*)/m;
/** These print a usage screen on purpose, or because their argument is looked up in a cluster that isn't there. */
const EXEMPT = / (--help|-h|help)\b|remove \$\(/;

/**
 * Each pcs command is typed alone into one small cluster, where it may well fail. That is enough, since pcs warns about
 * syntax before it looks at the cluster.
 */
async function warningsOf(lines: readonly string[], tools: ToolSetName): Promise<string[]> {
  const world = await withToolSet(start, tools);
  const commands = lines.flatMap((line) => readCommandLine(line).commands.map(textOf));
  const warnings: string[] = [];
  for (const command of new Set(commands.filter((each) => each.startsWith('pcs ') && !EXEMPT.test(each)))) {
    const line = `n=node1 node=node1 r=a s=1 id=kvm device=kvm; ${command.replace(/(?<=stonith \w+ )web\b/, 'kvm')}`;
    const { stderr } = await Simulation.ofFork(world).command('node1', line, { limit: 2000 });
    const [warning] = WARNING.exec(stderr) ?? [];
    if (warning) warnings.push(`${command}: ${warning}`);
  }
  return warnings;
}

test.each(TOOL_SETS)(
  'no shown command raises a warning about its syntax with %s',
  { timeout: 240_000 },
  async (tools) => {
    expect(await warningsOf(await Promise.all(SHOWN.map((line) => respell(line, tools))), tools)).toEqual([]);
  },
);

test('as they are written, the commands that are respelled do warn with the current tools', {
  timeout: 240_000,
}, async () => {
  const written = SHOWN.flatMap((line) => readCommandLine(line).commands.map(textOf));
  const respelled = await Promise.all(written.map((command) => respell(command, 'current')));
  // `--force` warns only in place of a question, which these commands don't reach here.
  const changed = new Set(
    written.filter(
      (command, at) => command !== respelled[at] && !/^pcs (quorum unblock|cluster destroy)/.test(command),
    ),
  );
  const warnings = await warningsOf([...changed], 'current');
  expect(changed.size).toBeGreaterThan(50);
  expect([...changed].filter((command) => !warnings.some((warning) => warning.startsWith(`${command}: `)))).toEqual([]);
});
