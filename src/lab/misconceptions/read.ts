import * as z from 'zod/mini';
import COMMON from '../../../content/misconceptions.yaml?data';
import { worldFacts } from '../../analysis/facts/world-facts';
import { reviewCluster } from '../../analysis/review';
import { weakMemoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { MistakeError } from '../../text/mistake';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { compilePredicate, holds } from '../expressions/predicate';
import { MISCONCEPTIONS_FILE } from '../format/files';
import { FIELDS, unknown } from '../format/mistakes';
import type { Lab } from '../format/model';
import { LabError, problemIn } from '../format/problem';
import { entriesOf } from '../format/reading/entries';
import { meanings } from '../format/schema-fields';
import type { Variation } from '../format/variation-schema';
import { description, entry } from './schema';

/** Each is evaluated whenever a student asks for a cause. */
const MISCONCEPTIONS_MAX = 40;

/** A wrong idea that a lab's author has foreseen. */
export interface Misconception {
  /** Why it seems right, what it leads to, and what to do instead. */
  readonly text: Translated;
  /** Whether a world shows its effect. */
  readonly isIn: (world: World) => boolean;
  /** A part of the lines that its card shows. */
  readonly command?: string;
  /** Ids of goals and trials. */
  readonly explains: readonly string[];
  readonly attempts: readonly Variation[];
  readonly line: number;
}

type Description = z.output<typeof description>;

const common = z.record(z.string(), description).parse(COMMON);

const findingsIn = weakMemoize((world: World) => reviewCluster(world).findings);

const missing = (name: keyof Description) =>
  new MistakeError(FIELDS.missing(name, meanings.get(description.shape[name].def.innerType) as Translated));

function commonDescription(id: string): Description {
  const found = entryOf(common, id);
  if (!found) throw new MistakeError(unknown('value', id, Object.keys(common)));

  return found;
}

/** An entry's own effect narrows that of a common misconception. */
function effectOf(descriptions: readonly Description[]): Misconception['isIn'] {
  const conditions = descriptions.flatMap(({ when }) => (when === undefined ? [] : compilePredicate(when)));
  const rules = descriptions.flatMap(({ review }) => review ?? []);
  if (conditions.length + rules.length === 0) throw missing('when');

  return (world) =>
    conditions.every((condition) => holds(condition, worldFacts(world), world)) &&
    rules.every((id) => findingsIn(world).some(({ rule }) => rule === id));
}

function compile(written: z.output<typeof entry>, { goals, exam }: Lab): Omit<Misconception, 'line'> {
  const { explains, attempts } = written;
  const ids = [...goals, ...exam].map(({ id }) => id);
  const stranger = explains.find((id) => !ids.includes(id));
  if (stranger !== undefined) throw new MistakeError(unknown('goal', stranger, ids));

  const descriptions = written.common === undefined ? [written] : [written, commonDescription(written.common)];
  const command = descriptions.find((each) => each.command)?.command;
  const { ko, en } = descriptions.find((each) => each.ko ?? each.en) ?? {};
  const either = ko ?? en;
  if (either === undefined) throw missing('en');

  const text = { ko: ko ?? either, en: en ?? either };
  return { text, isIn: effectOf(descriptions), command, explains, attempts };
}

/** Throws LabError. */
export const misconceptionsOf = weakMemoize((lab: Lab): readonly Misconception[] =>
  entriesOf(lab, MISCONCEPTIONS_FILE, entry).map(({ line, ...written }, at) => {
    try {
      if (at >= MISCONCEPTIONS_MAX) throw new MistakeError(FIELDS.most(String(MISCONCEPTIONS_MAX)));

      return { ...compile(written, lab), line };
    } catch (error) {
      if (!(error instanceof MistakeError)) throw error;
      throw new LabError([problemIn(MISCONCEPTIONS_FILE, error.mistake, line)]);
    }
  }),
);
