import { cautionText } from '../../lab/effects/cautions';
import { describeChanges } from '../../lab/effects/lasting/describe';
import type { Lab } from '../../lab/format/model';
import { quoteSingle } from '../../shell/bash/quote';
import { joined, type Language } from '../../text/translated';
import { asTyped, type Line, promptOf, withSetup } from '../work/line';
import { type Messages, messages } from './messages';
import type { Entry, Runbook, Section } from './runbook';

/** Commands that were joined by `&&`. They stay so, since a reboot must not follow a standby that failed. */
type Chain = [Entry, ...Entry[]];

const BACKSPACE = '\x7f';

const comment = (text: string) => `# ${text.replace(/\s+/g, ' ').trim()}`;

const withoutMarkup = (markdown: string) => markdown.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1').replace(/\*\*|^> /gm, '');

function chainsOf(entries: readonly Entry[]): Chain[] {
  const chains: Chain[] = [];

  for (const entry of entries) {
    const open = chains.at(-1);
    if (entry.line.needsPrevious && open?.[0].line.source === entry.line.source) open.push(entry);
    else chains.push([entry]);
  }

  return chains;
}

const asEntered = (line: Line) => (line.via ? `${line.via.command} ${quoteSingle(asTyped(line))}` : asTyped(line));

/** A script takes further lines only for a here-document or after a backslash. */
function commandOf(chain: Chain): string {
  const typed = withSetup({ ...chain[0].line, command: chain.map(({ line }) => asEntered(line)).join(' && ') });
  const isOneStep = /^[^\n]*<<|^(.*\\\n)*.*$/.test(typed);
  return isOneStep ? typed : `bash <<'END_OF_COMMAND'\n${typed}\nEND_OF_COMMAND`;
}

/** Keys arrive one by one or pasted. An answer ends with Enter, and Backspace takes a character back. */
function answersIn(keys: readonly string[]): string[] {
  const typed: string[] = [];

  for (const key of keys.join('')) {
    if (key !== BACKSPACE) typed.push(key);
    else if (typed.at(-1) !== '\r') typed.pop();
  }

  return typed.join('').replace(/\r$/, '').split('\r');
}

function linesOf(chain: Chain, lab: Lab, language: Language): string[] {
  const t = messages[language];
  const { via, user, keys } = chain[0].line;
  const machine = via?.machine ?? chain[0].line.machine;
  const cautions = new Set(chain.flatMap((entry) => entry.cautions).map((each) => cautionText(each)[language]));
  const changes = joined(...describeChanges(chain.flatMap(({ otherChanges }) => otherChanges)))[language];
  const status = chain.at(-1)?.status;

  const notes = [
    chain.some(({ isExperiment }) => isExperiment) && t.experiment,
    machine === 'wait' && t.wait,
    machine === 'fault' && t.fault,
    keys &&
      t.keys(
        answersIn(keys)
          .map((answer) => JSON.stringify(answer))
          .join(', '),
      ),
    chain.every(({ isReversed }) => isReversed) && t.reversed,
    status && t.status(status),
    changes && (lab.solutions.length > 0 ? t.otherChange(changes) : t.untaughtChange(changes)),
    cautions.size > 0 && t.caution([...cautions].join(' ')),
  ];
  return [
    ...notes.flatMap((note) => (note ? comment(note) : [])),
    `${promptOf({ machine, user })} ${commandOf(chain)}`,
  ];
}

const cautionsOf = ({ cautions }: Section, t: Messages) => cautions.map((text) => t.caution(withoutMarkup(text)));

function sectionText(section: Section, lab: Lab, language: Language): string[] {
  const t = messages[language];
  const heading = section.title === undefined ? [] : [`=== ${withoutMarkup(section.title)} ===`];
  const body = chainsOf(section.entries).flatMap((chain) => linesOf(chain, lab, language));
  return ['', ...[...heading, ...cautionsOf(section, t)].map(comment), ...body];
}

/** In the format of a lab's scripts, so that `quorate run` plays it too. */
export function runbookText(lab: Lab, runbook: Runbook, language: Language): string {
  const { sections, unmetGoals, passes, survived } = runbook;
  const t = messages[language];
  const worked = sections.filter(({ entries }) => entries.length > 0);
  const hasExperiments = worked.some(({ entries }) => entries.some(({ isExperiment }) => isExperiment));
  const verdict = passes ? t.passes : t.fails;

  const head = [
    t.title(lab.title[language]),
    t.start,
    t.adapt,
    ...(worked.some(({ title }) => title !== undefined) ? [t.headings] : []),
    survived ? t.survives(survived.map(({ title }) => title[language])) : verdict,
    ...lab.goals.flatMap(({ id, text }) => (unmetGoals.includes(id) ? t.missing(text[language]) : [])),
    ...(hasExperiments ? [t.hasExperiments] : []),
    ...sections.filter((section) => !worked.includes(section)).flatMap((section) => cautionsOf(section, t)),
  ];

  return `${[...head.map(comment), ...worked.flatMap((section) => sectionText(section, lab, language))].join('\n')}\n`;
}
