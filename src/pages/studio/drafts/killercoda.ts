import * as z from 'zod/mini';
import { uniqueId, yamlText } from '../../../authoring/lab-yaml';
import { stepText, withInput } from '../../../authoring/script-text';
import { isBinary, type LabFiles } from '../../../lab/format/files';
import { LIMITS } from '../../../lab/format/limits';
import { FILES } from '../../../lab/format/mistakes';
import { LabError, problemIn } from '../../../lab/format/problem';
import { fnmatch } from '../../../shell/fnmatch';
import { asTranslated, inBoth, type Language } from '../../../text/translated';
import { importMessages } from './killercoda-messages';
import { asComments, foreignCommandsIn, withoutForeignCommands } from './killercoda-tasks';

/** Scenarios run on a single machine. */
const MACHINE = 'node1';

const text = z.optional(z.string());
/** `courseData` and `code` are Katacoda's older names for `background` and `foreground`. */
const page = z.object({
  title: text,
  text,
  verify: text,
  background: text,
  foreground: text,
  courseData: text,
  code: text,
});
const asset = z.object({ file: z.string(), target: z.string(), chmod: text });
const scenario = z.object({
  title: z.string(),
  description: text,
  details: z.optional(
    z.object({
      intro: z.optional(page),
      steps: z.optional(z.array(page)),
      finish: z.optional(page),
      assets: z.optional(z.record(z.string(), z.array(asset))),
    }),
  ),
});

const scriptNamesOf = ({ background, courseData, foreground, code }: z.infer<typeof page>) =>
  [background, courseData, foreground, code].flatMap((name) => name || []);

const importError = (what: string) =>
  new LabError([
    problemIn('index.json', {
      message: inBoth((language) => importMessages[language].unreadable(what)),
      cure: inBoth((language) => importMessages[language].unreadableCure),
    }),
  ]);

function readIndex(source: string): z.infer<typeof scenario> {
  try {
    const { data, error } = scenario.safeParse(JSON.parse(source));
    if (error) throw importError(error.issues.map(({ path }) => path.join('.')).join(', '));
    return data;
  } catch (error) {
    throw error instanceof SyntaxError ? importError(error.message) : error;
  }
}

/** A lab without a goal can't be read, and so couldn't be previewed or recorded in. */
const PLACEHOLDER_GOAL = {
  id: 'placeholder',
  text: inBoth((language) => importMessages[language].placeholder),
  checks: [{ holds: 'false', otherwise: inBoth((language) => importMessages[language].noCheck) }],
};

/** Each one multiplies the worst-case matching time. */
const WILDCARDS_MAX = 3;

const script = (commands: readonly string[]) =>
  commands.map((command) => `${stepText({ machine: MACHINE, user: 'root', command })}\n`).join('');

/**
 * Converts a Killercoda scenario: pages become the text, executable code the solution, and each `verify` a goal. What is
 * left to do is written at the top of `lab.yaml`. Throws LabError.
 */
export function fromKillercoda(files: LabFiles, language: Language = 'en'): LabFiles {
  let budget = LIMITS.text;
  const read = (name: string) => {
    const path = resolvePath('', name);
    const content = Object.hasOwn(files, path) ? files[path] : undefined;
    if (content === undefined) throw importError(name);
    budget -= content.length;
    if (budget < 0) throw new LabError([problemIn(path, FILES.tooLong(LIMITS.text))]);
    return content.replaceAll('\r\n', '\n');
  };
  const { title, description, details = {} } = readIndex(read('index.json'));
  const { intro = {}, steps = [], finish = {}, assets = {} } = details;
  const pages = [intro, ...steps, finish].map((each) => ({
    ...each,
    ...convertPage(each.text ? read(each.text) : '', each.text ?? ''),
  }));
  const markdown = [
    `# ${title}`,
    description,
    ...pages.flatMap((each) => [each.title && `## ${each.title}`, each.markdown]),
  ]
    .filter(Boolean)
    .join('\n\n');
  const goals = steps.flatMap(({ title: name, verify }, at) => {
    if (!verify) return [];
    const otherwise = inBoth((language) => importMessages[language].notDone);
    const checks = [{ probe: { machine: MACHINE, run: read(verify) }, otherwise }];
    // Latched, because Killercoda verifies a step only once and a later step may undo it.
    return { id: `step-${at + 1}`, text: asTranslated(name ?? `${at + 1}`), latched: true, checks };
  });
  const preparations = [intro, ...steps].flatMap(scriptNamesOf).map((name) => withInput('bash', read(name)));
  const finalScripts = scriptNamesOf(finish).join(', ');
  const rules = Object.values(assets).flat();
  const handouts = rules.flatMap((each) => handoutsOf(each, files));
  if (handouts.length > LIMITS.entries) throw importError('details.assets');
  const carried = Object.entries(files).filter(
    ([path]) => handouts.some(({ from }) => from === path) || markdown.includes(`](${path}`),
  );
  const solution = pages.flatMap(({ commands }) => commands);
  const t = importMessages[language].tasks;
  const foreign = (scripts: readonly string[]) => foreignCommandsIn(scripts.join('\n')).join(', ');
  const [inPreparations, inSolution, inGoals] = [
    foreign(preparations),
    foreign(solution),
    foreign(goals.flatMap(({ checks }) => checks.map(({ probe }) => probe.run))),
  ];
  const unchecked = steps.flatMap(({ title: name, verify }, at) => (verify ? [] : (name ?? `${at + 1}`)));
  const tasks = [
    goals.length === 0 ? t.noGoal : unchecked.length > 0 && t.unchecked(unchecked.join(', ')),
    solution.length === 0 && t.noSolution,
    inPreparations && t.disabled(inPreparations),
    inSolution && t.foreign('solution.sh', inSolution),
    inGoals && t.foreign('lab.yaml', inGoals),
    steps.slice(1).some((step) => scriptNamesOf(step).length > 0) && t.early,
    finalScripts && t.leftOut(finalScripts),
    ...rules.map((rule) => handoutsOf(rule, files).length === 0 && t.noAssets(rule.file)),
    t.translate,
  ].flatMap((task) => task || []);
  const head = {
    id: uniqueId(title, []),
    title: asTranslated(title),
    world: 'ready',
    machines: [MACHINE],
    unaided: true,
    tolerated: 'all',
  };
  return {
    ...Object.fromEntries(carried),
    'lab.yaml':
      asComments(tasks) +
      yamlText({
        ...head,
        ...(handouts.length > 0 && { files: handouts }),
        goals: goals.length > 0 ? goals : [PLACEHOLDER_GOAL],
      }),
    'ko.md': `${markdown}\n`,
    'en.md': `${markdown}\n`,
    'solution.sh': script(solution),
    ...(preparations.length > 0 && { 'before.sh': script(preparations.map(withoutForeignCommands)) }),
  };
}

