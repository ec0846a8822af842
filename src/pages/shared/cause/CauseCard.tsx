import { type ReactNode, useId } from 'react';
import type { Card, CardLine } from '../../../explain/card';
import type { Translated } from '../../../text/translated';
import { useMessages, useTranslate } from '../../messages';
import { InlineCode } from '../ui/InlineCode';
import styles from './cause-card.module.css';
import { cardMessages } from './messages';

interface Props {
  readonly card: Card;
  /** The command that shows what was seen. */
  readonly look?: ReactNode;
  /** Its actions. */
  readonly children?: ReactNode;
}

/** One cause: what was seen, the idea behind it, and the student's line with the wrong word marked. */
export function CauseCard({ card, look, children }: Props) {
  const translate = useTranslate();
  const titleId = useId();

  return (
    <article className={styles.card} aria-labelledby={titleId} data-card={card.kind}>
      <p id={titleId} className={styles.title}>
        <InlineCode text={translate(card.title)} />
      </p>
      <Sentence text={card.seen} />
      {look}
      <Sentence text={card.rule} />
      {card.lines.map((line) => (
        <TypedLine key={`${line.number} ${line.machine} ${line.text}`} line={line} />
      ))}
      <Sentence text={card.note} />
      {children}
    </article>
  );
}

/** A paragraph in which backticks mark code, or nothing. */
export function Sentence({ text }: { text: Translated | undefined }) {
  const translate = useTranslate();
  if (!text) return null;

  return (
    <p>
      <InlineCode text={translate(text)} />
    </p>
  );
}

/** A browser would break `--wait` after its hyphens. */
const withWholeOptions = (text: string) =>
  [...text.split(/((?<= )--?\w[\w-]{0,24})/).entries()].map(([at, part]) =>
    at % 2 === 1 ? <span key={at}>{part}</span> : part,
  );

export function TypedLine({ line: { machine, text, mark, file } }: { line: Omit<CardLine, 'number' | 'entered'> }) {
  const t = useMessages(cardMessages);

  return (
    <p className={styles.line} data-student-line>
      {file && <small>{t.place(machine, file.path, file.line)}</small>}
      <code>
        {!file && `${machine}# `}
        {withWholeOptions(text.slice(0, mark?.start))}
        {mark && <mark>{text.slice(mark.start, mark.end)}</mark>}
        {mark && withWholeOptions(text.slice(mark.end))}
      </code>
    </p>
  );
}
