import { parse } from 'yaml';
import { entryOf } from '../../kernel/records';
import type { BaseId } from '../bases';
import type { Cause } from '../cause';
import { builtInCauses } from '../library';

const [TEXT = ''] = Object.values(
  import.meta.glob<string>('../../../content/drills/released/0.4.0.yaml', {
    query: '?raw',
    import: 'default',
    eager: true,
  }),
);

/** The fields of a cause that decided which drill was drawn, and how it began. */
type Outline = Pick<Cause, 'topic' | 'bases' | 'breaks' | 'needs' | 'change' | 'latent' | 'incident'>;

interface Content {
  readonly bases: Readonly<Record<BaseId, readonly string[]>>;
  readonly scripts: Readonly<Record<string, string>>;
  readonly causes: Readonly<Record<string, Outline>>;
}

let parsed: Content | undefined;

function content(): Content {
  parsed ??= parse(TEXT) as Content;
  return parsed;
}

/** The causes as release 0.4.0 drew and applied them, with today's texts. */
export const releasedCauses = (): Cause[] =>
  builtInCauses(1).map(({ id, title, explanation, clues, cure }) => ({
    ...(entryOf(content().causes, id) as Outline),
    id,
    title,
    explanation,
    clues,
    cure,
  }));

export function releasedBaseScript(base: BaseId): string {
  const { bases, scripts } = content();
  return bases[base].map((name) => entryOf(scripts, name)).join('');
}
