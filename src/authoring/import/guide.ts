import { LabError, type Problem, problemIn } from '../../lab/format/problem';
import type { TopologyFile } from '../../lab/format/schema';
import { readSite } from '../../lab/format/site/read-site';
import type { Translated } from '../../text/translated';
import { yamlText } from '../lab-yaml';
import { hostsOf } from '../site/machines';
import { asidesIn, type Command } from './exercise';
import { labText } from './lab-text';
import { IMPORT } from './messages';
import { asideNotes } from './notes';
import { onOwnSite, readDocument } from './reading';
import { titleOf } from './title';

/** A pasted guide or hosts file. */
export interface Guide {
  readonly topology: TopologyFile;
  /** A script for the new machines, which supplies what the text takes for granted. It may be empty. */
  readonly before: string;
  readonly assumptions: readonly Translated[];
  readonly title?: string;
  /** The whole text, in the notation of a lab's. */
  readonly markdown: string;
  /** A hosts file has none. */
  readonly steps: readonly Command[];
  /** The commands that the text only mentions. */
  readonly unplayed: readonly Problem[];
  /** What a reader answers when asked for the password of hacluster. */
  readonly password?: string;
}

interface Options {
  /** For messages. */
  readonly file?: string;
  /** The machines, if they aren't to be inferred. */
  readonly topology?: TopologyFile;
}

/** Reads a text without playing it. Throws LabError if it has neither machines nor commands, or exceeds a limit. */
export async function readGuide(text: string, { file = 'guide', topology }: Options = {}): Promise<Guide> {
  const document = await readDocument({ file, text });
  const { source, matter, isCommand } = document;
  if (source.entries.length === 0 && hostsOf(source).length === 0)
    throw new LabError([problemIn(file, IMPORT.noMachines())]);

  const { passages, nodes: _nodes, ...staging } = await onOwnSite(document, { topology });
  const steps = passages.flatMap(({ commands }) => commands);
  const title = steps.length > 0 ? (matter.title ?? titleOf(passages)) : undefined;
  return {
    ...staging,
    topology: topology ?? readSite(yamlText(staging.topology), 'topology'),
    title,
    markdown: labText(passages, { title }),
    steps,
    unplayed: asideNotes(file, asidesIn(source.text, isCommand)),
  };
}