/** Resolves `path` relative to the folder of `file`. */
function resolvePath(file: string, path: string): string {
  const names = file.split('/').slice(0, -1);
  const found: string[] = [];
  for (const name of [...names, ...path.split('/')]) {
    if (name === '..') found.pop();
    else if (name !== '.' && name !== '') found.push(name);
  }
  return found.join('/');
}

/** Matches a code block or inline code, with its optional `{{action}}`. */
const CODE = /^( *)```([^`\n]*)\n([\s\S]*?)\s?```(?:\{\{([\w ]*)\}\})?|`([^`\n]+)`(?:\{\{([\w ]*)\}\})?/gm;
/** Labs don't allow HTML. These tags only affect folding and spacing, so they are removed. */
const TAGS = /<\/?(?:br|details|summary) ?\/?>/g;

function convertPage(source: string, file: string): { markdown: string; commands: string[] } {
  const commands: string[] = [];
  const prose = (content: string) =>
    content
      .replace(TAGS, '')
      .replace(/(!\[[^\]\n]{0,300}\]\()([^\s):]+)(?=[\s)])/g, (_, head, path) => head + resolvePath(file, path));
  let markdown = '';
  let at = 0;
  for (const { 0: whole, 1: indent = '', 3: block, 4: ofBlock, 5: span, 6: ofSpan, index } of source.matchAll(CODE)) {
    markdown += prose(source.slice(at, index));
    at = index + whole.length;
    const command = (block ?? span ?? '').replace(new RegExp(`^${indent}`, 'gm'), '').trim();
    const runs = (ofBlock ?? ofSpan)?.startsWith('exec') && command !== '';
    const alone = /^\n?$/.test(markdown.slice(-1)) && /^\n?$/.test(source.charAt(at));
    if (runs) commands.push(command);
    markdown += runs && alone ? `\`\`\`sh ${MACHINE}\n${command}\n\`\`\`` : whole.replace(/\{\{[\w ]*\}\}$/, '');
  }
  return { markdown: (markdown + prose(source.slice(at))).trim(), commands };
}

/** Converts an asset rule. Binary files can't be stored on a simulated machine, so they become downloads. */
function handoutsOf({ file, target, chmod }: z.infer<typeof asset>, files: LabFiles) {
  const folder = target.replace(/^~/, '/root').replace(/\/?$/, '/');
  const mode = chmod?.includes('x') ? '755' : chmod?.match(/^[0-7]{3,4}$/)?.[0];
  const pattern = file.replace(/(?:\*\*\/|\*)+/g, '*');
  if (pattern.split('*').length > WILDCARDS_MAX + 1)
    throw new LabError([
      problemIn('index.json', {
        message: inBoth((language) => importMessages[language].wildcards(file, WILDCARDS_MAX)),
        cure: inBoth((language) => importMessages[language].wildcardsCure),
      }),
    ]);
  return Object.entries(files).flatMap(([from, content]) => {
    const name = from.replace(/^assets\//, '');
    if (name === from || !fnmatch(pattern, name)) return [];
    return isBinary(content) ? { from } : { from, machine: MACHINE, to: folder + name, mode };
  });
}
