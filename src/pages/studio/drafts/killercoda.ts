/** Joins the pages of a Killercoda scenario into one exercise, which is then read like any other. */
import * as z from 'zod/mini';
import { fenced } from '../../../authoring/explicit/fences';
import { withSettings } from '../../../authoring/explicit/front-matter';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { commentedOut, stepText, withInput } from '../../../authoring/script-text';
import { recover } from '../../../kernel/expected-errors';
import { entryOf } from '../../../kernel/records';
import { isBinary, type LabFiles } from '../../../lab/format/files';
import { LIMITS } from '../../../lab/format/limits';
import { FILES } from '../../../lab/format/mistakes';
import { LabError, problemIn } from '../../../lab/format/problem';
import { normalizePath } from '../../../machine/files';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import { fnmatch } from '../../../shell/fnmatch';
import { NOT_DONE, unreadableScenario } from './killercoda-messages';

/** Scenarios run on a single machine. */
const MACHINE = 'node1';
/** Each one multiplies the worst-case time of matching an asset's name. */
const WILDCARDS_MAX = 3;
/** A code block or inline code, with its `{{action}}` if it has one. */
const CODE =
  /^ *```[^`\n]*\n([\s\S]*?)\s?```(?:\{\{([\w ]*)\}\})?|(`[^`\n]+`)(?:\{\{([\w ]*)\}\})?|<\/?(?:br|details|summary) ?\/?>/gm;

/** A page's fields are its title and the names of its files. */
const page = z.record(z.string(), z.unknown());
const asset = z.object({ file: z.string(), target: z.string(), chmod: z.optional(z.string()) });
const details = z.partial(
  z.object({ intro: page, steps: z.array(page), finish: page, assets: z.record(z.string(), z.array(asset)) }),
);
const scenario = z.object({ title: z.string(), description: z.optional(z.string()), details: z.optional(details) });

function unreadable(what: string): never {
  throw new LabError([problemIn('index.json', unreadableScenario(what))]);
}

const pathIn = (folder: string, path: string) => normalizePath(path, `/${folder}`).slice(1);

/** What Killercoda runs on a click becomes a stated step. Labs allow no HTML, so its tags for folding go. */
function markdownOf(text: string, file: string): string {
  return text
    .replace(CODE, (whole, block?: string, ofBlock?: string, span?: string, ofSpan?: string) => {
      if (block === undefined && span === undefined) return '';
      if (!(ofBlock ?? ofSpan)?.startsWith('exec')) return whole.replace(/\{\{[\w ]*\}\}$/, '');

      const indent = new RegExp(`^ {0,${whole.search(/\S/)}}`, 'gm');
      return span
        ? `${span}<!-- sh ${MACHINE} -->`
        : fenced(`sh ${MACHINE}`, [block?.replace(indent, '') ?? '']).join('\n');
    })
    .replace(/(?<=!\[[^\]\n]{0,300}\]\()[^\s):]+(?=[\s)])/g, (path) => pathIn(file.replace(/[^/]*$/, ''), path));
}

/** The commands that put a rule's assets on the machine, which holds only texts. */
function copiesFor({ file, target, chmod }: z.infer<typeof asset>, files: LabFiles, read: (name: string) => string) {
  const pattern = `assets/${file.replace(/(?:\*\*\/|\*)+/g, '*')}`;
  if (pattern.split('*').length > WILDCARDS_MAX + 1) unreadable(file);

  return Object.entries(files).flatMap(([name, content]) => {
    if (isBinary(content) || !fnmatch(pattern, name)) return [];

    const path = quoteIfNeeded(normalizePath(name.slice('assets/'.length), target.replace(/^~/, '/root')));
    const write = withInput(`mkdir -p "$(dirname ${path})"; cat > ${path}`, read(name));
    return chmod ? [write, `chmod ${quoteIfNeeded(chmod)} ${path}`] : write;
  });
}

/** A paragraph of the set-up that fails is left out alone, and reported by its comment. */
const paragraph = (name: string, commands: readonly string[]) =>
  `${[commentedOut(name), ...commands.map((command) => stepText({ machine: MACHINE, user: 'root', command }))].join('\n')}\n`;

/** The files of a new draft. Throws LabError. */
export function fromKillercoda(files: LabFiles): LabFiles {
  let budget = LIMITS.text;
  const read = (name: unknown) => {
    const path = pathIn('', String(name));
    const content = entryOf(files, path) ?? unreadable(path);
    budget -= content.length;
    if (budget < 0) throw new LabError([problemIn(path, FILES.tooLong(LIMITS.text))]);
    return content.replaceAll('\r\n', '\n');
  };

  const { data, error } = scenario.safeParse(recover(SyntaxError, null, () => JSON.parse(read('index.json'))));
  if (error) unreadable(error.issues.map(({ path }) => path.join('.') || 'JSON').join(', '));
  const { intro = {}, steps = [], finish = {}, assets = {} } = data.details ?? {};

  const pages = [intro, ...steps, finish].flatMap(({ title, text }) => [
    title && `## ${title}`,
    text && markdownOf(read(text), String(text)).trim(),
  ]);
  const markdown = `${[`# ${data.title}`, data.description, ...pages].filter(Boolean).join('\n\n')}\n`;

  // `courseData` and `code` are Katacoda's older names.
  const scripts = [intro, ...steps].flatMap((each) => [each.background, each.courseData, each.foreground, each.code]);
  const before = [
    ...Object.values(assets).flatMap((rules) =>
      rules.map((rule) => paragraph(rule.file, copiesFor(rule, files, read))),
    ),
    ...scripts.filter(Boolean).map((name) => paragraph(String(name), [withInput('bash', read(name))])),
  ].join('\n');

  // Latched, because Killercoda verifies a step only once and a later step may undo it.
  const goals = steps.flatMap(({ title, verify }, at) => {
    const checks = verify && [{ probe: { machine: MACHINE, run: read(verify) }, otherwise: NOT_DONE }];
    return checks ? [[`step-${at + 1}`, { text: String(title ?? at + 1), latched: true, checks }]] : [];
  });

  const distribution = /\bapt(-get)? /.test(before + markdown) ? 'debian' : undefined;
  const exercise = withSettings(markdown, {
    site: { distribution, prepared: 'network', machines: [{ name: MACHINE }] },
    nodes: [MACHINE],
    before: before || undefined,
    goals: Object.fromEntries(goals),
    unconfirmed: true,
  });
  const pictures = Object.entries(files).filter(([path]) => markdown.includes(`](${path}`));
  return { ...Object.fromEntries(pictures), [EXERCISE_FILE]: exercise };
}
