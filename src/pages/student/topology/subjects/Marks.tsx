import type { Mark } from '../../../../views/stage/diagram';
import { useMessages } from '../../../messages';
import { classes } from '../drawing';
import { Glyph } from '../Glyph';
import { subjectMessages } from './messages';

/** A name that wraps only between the parts of an IQN, and never within an address. */
export function Name({ text }: { text: string }) {
  const [, date, authority, rest] = /^(iqn\.[^.]*\.)([^:]*:)(.+)$/.exec(text) ?? [];
  return (
    <code title={text}>
      {date && <span>{date}</span>}
      {authority && <span>{authority}</span>}
      <span>{rest ?? text}</span>
    </code>
  );
}

/** Trouble has a shape and a name besides its colour. */
export function Marks({ marks }: { marks: readonly Mark[] }) {
  const t = useMessages(subjectMessages);
  return marks.map(({ id, tone, code, text, isLost }) => (
    <span key={id} className={classes('diagram-mark', isLost ? 'is-lost' : `mark-${tone}`)}>
      {code && <Name text={code} />}{' '}
      {(text || isLost) && (
        <span>
          {(isLost || tone === 'warn' || tone === 'bad') && (
            <span role="img" aria-label={isLost ? t.lost : t.tones[tone === 'warn' ? 'warn' : 'bad']}>
              <Glyph name={tone === 'warn' ? 'warning' : 'cross'} />
            </span>
          )}
          {text}
        </span>
      )}{' '}
    </span>
  ));
}
