import * as z from 'zod/mini';
import { isBinary, type LabFiles } from '../../../lab/format/files';
import { LIMITS } from '../../../lab/format/limits';
import { FILES } from '../../../lab/format/mistakes';
import { LabError, problemIn } from '../../../lab/format/problem';
import { fnmatch } from '../../../shell/fnmatch';
import { freeId, yamlText } from '../lab-yaml';
import { stepText, withInput } from '../script-text';

/** A scenario has one machine. */
const MACHINE = 'node1';

const text = z.optional(z.string());
/** `courseData` and `code` are what Katacoda called the two scripts. */
const page = z.object({
  title: text,
  text,
  verify: text,
  background: text,
  foreground: text,
  courseData: text,
  code: text,
});
/** Each further star multiplies the time that matching can take. */
const glob = z.string().check(z.refine((pattern) => pattern.split(/\*+/).length <= 4));
const asset = z.object({ file: glob, target: z.string(), chmod: text });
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

const refusal = (what: string) =>
  new LabError([
    problemIn('index.json', {
      message: { ko: `시나리오를 읽을 수 없습니다: ${what}`, en: `The scenario can't be read: ${what}` },
      cure: {
        ko: '이 파일을 고치고, 여기에 적힌 파일을 모두 함께 가져옵니다.',
        en: 'Mend this file, and import it with all the files that it names.',
      },
    }),
  ]);

function readIndex(source: string): z.infer<typeof scenario> {
  try {
    const { data, error } = scenario.safeParse(JSON.parse(source));
    if (error) throw refusal(error.issues.map(({ path }) => path.join('.')).join(', '));
    return data;
  } catch (error) {
    throw error instanceof SyntaxError ? refusal(error.message) : error;
  }
}

const both = (words: string) => ({ ko: words, en: words });
const script = (commands: readonly string[]) =>
  commands.map((command) => `${stepText({ machine: MACHINE, user: 'root', command })}\n`).join('');

/** A Killercoda scenario as a lab: its pages are the text, what they execute the solution, each `verify` a goal. Throws LabError. */
export function fromKillercoda(files: LabFiles): LabFiles {
  let room = LIMITS.text;
  const read = (name: string) => {
    const path = within('', name);
    const content = Object.hasOwn(files, path) ? files[path] : undefined;
    if (content === undefined) throw refusal(name);
    room -= content.length;
    if (room < 0) throw new LabError([problemIn(path, FILES.tooLong(LIMITS.text))]);
    return content.replaceAll('\r\n', '\n');
  };
  const { title, description, details = {} } = readIndex(read('index.json'));
  const { intro = {}, steps = [], finish = {}, assets = {} } = details;
  const pages = [intro, ...steps, finish].map((each) => ({
    ...each,
    ...translate(each.text ? read(each.text) : '', each.text ?? ''),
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
    const otherwise = { ko: '이 단계가 아직 끝나지 않았습니다.', en: "This step isn't done yet." };
    const checks = [{ probe: { machine: MACHINE, run: read(verify) }, otherwise }];
    // Killercoda verifies a step once: a later one may take back what it did.
    return { id: `step-${at + 1}`, text: both(name ?? `${at + 1}`), latched: true, checks };
  });
  const preparations = [intro, ...steps].flatMap(({ background, courseData, foreground, code }) =>
    [background, courseData, foreground, code].flatMap((name) => (name ? withInput('bash', read(name)) : [])),
  );
  const handouts = Object.values(assets)
    .flat()
    .flatMap((each) => handoutsOf(each, files));
  if (handouts.length > LIMITS.entries) throw refusal('details.assets');
  const carried = Object.entries(files).filter(
    ([path]) => handouts.some(({ from }) => from === path) || markdown.includes(`](${path}`),
  );
  const head = { id: freeId(title, []), title: both(title), world: 'ready', machines: [MACHINE], unaided: true };
  return {
    ...Object.fromEntries(carried),
    'lab.yaml': yamlText({ ...head, ...(handouts.length > 0 && { files: handouts }), goals }),
    'ko.md': `${markdown}\n`,
    'en.md': `${markdown}\n`,
    'solution.sh': script(pages.flatMap(({ commands }) => commands)),
    ...(preparations.length > 0 && { 'before.sh': script(preparations) }),
  };
}

/** Where a path leads that stands in a file. */
function within(file: string, path: string): string {
  const names = file.split('/').slice(0, -1);
  const found: string[] = [];
  for (const name of [...names, ...path.split('/')]) {
    if (name === '..') found.pop();
    else if (name !== '.' && name !== '') found.push(name);
  }
  return found.join('/');
}

/** A block of code or a span of it, and what a click on it does. */
const CODE = /^( *)```([^`\n]*)\n([\s\S]*?)\s?```(?:\{\{([\w ]*)\}\})?|`([^`\n]+)`(?:\{\{([\w ]*)\}\})?/gm;
/** Labs have no HTML; these only fold and space. */
const TAGS = /<\/?(?:br|details|summary) ?\/?>/g;

function translate(source: string, file: string): { markdown: string; commands: string[] } {
  const commands: string[] = [];
  const prose = (words: string) =>
    words
      .replace(TAGS, '')
      .replace(/(!\[[^\]\n]{0,300}\]\()([^\s):]+)(?=[\s)])/g, (_, head, path) => head + within(file, path));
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

/** What isn't text can't lie on a simulated machine, and is offered for download. */
function handoutsOf({ file, target, chmod }: z.infer<typeof asset>, files: LabFiles) {
  const folder = target.replace(/^~/, '/root').replace(/\/?$/, '/');
  const mode = chmod?.includes('x') ? '755' : chmod?.match(/^[0-7]{3,4}$/)?.[0];
  return Object.entries(files).flatMap(([from, content]) => {
    const name = from.replace(/^assets\//, '');
    if (name === from || !fnmatch(file.replace(/(?:\*\*\/|\*)+/g, '*'), name)) return [];
    return isBinary(content) ? { from } : { from, machine: MACHINE, to: folder + name, mode };
  });
}
