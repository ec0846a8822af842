/** An explanation as text. */
import type { Command } from '../analysis/diagnosis/cause';
import { asTranslated, joined, type Language, type Translated } from '../text/translated';
import type { Card, CardLine } from './card';
import type { Cause, Explanation } from './explanation';
import { MESSAGES } from './messages';

const LABELS = {
  goal: { ko: '달성하지 못한 목표', en: 'Goal not met' },
  optional: { ko: '달성하지 못한 선택 목표', en: 'Optional goal not met' },
  trial: { ko: '실패한 테스트', en: 'Failed test' },
  seen: { ko: '관찰', en: 'Seen' },
  cause: { ko: '원인', en: 'Cause' },
  hint: { ko: '힌트', en: 'Hint' },
  reading: { ko: '관련 장', en: 'Chapter' },
  line: { ko: '줄', en: 'line' },
} as const satisfies Record<string, Translated>;

/** As in a script, `node1-3` stands for node1, node2 and node3. Undefined unless `machine` is the next of the range. */
function extended(range: string, machine: string): string | undefined {
  const [, stem, first, last = first] = /^([a-z]+)([1-9]\d*)(?:-(\d+))?$/.exec(range) ?? [];
  const next = Number(last) + 1;
  return machine === `${stem}${next}` ? `${stem}${first}-${next}` : undefined;
}

function commandLines(commands: readonly Command[]): string[] {
  const joint: Command[] = [];
  for (const command of commands) {
    const former = joint.at(-1);
    const machine = former?.text === command.text ? extended(former.machine, command.machine) : undefined;
    if (machine) joint.pop();
    joint.push({ ...command, machine: machine ?? command.machine });
  }
  return joint.flatMap(({ machine, text }) => `${machine}# ${text}`.split('\n')).map((line) => `  ${line}`);
}

/** A tool's error, which may end the text, often has no full stop. */
function asSentence({ ko, en }: Translated): Translated {
  const closed = (text: string) => text.replace(/[\w\]]$/, '$&.');
  return { ko: closed(ko), en: closed(en) };
}

export const seenText = ({ seen, look }: Pick<Explanation, 'seen' | 'look'>): Translated =>
  look ? joined(asSentence(seen), MESSAGES.look(look)) : seen;

export const causeText = ({ text, mechanism }: Cause): Translated =>
  mechanism ? joined(asSentence(text), mechanism) : asSentence(text);

function labelled(label: keyof typeof LABELS, language: Language, ...texts: (Translated | undefined)[]): string[] {
  const text = texts.flatMap((each) => each?.[language] || []).join(' ');
  return text === '' ? [] : [`${LABELS[label][language]}: ${text.replace(/\s*\n\s*/g, ' ')}`];
}

/** A Hangul syllable takes two columns. */
const widthOf = (text: string) => text.replace(/[가-힣]/g, '  ').length;

function studentLines({ number, machine, file, text, mark }: CardLine, language: Language): string[] {
  const place = `  ${LABELS.line[language]} ${number}: ${machine}${file ? ` ${file.path}:${file.line}:` : '#'} `;
  if (!mark) return [place + text];

  return [place + text, ' '.repeat(widthOf(place + text.slice(0, mark.start))) + '^'.repeat(mark.end - mark.start)];
}

function cardLines({ title, seen, lines, note, rule, look, reading, repair }: Card, language: Language): string[] {
  const chapter = reading ? asTranslated(`(${LABELS.reading[language]}: ${reading})`) : undefined;
  // A hint that comes from the cluster's diagnosis would say it a second time.
  const isTold = repair && (repair.isTold || [seen, rule].some((text) => text?.en.includes(repair.text.en)));
  const commands = commandLines(repair?.commands ?? []);

  return [
    ...labelled('seen', language, seenText({ seen: seen ? joined(asSentence(title), seen) : title, look })),
    ...lines.flatMap((line) => studentLines(line, language)),
    ...labelled('cause', language, note, rule, chapter),
    ...(isTold && commands.length > 0 ? [`${LABELS.hint[language]}:`] : []),
    ...(isTold ? [] : labelled('hint', language, repair?.text)),
    ...commands,
  ];
}

/** The lines that `quorate lab explain` prints. */
export const reportOf = ({ subject, cards, isQuestion }: Explanation, language: Language): string[] => [
  ...labelled(subject.isOptional ? 'optional' : subject.kind, language, subject.title),
  ...cards.flatMap((card) => cardLines(card, language)),
  ...(isQuestion ? [MESSAGES.question[language]] : []),
];
