import * as z from 'zod/mini';
import { LIMITS } from '../../lab/format/limits';
import { LabError, type Problem } from '../../lab/format/problem';
import { shapedBy } from '../../lab/format/reading/shape';
import { Source } from '../../lab/format/reading/source';
import { fieldsOf, yamlText } from '../lab-yaml';
import type { Settings } from './model';

const FRONT_MATTER = /^\n*--- *\n(\w[\w-]*:.*\n(?:.*\n)*?)--- *(?:\n|$)/;
/** Only this field must be valid. The others may be for any tool. */
const OWN_FIELD = /^quorate:.*\n(?:(?:[ \t#].*)?\n)*/m;

const fields = z.record(z.string(), z.unknown());
const texts = z.array(z.string());
const settingsSchema = z.partial(
  z.strictObject({
    version: z.literal(1),
    site: fields,
    world: z.string(),
    nodes: texts,
    invented: texts,
    unconfirmed: z.boolean(),
    before: z.string(),
    password: z.string(),
    tasks: z.boolean(),
    broken: texts,
    exempt: texts,
    goals: z.record(z.string(), z.nullable(fields)),
    accepted: texts,
    guessed: z.record(z.string(), z.string()),
  }),
);

export interface FrontMatter {
  /** Its text, with the dashes. Empty if there is none. */
  readonly head: string;
  /** The exercise with empty lines in its place, so that the others keep their numbers. */
  readonly body: string;
  readonly title?: string;
  /** In minutes. */
  readonly duration?: number;
  readonly settings: Settings;
  readonly problems: readonly Problem[];
  /** The names of the fields that a lab has no place for. */
  readonly unused: readonly string[];
}

/** Undoes what editors, terminals and systems do to a file. */
export const normalized = (text: string): string =>
  text
    .replace(/^\ufeff|\u200b/g, '')
    .replace(/\r+\n|\r/g, '\n')
    .replace(/[\u00a0\u3000]/g, ' ')
    .replace(/\x1b(\[[\d;?]*[A-Za-z]|\][^\x07]*\x07)/g, '')
    .normalize('NFC');

function split(text: string): [head: string, source: string] {
  const [head = '', source = ''] = FRONT_MATTER.exec(text) ?? [];
  // Paragraphs between two rules are text.
  return source.includes('\n\n') && !OWN_FIELD.test(source) ? ['', ''] : [head, source];
}

function minutesOf(written: unknown): number | undefined {
  const [, count, hours] = /^([\d.]+) *(?:(h|hours?|시간)|m|mins?|minutes|분)?$/i.exec(String(written)) ?? [];
  const minutes = Math.round(Number(count) * (hours ? 60 : 1));
  return minutes >= 1 && minutes <= LIMITS.seconds / 60 ? minutes : undefined;
}

function settingsIn(head: string): Pick<FrontMatter, 'settings' | 'problems'> {
  const own = OWN_FIELD.exec(head);
  if (!own) return { settings: {}, problems: [] };

  try {
    const source = new Source(head.slice(0, own.index).replace(/.+/g, '') + own[0].replace(/(?<! ) +$/gm, ''));
    // This limits how far aliases expand.
    const value = source.mapTexts((each) => each);
    return { settings: shapedBy(z.object({ quorate: settingsSchema }), value, source).quorate, problems: [] };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return { settings: {}, problems: error.problems };
  }
}

export function frontMatterOf(text: string): FrontMatter {
  const [head, source] = split(text);
  const others = source.replace(OWN_FIELD, '');
  const given = fieldsOf(others);
  const title = typeof given.title === 'string' ? given.title.trim() || undefined : undefined;
  const duration = minutesOf(given.duration);

  const isUsed = (name: string) => (name === 'title' && title) || (name === 'duration' && duration);
  const unused = (others.match(/^\w[\w-]*(?=:)/gm) ?? []).filter((name) => !isUsed(name));
  const body = head.replace(/.+/g, '') + text.slice(head.length);
  return { head, body, title, duration, unused, ...settingsIn(head) };
}

export function withTitle(text: string, title: string): string {
  const [head, source] = split(text);
  return `---\n${yamlText({ title })}${source}---\n${text.slice(head.length)}`;
}

/** Changes some settings, and removes those that are given as undefined. Throws LabError if the present ones can't be read. */
export function withSettings(text: string, changes: Settings): string {
  const [head, source] = split(text);
  const { settings, problems } = settingsIn(head);
  if (problems.length > 0) throw new LabError(problems);

  const changed = { ...settings, ...changes };
  if (JSON.stringify(changed) === JSON.stringify(settings)) return text;
  return `---\n${source.replace(OWN_FIELD, '')}${yamlText({ quorate: changed })}---\n${text.slice(head.length)}`;
}
