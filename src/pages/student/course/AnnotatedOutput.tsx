import type { CSSProperties } from 'react';
import { annotate } from '../../../course/annotations';
import type { Note } from '../../../course/schema';
import { useMessages, useTranslate } from '../../messages';
import { InlineCode } from '../../shared/ui/InlineCode';
import { courseMessages } from './messages';

/** A wrapped line continues a little to the right of where it began. */
const hangingIndent = (line: string) => ({ '--hang': `${Math.min(line.search(/\S|$/), 8) + 2}ch` }) as CSSProperties;

/** A command's output. Each note stands directly below its line, so that a narrow panel needs no scrolling back. */
export function AnnotatedOutput({ output, notes = [] }: { output: string; notes?: readonly Note[] }) {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  return (
    <figure className="course-output" aria-label={t.output}>
      {annotate(output, notes).map(({ text, note }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: lines have no identity but their position
        <div key={at} className={note && 'is-noted'}>
          <samp lang="en" style={hangingIndent(text)}>
            {text || ' '}
          </samp>
          {note && (
            <p>
              <InlineCode text={translate(note)} />
            </p>
          )}
        </div>
      ))}
    </figure>
  );
}
