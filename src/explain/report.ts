/** An explanation as text, for the command line. */
import type { Command } from '../analysis/diagnosis/cause';
import { asTranslated, joined, type Language, type Translated } from '../text/translated';
import type { Card, CardLine, CardRepair } from './card/card';
import type { Cause, Explanation } from './explanation';
import { MESSAGES } from './messages';

const LINES_MAX = 12;
/** For each card after the second. */
const LINES_PER_CARD = 6;

const LABELS = {
  goal: { ko: '달성하지 못한 목표', en: 'Goal not met' },
  trial: { ko: '실패한 테스트', en: 'Failed trial' },
  seen: { ko: '관찰', en: 'Seen' },
  cause: { ko: '원인', en: 'Cause' },
  same: { ko: '원인이 같은 테스트', en: 'Other trials that fail for this cause' },
  reading: { ko: '관련 장', en: 'Chapter' },
  line: { ko: '줄', en: 'line' },
  more: { ko: '전체 내용은 --json으로 볼 수 있습니다.', en: '--json prints the rest.' },
} as const satisfies Record<string, Translated>;

/** Nothing can be typed behind a text of several lines, or behind a reboot. */
const ENDS_LINE = /\n|\breboot$/;

/** Commands that follow each other on one machine share a line. */
function byMachine(commands: readonly Command[]): Command[] {
  const lines: Command[] = [];
  for (const command of commands) {
    const last = lines.at(-1);
    if (last?.machine !== command.machine || ENDS_LINE.test(last.text)) lines.push(command);
    else lines[lines.length - 1] = { ...last, text: `${last.text}; ${command.text}` };
  }
  return lines;
}

/** The same command on machines with consecutive numbers gets one prompt, such as `node1-4#`, as in a script. */
function withRanges(commands: readonly Command[]): Command[] {
  const lines: Command[] = [];
  for (const command of commands) {
    const previous = lines.at(-1);
    const [, stem, first, last = first] = /^(\D+)(\d+)(?:-(\d+))?$/.exec(previous?.machine ?? '') ?? [];
    const next = Number(last) + 1;
    if (previous?.text !== command.text || command.machine !== `${stem}${next}`) lines.push(command);
    else lines[lines.length - 1] = { ...command, machine: `${stem}${first}-${next}` };
  }
  return lines;
}

const commandLines = (commands: readonly Command[]): string[] =>
  commands.flatMap(({ machine, text }) => `${machine}# ${text}`.split('\n')).map((line) => `  ${line}`);

/** A tool's error, which may end the text, often has no full stop. */
function asSentence({ ko, en }: Translated): Translated {
  const closed = (text: string) => text.replace(/[\w\]]$/, '$&.');
  return { ko: closed(ko), en: closed(en) };
}

export const seenText = ({ seen, look }: Pick<Explanation, 'seen' | 'look'>): Translated =>
  look ? joined(asSentence(seen), MESSAGES.look(look)) : seen;

/** The whole cause. `offered` is a command that the reader has been given already. */
export function causeText({ text, mechanism, look }: Cause, offered?: Command): Translated {
  const isNew = look && (look.text !== offered?.text || look.machine !== offered.machine);
  return joined(
    asSentence(text),
    ...(mechanism ? [asSentence(mechanism)] : []),
    ...(isNew ? [MESSAGES.look(look)] : []),
  );
}

/** The goals don't know of all that a student keeps on a disk. */
const ERASES =
  /\b(mkfs\S*(?= .*-[fFO]\b)|wipefs|lvremove|vgremove|userdel -r|pcs cluster destroy|nmcli con delete|rm -f|mklabel|create-md|primary --force)/;

/** Why an explanation has no cause. */
export function withoutCauseText({
  isQuestion,
  isDisaster,
}: Pick<Explanation, 'isQuestion' | 'isDisaster'>): Translated {
  if (isQuestion) return MESSAGES.question;
  return isDisaster ? MESSAGES.disaster : MESSAGES.noCause;
}

/** The third rung of the ladder: a sentence, and what to type. */
export function remedyOf(explanation: Explanation): CardRepair {
  const { subject, cause, repair, isRepaired } = explanation;
  if (!cause) return { text: withoutCauseText(explanation), commands: [] };
  if (cause.kind === 'refused') return { text: MESSAGES.noCure, commands: [] };

  const next = cause.kind === 'next' && !isRepaired ? (repair ?? cause.corrected) : [];
  if (next.length > 0) return { text: MESSAGES.nextStep, commands: next };
  if (repair) {
    const text = MESSAGES.repair[isRepaired ? subject.kind : 'partial'];
    const eraser = repair.map((command) => ERASES.exec(command.text)?.[0]).find(Boolean);
    return { text: eraser ? joined(MESSAGES.erases(eraser), text) : text, commands: repair };
  }

  const { undoBefore, corrected } = cause;
  if (!undoBefore) return { text: MESSAGES.noRepair, commands: [] };

  const undo = joined(MESSAGES.noRepair, MESSAGES.undo(undoBefore));
  return { text: corrected.length > 0 ? joined(undo, MESSAGES.goOn) : undo, commands: corrected, undoBefore };
}

function labelled(label: keyof typeof LABELS, language: Language, ...texts: (Translated | undefined)[]): string[] {
  const text = texts.flatMap((each) => each?.[language] || []).join(' ');
  return text === '' ? [] : [`${LABELS[label][language]}: ${text.replace(/\s*\n\s*/g, ' ')}`];
}

/** A Hangul syllable takes two columns. */
const widthOf = (text: string) => text.replace(/[가-힣]/g, '  ').length;

function studentLines(
  { number, machine, file, text, mark }: CardLine,
  language: Language,
  hasMarks: boolean,
): string[] {
  const place = `  ${LABELS.line[language]} ${number}: ${machine}${file ? ` ${file.path}:${file.line}:` : '#'} `;
  if (!mark || !hasMarks) return [place + text];

  return [place + text, ' '.repeat(widthOf(place + text.slice(0, mark.start))) + '^'.repeat(mark.end - mark.start)];
}

function cardLines(
  { title, seen, lines, note, rule, look, reading }: Card,
  language: Language,
  hasMarks: boolean,
): string[] {
  const chapter = reading ? asTranslated(`(${LABELS.reading[language]}: ${reading})`) : undefined;
  return [
    ...labelled('seen', language, seenText({ seen: seen ? joined(asSentence(title), seen) : title, look })),
    ...lines.flatMap((line) => studentLines(line, language, hasMarks)),
    ...labelled('cause', language, note, rule, chapter),
  ];
}

/** The cards, and then their repair. Up to two cards take at most twelve lines. */
export function reportOf(explanation: Explanation, language: Language): string[] {
  const { subject, cards, trials } = explanation;
  const remedy = remedyOf(explanation);
  const layout = (hasMarks: boolean, commands: readonly Command[]) => [
    ...labelled(subject.kind, language, subject.title),
    ...cards.flatMap((card) => cardLines(card, language, hasMarks)),
    ...labelled('same', language, asTranslated(trials.slice(1).join(', '))),
    remedy.text[language],
    ...commandLines(commands),
  ];

  // The commands were tried one by one, so they share a line only for lack of room.
  const shared = byMachine(remedy.commands);
  const shortest = layout(false, withRanges(shared));
  const limit = LINES_MAX + Math.max(cards.length - 2, 0) * LINES_PER_CARD;
  const layouts = [layout(true, remedy.commands), layout(true, shared), layout(false, shared), shortest];
  return (
    layouts.find(({ length }) => length <= limit) ?? [...shortest.slice(0, limit - 1), `  … ${LABELS.more[language]}`]
  );
}
