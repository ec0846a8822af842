import type { Lab } from '../../lab/format/model';
import { quoteSingle } from '../../shell/bash/quote';
import type { Language } from '../../text/translated';
import { asTyped, type Line, withSetup } from '../work/line';
import { type Messages, messages } from './messages';
import type { Entry, Runbook, Section } from './runbook';

/** Commands that were joined by `&&`. They stay so, since a reboot must not follow a standby that failed. */
type Chain = [Entry, ...Entry[]];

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

function linesOf(chain: Chain, t: Messages): string[] {
  const { via, user, keys } = chain[0].line;
  const machine = via?.machine ?? chain[0].line.machine;
  const hazards = new Set(chain.flatMap((entry) => entry.hazards).map(({ kind, name }) => t.hazards[kind](name)));
  const status = chain.at(-1)?.status;

  const notes = [
    chain.some(({ isExperiment }) => isExperiment) && t.experiment,
    machine === 'wait' && t.wait,
    machine === 'fault' && t.fault,
    keys && t.keys(keys.map((key) => JSON.stringify(key.replace(/\r$/, ''))).join(', ')),
    chain.every(({ isReversed }) => isReversed) && t.reversed,
    status && t.status(status),
    hazards.size > 0 && t.caution(t.happened([...hazards].join('; '))),
  ];
  const prompt = user === 'root' ? `${machine}#` : `${user}@${machine}$`;
  return [...notes.flatMap((note) => (note ? comment(note) : [])), `${prompt} ${commandOf(chain)}`];
}

const cautionsOf = ({ cautions }: Section, t: Messages) => cautions.map((text) => t.caution(withoutMarkup(text)));

function sectionText(section: Section, t: Messages): string[] {
  const heading = section.title === undefined ? [] : [`=== ${withoutMarkup(section.title)} ===`];
  const body = chainsOf(section.entries).flatMap((chain) => linesOf(chain, t));
  return ['', ...[...heading, ...cautionsOf(section, t)].map(comment), ...body];
}

/** In the format of a lab's scripts, so that `quorate run` plays it too. */
export function runbookText(lab: Lab, { sections, unmetGoals, passes }: Runbook, language: Language): string {
  const t = messages[language];
  const worked = sections.filter(({ entries }) => entries.length > 0);
  const hasExperiments = worked.some(({ entries }) => entries.some(({ isExperiment }) => isExperiment));

  const head = [
    t.title(lab.title[language]),
    t.start,
    t.adapt,
    passes ? t.passes : t.fails,
    ...lab.goals.flatMap(({ id, text }) => (unmetGoals.includes(id) ? t.missing(text[language]) : [])),
    ...(hasExperiments ? [t.hasExperiments] : []),
    ...sections.filter((section) => !worked.includes(section)).flatMap((section) => cautionsOf(section, t)),
  ];

  return `${[...head.map(comment), ...worked.flatMap((section) => sectionText(section, t))].join('\n')}\n`;
}
